"""Every page that a link leads to, and every email, in a made-up language.

The language is the English text in Greek letters, and all content is in Cyrillic ones. So a Latin word is a text that no catalogue
can translate. A process loads its languages once, so this needs a node of its own.
"""

import collections
import itertools
import re
import subprocess
import sys
import urllib.parse

import pytest
from axe_playwright_python.sync_playwright import Axe

from cluster import ROOT, until
from stage import Node, Screen

GREEK = str.maketrans("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ", "αβψδεφγηιξκλμνοπϙρστθωςχυζΑΒΨΔΕΦΓΗΙΞΚΛΜΝΟΠϘΡΣΤΘΩΣΧΥΖ")
# Addresses, case numbers, placeholders, keys, and the names of the product, its first account and an HTTP header are the same in every language.
UNIVERSAL = re.compile(r"\S*(@|://)\S*|\b(?=[0-9A-Z]*\d)[0-9A-Z]{4,13}\b|\{\w+\}|\((Ctrl|Alt)[\w ]*\)|CaseCluster|Authorization|\badmin\b")
TEXTS = """() => {
  const texts = [document.title], isOurs = element => !element.closest("[translate=no], kbd, code, style");
  for (const element of [...document.querySelectorAll("html, body, body *")].filter(isOurs)) {
    if (element.matches("noscript")) texts.push(element.textContent.replace(/<[^>]*>/g, " "));
    else texts.push(...[...element.childNodes].filter(node => node.nodeType === Node.TEXT_NODE).map(node => node.data));
    for (const { name, value } of element.attributes) {
      // Scripts show the sentences of data attributes.
      if (/^(aria-label|title|placeholder|alt|label)$/.test(name) || /^data-/.test(name) && /^[A-Z][a-z]+\\b( [a-z]+|$)/.test(value) && name !== "data-key") {
        texts.push(value);
      }
    }
  }
  return texts;
}"""
# The last line of an email has the id in brackets, and a preview shows it.
CASE_ID = re.compile(r"\b[0-9][0-9A-Z]{12}\b(?!\])")
# Addresses that are no pages, or that leave the site.
NO_PAGE = re.compile(r"/entries/|/events|/files|\.(csv|json)$")
# The API's reference is generated from the comments of the .proto files, which are in English.
ENGLISH_PAGES = ("/api", "/api/cluster")
PAGES_MAX = 160


def latin(text):
    return re.findall(r"[A-Za-z]{2,}", UNIVERSAL.sub("", text))


@pytest.fixture
def node(cluster, tmp_path, monkeypatch):
    """A node that has the made-up language, as one file."""
    file = tmp_path / "el.po"
    subprocess.run([sys.executable, ROOT / "Deploy/Scripts/translations", file], check=True)

    def translated(entry):
        english = re.findall(r'^msgid(?:_plural)? "(.+)"', entry, re.M)
        forms = (re.sub(r"(\{\w+\}|\\.)|[A-Za-z]", lambda found: found[1] or found[0].translate(GREEK), text) for text in english)
        return re.sub(r'^(msgstr\S*) ""', lambda found: f'{found[1]} "{next(forms, "")}"', entry, flags=re.M)

    file.write_text("\n\n".join(map(translated, file.read_text().split("\n\n"))))
    monkeypatch.setenv("CASECLUSTER_LANGUAGES", str(tmp_path))
    yield Node(cluster)
    cluster.stop(1)


@pytest.fixture
def company(node, relay):
    """A supervisor who is an admin, an agent, a customer, and a case in each status. Returns the emails that were sent."""
    for name, value in (("company-name", "Тальвик"), ("language", "el"), ("email-relay", relay.url), ("public-url", node.address)):
        node.ctl("settings", "set", name, value)
    node.ctl("team", "set", "default", "--display-name", "Поддержка")
    node.ctl("queue", "set", "default", "--display-name", "Поддержка", "--address", "help@example.com", "--send-acknowledgement",
             "--sla-target", "first_response 30m", "--sla-target", "resolution 8h")
    node.ctl("queue", "add", "billing", "--team", "default", "--display-name", "Счета")
    node.ctl("widget", "add", "shop", "--greeting", "Привет!")
    node.ctl("webhook", "add", "Магазин", "--url", "https://192.0.2.1/", "--paused")
    # The ready-made trigger's name is data, like every other name here.
    node.ctl("trigger", "remove", "Spam filter")
    node.ctl("trigger", "add", "Спам", "--header", "X-Spam-Flag: YES", "--trash")
    node.ctl("field", "add", "plan", "--display-name", "Тариф", "--choice", "Дом", "--choice", "Офис")
    node.ctl("article", "add", "lamp", "--title", "Нет связи", "--text", "Замените предохранитель.", "--written-in", "ru")
    node.ctl("article", "set", "lamp", "--public", "--ai-approved", "--question", "Ничего не работает")
    node.ctl("saved-reply", "set", "Спасибо", "--text", "Спасибо, {customer}!")
    node.ctl("agent", "add", "mia", "--team", "default", "--display-name", "Мия Эк", "--role", "supervisor", "--admin", "--email", "mia@example.com")
    node.ctl("agent", "add", "eva", "--team", "default", "--display-name", "Ева Линд", "--email", "eva@example.com")
    node.ctl("requester", "add", "ann", "--email", "ann@kund.example", "--display-name", "Анна Берг")
    mia = node.ctl("token", "issue", "mia")[0]["secret"]
    histories = [
        [["update", "--priority", "urgent"]],
        [["escalate", "--to-supervisor"]],
        [["reply", "Какая лампа горит?"], ["note", "Снова."], ["park"]],
        [["resolve", "Готово."]],
        [["assign-to-me"], ["close", "Готово."]],
        [["assign-to-me"], ["delete"]],
    ]
    for number, steps in enumerate(histories):
        case = node.ctl("intake", "email", "-", token=mia, given=(
            f"From: Анна Берг <ann@kund.example>\nTo: help@example.com\nCc: bo@kund.example\nSubject: Нет связи {number}\n"
            f"Message-ID: <{number}@kund.example>\nContent-Type: text/plain; charset=utf-8\n\nНичего не работает.\n"
        ))[0]["id"]
        for verb, *words in steps:
            node.ctl("case", verb, case, *words, token=mia)
    twins = [node.ctl("case", "create", "--text", "Нет связи", "--requester-name", name, "--requester-email", address, token=mia)[0]["id"]
             for name, address in (("Анна Берг", "ann@kund.example"), ("Борис", "bo@kund.example"))]
    node.ctl("case", "merge", twins[0], "--into", twins[1], token=mia)
    node.ctl("agent", "invite", "eva")
    return relay.mails


def pages(page, node, *starts):
    """Opens each page that links lead to, and yields its path. A case is opened once, in the first list that has it."""
    waiting, seen = collections.deque(starts), set()
    while waiting:
        address = urllib.parse.urlsplit(waiting.popleft())
        kind = re.sub(r"/desk/[^/]+/|;.*|(?<=/merge)/\w+", "", address.path), *sorted(urllib.parse.parse_qs(address.query).keys() - {"back"})
        # The choices of the search, the reports and a new view combine freely, and all lead to the same page.
        kind = kind[:1] if address.path in ("/search", "/reports", "/reports/cases", "/views/new") else kind
        if kind in seen or NO_PAGE.search(address.path):
            continue
        seen.add(kind)
        assert len(seen) < PAGES_MAX, sorted(seen)
        path = address._replace(fragment="").geturl()
        assert page.goto(node.address + path).ok, path
        waiting += page.eval_on_selector_all("a[href^='/']", "links => links.map(link => link.getAttribute('href'))")
        yield path


@pytest.mark.parametrize(("looks", "runs_axe"), [
    pytest.param([(390, "dark")], False, id="narrow"),
    # axe takes a second for each page and look.
    pytest.param(list(itertools.product((390, 1024, 1440), ("light", "dark"))), True, id="all",
                 marks=[pytest.mark.release(job="desk"), pytest.mark.timeout(1_800)]),
])
def test_every_page_is_translated_accessible_and_fits_the_window(node, browser, company, looks, runs_axe, request):
    folder, axe, faults, paths = request.config.getoption("pictures"), Axe(), collections.defaultdict(list), []
    visitor = browser.new_context(locale="el").new_page()
    mia, ann = (Screen(browser, node.link(name), locale="el").page for name in ("mia", "ann"))
    for page, *starts in ((visitor, "/signin", "/my/signin", "/case", "/case/works", "/case/fails"),
                          (mia, "/", "/search?q=снова", "/desk/search.7"), (ann, "/my")):
        for path in pages(page, node, *starts):
            paths.append(path)
            for text in filter(latin, page.evaluate(TEXTS) if path not in ENGLISH_PAGES else []):
                faults[f"not translated: {text.strip()}"].append(path)
            if path not in ENGLISH_PAGES and CASE_ID.search(page.title() + " " + page.locator("body").inner_text()):
                faults["shows a case's id instead of its number"].append(path)
            for width, scheme in looks:
                page.set_viewport_size({"width": width, "height": 800})
                page.emulate_media(color_scheme=scheme)
                if page.evaluate("[document.documentElement, ...document.querySelectorAll('main')].some(box => box.scrollWidth > box.clientWidth)"):
                    faults[f"wider than {width} pixels"].append(path)
                for fault in axe.run(page).response["violations"] if runs_axe else []:
                    if fault["impact"] in ("serious", "critical"):
                        faults[f"{fault['id']} at {width}, {scheme}: {fault['nodes'][0]['html'][:120]}"].append(path)
                if folder:
                    page.screenshot(path=folder / f"{re.sub('[^A-Za-z0-9]+', '-', path).strip('-')}-{width}-{scheme}.png")
    assert not faults, "\n".join(f"{fault} ({places[0]}, {len(places)} times)" for fault, places in faults.items())
    assert visitor.goto(f"{node.address}/no/such/page").status == 404 and visitor.locator("h1").is_visible()
    assert len(paths) > 35, "links are missing"
    for kind in ("/customers/[^/]+$", "/customers/.+/merge", "/customers/.+/erase", "/merge/.+with=", "/redact/", "/search", "/settings/fields/."):
        assert any(re.match(kind, path) for path in paths), f"no link leads to {kind}: {paths}"
    every_email_is_translated(node, visitor, company)


def every_email_is_translated(node, visitor, company):
    for path, address in (("/signin", "mia@example.com"), ("/my/signin", "new@kund.example")):
        visitor.goto(node.address + path)
        visitor.locator("[name=email]").fill(address)
        visitor.keyboard.press("Enter")
        visitor.get_by_role("status").wait_for()

    def has(*words):
        return any(all(word in f"{to}@" + mail.get_body("plain").get_content() for word in words) for to, mail in company)

    until("the emails are sent", lambda: has("mia@") and has("new@") and has("eva@") and has("bo@", "Какая") and has("ann@", "Готово"))
    for _, mail in company:
        visitor.set_content(mail.get_body("html").get_content())
        texts = [mail["Subject"], mail["From"], mail.get_body("plain").get_content(), *visitor.evaluate(TEXTS)]
        # Mail programs know a reply by "Re:" in every language (RFC 5322, 3.6.5).
        assert not [text for text in texts if latin(text.removeprefix("Re:"))]
