"""The commands of xl that open disks, for the hosts of the life test and of mirror.sh and old.sh in tests/lib.

tests/fixtures/bin/dom0 runs this as xl.COMMAND, and describes the host's files.
The migration protocol is that of Xen's tools/xl/xl_migrate.c.
A host with the file "strict" also needs a guest's boot files and vif scripts, reports
its type and NICs, and cannot migrate a PV guest, like Debian's Xen.
"""
import json
import os
import re
import struct
import sys

BANNER = b"xl migration receiver ready, send binary domain data.\n"
READY = b"domain received, ready to unpause\0"
GO = b"domain is yours, you are cleared to unpause\0"
REPORT = b"my copy unpause results are as follows\0"
MEMORY = b"m" * 4096
RUNNING, PAUSED = "-b----", "--p---"
BOOT_FILES = ("kernel", "ramdisk", "bootloader", "bios_path_override")


def read(path):
    with open(path) as file:
        return file.read()


def write(path, text):
    scratch = f"{os.environ['FAKE']}/scratch.{os.getpid()}"
    with open(scratch, "w") as file:
        file.write(text)
    os.rename(scratch, path)


def parse_disk(spec):
    vdev = re.search(r"xvd[a-z]\d*(?=,|$)", spec)[0]
    disk = {"vdev": vdev, "format": "raw", "readwrite": 1}
    if "script=block-drbd" in spec or spec.startswith("drbd:"):
        resource = re.search(r"target=(.+)", spec) or re.search(r"(?:^drbd:|^|,)([^,=]+),", spec)
        return {"pdev_path": resource[1], **disk, "script": "block-drbd"}
    return {"pdev_path": re.search(r"/[^,]+", spec)[0], **disk}


def parse_nic(number, spec):
    nic = dict(word.strip().split("=", 1) for word in spec.split(",") if "=" in word)
    return {"devid": number, "bridge": "xenbr0", **nic, "mac": nic.get("mac", "00:16:3e:77:00:01").lower()}


def parse_definition(text):
    def setting(key):
        found = re.search(rf"""^{key}\s*=\s*["']?([^"'\s]+)""", text, re.M)
        return found and found[1]

    def items(key):
        found = re.search(rf"^{key}\s*=\s*\[(.*?)\]", text, re.M | re.S)
        return re.findall(r"""["']([^"']+)["']""", found[1] if found else "")

    specs = items("disk")
    return {
        "name": setting("name"),
        "uuid": setting("uuid"),
        "kib": int(setting("memory") or 128) * 1024,
        "type": setting("type") or "pv",
        "boots": {key: setting(key) for key in BOOT_FILES if setting(key)},
        "nics": [parse_nic(*item) for item in enumerate(items("vif"))],
        "macs": re.findall(r"mac=([\w:]+)", text),
        "disks": [parse_disk(spec) for spec in specs if "cdrom" not in spec],
        "isos": re.findall(r"cdrom,target=(\S+)", " ".join(specs)),
    }


def load(domid):
    if not os.path.exists(f"doms/{domid}"):
        sys.exit(f"{domid} is an invalid domain identifier (rc=-6)")
    name, kib, _, _, uuid = read(f"doms/{domid}").split()
    disks = json.loads("[" + read(f"disks.{name}") + "]") if os.path.exists(f"disks.{name}") else []
    guest = {"name": name, "uuid": uuid, "kib": int(kib), "disks": disks}
    if os.path.exists(f"config.{uuid}"):
        kind, boots, nics = read(f"config.{uuid}").splitlines()
        guest.update(type=kind, boots=json.loads("{" + boots[1:] + "}"), nics=json.loads(f"[{nics}]"))
    return guest


def hotplug(action, disk):
    return "script" not in disk or os.spawnlp(os.P_WAIT, disk["script"], disk["script"], action, disk["pdev_path"]) == 0


def plug(disks):
    if not all(hotplug("add", disk) for disk in disks):
        unplug(disks)
        sys.exit("libxl: error: libxl_exec.c:117:libxl_report_child_exitstatus: "
                 "/etc/xen/scripts/block-drbd add [1] exited with error status 1")


def unplug(disks):
    for disk in disks:
        hotplug("remove", disk)


def release(args):
    guest = load(args[0])
    if any("script" in disk for disk in guest["disks"]):
        write(f"open.{guest['uuid']}", "")
        unplug(guest["disks"])


def open_line(disk):
    path = disk["pdev_path"]
    if "script" in disk:
        return f"{disk['vdev']} 0 {path}\n"
    if not os.path.exists(path):
        sys.exit(f"libxl: error: libxl_device.c:399:libxl__device_disk_set_backend: "
                 f"Disk vdev={disk['vdev']} failed to stat: {path}: No such file or directory")
    return f"{disk['vdev']} {os.stat(path).st_ino} {path}\n"


def store(domid, guest, state):
    write(f"disks.{guest['name']}", json.dumps(guest["disks"])[1:-1] + "\n")
    write(f"doms/{domid}", f"{guest['name']} {guest['kib']} 1 {state} {guest['uuid']}\n")
    if os.path.exists("events"):
        os.write(os.open("events", os.O_RDWR | os.O_NONBLOCK), b"@introduceDomain\n")


def remove(domid):
    release([domid])
    os.unlink(f"doms/{domid}")


def configure(guest):
    settings = read("/etc/xen/xl.conf") if os.path.exists("/etc/xen/xl.conf") else ""
    usual = settings.partition('vif.default.script="')[2].partition('"')[0] or "vif-bridge"
    for nic in guest["nics"]:
        script = os.path.join("/etc/xen/scripts", nic.get("script", usual))
        if not os.access(script, os.X_OK):
            sys.exit(f"libxl: cannot execute {script}: No such file or directory")
    boots = "".join(f', "{key}": "{path}"' for key, path in guest["boots"].items())
    write(f"config.{guest['uuid']}", f"{guest['type']}\n{boots}\n{json.dumps(guest['nics'])[1:-1]}\n")


def build(guest, state):
    for other in map(load, filter(str.isdigit, os.listdir("doms"))):
        if other["name"] == guest["name"] or other["uuid"] == guest["uuid"]:
            sys.exit(f"libxl: error: libxl_domain.c:81:libxl__domain_rename: "
                     f"Domain with name \"{guest['name']}\" already exists.")
    if os.path.exists("strict"):
        configure(guest)
    for path in guest.get("isos", []):
        open_line({"pdev_path": path, "vdev": "hdd"})
    write(f"open.{guest['uuid']}", "".join(map(open_line, guest["disks"])))
    plug(guest["disks"])
    domid = int(read("next")) + 1
    write("next", f"{domid}\n")
    store(domid, guest, state)
    return domid


def state_of(args):
    return PAUSED if {"-p", "-qp"} & set(args) else RUNNING


def create(args):
    path = next(word for word in args if not word.startswith("-"))
    if not os.path.exists(path):
        sys.exit(f"Failed to read config file: {path}: No such file or directory")
    guest = parse_definition(read(path))
    for key, file in guest["boots"].items():
        if (key == "kernel" or (file[0] == "/" and os.path.exists("strict"))) and not os.path.exists(file):
            sys.exit(f"xc: error: panic: failed to open file '{file}': No such file or directory")
    guest["uuid"] = guest["uuid"] or read("/proc/sys/kernel/random/uuid").strip()
    build(guest, state_of(args))


def save(args):
    domid, path = args[-2:]
    with open(path, "w") as file:
        json.dump(load(domid), file)
    remove(domid)


def restore(args):
    if not os.path.exists(args[-1]):
        sys.exit(f"Can't open restore file: {args[-1]}: No such file or directory")
    build(json.loads(read(args[-1])), state_of(args))


def block_attach(args):
    guest = load(args[0])
    disk = parse_disk(",".join(args[1:]))
    if any(other["vdev"] == disk["vdev"] for other in guest["disks"]):
        sys.exit("libxl_device_disk_add failed.")
    opened = f"open.{guest['uuid']}"
    plug([disk])
    write(opened, read(opened) + open_line(disk))
    guest["disks"].append(disk)
    store(args[0], guest, read(f"doms/{args[0]}").split()[3])


def block_detach(args):
    domid, vdev = args[-2:]
    guest = load(domid)
    kept = [disk for disk in guest["disks"] if disk["vdev"] != vdev]
    if kept == guest["disks"]:
        sys.exit(f"Error: Device {vdev} not connected.")
    opened = f"open.{guest['uuid']}"
    write(opened, re.sub(rf"(?m)^{vdev} .*\n", "", read(opened)))
    unplug(disk for disk in guest["disks"] if disk not in kept)
    store(domid, dict(guest, disks=kept), read(f"doms/{domid}").split()[3])


def send(pipe, data):
    try:
        os.write(pipe.fileno(), data)
        return True
    except BrokenPipeError:
        return False


def migrate(args):
    import subprocess  # slow to load, and only needed here

    domid, transport = args[-2:]
    guest = load(domid)
    config = json.dumps(guest).encode() + b"\0"
    header = struct.pack("44sII", b"Xen", len(config) + 4, len(config))
    peer = subprocess.Popen(["sh", "-c", transport], stdin=subprocess.PIPE,
                            stdout=subprocess.PIPE, close_fds=False)
    if peer.stdout.read(len(BANNER)) != BANNER:
        sys.exit("migration receiver stream contained unexpected data instead of banner")
    if guest.get("type") == "pv" or not send(peer.stdin, header + config + MEMORY) or peer.stdout.read(len(READY)) != READY:
        sys.exit("Migration failed, resuming at sender.")
    store(domid, dict(guest, name=guest["name"] + "--migratedaway"), "---ss-")
    if not send(peer.stdin, GO) or peer.stdout.read(len(REPORT) + 1) != REPORT + b"\0":
        sys.exit("** Migration failed during final handshake **")
    remove(domid)
    print("Migration successful.", file=sys.stderr)


def migrate_receive(args):
    source = sys.stdin.buffer
    send(sys.stdout, BANNER)
    header = source.read(52)
    config = source.read(struct.unpack("48sI", header)[1]) if len(header) == 52 else b""
    if source.read(len(MEMORY)) != MEMORY:
        sys.exit("migration target: Domain creation failed (code -3).")
    guest = json.loads(config[:-1])
    domid = build(dict(guest, name=guest["name"] + "--incoming"), PAUSED)
    if not send(sys.stdout, READY) or source.read(len(GO)) != GO:
        if send(sys.stdout, REPORT + b"\1"):
            remove(domid)
        sys.exit("migration target: Failure, destroying our copy.")
    store(domid, guest, state_of(args))
    send(sys.stdout, REPORT + b"\0")


COMMANDS = {
    "create": create,
    "save": save,
    "restore": restore,
    "block-attach": block_attach,
    "block-detach": block_detach,
    "migrate": migrate,
    "migrate-receive": migrate_receive,
    "release": release,  # for dom0, when a domain ends
}

if __name__ == "__main__":
    COMMANDS[sys.argv[0].rpartition("xl.")[2]](sys.argv[1:])
