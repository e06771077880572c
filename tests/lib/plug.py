"""plug.py shelly|tasmota FOLDER ADDRESS PORT [COMMAND...]: a smart plug's HTTP interface.

It follows shelly-api-docs.shelly.cloud/gen2 and Tasmota's source. COMMAND gets "on" or "off", and
the sender, whenever the first outlet switches. Each request reads these optional files in FOLDER:

    password    of the user admin
    settings    a JSON object that changes the firmware's SETTINGS below
    off-N       outlet N is off
    watts       a JSON list of the outlets' loads, whatever their relays were told; or one meter's number
    certificate with its key; the plug then speaks HTTPS on its port, and redirects plain HTTP
    fault       silent, hang, busy (for one request), garbled, stuck (it takes orders without
                switching), one-use (of a nonce), or last-order (it switches, and is then silent)

It writes its port to FOLDER/port, and each request with its login to FOLDER/requests.
Another text in its FOLDER/mac makes it another plug."""
import hashlib
import http.server
import json
import pathlib
import re
import secrets
import socket
import ssl
import subprocess
import sys
import time
import urllib.parse
import urllib.request

KIND, FOLDER, ADDRESS, PORT, *COMMAND = sys.argv[1:]
FOLDER = pathlib.Path(FOLDER)


def read(name):
    path = FOLDER / name
    return path.read_text().removesuffix("\n") if path.exists() else ""


def sha256(*parts):
    return hashlib.sha256(":".join(parts).encode()).hexdigest()


class Plug(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1

    def setup(self) -> None:
        if read("certificate") and self.request.recv(1, socket.MSG_PEEK) == b"\x16":
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(FOLDER / "certificate")
            self.request = context.wrap_socket(self.request, server_side=True)
        super().setup()

    def log_message(self, *_):
        pass

    def answer(self, status, body, header=None):
        is_json = not isinstance(body, str)
        text = (json.dumps(body, separators=(",", ":")) if is_json else body).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json" if is_json else "text/plain")
        if header:
            self.send_header(*header)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def is_on(self, outlet):
        return not (FOLDER / f"off-{outlet}").exists()

    def watts(self):
        return json.loads(read("watts") or "null") or [81.5 * self.is_on(n) for n in self.outlets]

    def switch(self, outlet, on):
        if read("fault") == "stuck":
            return
        if COMMAND and outlet == self.FIRST:
            subprocess.run([*COMMAND, "on" if on else "off", self.client_address[0]], check=True)
        if on:
            (FOLDER / f"off-{outlet}").unlink(missing_ok=True)
        else:
            (FOLDER / f"off-{outlet}").touch()
        if read("fault") == "last-order":
            (FOLDER / "fault").write_text("silent")

    def do_GET(self):
        with open(FOLDER / "requests", "a") as log:
            print(self.path, self.headers.get("Authorization", ""), file=log)
        self.settings = self.SETTINGS | json.loads(read("settings") or "{}")
        self.outlets = range(self.FIRST, self.FIRST + self.settings["outlets"])
        url = urllib.parse.urlsplit(self.path)
        fault = read("fault")
        if fault in ("silent", "hang"):
            time.sleep(10 if fault == "hang" else 0)
            self.close_connection = True
        elif read("certificate") and not isinstance(self.request, ssl.SSLSocket):
            self.answer(307, "", ("Location", f"https://{ADDRESS}{self.path}"))
        elif fault == "garbled":
            self.answer(200, "<html>OFF</html>")
        else:
            self.serve(url.path, dict(urllib.parse.parse_qsl(url.query)))


class Shelly(Plug):
    FIRST = 0
    NAME = "shellyplusplugs-aabbccddeeff"
    SETTINGS = {"outlets": 1, "gen": 2, "switch": {}, "status": {}, "scripts": [], "jobs": [], "hooks": [],
                "lacks": []}
    nonces: dict[str, int] = {}  # each with its last count

    def is_admin(self):
        """RFC 7616, with SHA-256 as the only algorithm."""
        scheme, _, rest = self.headers.get("Authorization", "").partition(" ")
        got = urllib.request.parse_keqv_list(urllib.request.parse_http_list(rest))
        if scheme != "Digest" or int(got["nc"], 16) <= self.nonces.get(got["nonce"], sys.maxsize):
            return False
        self.nonces[got["nonce"]] = sys.maxsize if read("fault") == "one-use" else int(got["nc"], 16)
        return got["response"] == sha256(
            sha256("admin", self.NAME, read("password")), got["nonce"], got["nc"], got["cnonce"], "auth",
            sha256("GET", self.path))

    def challenge(self):
        if read("fault") == "busy":  # from firmware 2.0, when it has no free nonce
            (FOLDER / "fault").unlink()
            return self.answer(429, "")
        self.nonces[nonce := secrets.token_hex(4)] = 0
        return self.answer(401, "", (
            "WWW-Authenticate", f'Digest qop="auth", realm="{self.NAME}", nonce="{nonce}", algorithm=SHA-256'))

    def info(self):
        if self.settings["gen"] == 1:
            return {"type": "SHPLG-S", "mac": read("mac"), "auth": False, "fw": "20230913-113421/v1.14.0"}
        return {"name": None, "id": self.NAME, "mac": read("mac"), "model": "SNPL-00112EU",
                "gen": self.settings["gen"], "ver": "1.1.0", "app": "PlusPlugS", "auth_en": bool(read("password")),
                "auth_domain": self.NAME if read("password") else None}

    def components(self, of_switch, script_keys):
        return ({"ble": {}, "sys": {"mac": read("mac")}, "plugs_ui": {}} |
                {f"switch:{n}": {"id": n} | of_switch(n) for n in self.outlets} |
                {f"script:{s['id']}": {key: s[key] for key in script_keys} for s in self.settings["scripts"]})

    def config_of(self, _):
        return {"name": None, "initial_state": "restore_last", "auto_on": False, "auto_on_delay": 60.0,
                "auto_off": False, "auto_off_delay": 60.0, "power_limit": 2500, "voltage_limit": 280,
                "autorecover_voltage_errors": False, "current_limit": 12.0} | self.settings["switch"]

    def status_of(self, n):
        return {"source": "init", "output": self.is_on(n), "apower": self.watts()[n],
                "voltage": 227.9} | self.settings["status"]

    def set(self, query):
        outlet = int(query["id"])
        if outlet not in self.outlets:
            return self.answer(500, {"code": -105, "message": f"Argument 'id', value {outlet} not found!"})
        was_on = self.is_on(outlet)
        self.switch(outlet, json.loads(query["on"]))
        return self.answer(200, {"was_on": was_on})

    def serve(self, path, query):
        method = path.removeprefix("/rpc/")
        answers = {"Shelly.GetStatus": self.components(self.status_of, ("id", "running")),
                   "Shelly.GetConfig": self.components(self.config_of, ("id", "enable")),
                   "Schedule.List": {"jobs": self.settings["jobs"], "rev": 1},
                   "Webhook.List": {"hooks": self.settings["hooks"], "rev": 1}}
        if path == "/shelly":
            self.answer(200, self.info())
        elif not path.startswith("/rpc/"):
            self.answer(404, "Not Found")
        elif read("password") and not self.is_admin():
            self.challenge()
        elif method == "Switch.Set":
            self.set(query)
        elif method in answers and method not in self.settings["lacks"]:
            self.answer(200, answers[method])
        else:
            self.answer(404, {"code": 404, "message": f"No handler for {method}"})


class Tasmota(Plug):
    FIRST = 1
    # "old" is the shape of release 8, and "esp32" numbers the limits. "lacks" lists commands.
    SETTINGS = {"outlets": 1, "texts": ["OFF", "ON"], "PowerOnState": 3, "SaveData": 1, "SaveState": 1,
                "PowerLock": "0", "PulseTime": {}, "TimedPower": "Empty", "Timers": 1, "Timer": {}, "Rule": {},
                "Script": 0, "MaxPower": 0, "MaxEnergy": 0, "SetOption3": 1, "SetOption85": 0, "SetOption128": 0,
                "old": False, "esp32": False, "lacks": ["Script"]}

    def text(self, on):
        return self.settings["texts"][bool(on)]

    def power(self, n):
        return {f"POWER{n if len(self.outlets) > 1 else ''}": self.text(self.is_on(n))}

    def timers(self):
        flag = "Arm" if self.settings["old"] else "Enable"
        timers = [(f"Timer{n}", {flag: 0, "Mode": 0, "Time": "00:00", "Window": 0, "Days": "0000000", "Repeat": 0,
                                 "Output": 1, "Action": 0} | self.settings["Timer"].get(str(n), {}))
                  for n in range(1, 17)]
        groups = {f"Timers{n + 1}": dict(timers[4 * n:4 * n + 4]) for n in range(4)}
        return {"Timers": self.text(self.settings["Timers"])} | (groups if self.settings["old"] else dict(timers))

    def rule(self, n):
        on, text = self.settings["Rule"].get(str(n), (0, ""))
        rest = {"Once": self.text(0), "StopOnError": self.text(0), "Length": len(text), "Free": 511, "Rules": text}
        if self.settings["old"]:
            return {f"Rule{n}": self.text(on)} | rest
        return {f"Rule{n}": {"State": self.text(on)} | rest}

    def energy(self):
        watts = self.watts()
        if not any(map(self.is_on, self.outlets)) and not (FOLDER / "SetOption21").exists():
            watts = 0
        if isinstance(watts, list) and len(watts) == 1:
            watts = watts[0]
        return {} if "ENERGY" in self.settings["lacks"] else {"ENERGY": {"Total": 0.007, "Power": watts}}

    def status(self, value):
        if value == "5":
            return {"StatusNET": {"Hostname": "tasmota", "Mac": ":".join(re.findall("..", read("mac")))}}
        if value == "10":
            return {"StatusSNS": {"Time": "2027-01-05T12:00:00"} | self.energy()}
        if value == "11":
            return {"StatusSTS": {"Uptime": "1T02:33:26", "Heap": 25} |
                    {key: text for n in self.outlets for key, text in self.power(n).items()} | {"Wifi": {"RSSI": 90}}}
        keys = ["PowerOnState", "SaveData", "SaveState"] + ([] if self.settings["old"] else ["PowerLock"])
        bits = "".join(str(int(self.is_on(n))) for n in reversed(self.outlets))
        return {"Status": {"Module": 0, "Power": int(bits, 2) if self.settings["old"] else bits} |
                {key: self.settings[key] for key in keys}}

    def run(self, line):
        name, digits, value = re.fullmatch(r"([A-Za-z]*)(\d*) *(.*)", line).groups()
        n = int(digits or 1)
        # StateText belongs to the MQTT driver, which SetOption3 0 disables.
        if name in self.settings["lacks"] or (name == "StateText" and not self.settings["SetOption3"]):
            return {"Command": "Unknown"}
        if name == "Power" and n in self.outlets:
            if value and self.settings["PowerOnState"] != 4 and self.settings["PowerLock"][-n:][0] == "0":
                self.switch(n, value == "1")
            return self.power(n)
        if name == "Status":
            return self.status(value)
        if line == "SetOption21 1":
            (FOLDER / "SetOption21").touch()
            return {"SetOption21": self.text(1)}
        assert not value, "nothing else may be changed"
        return {
            "Power": {"Command": "Error"},
            "StateText": {f"StateText{i}": t for i, t in enumerate([*self.settings["texts"], "TOGGLE", "HOLD"], 1)},
            "PulseTime": {f"PulseTime{n}": {"Set": self.settings["PulseTime"].get(str(n), 0), "Remaining": 0}},
            "TimedPower": {"TimedPower": self.settings["TimedPower"]},
            "Timers": self.timers(),
            "Rule": self.rule(n),
            "SetOption": {f"SetOption{n}": self.text(self.settings.get(f"SetOption{n}"))},
            "Script": {"Script": self.text(self.settings["Script"]), "Free": 1024},
            **{limit: {limit + (str(n) if self.settings["esp32"] else ""): self.settings[limit] * (n == 1)}
               for limit in ("MaxPower", "MaxEnergy")},
        }.get(name, {"Command": "Unknown"})

    def serve(self, path, query):
        if path != "/cm":
            self.answer(404, f"File Not Found\n\nURI: {path}\nMethod: GET\nArguments: 0\n")
        elif not self.settings["SetOption128"] and not self.headers.get("Referer", "").startswith(f"http://{ADDRESS}"):
            self.close_connection = True
        elif read("password") and (query.get("user"), query.get("password")) != ("admin", read("password")):
            self.answer(200 if self.settings["old"] else 401, {"WARNING": "Need user=<username>&password=<password>"})
        else:
            self.answer(200, self.run(query["cmnd"]))


FOLDER.mkdir(exist_ok=True)
(FOLDER / "mac").write_text(sha256(str(FOLDER))[:12].upper())
server = http.server.ThreadingHTTPServer((ADDRESS, int(PORT)), {"shelly": Shelly, "tasmota": Tasmota}[KIND])
(FOLDER / "port").write_text(f"{server.server_port}\n")
server.serve_forever()
