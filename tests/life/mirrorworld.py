"""Two hosts with the mock of DRBD, and the settings of "ha enable".

The admin machine stands in for guard's host, so commands arrive there as forwarded ones.
"""
import shutil
import sqlite3
import subprocess
import sys
from contextlib import closing, contextmanager
from pathlib import Path

from world import FIXTURES, HERE, PATIENCE_S, Host, World

sys.path.append(str(FIXTURES))

from drbd import resfile
from drbd.kernel import Kernel


class MirrorHost(Host):
    def install(self, last_domid):
        super().install(last_domid)
        for folder in ("drbd", "root/run", "root/proc/sys/kernel/random"):
            (self.top / folder).mkdir(parents=True)
        (self.top / "root/proc/sys/kernel/random/boot_id").symlink_to(self.top / "boot_id")
        (self.top / "free-kb").write_text("1048576\n")

    def boot(self):
        shutil.rmtree(self.top / "root/run")
        (self.top / "proven-off").unlink(missing_ok=True)
        super().boot()
        if (self.top / "drbd/enabled").exists():
            self.run("drbd-mock", "boot")

    def power_off(self):
        with Kernel(self.world.top) as kernel:
            super().power_off()
            kernel.crash(self.name)

    def sides(self):
        with Kernel(self.world.top) as kernel:
            return {side.name: side for side in kernel.on(self.name)}

    def volume_at(self, path):
        if not path.startswith("/"):
            resources = resfile.resources(resfile.files_in(self.top / "root/etc/drbd.d"), self.name)
            path = resources[path]["volume"] if path in resources else "/dev/nonexistent"
        return super().volume_at(path)

    def open_resource(self, domain, vdev, name):
        side = self.sides().get(name)
        domain.disks[vdev] = Path(side.data()) if side and side.is_primary and side.data() else None
        domain.is_frozen = domain.is_frozen or bool(side and side.suspended)


class MirrorWorld(World):
    host_class = MirrorHost
    cluster_settings = 'ha = "hosts";'

    def install_tools(self):
        super().install_tools()
        subprocess.run([FIXTURES / "drbd/install", self.top, self.top / "host-bin"], check=True)
        (self.top / "admin-bin/systemctl").symlink_to("/bin/false")
        shutil.copy(HERE / "bin/ha-node", self.top / "host-bin/xendeck")
        settings = self.top / "admin/etc/xendeck/ha"
        settings.mkdir(parents=True)
        (self.top / "xendeck.conf").symlink_to(settings / "xendeck.conf")

    def environment(self):
        return {**super().environment(), "XENDECK_FORWARDED_BY": "host", "UPDATE_ROOT": f"{self.top}/admin"}

    def xendeck(self, args):
        """Only on a host would xendeck itself tell the handler of a confirmation."""
        for host in self.dead_hosts():
            if ("--confirm-down", host.name) in zip(args, args[1:]):
                (host.top / "proven-off").touch()
                self.run_handlers()
        result = super().xendeck(args)
        self.forget_reports()
        return result

    def forget_reports(self):
        """A command stores the hosts' reports, and the walk must not depend on that."""
        for path in self.top.glob(f"journals/{self.journal}/xendeck/journal.db"):
            with closing(sqlite3.connect(path, timeout=PATIENCE_S)) as journal, journal:
                journal.execute("DELETE FROM heard")

    def run_handlers(self):
        for host in self.live_hosts():
            host.run("drbd-mock", "fence-peer")

    def sides(self):
        return [side for host in self.hosts for side in host.sides().values()]

    def peer_of(self, host):
        return next(other for other in self.hosts if other is not host)

    @contextmanager
    def fault(self, file):
        """One of those that tests/fixtures/drbd/kernel.py lists."""
        with Kernel(self.top):
            (self.top / file).touch()
        try:
            yield
        finally:
            with Kernel(self.top):
                (self.top / file).unlink()
