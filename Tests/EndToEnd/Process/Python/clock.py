"""Answers the desk's question whether the machine's clock is right, as an admin does: clock.py ADDRESS TOKEN ANSWER"""

import http.cookiejar
import re
import sys
import urllib.parse
import urllib.request

address, token, answer = sys.argv[1:]
browser = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar()))


def send(path, **form):
    data = urllib.parse.urlencode(form).encode() if form else None
    request = urllib.request.Request(address + path, data, {"Origin": address})
    return browser.open(request, timeout=20).read().decode()


send("/signin", token=token, key="clock")
question = re.search(r'id="clock".*?</section>', send("/settings/people"), re.S)
assert question, "nobody is asked"
ahead = re.search(r'name="ahead" value="(\d+)"', question[0])[1]
after = send("/people/clock", ahead=ahead, answer=answer)
print("asked again" if 'value="wrong"' in after else "answered")
