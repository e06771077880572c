"""frames.py FROM TO: prints the kinds of Ethernet frame that get from one interface to the other.

A name that begins with "tap" is opened as QEMU opens it."""
import fcntl
import os
import socket
import struct
import sys
import time

ALL_PROTOCOLS, TUNSETIFF, TAP_WITHOUT_HEADER = 3, 0x400454CA, 0x1002
KINDS = {"priority": "8100a000", "802.1Q": "8100000a", "802.1ad": "88a8000a", "9100": "9100000a",
         "double": "810000018100000a", "behind-priority": "810000008100000a",
         "behind-two": "88a80000810000008100000a", "plain": ""}


def opened(name):
    if name.startswith("tap"):
        fd = os.open("/dev/net/tun", os.O_RDWR)
        fcntl.ioctl(fd, TUNSETIFF, struct.pack("16sH", name.encode(), TAP_WITHOUT_HEADER))
    else:
        link = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ALL_PROTOCOLS))
        link.bind((name, 0))
        fd = link.detach()
    os.set_blocking(fd, False)
    return fd


def send(kind, label):
    os.write(source, bytes.fromhex("ffffffffffff00163e000001" + KINDS[kind] + "88b5") + f"<{label}>".encode().ljust(64))


def arrives(label):
    """A bridge takes a moment to forward from a new port, so this repeats an untagged frame."""
    global seen
    deadline = time.monotonic() + 20
    while f"<{label}>".encode() not in seen:
        assert time.monotonic() < deadline, "no frame arrives"
        try:
            seen += os.read(sink, 2000)
        except BlockingIOError:
            send("plain", label)
            time.sleep(0.01)


os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})  # keeps the frames in order
source, sink, seen = opened(sys.argv[1]), opened(sys.argv[2]), b""
arrives("first")
for kind in KINDS:
    send(kind, kind)
arrives("last")
print(*(kind for kind in KINDS if f"<{kind}>".encode() in seen))
