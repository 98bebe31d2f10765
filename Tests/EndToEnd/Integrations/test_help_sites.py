"""`casectl article import` of sites in Markdown. Another parser reads each file of a real one, and the served page must have what it finds."""

import collections
import hashlib
import html
import os
import pathlib
import re
import urllib.parse

import pytest
import yaml
from markdown_it import MarkdownIt

from articles import get, run_import, server

# The folders of the pages and of the images, and the address before a page's name.
SITES = {"dnsimple": ("content/articles", "content", "https://support.dnsimple.com/articles/"), "plausible": ("docs", "static", "https://plausible.io/docs/")}
MARKS = r"(?m)^import .* from .*|^ *:::+\w*|\{#[^}]*\}|\[![A-Z]+\]|^#+ Table of [cC]ontents.*|^\* TOC\n\{:toc\}|<hr / >"
LEFT_OVER = r"<!--|\{:|\{#|:::|\[![A-Z]|<%|useBaseUrl|</\w+>|<img|\]\(|\|\s*---"


def test_images_of_other_sites_are_fetched_only_on_request(node):
    asked = []
    with server(lambda path, *_: asked.append(path) or (200, {}, b"GIF89a")) as elsewhere:
        (file := node.work / "a.md").write_text(f"![A]({elsewhere}/a.gif) [B](http://127.0.0.1:1/help/a/)")
        assert "--fetch-images" in run_import(node, file)[1] and not asked
        assert "is in a private network" in run_import(node, file, "--fetch-images")[1] and not asked
        assert run_import(node, file, "--fetch-images", "--site-url", "http://127.0.0.1:1/help")[0]["incomplete"] == 0
    assert node.ctl("article", "show", "a")[0]["text"] == f"![A](/help/images/{hashlib.sha256(b'GIF89a').hexdigest()}) [B](/help/a)"


def words_of(markup):
    joined = re.sub(r"(?s)<!--.*?-->|<script.*?</script>|</?(span|strong|em|a|b|i|code|label)\b[^>]*>", "", markup)
    return collections.Counter(re.findall(r"[^\W_]+", html.unescape(re.sub(r"<[^>]*>", " ", joined))))


def read(file):
    """Returns a file's front matter, and its text as HTML."""
    _, settings, text = re.split(r"(?m)^--- *\n", file.read_text(), maxsplit=2)
    parts = re.split(r"(?ms)(^ *```.*?^ *```)", text)
    for index in range(0, len(parts), 2):
        prose = re.sub(r"\{useBaseUrl\(.(.*?).\)\}", r'"/\1"', re.sub(MARKS, "", parts[index]))
        # MDX and kramdown read the Markdown within these elements, whatever its indentation.
        parts[index] = re.sub(r"(?m)^ *(<(div|td|[A-Z]\w+)\b[^>]*>)\n *", r"\1\n\n", prose)
    return yaml.safe_load(settings), MarkdownIt("commonmark").enable("table").render("".join(parts))


def ids_of(source, file):
    """The anchors that the old page had."""
    headings = [html.unescape(re.sub(r"<[^>]*>", "", words)) for words in re.findall(r"<h[2-6]>(.*?)</h", source)]
    return {re.sub(r"[^\w -]", "", words.lower()).strip().replace(" ", "-") for words in headings} | set(re.findall(r"\{#([^}]*)\}", file.read_text()))


def faults_of(name, sources, pages, slugs, assets, base, seen):
    (source, _), page, faults = sources[name], pages[name], []
    body = re.search(r"(?s)<article.*</article>", page)[0]
    words = words_of(re.sub(r"(?s)<h1>.*?</h1>", "", source, count=1))
    if (missing := words - words_of(body)).total() > words.total() / 100:
        faults.append(f"words: {list(missing)[:9]}")
    for address in re.findall(r'<img[^>]* src="([^"]*)"', source):
        file = assets / urllib.parse.unquote(address).lstrip("/")
        seen.update(images=1)
        if not file.is_file() or f'src="/help/images/{hashlib.sha256(file.read_bytes()).hexdigest()}"' not in body:
            faults.append(f"image: {address}")
    seen.update(tables=source.count("<table"))
    if body.count("<table") < source.count("<table"):
        faults.append("table")
    if left := re.findall(LEFT_OVER, html.unescape(re.sub(r"(?s)<code.*?</code>|<[^>]*>", "", body))):
        faults.append(f"marks: {left}")
    for code in re.findall(r"(?s)<pre><code class=[^>]*>(.*?)\n?</code></pre>", source):
        if html.unescape(code) not in html.unescape(body):
            faults.append(f"code: {code[:40]}")
    links = {html.unescape(link) for link in re.findall(r'<a href="([^"]*)"', body)}
    for address in re.findall(r'<a [^>]*?href="([^"]*)"', source):
        rooted = base + address[1:] if address.startswith("/") and not base.endswith(address[:address.find("/", 1) + 1] or "?") else address
        path, _, anchor = urllib.parse.urljoin(base + name, rooted).partition("#")
        if (target := path.removeprefix(base).removesuffix(".md").strip("/")) not in sources:
            continue
        seen.update(links=1)
        own = [link.partition("#")[2] for link in links if (link.partition("#")[0] or f"/help/{slugs[name]}") == f"/help/{slugs[target]}"]
        # An anchor that the old site lacked can only lead to the article.
        if not own or anchor in sources[target][1] and anchor not in own:
            faults.append(f"link: {address}")
    by_slug = {f"/help/{slug}": other for other, slug in slugs.items()}
    for path, _, anchor in (link.partition("#") for link in links if re.match(r"#|/help/(?!categories/|images/)", link)):
        if (target := by_slug.get(path) if path else name) is None or anchor and f'id="{urllib.parse.unquote(anchor)}"' not in pages[target]:
            faults.append(f"link: {path}#{anchor} is dead")
    return faults


def import_site(node, site):
    """Returns the number of articles, and the faults of those that are not whole."""
    root, (folder, assets, base) = pathlib.Path(os.environ["CASECLUSTER_SITES"]) / site, SITES[site]
    counts, report = run_import(node, root, "--public")
    files = {str(file.relative_to(root / folder).with_suffix("")): file for file in (root / folder).rglob("*.md")}
    assert run_import(node, root / folder, "--public")[0]["unchanged"] == counts["added"] == len(files)

    sources, slugs = {}, {}
    for name, file in files.items():
        settings, source = read(file)
        sources[name] = (source, ids_of(source, file))
        slugs[name] = re.sub(r"[^\w-]+", "-", (settings.get("slug", "").strip("/") or name).lower())
    pages = {name: get(f"{node.address}/help/{slug}").decode() for name, slug in slugs.items()}
    seen, faults = collections.Counter(), {}
    for name, file in files.items():
        # The output of a site's own programs is in no file, so only the report knows of its loss.
        listed = re.findall(rf"{re.escape(str(file))}: (.* left out.*)", report)
        if found := faults_of(name, sources, pages, slugs, root / assets, base, seen) + listed[:1]:
            faults[name] = found
    for path in {path for page in pages.values() for path in re.findall(r'src="(/help/images/\w+)"', page)}:
        assert hashlib.sha256(get(node.address + path)).hexdigest() == path.rpartition("/")[2]
    print(f"{len(files) - len(faults)} of {len(files)} articles are whole", dict(seen), counts, *faults.items(), sep="\n")
    return len(files), faults


@pytest.mark.release(job="help-sites")
@pytest.mark.timeout(3_600)
def test_real_sites_arrive_whole(node):
    count, faults = 0, []
    for site in SITES:
        found = import_site(node, site)
        count, faults = count + found[0], faults + list(found[1].values())
        # The sites have slugs in common.
        for article in node.ctl("article", "list") if site != list(SITES)[-1] else []:
            node.ctl("article", "remove", article["slug"])
    assert not [fault for found in faults for fault in found if fault.startswith("link")]
    assert len(faults) <= count * 0.05
