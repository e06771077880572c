#!/usr/bin/env python3
"""Writes the snapshots that qemu-img cannot create.

    snapshots.py vmfssparse|sesparse OLD NEW FILE   the changes between two raw disks, as ESXi's extent
    snapshots.py vdi|vpc|vhdx PARENT FILE           turns an empty image into the parent's child
"""
import struct
import sys
import uuid
from pathlib import Path

SECTOR = 512


def changes(old: str, new: str, grain: int) -> tuple[int, dict[int, bytes]]:
    """The disk's sectors, and the grains that differ."""
    a, b = Path(old).read_bytes(), Path(new).read_bytes()
    return len(b) // SECTOR, {at // grain: b[at:at + grain] for at in range(0, len(b), grain)
                              if a[at:at + grain] != b[at:at + grain]}


def vmfssparse(old: str, new: str) -> bytearray:
    sectors, grains = changes(old, new, SECTOR)
    tables = -(-sectors // 4096)
    out = bytearray((5 + 32 * tables) * SECTOR)
    struct.pack_into("<4s6I", out, 0, b"COWD", 1, 3, sectors, 1, 4, tables)
    for table in range(tables):
        struct.pack_into("<I", out, 4 * SECTOR + 4 * table, 5 + 32 * table)
    for index, data in grains.items():
        struct.pack_into("<I", out, 5 * SECTOR + 4 * index, len(out) // SECTOR)
        out += data
    return out


def sesparse(old: str, new: str) -> bytearray:
    """With one grain table, which covers 16 MiB."""
    sectors, grains = changes(old, new, 4096)
    out = bytearray(72 * SECTOR)
    struct.pack_into("<26Q", out, 0, 0xCAFEBABE, 0x200000001, sectors, 8, 64, *[0] * 5,
                     1, 1, 0, 0, 0, 0, 2, 1, 8, 64, 0, 0, 0, 0, 72, 8 * len(grains))
    struct.pack_into("<Q", out, SECTOR, 0xCAFECAFE)
    struct.pack_into("<Q", out, 2 * SECTOR, 1 << 60)
    for n, (index, data) in enumerate(grains.items()):
        struct.pack_into("<Q", out, 8 * SECTOR + 8 * index, 3 << 60 | (n & 0xFFF) << 48 | n >> 12)
        out += data
    return out


def child(kind: str, parent: Path, out: bytearray) -> bytearray:
    head = parent.read_bytes()[:SECTOR]
    if kind == "vdi":
        out[0x1A8:0x1B8] = head[0x188:0x198]
    elif kind == "vpc":
        out[63] = 4
        out[SECTOR + 40:SECTOR + 56] = head[68:84]
    else:
        table, locator = out.index(b"metadata"), 128 << 10
        key, value = "relative_path".encode("utf-16-le"), f".\\{parent.name}".encode("utf-16-le")
        item = struct.pack("<18xH2I2H", 1, 32, 32 + len(key), len(key), len(value)) + key + value
        struct.pack_into("<16s2I", out, table + 32 + 32 * out[table + 10],
                         uuid.UUID("A8D35F2D-B30B-454D-ABF7-D3D84834AB0C").bytes_le, locator, len(item))
        out[table + 10] += 1
        out[table + locator:table + locator + len(item)] = item
    return out


def main(kind: str, *names: str) -> None:
    file = Path(names[-1])
    if kind.endswith("sparse"):
        file.write_bytes({"vmfssparse": vmfssparse, "sesparse": sesparse}[kind](*names[:2]))
    else:
        file.write_bytes(child(kind, Path(names[0]), bytearray(file.read_bytes())))


main(*sys.argv[1:])
