"""The articles' editor."""

import base64
import hashlib

from playwright.sync_api import expect

from cluster import until
from stage import PIXEL, paste

# Most of this has no button.
TEXT = "## Lamps\n\n### Red {#h_01}\n\n> Mind the `fuse`\n\n```sh\nreset  --all\n```\n\n3. One\n   - ~~Two~~\n\n___\n\n"
TEXT += "{#fuses}\n\n| a | b |\n| --- | ---: |\n| **c**<br>d \\| e | [1](#h_01) |\n|  | 2 |\n\n- [`https://a.se`](https://a.se) {#off}\n\nWait."


def test_the_editor_damages_nothing_and_keeps_a_text_that_a_colleague_has_overtaken(floor, pictures):
    eva, node, page = floor.eva, floor.node, floor.eva.page
    node.ctl("article", "add", "lamp", "--title", "The lamp is red", "--text", TEXT)
    page.goto(f"{node.address}/articles/lamp/edit")
    editor = page.get_by_role("textbox", name="Text", exact=True)
    expect(editor.locator("h3")).to_have_text("Red")
    editor.get_by_role("cell", name="2").click()
    page.keyboard.press("End")
    page.keyboard.type("\nf")
    editor.press("Control+End")
    page.keyboard.type("\n## Then\n- Change the **fuse**.\n\n")
    page.get_by_role("button", name="Insert table or column").click()
    page.keyboard.type("g")
    for _ in range(2):
        page.get_by_role("button", name="Insert table or column").click()
    page.keyboard.press("Backspace")
    page.keyboard.type("h")
    for key in "Tab", "i", "Tab", "Backspace", "Tab", "l", "Tab", "Tab", "j", "Shift+Tab", "k":  # A column with words stays.
        page.keyboard.press(key)
    node.ctl("article", "set", "lamp", "--text", "Change the bulb.")
    page.locator("main button.primary").click()
    eva.see("Save again to replace their text", "#notice")
    pictures(eva, "article-editor")
    page.locator("main button.primary").click()
    eva.see("Version 3", ".versions")
    added = "\n\n## Then\n\n- Change the **fuse**.\n\n| g | h | i |\n| --- | --- | --- |\n|  | l | k |\n| j |  |  |"
    assert node.ctl("article", "show", "lamp")[0]["text"] == TEXT.replace("| 2 |", "| 2 |\n| f |  |") + added


def test_an_image_goes_from_the_editor_into_an_article_and_from_there_into_a_reply(floor, pictures):
    eva, node, page = floor.eva, floor.node, floor.eva.page
    pixel = base64.b64decode(PIXEL)
    path = f"/help/images/{hashlib.sha256(pixel).hexdigest()}"
    page.goto(f"{node.address}/new-article")
    page.get_by_label("Title").fill("The red lamp")
    editor = page.get_by_role("textbox", name="Text", exact=True)
    editor.click()
    paste(page, picture=True)
    expect(editor.locator("img")).to_have_js_property("naturalWidth", 1)
    paste(page, f'<p>Then <img alt="this" src="data:image/png;base64,{PIXEL}"></p>', "Then")
    expect(editor.locator("img")).to_have_count(2)
    with page.expect_file_chooser() as dialog:
        page.get_by_role("button", name="Insert or describe image").click()
    dialog.value.set_files([{"name": "the-fuse.png", "mimeType": "image/png", "buffer": pixel},
                            {"name": "a.png", "mimeType": "image/png", "buffer": b"<svg/>"}])
    eva.see("An image must be a PNG", "rich-text")
    editor.locator("img").first.dblclick()
    page.get_by_label("Describe the image").fill("A red lamp")
    pictures(eva, "article-editor-images")
    page.keyboard.press("Enter")
    editor.locator("img[alt=this]").click()
    page.get_by_role("button", name="Insert or describe image").click()
    expect(page.get_by_label("Describe the image")).to_have_value("this")
    page.keyboard.press("Escape")
    page.get_by_role("button", name="Save", exact=True).click()
    expect(page.locator("main .prose img")).to_have_count(3)
    text = node.ctl("article", "show", "the-red-lamp")[0]["text"]
    assert all(f"![{words}]({path})" in text for words in ("A red lamp", "this", "the fuse"))

    node.ctl("article", "set", "the-red-lamp", "--public", "--question", "Why is the lamp red?")
    case, _ = floor.mail("Red lamp", text="Why is the lamp red?")
    node.ctl("case", "assign-to-me", case, token=floor.tokens["eva"])
    until("the article is matched", lambda: "the-red-lamp" in str(node.ctl("assistant", "suggest", "Why is the lamp red?")))
    page.goto(f"{node.address}/desk/mine/{case}")
    page.locator("#take-the-red-lamp").click()
    expect(page.locator("#composer [role=textbox] img")).to_have_count(3)
    eva.send("Send and keep open")
    expect(page.locator("#log img[alt=this]")).to_have_js_property("naturalWidth", 1)
    assert "/help/images/" not in str(node.ctl("case", "history", case, token=floor.tokens["eva"]))


def test_a_link_to_an_article_gets_its_title(floor):
    node, page = floor.node, floor.eva.page
    node.ctl("article", "add", "fuse", "--title", "Change a fuse", "--text", "Pull it.", "--public")
    page.goto(f"{node.address}/new-article")
    editor = page.get_by_role("textbox", name="Text", exact=True)
    editor.click()
    page.get_by_role("button", name="Link", exact=True).click()
    page.get_by_label("Link address").fill("/help/fuse")
    page.keyboard.press("Enter")
    expect(editor.locator("a[href='/help/fuse']")).to_have_text("Change a fuse")
