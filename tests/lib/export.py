#!/usr/bin/env python3
"""Packs raw disks as VMware's OVA or as XenServer's XVA.

    export.py ova|xva OUTPUT DISK... [--mac MAC]... [--memory MIB] [--vcpus N]
        [--devices N...] [--boot INDEX]

The OVA has the layout of ovftool's: descriptor, manifest, stream-optimized
disks. The XVA has that of xapi's export.ml and stream_vdi.ml.
"""
import argparse
import ctypes
import hashlib
import io
import os
import subprocess
import tarfile
import tempfile
import xmlrpc.client

MIB = 1 << 20
CIM = "http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_"
OVF = "http://schemas.dmtf.org/ovf/envelope/1"
STREAM = "http://www.vmware.com/interfaces/specifications/vmdk.html#streamOptimized"


def add(tar: tarfile.TarFile, name: str, data: bytes) -> None:
    info = tarfile.TarInfo(name)
    info.size = len(data)
    tar.addfile(info, io.BytesIO(data))


def item(**fields: object) -> str:
    lines = [f"<rasd:{k}>{v}</rasd:{k}>" for k, v in sorted(fields.items())]
    return "<Item>" + "".join(lines) + "</Item>"


def descriptor(args: argparse.Namespace, files: list[str]) -> str:
    references, disks, networks = [], [], []
    items = [
        item(InstanceID=1, ResourceType=3, VirtualQuantity=args.vcpus,
             AllocationUnits="hertz * 10^6"),
        item(InstanceID=2, ResourceType=4, VirtualQuantity=args.memory,
             AllocationUnits="byte * 2^20"),
        item(InstanceID=3, ResourceType=6, ResourceSubType="VirtualSCSI", Address=0),
        item(InstanceID=4, ResourceType=15, AutomaticAllocation="false"),
    ]
    for i, (raw, file) in enumerate(zip(args.disks, files), 1):
        references.append(f'<File ovf:href="{os.path.basename(file)}" ovf:id="file{i}"'
                          f' ovf:size="{os.path.getsize(file)}"/>')
        disks.append(f'<Disk ovf:capacity="{os.path.getsize(raw)}"'
                     f' ovf:capacityAllocationUnits="byte" ovf:diskId="vmdisk{i}"'
                     f' ovf:fileRef="file{i}" ovf:format="{STREAM}"/>')
        items.append(item(InstanceID=10 + i, ResourceType=17, Parent=3,
                          AddressOnParent=args.devices[i - 1],
                          HostResource=f"ovf:/disk/vmdisk{i}"))
    for i, mac in enumerate(args.mac):
        networks.append(f'<Network ovf:name="Network {i}"/>')
        items.append(item(InstanceID=40 + i, ResourceType=10, Address=mac,
                          ResourceSubType="VmxNet3", Connection=f"Network {i}"))
    boot = []
    if args.boot is not None:
        boot.append('<vmw:BootOrderSection vmw:instanceId="4" vmw:type="cdrom"/>')
        boot.append(f'<vmw:BootOrderSection vmw:instanceId="{11 + args.boot}" vmw:type="disk"/>')
    return "\n".join([
        '<?xml version="1.0" encoding="UTF-8"?>',
        f'<Envelope xmlns="{OVF}" xmlns:ovf="{OVF}"'
        f' xmlns:rasd="{CIM}ResourceAllocationSettingData"'
        ' xmlns:vmw="http://www.vmware.com/schema/ovf">',
        "<References>", *references, "</References>",
        "<DiskSection><Info>Disks</Info>", *disks, "</DiskSection>",
        "<NetworkSection><Info>Networks</Info>", *networks, "</NetworkSection>",
        '<VirtualSystem ovf:id="vm"><Info>A VM</Info><Name>vm</Name>',
        "<VirtualHardwareSection><Info>Hardware</Info>", *items,
        '<vmw:Config ovf:required="false" vmw:key="firmware" vmw:value="bios"/>',
        "</VirtualHardwareSection>", *boot, "</VirtualSystem></Envelope>", ""])


def write_ova(tar: tarfile.TarFile, args: argparse.Namespace) -> None:
    with tempfile.TemporaryDirectory() as work:
        files = [f"{work}/vm-disk{i + 1}.vmdk" for i in range(len(args.disks))]
        for raw, file in zip(args.disks, files):
            subprocess.run(["qemu-img", "convert", "-f", "raw", "-O", "vmdk", "-o",
                            "subformat=streamOptimized", raw, file], check=True)
        text = descriptor(args, files).encode()
        manifest = f"SHA256(vm.ovf)= {hashlib.sha256(text).hexdigest()}\n"
        for file in files:
            with open(file, "rb") as f:
                digest = hashlib.file_digest(f, "sha256").hexdigest()
            manifest += f"SHA256({os.path.basename(file)})= {digest}\n"
        add(tar, "vm.ovf", text)
        add(tar, "vm.mf", manifest.encode())
        for file in files:
            tar.add(file, os.path.basename(file))


def records(args: argparse.Namespace) -> bytes:
    objects = []

    def record(kind: str, number: int, **fields: object) -> None:
        objects.append({"class": kind, "id": f"Ref:{number}", "snapshot": fields})

    memory = str(args.memory * MIB)
    record("VM", 0, name_label="vm", power_state=args.power_state, is_a_template=False,
           memory_static_max=memory, memory_dynamic_max=memory,
           VCPUs_max=str(args.vcpus), VCPUs_at_startup=str(args.vcpus),
           HVM_boot_policy="BIOS order",
           HVM_boot_params={"order": "cd", "firmware": "bios"})
    record("VBD", 1, VM="Ref:0", VDI="OpaqueRef:NULL", userdevice="3",
           bootable=False, mode="RO", type="CD", empty=True)
    # xapi lists records in the order of its database, not of their devices.
    for i, raw in reversed(list(enumerate(args.disks))):
        record("VBD", 100 + i, VM="Ref:0", VDI=f"Ref:{299 - i}",
               userdevice=str(args.devices[i]), bootable=i == (args.boot or 0),
               mode="RW", type="Disk", empty=False)
        record("VDI", 299 - i, virtual_size=str(os.path.getsize(raw)), type="user")
    for i, mac in reversed(list(enumerate(args.mac))):
        record("VIF", 300 + i, VM="Ref:0", network=f"Ref:{400 + i}", device=str(i), MAC=mac)
        record("network", 400 + i, name_label=f"Network {i}", bridge=f"xenbr{i}")
    text = xmlrpc.client.dumps(({"version": {"export_vsn": "2"}, "objects": objects},))
    for absent in ("<params>", "</params>", "<param>", "</param>", "<string>", "</string>", "\n"):
        text = text.replace(absent, "")
    return text.encode()


def add_piece(tar: tarfile.TarFile, name: str, data: bytes, sha1: bool) -> None:
    add(tar, name, data)
    if sha1:
        add(tar, name + ".checksum", hashlib.sha1(data).hexdigest().encode())
        return
    xxh64 = ctypes.CDLL("libxxhash.so.0").XXH64
    xxh64.argtypes = [ctypes.c_char_p, ctypes.c_size_t, ctypes.c_uint64]
    xxh64.restype = ctypes.c_uint64
    add(tar, name + ".xxhash", b"%016X" % xxh64(data, len(data), 0))


def write_xva(tar: tarfile.TarFile, args: argparse.Namespace) -> None:
    add(tar, "ova.xml", records(args))
    for i, raw in reversed(list(enumerate(args.disks))):
        number, last = 0, (os.path.getsize(raw) - 1) // MIB
        with open(raw, "rb") as f:
            for index in range(last + 1):
                data = f.read(MIB)
                if index == 2:  # a keep-alive
                    add_piece(tar, f"Ref:{299 - i}/{number:08}", b"", args.sha1)
                    number += 1
                if index in (0, last) or data != bytes(MIB):
                    add_piece(tar, f"Ref:{299 - i}/{number:08}", data, args.sha1)
                number += 1


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("kind", choices=["ova", "xva"])
    parser.add_argument("output")
    parser.add_argument("disks", nargs="+")
    parser.add_argument("--mac", action="append", default=[])
    parser.add_argument("--memory", type=int, default=512)
    parser.add_argument("--vcpus", type=int, default=1)
    parser.add_argument("--power-state", default="Halted")
    parser.add_argument("--sha1", action="store_true", help="as an older XVA")
    parser.add_argument("--devices", nargs="+", default=range(26), help="each disk's address")
    parser.add_argument("--boot", type=int, help="the disk that is marked for booting")
    args = parser.parse_args()
    with tarfile.open(args.output, "w", format=tarfile.USTAR_FORMAT) as tar:
        (write_ova if args.kind == "ova" else write_xva)(tar, args)


if __name__ == "__main__":
    main()
