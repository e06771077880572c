"""The mock world: two or three hosts, a shared directory and the admin machine.

A host is a directory of tests/fixtures/bin/dom0, and mount and PID namespaces
that end when it loses power. Everything here is read from the mocks' files,
never from xendeck. It must run in the namespaces that walk.py sets up.
"""
import json
import os
import select
import shutil
import signal
import sqlite3
import subprocess
import sys
import time
import uuid
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

from xlconfig import parse_definition

HERE = Path(__file__).resolve().parent
FIXTURES = HERE.parent / "fixtures"
HOST_TOOLS = {
    FIXTURES / "bin/timers": "systemctl systemd-run",
    HERE.parent / "fixtures/storage/netns": "ip xenstore-write",
    FIXTURES / "bin/dom0": "xl xentop xenstore-read xenstore-ls xenstore-watch ssh",
    FIXTURES / "storage/thin": "vgs lvs lvcreate lvremove lvrename lvresize lvchange lvconvert "
                               "dmsetup thin_delta thin_dump perl blkdiscard",
    FIXTURES / "old/xendomains": "xendomains",
    FIXTURES / "old/xen-create-image": "xen-create-image",
    HERE / "bin/nas": "findmnt cp",
    Path("/bin/true"): "sync pygrub",
}
PATIENCE_S = 400
IMAGES = "/var/lib/xen"  # the folder of xen-tools

# Records go round the first chunks of a disk, so that change tracking matters.
CHUNK_BYTES, CHUNKS, RECORD_BYTES = 65536, 16, 16
USED_BYTES = 8192  # of each chunk


def write_record(volume, number):
    row, chunk = divmod(len(records(volume)), CHUNKS)
    with open(volume, "r+b") as file:
        file.seek(chunk * CHUNK_BYTES + row * RECORD_BYTES)
        file.write(b"record %08d\n" % number)


def records_in(data):
    numbers = set()
    at = data.find(b"record ")
    while at >= 0:
        numbers.add(int(data[at + 7:at + 15]))
        at = data.find(b"record ", at + RECORD_BYTES)
    return frozenset(numbers)


def records(volume):
    with open(volume, "rb", buffering=0) as file:
        return records_in(b"".join(os.pread(file.fileno(), USED_BYTES, chunk * CHUNK_BYTES) for chunk in range(CHUNKS)))


@dataclass
class Result:
    args: list
    status: int
    output: str
    broken: bool  # an injected fault struck

    @property
    def ok(self):
        return self.status == 0

    def option(self, name):
        return self.args[self.args.index(name) + 1] if name in self.args else None


@dataclass
class Domain:
    host: "Host"
    domid: int
    name: str
    kib: int
    state: str
    identity: str  # see World.identity
    disks: dict  # vdev: its volume, or None if that was removed
    is_frozen: bool = False

    @property
    def key(self):
        return self.host.name, self.domid

    def content(self):
        return {vdev: records(volume) for vdev, volume in self.disks.items()}


class Host:
    def __init__(self, world, name, group):
        self.world = world
        self.name = name
        self.group = group
        self.top = world.top / name
        self.pool = self.top / "dev" / group
        self.process = None
        self.install(last_domid=0)

    def install(self, last_domid):
        for folder in ("doms", "etc", "dm", "lib/xen/save", f"dev/{self.group}"):
            (self.top / folder).mkdir(parents=True)
        files = {"host": self.name, "group": self.group, "next": last_domid, "dm/name": "pool", "slow.stop": 0}
        for file, text in files.items():
            (self.top / file).write_text(f"{text}\n")
        for stream, target in {"fd": "fd", "stdin": "fd/0", "stdout": "fd/1", "stderr": "fd/2"}.items():
            (self.top / "dev" / stream).symlink_to("/proc/self/" + target)

    @property
    def up(self):
        return self.process is not None

    def boot(self):
        (self.top / "boot_id").write_text(f"{uuid.uuid4()}\n")
        self.process = subprocess.Popen(
            ["unshare", "--mount", "--pid", "--fork", "--mount-proc", HERE / "bin/boot", self.top],
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        answer = self.process.stdout.readline()
        if answer != b"up\n":
            raise RuntimeError(f"the mock host {self.name} does not boot: {answer}")
        children = subprocess.check_output(["pgrep", "-P", str(self.process.pid)])
        (self.top / "init").write_bytes(children)

    def power_off(self):
        init = int((self.top / "init").read_text())
        (self.top / "power").unlink()
        (self.top / "init").unlink()
        os.kill(init, signal.SIGKILL)
        self.process.communicate()
        self.process = None
        for path in [*self.top.glob("doms/*"), *self.top.glob("netns.*")]:
            path.unlink()

    def destroy(self):
        """It is empty at its next boot. Its domain IDs go on, because the oracle knows domains by them."""
        last_domid = int((self.top / "next").read_text())
        self.power_off()
        self.top.rename(self.world.top / f"wreck-{uuid.uuid4()}")  # its processes may still be ending
        self.install(last_domid)

    def run(self, *args, check=False):
        """Runs a tool behind xendeck's back, and returns whether it succeeded."""
        done = subprocess.run([self.world.top / "admin-bin/ssh", self.name, *args], check=check,
                              env={**os.environ, "MOCK_HOSTS": str(self.world.top)}, capture_output=not check)
        return done.returncode == 0

    def xl(self, *args):
        self.run("xl", *args, check=True)

    def volumes(self):
        paths = [*self.pool.iterdir(), *self.file_at(IMAGES).glob("domains/*/*")]
        return sorted(path for path in paths if not path.is_symlink())

    def is_thick(self, volume):
        return (self.top / f"thick.{volume.stat().st_ino}").exists()

    def volume_at(self, path):
        """The file behind a path as this host sees it."""
        if path.startswith(IMAGES):
            return self.file_at(path)
        return self.top / path[1:] if path.startswith("/dev/") else Path(path)

    def file_at(self, path):
        return self.top / Path(path).relative_to("/var")

    def definitions(self):
        found = {path: parse_definition(path.read_text()) for path in sorted(self.top.glob("etc/*.cfg"))}
        for definition in found.values():
            definition["identity"] = self.world.identity(definition["uuid"], definition["nics"])
        return found

    def identity(self, domain_uuid):
        config = self.top / f"config.{domain_uuid}"
        nics = config.read_text().splitlines()[2] if config.exists() else ""
        return self.world.identity(domain_uuid, json.loads(f"[{nics}]"))

    def open_resource(self, domain, vdev, name):
        raise RuntimeError(f"{self.name} has no DRBD for {name}")

    def domains(self, of_tests=False):
        by_inode = {path.stat().st_ino: path for path in self.volumes() + self.world.shared_volumes()}
        found = []
        for path in sorted(self.top.glob("doms/[0-9]*")):
            name, kib, _, state, its_uuid = path.read_text().split()
            lines = (self.top / f"open.{its_uuid}").read_text().splitlines()
            disks = {vdev: by_inode.get(int(inode)) for vdev, inode, _ in map(str.split, lines)}
            found.append(Domain(self, int(path.name), name, int(kib), state, self.identity(its_uuid), disks))
            for vdev, _, target in map(str.split, lines):
                if not target.startswith("/"):
                    self.open_resource(found[-1], vdev, target)
        return [domain for domain in found if domain.name.startswith("backup-test-") == of_tests]


class World:
    host_class = Host
    cluster_settings = ""

    def __init__(self, top, program, same_group, hosts=3):
        self.top = Path(top)
        self.program = program
        self.nas = self.top / "nas"
        self.stores = {"main": self.top / "store", "vault": self.top / "store-vault"}
        self.journal = "first"
        self.clock = 0
        self.known_by_mac = set()
        self.on_stall = None  # called with the host, when a change of a volume stalls
        self.canceller = None  # the process of job cancel
        for folder in ("nas", "host-bin", "admin-bin", "run"):
            (self.top / folder).mkdir(parents=True)
        self.install_tools()
        self.hosts = [self.host_class(self, name, "vg0" if same_group else name)
                      for name in ("alpha", "beta", "gamma")[:hosts]]
        for host in self.hosts:
            host.boot()
        self.configure()

    def install_tools(self):
        for source, names in HOST_TOOLS.items():
            copy = shutil.copy(source, self.top / f"mock-{source.name}")
            for name in names.split():
                (self.top / "host-bin" / name).symlink_to(copy)
        shutil.copytree(FIXTURES / "bin/dom0.d", self.top / "mock-dom0.d")
        shutil.copy(FIXTURES / "bin/ssh", self.top / "admin-bin")
        shutil.copy(HERE / "bin/login", self.top)
        if Path("/usr/lib/python3/dist-packages/borg").exists():
            self.start_borg_server()
        (self.top / "masters").mkdir()
        (self.top / "admin-bin/ping").symlink_to("/bin/false")
        (self.top / "empty.img").write_bytes(bytes(4 << 20))
        (self.top / "editor").write_text('#!/bin/sh\necho "# edited" >>"$1"\n')
        (self.top / "editor").chmod(0o755)

    def start_borg_server(self):
        """As tests/run does. It ends with the walk's namespaces."""
        if "QUICK_BORG" not in os.environ:
            self.serve_borg(self.top / "admin-bin", os.environ)

    def serve_borg(self, folder, env):
        shutil.copy(FIXTURES / "quick/borg", folder / "cold")
        subprocess.run(["cc", "-o", folder / "borg", FIXTURES / "quick/borg-client.c"], check=True)
        subprocess.Popen([FIXTURES / "quick/borg-server", folder / "socket"], stdin=subprocess.DEVNULL, env=env)

    def configure(self, with_stores=True):
        """The vault gets only manual backups. Its rule matches no VM, but keeps it from being a problem."""
        hosts = ", ".join(
            f'{{ name = "{host.name}"; address = "{host.name}"; user = "root"; transport = "openssh";'
            f' observer = "shell"; definitions = [ "{host.top}/etc" ]; }}' for host in self.hosts)
        stores = f"""
            storage = {{ backup_store = "{self.stores['main']}"; }};
            stores = ( {{ name = "vault"; location = "{self.stores['vault']}"; }} );
            backups = ( {{ match = "archive-*"; stores = [ "vault" ]; }} );"""
        (self.top / "xendeck.conf").write_text(f"""
            clusters = ( {{ name = "c"; migration = "console"; hosts = ( {hosts} );
                            shared_paths = [ "{self.nas}/*" ]; {self.cluster_settings} }} );
            pools = ( {{ name = "nas"; type = "dir"; location = "{self.nas}"; }} );
            {stores if with_stores else ""}
        """)

    def identity(self, its_uuid, nics):
        """A VM's UUID, or its MAC address if it was ever defined without one."""
        mac = nics[0]["mac"] if nics else None
        if its_uuid is None:
            self.known_by_mac.add(mac)
        return mac if mac in self.known_by_mac else its_uuid

    def host(self, name):
        return next(host for host in self.hosts if host.name == name)

    def live_hosts(self):
        return [host for host in self.hosts if host.up]

    def dead_hosts(self):
        return [host for host in self.hosts if not host.up]

    def shared_volumes(self):
        return sorted(path for path in self.nas.iterdir() if path.is_file() and not path.is_symlink())

    def volumes(self):
        return self.shared_volumes() + [path for host in self.hosts for path in host.volumes()]

    def domains(self):
        return [domain for host in self.live_hosts() for domain in host.domains()]

    def set_clock(self, seconds):
        library = self.top / "clock.so"
        if not library.exists():
            subprocess.run(["cc", "-shared", "-fPIC", "-o", library, HERE.parent / "fixtures/clock.c"], check=True)
        self.clock = seconds

    def lose_journal(self):
        shutil.rmtree(self.top / "journals" / self.journal, ignore_errors=True)

    def keep_only(self, store):
        """The other stores are lost, and the admin machine is a new one that knows only the hosts."""
        self.kill_admin()
        folders = [folder for name, folder in self.stores.items() if name != store]
        for folder in folders + [self.top / name for name in ("journals", ".cache", ".config")]:
            if folder.exists():
                shutil.rmtree(folder)
        self.configure(with_stores=False)

    def environment(self):
        env = {key: value for key, value in os.environ.items() if key.endswith("SAN_OPTIONS")}
        env.update(
            PATH=f"{self.top}/admin-bin:{os.environ['PATH']}",
            HOME=str(self.top),
            TMPDIR=f"{self.top}/run",
            XDG_RUNTIME_DIR=f"{self.top}/run",
            XDG_STATE_HOME=f"{self.top}/journals/{self.journal}",
            EDITOR=f"{self.top}/editor",
            MOCK_HOSTS=str(self.top),
            BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK="yes",
            BORG_SELFTEST="disabled",
            XENDECK_CLOCK=f"stretch=5 shift={self.clock}",
            LC_ALL="C.UTF-8",
            TZ="UTC",
        )
        if self.clock:
            env["LD_PRELOAD"] = f"{self.top}/clock.so"
            env["ASAN_OPTIONS"] = env.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"
        return env

    def kill_admin(self):
        """Ends xendeck and its steps. /proc shows only this walk's processes."""
        mark = f"\0MOCK_HOSTS={self.top}\0".encode()
        for process in Path("/proc").glob("[0-9]*"):
            try:
                if mark in (process / "environ").read_bytes():
                    os.kill(int(process.name), signal.SIGKILL)
            except OSError:
                pass  # it has ended meanwhile

    def cancel_job(self, _host):
        """Returns once the job's xendeck has obeyed. The job itself may wait for the stalled change."""
        self.canceller = subprocess.Popen([self.program, "-c", self.top / "xendeck.conf", "job", "cancel", "*", "--yes"],
                                          env=self.environment(), stdin=subprocess.DEVNULL,
                                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        while self.canceller.poll() is None and b"is cancelling" not in (self.top / "output").read_bytes():
            time.sleep(0.1)

    def break_next_job(self, file, text, on_stall=None):
        """The files are those of tests/fixtures/storage/thin."""
        (self.top / file).write_text(text + "\n")
        self.on_stall = on_stall

    def await_end(self, process):
        stalled = self.top / "stalled"
        deadline = time.monotonic() + PATIENCE_S
        with open(os.pidfd_open(process.pid), "rb", buffering=0) as ended:
            while not select.select([ended], [], [], 0.2)[0]:
                if stalled.exists() and stalled.read_text():
                    self.on_stall(self.host(stalled.read_text().strip()))
                    stalled.unlink()
                if time.monotonic() > deadline:
                    self.kill_admin()
                    process.wait()
                    return None
        return process.wait()

    def xendeck(self, args):
        """Runs the real program. The status is None if it hangs."""
        fault, cut, output = self.top / "fault", self.top / "cut", self.top / "output"
        had_fault = fault.exists()
        with open(output, "w") as file:
            process = subprocess.Popen([self.program, "-c", self.top / "xendeck.conf", *args],
                                       env=self.environment(), stdin=subprocess.DEVNULL,
                                       stdout=file, stderr=file, start_new_session=True)
        status = self.await_end(process)
        if self.canceller is not None:
            self.canceller.wait(PATIENCE_S)
            self.canceller = None
        broken = (had_fault and not fault.exists()) or (cut.exists() and status in (1, 7))
        fault.unlink(missing_ok=True)
        cut.unlink(missing_ok=True)
        return Result(list(args), status, output.read_text(errors="replace"), broken)

    def let_console_look(self):
        """Until the journal has what runs on each host. Guard stores that too, but would start jobs of its own."""
        began = time.time()
        screen, terminal = os.openpty()
        console = subprocess.Popen([self.program, "-c", self.top / "xendeck.conf"],
                                   env={**self.environment(), "TERM": "vt100"},
                                   stdin=terminal, stdout=terminal, stderr=terminal, start_new_session=True)
        path = self.top / "journals" / self.journal / "xendeck/journal.db"
        query = "SELECT host FROM heard WHERE heard_ms > ?"
        with closing(sqlite3.connect(path, timeout=PATIENCE_S)) as journal:
            while len(journal.execute(query, [(began + self.clock) * 1000]).fetchall()) < len(self.live_hosts()):
                if console.poll() is not None or time.time() > began + PATIENCE_S:
                    raise RuntimeError("the console does not store the hosts' reports")
                if select.select([screen], [], [], 0.2)[0]:
                    os.read(screen, 65536)
        console.terminate()
        console.wait(PATIENCE_S)
        os.close(screen)
        os.close(terminal)

    def borg(self, *args):
        env = {**self.environment(), "BORG_CHECK_I_KNOW_WHAT_I_AM_DOING": "YES"}
        done = subprocess.run(["borg", *args], env=env, capture_output=True)
        if done.returncode != 0:
            raise RuntimeError(f"borg {args[0]} fails: {done.stderr.decode()}")
        return done.stdout

    def leave_lock(self, repository):
        env = {**self.environment(), "BORG_HOST_ID": "dead@1", "BORG_BASE_DIR": f"{self.top}/dead-{uuid.uuid4()}"}
        subprocess.run(["borg", "with-lock", repository, "sh", "-c", "kill -9 $PPID"], env=env, capture_output=True)
        if not (repository / "lock.exclusive").exists():
            raise RuntimeError(f"borg has left no lock in {repository}")

    def last_repository(self, store):
        """The one that was written last, whatever its VM is called now."""
        return max(self.stores[store].glob("c/[!.]*/index.*"), key=lambda path: path.stat().st_mtime_ns).parent

    def backed_up_records(self, store, backup, vdev):
        return records_in(self.borg("extract", "--stdout", f"{self.last_repository(store)}::{backup}.{vdev}"))
