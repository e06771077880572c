"""redfish.py FOLDER ADDRESS COMMAND...: a BMC that speaks Redfish, with a self-signed certificate.

It writes its port to FOLDER/port. COMMAND gets the words of ipmi_sim's chassis_control. The
accounts admin and viewer have the password "right-one", and viewer may not switch."""
import base64
import http.server
import json
import os
import ssl
import subprocess
import sys

FOLDER, ADDRESS, *CHASSIS = sys.argv[1:]
ROOT = "/redfish/v1"
SYSTEM = f"{ROOT}/Systems/1"
RESET = f"{SYSTEM}/Actions/ComputerSystem.Reset"


def chassis(*words):
    return subprocess.run([*CHASSIS, *words], stdout=subprocess.PIPE, text=True, check=True).stdout


class Bmc(http.server.BaseHTTPRequestHandler):
    def answer(self, status, body):
        text = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def refuse(self, status, reason):
        self.answer(status, {"error": {"code": f"Base.1.0.{reason}"}})

    def account(self):
        login = base64.b64decode(self.headers.get("Authorization", "").removeprefix("Basic ")).decode()
        return {"admin:right-one": "admin", "viewer:right-one": "viewer"}.get(login)

    def do_GET(self):
        if self.path == ROOT:  # the standard asks for no login here
            self.answer(200, {"Systems": {"@odata.id": f"{ROOT}/Systems"}})
        elif not self.account():
            self.refuse(401, "NoValidSession")
        elif self.path == SYSTEM:
            self.answer(200, {"PowerState": "On" if "power:1" in chassis("get", "power") else "Off",
                              "Actions": {"#ComputerSystem.Reset": {"target": RESET}}})
        else:
            self.answer(200, {"Members": [{"@odata.id": SYSTEM}]})

    def do_POST(self):
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["ResetType"]
        if self.account() == "admin":
            chassis("set", "power", {"On": "1", "ForceOff": "0"}[order])
            self.answer(200, {})
        else:
            self.refuse(403, "InsufficientPrivilege")


os.makedirs(FOLDER)
os.chdir(FOLDER)
subprocess.run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bmc -days 2 "
               "-keyout key -out certificate".split(), check=True, capture_output=True)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("certificate", "key")
server = http.server.ThreadingHTTPServer((ADDRESS, 0), Bmc)
server.socket = tls.wrap_socket(server.socket, server_side=True)
with open("port", "w") as file:
    print(server.server_port, file=file)
server.serve_forever()
