"""The script of the articles' editor."""




def test_the_editor_previews_and_keeps_a_text_that_a_colleague_has_overtaken(floor, pictures):
    eva, node, page = floor.eva, floor.node, floor.eva.page
    node.ctl("article", "add", "lamp", "--title", "The lamp is red", "--text", "Wait.")
    page.goto(f"{node.address}/articles/lamp/edit")
    page.locator("main [name=text]").fill("- Change the **fuse**.")
    eva.see("fuse", ".preview li strong")
    node.ctl("article", "change", "lamp", "--text", "Change the bulb.")
    page.locator("main button.primary").click()
    eva.see("Save again to replace their text", "#notice")
    pictures(eva, "article-editor")
    page.locator("main button.primary").click()
    eva.see("Version 3", ".versions")
    assert node.ctl("article", "show", "lamp")[0]["text"] == "- Change the **fuse**."
