<?xml version="1.0"?>
<scenario name="agent-rings">
<recv request="INVITE"><action><ereg regexp="(Via:[^[:cntrl:]]*[[:cntrl:]]+)*Via:[^[:cntrl:]]*" search_in="msg" assign_to="vias"/></action></recv>
<send><![CDATA[
SIP/2.0 180 Ringing
[last_Via:]
[last_Record-Route:]
[last_From:]
[last_To:];tag=[pid]-[call_number]
[last_Call-ID:]
[last_CSeq:]
Contact: <sip:[extension]@[local_ip]:[local_port]>
Content-Length: 0

]]></send>
<recv request="CANCEL"/>
<send><![CDATA[
SIP/2.0 200 OK
[last_Via:]
[last_Record-Route:]
[last_From:]
[last_To:];tag=[pid]-[call_number]
[last_Call-ID:]
[last_CSeq:]
Contact: <sip:[extension]@[local_ip]:[local_port]>
Content-Length: 0

]]></send>
<send><![CDATA[
SIP/2.0 487 Request Terminated
[$vias]
[last_Record-Route:]
[last_From:]
[last_To:];tag=[pid]-[call_number]
[last_Call-ID:]
CSeq: [last_cseq_number] INVITE
Contact: <sip:[extension]@[local_ip]:[local_port]>
Content-Length: 0

]]></send>
<recv request="ACK"/>
</scenario>
