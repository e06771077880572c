"""What the oracle reads from a definition."""
import re

BOOT_FILES = ("kernel", "ramdisk", "bootloader", "bios_path_override")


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
