#!/usr/bin/env python3
"""A web server on loopback: receiver.py PORT-FILE LOG. It logs each POST's JSON and each GET of /beat, but redirects /moved.

A GET of /old leads to /broken, which fails.
"""
import http.server
import json
import sys


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/beat":
            with open(sys.argv[2], "a", encoding="utf-8") as log:
                print("beat", file=log)
        self.send_response({"/old": 301, "/broken": 503}.get(self.path, 200))
        self.send_header("Location", "/broken")
        self.end_headers()

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path == "/moved":
            self.send_response(301)
            self.send_header("Location", "/")
            self.end_headers()
            return
        with open(sys.argv[2], "a", encoding="utf-8") as log:
            print(*(body[k] for k in ("event", "subject", "check", "text")), file=log)
        self.do_GET()

    def log_message(self, *args):
        pass


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
with open(sys.argv[1], "w") as port:
    print(server.server_port, file=port)
server.serve_forever()
