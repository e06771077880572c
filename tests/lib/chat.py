#!/usr/bin/env python3
"""Mocks of chat services on loopback: chat.py PORT-FILE LOG. Each logs what a reader would see."""
import html
import http.server
import json
import re
import sys


def markdown(text):
    assert not re.search(r"[*_`\[]", re.sub(r"\\.", "", text)), "markup"
    return re.sub(r"\\(.)", r"\1", text)


def slack(body):
    assert body["mrkdwn"] is False and "<" not in body["text"], "markup"
    return html.unescape(body["text"])


def mattermost(body):
    assert "type" not in body and " @all" not in body["text"] and "<!" not in body["text"], "a mention"
    return html.unescape(markdown(body["text"])).replace("\u200b", "")


def discord(body):
    assert len(body["content"]) <= 2000 and body["allowed_mentions"] == {"parse": []}, "Invalid Form Body"
    return markdown(body["content"])


def teams(body):
    card, = body["attachments"]
    assert (body["type"], card["contentType"]) == ("message", "application/vnd.microsoft.card.adaptive"), "no card"
    return "\n".join(run["text"] for block in card["content"]["body"] for run in block["inlines"])


def telegram(body):
    assert len(body["text"]) <= 4096 and "parse_mode" not in body, "Bad Request"
    return body["text"]


def gotify(body):
    assert isinstance(body["priority"], int), "priority"
    return body["title"] + "\n" + body["message"]


SERVICES = {"/services/T/B/x": slack, "/hooks/" + "k" * 26: mattermost, "/api/webhooks/1/x?wait=true": discord,
            "/workflows/1/triggers/manual/paths/invoke?sig=x": teams, "/message?token=x": gotify,
            "/bot1:x/sendMessage?chat_id=2": telegram}


class Handler(http.server.BaseHTTPRequestHandler):
    def read(self):
        data = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path == "/topic":
            assert len(data) <= 4096, "an attachment"
            return "ntfy", self.headers["Title"].encode("latin-1").decode() + "\n" + data.decode()
        assert self.path in SERVICES, f"<p>Cannot POST\n{self.path}</p>"
        assert self.headers["Content-Type"] == "application/json", "not JSON"
        body = json.loads(data)
        assert {"text", "event", "level", "kind", "cluster", "subject", "host", "check", "item", "time"} <= set(body)
        return SERVICES[self.path].__name__, SERVICES[self.path](body)

    def do_POST(self):
        status, answer = 200, "ok"
        try:
            service, text = self.read()
            with open(sys.argv[2], "a", encoding="utf-8") as log:
                print(service, text.replace("\n", " / "), file=log)
        except (AssertionError, KeyError, ValueError) as error:
            status, answer = 400, str(error)
        self.send_response(status)
        self.end_headers()
        self.wfile.write(answer.encode())

    def log_message(self, *args):
        pass


server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
with open(sys.argv[1], "w") as port:
    print(server.server_port, file=port)
server.serve_forever()
