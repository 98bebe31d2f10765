"""An admin sets a model endpoint up at the desk, and never sees its key again."""
import pytest
from playwright.sync_api import expect

from models import ScriptedModel
from stage import Screen

KEY = "sk-a-very-secret-key"


@pytest.mark.long
def test_an_admin_saves_and_tests_a_model(node, browser, pictures):
    node.ctl("agent", "add", "mia", "--role", "supervisor", "--admin")
    admin = Screen(browser, node.link("mia"))
    admin.page.goto(f"{node.address}/settings/models")

    def test_button(outcome):
        with admin.page.expect_navigation():
            admin.page.get_by_role("button", name="Test the saved models").click()
        admin.see(outcome, "main")

    with ScriptedModel() as model:
        admin.submit(**{"model-url": f"{model.url}?key=1", "model-key": KEY})
        admin.see("without a user name or a query", "#field-model-url-error")
        admin.submit(**{"model-url": model.url, "model-key": KEY})
        admin.submit(**{"model-name": "small"})
        expect(admin.page.locator("[name=model-key]")).to_have_attribute("placeholder", "A key is saved")
        test_button("The language model answered")
        assert (model.requests[-1]["key"], model.requests[-1]["json"]["model"]) == (f"Bearer {KEY}", "small")
        assert KEY not in admin.page.content()
        pictures(admin, "models")
        admin.submit(**{"model-key.remove": True})
        model.fault = (401, "")
        test_button("check the API key")
        assert model.requests[-1]["key"] is None
