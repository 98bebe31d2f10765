"""Keeps one word for one thing: former names stay out of the code, the guide and the tests."""
import re

import pytest

from cluster import ROOT

FOLDERS = (".github", "Deploy", "Protocol", "Sources", "Tests")
SUFFIXES = (".swift", ".proto", ".md", ".py", ".js", ".sh", ".po", ".yml", ".yaml", ".json", "")
# These name the old words on purpose.
EXEMPT = ("test_vocabulary.py", "CasectlConventionTests.swift")

# Each old name, and the one to use. A name is found in each spelling: as_owner, as-owner, asOwner and AS_OWNER.
NAMES = dict(pair.split("=") for pair in """
    as_owner=assign_to_me as_assignee=assign_to_me not_owner=not_assignee owner_at_work=assignee_active owner_name=assignee_name
    requester_address=requester_email only_new=create_only changed_since=updated_since key_made_at=key_created_at
    propose_solution=resolve submit_survey=rate wait_for_external=wait_on_third_party
    call_for_help=supervisor_alert calls_for_help=alert_when_overdue help_call=alert help_calls=alerts
    needs_help_from=alerted needs_your_help=alerts_you only_copy_to=replace_cc whole_texts=include_quoted
    answer_due=response_due_at solution_due=resolution_due_at waits_for_customer=waiting_on_customer gather_ms=batch_ms
    offer_time=accept_timeout absent_time=unassign_after silence_after=no_reply_timeout ai_sends_unseen=ai_auto_reply takes_cases=available
    takes_tags=plus_addressing signs_in_once=single_use solved_at_once=first_contact_resolutions comment_pends=keep_open
    centre_name=company_name automatic_mails=automatic_emails trusted_mail_server=trusted_email_server mail_secret_file=email_secret_file
    too_many_calls=rate_limited no_room_for_files=quota_exceeded judge_clock=confirm_clock
    no_way=unreachable in_hand=active_cases copy_to=cc service_levels=sla_targets principal=user principals=users
    """.split())
# Old names that are ordinary words, in the places where users type them.
TYPED = {
    r"casectl (board|mail|reply)\b": "dashboard, email, saved-reply",
    r"casectl case (comment|take|survey|spam|tag|untag|raw|take-back|transfer-queue|transfer-agent|wait-external)(?![\w-])": "the action's word",
    r"casectl (intake (mail|refused)|cluster nights|customer find|chat begin|article change)\b": "the name in casectl's help",
    r"(?<![\w-])--(owner|maximum|service-level|automatic|colour)(?![\w=-])": "--assignee, --case-limit, --sla-target, --ai-approved, --color",
    r"(?<![\w-])(desk-address|mail-(relay|rate|domains|forms|return-tags)|first-answer|next-answer)(?![\w-])": "the name in casectl settings list",
    r"\b(schedule[-_]reply|(send|cancel)[-_]scheduled[-_]reply|unfit-change)\b": "send_later, send_now, cancel_send, invalid-change",
    r"casecluster_(mails?|night)_": "email, archive_run",
    r"\b(Cases/(History|GetRaw|Upload|GetFile|Mails|RetryMails|Look)|Customers/(Change|Find)|Directory/(Board|Changes|Here))\b": "the name in its .proto",
}


@pytest.fixture(scope="module")
def texts():
    paths = [ROOT / "README.md", *(path for folder in FOLDERS for path in sorted((ROOT / folder).rglob("*")))]
    return {path.relative_to(ROOT): path.read_text(errors="replace") for path in paths
            if path.is_file() and path.suffix in SUFFIXES and path.name not in EXEMPT}


def test_no_name_has_an_old_spelling(texts):
    def spelled(name):
        return re.sub(r"(?<=[a-z])(?=[A-Z])|-", "_", name).lower()
    found = [f"{path}: {name}: say {NAMES[old]}" for path, text in texts.items() for name in set(re.findall(r"\w[\w-]{6,}", text))
             if (old := spelled(name)) in NAMES]
    assert not found, "\n".join(sorted(found))


def test_no_old_command_option_setting_or_call_is_named(texts):
    found = [f"{path}: {match[0]}: say {new}" for pattern, new in TYPED.items() for path, text in texts.items() for match in re.finditer(pattern, text)]
    assert not found, "\n".join(found)
