"""A shop's sync of three orders, with the client that openapi-python-client makes. test_reference.py runs it twice."""
import base64
import datetime
import os
import time

from case_cluster_client import AuthenticatedClient, models
from case_cluster_client.api.cases import cases_create, cases_execute, cases_list, cases_list_entries, cases_search, cases_upload_attachment
from case_cluster_client.api.customers import customers_update

client = AuthenticatedClient(os.environ["DESK"], os.environ["TOKEN"])


def call(method, body):
    assert not isinstance(response := method.sync(client=client, body=body), models.Error), response
    return response


for order in ("4711", "4712", "4713"):
    if found := call(cases_list, models.ListRequest(external_id=order)).cases:
        case = found[0]
    else:
        case = call(cases_create, models.CreateRequest(requester=models.RequesterInput(email="ann@example.com"), message="It is late.", external_id=order))
        upload = call(cases_upload_attachment, models.UploadAttachmentRequest(case_id=case.id, file_name="a.bin", content=base64.b64encode(b"\xff").decode()))
        call(cases_execute, models.ExecuteRequest(case_id=case.id, reply=models.ReplyAction(text="The parcel has left."), attachments=[upload.token]))
    update = models.UpdateAction(priority=models.Priority.HIGH, add_tags=["shop"], fields=models.NamedValuesInput.from_dict({"plan": "Pro"}))
    call(cases_execute, models.ExecuteRequest(case_id=case.id, update=update))
call(customers_update, models.UpdateCustomerRequest(customer="ann@example.com", company="Berg Bikes", external_id="88"))

cases, page = [], None
while not page or page.next_page_token:
    page = call(cases_list, models.ListRequest(page_size=2, page_token=page and page.next_page_token))
    cases += page.cases
assert [(case.fields["plan"], type(case.created_at), list(case.links), case.closed_at) for case in cases] == [("Pro", datetime.datetime, [], None)] * 3
entries = call(cases_list_entries, models.ListEntriesRequest(case_id=cases[0].number)).entries
assert [client.get_httpx_client().get(attachment.url).content for entry in entries for attachment in entry.attachments] == [b"\xff"]
while len(call(cases_search, models.SearchRequest(query="parcel")).hits) < 3:
    time.sleep(0.2)
