#!/usr/bin/env python3
"""usage: fakehost.py XENDECK CASE_DIR VERB [ARG...]    xendeck against mock dom0s

CASE_DIR is copied first; @CASE@ in its files becomes the copy's path. Optional:
  etc/        definitions            bin/   tools that go in front of the mocks
  extra.conf  added to xendeck.conf  out/xl_list_-v, out/xentop ...  canned output
  xendomains  the host's /etc/default/xendomains
  host.json   {"info": {xl info keys}, "dom0": {...}, "store": {path: value},
               "doms": [{name, id, mem, vcpus, state, uuid, type, disks, nics}],
               "definitions": ["etc"], "login": ["tcsh", "-c"],
               "created": {more fields of a domain that `xl create` makes}}
              (disks and nics as in `xl list -l`; "config": false omits it there)
That is one host, h1, with transport "local". With folders h1/, h2/ ... of that
layout it is a cluster, reached through a mock `ssh` that opens no connection.
Of actions, create, unpause and destroy are mocked; all are told on stderr.
"""
import json, os, re, sys, time, zlib
from pathlib import Path

INFO = dict(release="6.1.0", machine="x86_64", nr_cpus=8, nr_nodes=1, cores_per_socket=8,
            threads_per_core=1, cpu_mhz="2400.000", hw_caps="bfebfbff:77fef3ff",
            virt_caps="pv hvm hap shadow", total_memory=65536, free_memory=49152,
            xen_version="4.17.5", xen_scheduler="credit2", xen_commandline="dom0_mem=2G")
UUID = "%08x-0000-0000-0000-%012x"
TOP = ("      NAME  STATE   CPU(sec) CPU(%) MEM(k) MEM(%) MAXMEM(k) MAXMEM(%) VCPUS NETS "
       "NETTX(k) NETRX(k) VBDS VBD_OO VBD_RD VBD_WR VBD_RSECT VBD_WSECT SSID")

def load(home):
    file = home / "host.json"
    host = json.loads(file.read_text()) if file.exists() else {}
    first = dict(name="Domain-0", mem=2048, state="r-----", uuid=UUID % (0, 0))
    doms = [first | host.get("dom0", {})] + host.get("doms", [])
    return host, [dict(id=i, mem=1024, vcpus=1, state="-b----", type="pv", disks=[], nics=[],
                       uuid=UUID % (zlib.crc32(bytes(home)), i)) | d
                  for i, d in enumerate(doms)]

def xl(home, host, doms, args):
    verb, *words = [a for a in args if not a.startswith("-")]
    some = [d for d in doms if not words or words[0] in (str(d["id"]), d["name"])]
    if verb == "info":
        for pair in (dict(host=home.name) | INFO | host.get("info", {})).items():
            print("%-23s: %s" % pair)
        if "-n" in args:
            print("cpu_topology           :\ncpu:    core    socket     node\n  0: 0 0 0")
    elif verb == "list" and "-l" in args:
        print(json.dumps([dict(domid=d["id"], config=dict(
            c_info={k: d[k] for k in ("type", "name", "uuid")}, disks=d["disks"], nics=d["nics"],
            b_info=dict(max_vcpus=d["vcpus"], max_memkb=d["mem"] * 1024), on_reboot="restart"))
            for d in some if d.get("config", True)]))
    elif verb == "list":
        print("Name%42s   Mem VCPUs\tState\tTime(s)   UUID   Reason-Code\tSecurity Label" % "ID")
        for d in some:
            why = "-rscwS".index(d["state"][4]) if d["state"][3] == "s" else "-"
            print("%(name)-40s %(id)5d %(mem)5d %(vcpus)5d     %(state)s      10.0 %(uuid)s" % d,
                  "%8s %16s" % (why, d.get("label", "-")))
        return not some
    elif verb == "vm-list":
        print("UUID  ID  name", *("%(uuid)s  %(id)d    %(name)-30s" % d for d in doms[1:]), sep="\n")
    elif verb not in ("dmesg", "cpupool-list", "vcpu-list") and "-N" not in args and args != ["sched-credit2"]:
        with open(home / "acts", "a") as acts:
            print(f"[{home.name}] xl", *args, file=acts)
        if verb == "create":
            new = re.findall(r"""(?m)^(name|uuid)\s*=\s*["'](.*)["']""", Path(words[0]).read_text())
            new += host.get("created", {}).items()
            doms.append(dict(new, id=doms[-1]["id"] + 1, state="--p---" if "-p" in args else "-b----"))
        elif verb == "unpause": some[0]["state"] = "-b----"
        elif verb == "destroy": doms.remove(some[0])
        else: return f"xl {verb}: not mocked"
        (home / "new").write_text(json.dumps(host | dict(doms=doms[1:])))
        (home / "new").replace(home / "host.json")

def enter(home):
    os.environ.update(FAKE_HOST=str(home), XENDOM_CONFIG=f"{home}/xendomains",
                      PATH=f"{home}/bin:{os.environ['PATH']}")

def share_login(mark):  # as with ControlPersist, it listens and detaches; it ends with the case
    import socket
    listener = socket.socket(socket.AF_UNIX)
    mark.unlink(missing_ok=True)
    listener.bind(str(mark))
    listener.listen(64)
    if pid := os.fork(): return os.setpgid(pid, pid)
    os.closerange(0, 3)
    while os.path.exists(os.environ["FAKE_CASE"]): time.sleep(0.5)
    os._exit(0)

def ssh(args):
    if "-S" not in args:  # a question about settings, or one host trying another
        return
    mark = Path(args[args.index("-S") + 1])
    if "-M" in args:
        mark.write_text(args[-1].split(".")[0])
        return time.sleep(600)
    if "-O" in args: return
    if "-N" in args: return share_login(mark)
    home = Path(os.environ["FAKE_CASE"], mark.read_text() if mark.is_file() else mark.suffix[1:])
    enter(home)
    login = load(home)[0].get("login", ["sh", "-c"])
    os.execvp(login[0], login + args[-1:])

def tool(name, *args):
    home = Path(os.environ["FAKE_HOST"])
    host, doms = load(home)
    canned = home / "out" / ("_".join((name,) + args) if name == "xl" else name)
    if name == "ssh": return ssh(list(args))
    for _ in range(600 if name == "xentop" else 0):
        rows = [f"{d['name']:>10} --b--- 10 5.0 {d['mem'] * 1024} 1.0 {d['mem'] * 1024} 1.0 "
                f"{d['vcpus']}" + " 0" * 10 for d in load(home)[1]]
        print(canned.read_text().rstrip() if canned.exists() else "\n".join([TOP] + rows), flush=True)
        time.sleep(1)
    if canned.is_file(): print(canned.read_text(), end="")
    elif name == "xl": return xl(home, host, doms, args)
    elif name == "xenstore-watch": time.sleep(600)
    elif name in ("xenstore-read", "xenstore-ls"):
        store = dict(host.get("store", {}))
        for d in doms:
            store |= {f"/libxl/{d['id']}/type": d["type"], f"/vm/{d['uuid']}/start_time": "1700000000.0",
                      f"/local/domain/{d['id']}/vm": "/vm/" + d["uuid"]}
        if name == "xenstore-ls":  # it has no devices under /libxl
            below = tuple(a + "/" for a in args if not a.startswith("/libxl"))
            return print("".join(f'{p} = "{v}"\n' for p, v in store.items() if p.startswith(below)), end="")
        for path in (a for a in args if a != "-p"):
            if path not in store: return f"xenstore-read: couldn't read path {path}"
            print(f"{path}: " * ("-p" in args) + store[path])

def run(xendeck, source, *args):
    import shlex, shutil, subprocess, tempfile  # slow to load, and no tool needs them
    with tempfile.TemporaryDirectory(prefix="fakehost") as tmp:
        case, mocks, conf = Path(tmp, "h1"), Path(tmp, "mocks"), Path(tmp, "xendeck.conf")
        shutil.copytree(source, case, symlinks=True)
        for f in case.rglob("*"):
            if f.is_file() and not f.is_symlink() and b"@CASE@" in f.read_bytes():
                f.write_bytes(f.read_bytes().replace(b"@CASE@", bytes(case)))
        mocks.mkdir()
        me = shlex.join([sys.executable, "-S", os.path.abspath(__file__), "--tool"])
        for name in "xl xentop xenstore-read xenstore-ls xenstore-watch ssh".split():
            (mocks / name).write_text(f'#!/bin/sh\nexec {me} {name} "$@"\n')
            (mocks / name).chmod(0o755)
        for name in "vgs", "lvs":
            (mocks / name).symlink_to("/bin/true")
        homes, hosts, extra = sorted(case.glob("h[0-9]")) or [case], [], case / "extra.conf"
        for h in homes:
            way = '"local"' if h == case else f'"openssh"; address = "{h.name}.invalid"'
            folders = json.dumps([str(h / d) for d in load(h)[0].get("definitions", ["etc"])])
            hosts.append(f'{{ name = "{h.name}"; transport = {way}; observer = "shell"; '
                         f'sudo = "no"; definitions = {folders}; }}')
        conf.write_text(f'journal = "{tmp}/journal.db";\nclusters = ( {{ name = "mock"; hosts = ( '
                        + ", ".join(hosts) + " ); } );\n" + (extra.read_text() if extra.exists() else ""))
        os.environ.update(HOME=tmp, XDG_STATE_HOME=tmp, XDG_CONFIG_HOME=tmp, XDG_RUNTIME_DIR=tmp,
                          FAKE_CASE=str(case), PATH=f"{mocks}:{os.environ['PATH']}")
        enter(case)
        status = subprocess.call([xendeck, "-c", conf, *args])
        sys.stderr.write("".join((h / "acts").read_text() for h in homes if (h / "acts").exists()))
        return status

if __name__ == "__main__":
    argv = sys.argv[1:]
    sys.exit(tool(*argv[1:]) if argv[:1] == ["--tool"] else run(*argv) if argv[2:] else __doc__)
