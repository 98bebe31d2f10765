"""The articles' editor."""

from playwright.sync_api import expect

# Most of this has no button.
TEXT = "## Lamps\n\n### Red\n\n> Mind the `fuse`\n\n```\nreset  --all\n```\n\n3. One\n   - ~~Two~~\n\n___\n\n| a | b |\n|---|---|\n\nWait."


def test_the_editor_damages_nothing_and_keeps_a_text_that_a_colleague_has_overtaken(floor, pictures):
    eva, node, page = floor.eva, floor.node, floor.eva.page
    node.ctl("article", "add", "lamp", "--title", "The lamp is red", "--text", TEXT)
    page.goto(f"{node.address}/articles/lamp/edit")
    editor = page.get_by_role("textbox", name="Text", exact=True)
    expect(editor.locator("h3")).to_have_text("Red")
    editor.press("Control+End")
    page.keyboard.type("\n## Then\n- Change the **fuse**.")
    node.ctl("article", "set", "lamp", "--text", "Change the bulb.")
    page.locator("main button.primary").click()
    eva.see("Save again to replace their text", "#notice")
    pictures(eva, "article-editor")
    page.locator("main button.primary").click()
    eva.see("Version 3", ".versions")
    assert node.ctl("article", "show", "lamp")[0]["text"] == f"{TEXT}\n\n## Then\n\n- Change the **fuse**."
