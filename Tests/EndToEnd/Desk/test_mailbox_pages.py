"""From a new node to an answered email with attachments, by the desk alone; then a customer's attachments, and hostile HTML."""
import itertools

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from cluster import contents, until
from mailsystem import CLIENT_SECRET, IMAP, PASSWORD, PORT, PROVIDER, SMTP, Provider, letter, picture
from office import furnish
from stage import Screen

TRAP = f"http://127.0.0.1:{PORT + 3}/trap"
RUN = f"fetch('{TRAP}')"
PAYLOADS = [
    f"<script>{RUN}</script><script src={TRAP}>", f'<img src=x onerror="{RUN}">', f"<img src={TRAP} srcset={TRAP}>",
    f'<svg onload="{RUN}"><image href={TRAP}>', f'<a href=" jAva&#9;script:{RUN}" ping={TRAP}>a</a>',
    f"<iframe src={TRAP}></iframe><object data={TRAP}><embed src={TRAP}>", f"<link rel=stylesheet href={TRAP}><base href={TRAP}>",
    f"<style>@import '{TRAP}';</style><p style=background:url({TRAP})>", f'<meta http-equiv=refresh content="0;url={TRAP}">',
    f"<form id=composer action={TRAP}><button form=composer>a", f"<video poster={TRAP} autoplay><source src={TRAP}>",
    f"<table background={TRAP}><ol><table></table></ol></li>", f'<a href="https://a/&quot; autofocus onfocus=&quot;{RUN}">a',
    f'<img alt="&quot;&gt;&lt;img src={TRAP}&gt;" src=https://a.invalid>', f"<details open data-source={TRAP} ontoggle={RUN}>",
    '</section></li></ol></main><li class="entry us">', f'&lt;img data-attachment="1" src={TRAP}&gt;<img data-attachment="../../../events">',
    f"<scr<script>ipt>{RUN}<\0img src={TRAP}>", f'<a href="data:text/html,<script>{RUN}</script>">a<img src="cid:&quot;x">',
    "<li><div><li></div><td><a href=http://a><p><a href=http://b>" * 40,
]
WRAPPERS = ["{}", "<table><tr>{}", '<noscript><p title="</noscript>{}">', "<math><mtext><mglyph><style><!--</style>{}", "<!--><textarea></textarea>{}"]


def look(pictures, screen, name):
    pictures(screen, name)
    found = Axe().run(screen.page)
    assert not found.violations_count, found.generate_report()


def connect(admin, title, **values):
    admin.page.get_by_role("navigation", name="Settings").get_by_role("link", name="Mailboxes").click()
    admin.page.get_by_role("link", name=title).click()
    admin.submit(**values)


def send_test_mail(admin, address, outcome):
    section = admin.page.locator("section", has=admin.page.get_by_role("heading", name=address))
    section.locator("[name=me]").fill("mia@kund.example")
    section.get_by_role("button", name="Send me a test email").click()
    admin.see("Became a case", "main", 30)
    # The page loads itself again until the test has ended, and its button then says so.
    section.get_by_role("button", name="Send me a test email").wait_for()
    admin.see(outcome, "main")


def open_case(node, screen, title):
    until(title, lambda: title in screen.page.goto(f"{node.address}/desk/unassigned").text())
    screen.page.locator("#cases li a", has_text=title).click()
    screen.see(title, "#title")
    return screen.page.locator("#moves").get_attribute("data-case")


def attach(screen, form, name, content):
    screen.page.locator(f"{form} [type=file]").first.set_input_files({"name": name, "mimeType": "", "buffer": content})


def shown(screen, selector):
    screen.page.locator(selector).last.evaluate("picture => picture.scrollIntoView()")
    expect(screen.page.locator(selector).last).not_to_have_js_property("naturalWidth", 0, timeout=30_000)
    expect(screen.page.locator(selector).last).to_have_js_property("complete", True, timeout=30_000)


def files(mail):
    return {part.get_filename(): part.get_payload(decode=True) for part in mail.walk() if part.get_filename()}


def sign_in(browser, link, **options):
    return Screen(browser, link, ignore_https_errors=True, **options)


def first_answer(post, node, browser, pictures):
    furnish(node)
    admin = sign_in(browser, f"{node.address}/signin#{node.token}")
    eva = sign_in(browser, node.link("eva"))
    connect(admin, "Other provider (OAuth)", address="help@example.com", imap=IMAP, smtp=SMTP, provider="local", scopes="mail",
            authorize=f"{PROVIDER}/authorize", token=f"{PROVIDER}/token", client="desk", secret=CLIENT_SECRET)
    send_test_mail(admin, "help@example.com", "Takes name+tag")
    look(pictures, admin, "mailboxes")
    mail = letter("Leaking roof", '<p>It is <b>urgent</b>:</p><ul><li>the hall</li></ul><table><tr><td>Order</td><td>77</td></tr></table>'
                  f'<img src="cid:a@b" alt="Stain"><img src="{TRAP}" alt="Logo">', subtype="html")
    mail.add_related(picture(60), "image", "png", cid="<a@b>", filename="stain.png")
    mail.add_attachment(b"%PDF-1.4\n", "application", "pdf", filename="bill.pdf")
    mail.add_attachment(f"<svg onload={RUN}>".encode(), "image", "png", filename="fake.png")
    post.send(mail)
    case = open_case(node, eva, "Leaking roof")
    eva.see("urgent", "#log .rich b")
    shown(eva, ".rich img[src]")
    plan = picture(80)
    eva.write("")
    # Only typed keys format a text.
    eva.page.locator("#composer [role=textbox]").press_sequentially("We come **today**:\n- see https://example.com/plan")
    attach(eva, "#composer", "plån.png", plan)
    look(pictures, eva, "composer")
    eva.send("Send and keep open")
    answer = post.take("ann")
    assert files(answer) == {"plån.png": plan} and answer["In-Reply-To"] == mail["Message-ID"]
    assert "<strong>today</strong>" in answer.get_body("html").get_content() and "We come today:" in answer.get_body("plain").get_content()
    assert answer["Return-Path"].startswith("<help+")

    assert "/trap" not in Provider.requests
    eva.page.get_by_text("Load pictures").click()
    until("the remote picture", lambda: "/trap" in Provider.requests)
    eva.page.get_by_role("link", name="stain.png", exact=True).click()
    expect(eva.page.locator("#viewer img")).to_have_attribute("src", f"{node.address}/cases/{case}/entries/1/attachments/1")
    pictures(eva, "viewer")
    eva.page.locator("#viewer button").click()
    eva.page.get_by_role("link", name="stain.png", exact=True).click()
    eva.page.locator("#viewer img").evaluate("image => image.src = image.src.replace(/1$/, '3')")  # That attachment is no picture.
    expect(eva.page.get_by_text("This picture can't be shown right now.").first).to_be_visible()
    fake = eva.page.request.get(f"{node.address}/cases/{case}/entries/1/attachments/3").headers
    assert fake["content-type"] == "application/octet-stream" and fake["content-disposition"].startswith("attachment")
    return admin, eva, case, answer


def large_mail(post, eva, answer, megabytes):
    large = picture(int((megabytes * 1e6 / 3) ** 0.5))
    mail = letter("Re: Leaking roof", "Here it is.\n\nOn 1 May 2026, Eva wrote:\n> We come soon\n", answers=answer)
    mail.add_attachment(large, "image", "png", filename="roof.png")
    post.send(mail)
    eva.see("roof.png", seconds=120)
    shown(eva, ".files li:has-text('roof.png') img")
    eva.page.locator(".quoted summary").last.click()
    eva.see("We come soon", ".quoted[open]")
    attach(eva, "#composer", "back.png", large)
    eva.send("Send and keep open")
    assert files(post.take("ann")) == {"back.png": large}


def customers_files(node, browser, pictures, eva, case):
    node.ctl("requester", "add", "ann", "--email", "ann@kund.example")
    ann = sign_in(browser, node.link("ann"), viewport={"width": 390, "height": 800})
    ann.page.goto(f"{node.address}/my/{case}")
    attach(ann, "#answer", "photo.png", picture(50))
    look(pictures, ann, "customer")
    ann.page.get_by_role("button", name="Send").click()
    shown(eva, ".files li:has-text('photo.png') img")
    look(pictures, eva, "conversation")
    ann.page.goto(f"{node.address}/my/new")
    ann.page.locator("[name=title]").fill("Another stain")
    ann.page.locator("textarea").evaluate("""field => {
        const data = new DataTransfer();
        data.items.add(new File(["a"], "sketch.txt"));
        field.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true }));
        field.dispatchEvent(new DragEvent("drop", { dataTransfer: data, bubbles: true })); }""")
    ann.page.get_by_role("button", name="Send").click()
    expect(ann.page.locator(".files li")).to_have_count(2, timeout=30_000)


def by_password(node, pictures, admin):
    admin.page.get_by_role("navigation", name="Settings").get_by_role("link", name="Mailboxes").click()
    admin.page.get_by_role("link", name="Other mailbox (IMAP)").click()
    for name, value in dict(address="plain@example.com", imap=IMAP, smtp=SMTP, password="wrong").items():
        admin.page.locator(f"main [name={name}]").fill(value)
    admin.page.locator("main button.primary").click()
    admin.see("refused the user name or the password", "#field-password-error", 30)
    look(pictures, admin, "refused")
    admin.submit(password=PASSWORD)
    send_test_mail(admin, "plain@example.com", "Takes no name+tag")
    admin.page.locator("section", has_text="plain@example.com").get_by_role("button", name="Disconnect").click()
    admin.see("plain@example.com was disconnected", "main [role=status]")
    assert len(node.ctl("mailbox", "list")) == 1
    admin.submit(password=PASSWORD)
    assert len(node.ctl("mailbox", "list")) == 2, "the form keeps everything but the password"
    assert Provider.requests.count("refresh_token") > 1, "no token was renewed"
    assert not [path for path in node.work.rglob("*") if path.is_file() and b"-sesame" in contents(path)], "a secret is stored in clear"


def hostile_html(post, node, browser):
    """The browser ignores the desk's content security policy here, so the cleaning alone is tested."""
    first = letter("Hostile", "Here they come.", "eve")
    mails = [letter("Re: Hostile", f"<b>Mail {number}</b>" + wrapper.format(payload), "eve", answers=first, subtype="html")
             for number, (wrapper, payload) in enumerate(itertools.product(WRAPPERS, PAYLOADS))]
    Provider.requests.clear()
    for number, mail in enumerate([first, *mails]):
        post.put("help", number, bytes(mail))
    until("an empty inbox", lambda: not post.files("help"))
    sam = sign_in(browser, node.link("sam"), bypass_csp=True)
    open_case(node, sam, "Hostile")
    expect(sam.page.locator("#log > li > .rich")).to_have_count(100)
    used = sam.page.locator(".rich *").evaluate_all("all => all.flatMap(one => [one.localName, ...one.getAttributeNames(), one.protocol])")
    allowed = "a b div img ul ol li table tbody tr td href title target rel alt data-src data-p http: https:".split()
    assert set(used) <= {*allowed, None}, set(used)
    assert "/trap" not in Provider.requests
    sam.context.close()


@pytest.mark.parametrize("megabytes", [5, pytest.param(25, marks=pytest.mark.release(job="desk"))])
def test_a_new_team_connects_mailboxes_and_exchanges_attachments(post, node, browser, pictures, megabytes):
    admin, eva, case, answer = first_answer(post, node, browser, pictures)
    large_mail(post, eva, answer, megabytes)
    customers_files(node, browser, pictures, eva, case)
    by_password(node, pictures, admin)
    for context in browser.contexts:
        context.close()
    hostile_html(post, node, browser)
