/* How long each transport's calls hold up the poll loop, over whole sessions
 * with an sshd on loopback: login, a command with 0.6 MB of output, and close.
 * It times them through a table of operations that wraps the transport's. */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "core/base/mem.h"
#include "tests/lib/drive.h"
#include "tests/lib/sshd.h"

enum { SESSIONS = 20, WAIT_MS = 30000 };

static struct {
	const struct transport_ops *ops;
	int64_t wall_us, cpu_us; /* when this call began */
	int64_t most_wall_us, most_cpu_us;
	long calls;
} watch;

static int64_t
read_us(clockid_t clock)
{
	struct timespec ts;

	clock_gettime(clock, &ts);
	return (int64_t)ts.tv_sec * 1000000 + ts.tv_nsec / 1000;
}

static void
start(void)
{
	watch.wall_us = read_us(CLOCK_MONOTONIC);
	watch.cpu_us = read_us(CLOCK_THREAD_CPUTIME_ID);
}

static void
stop(void)
{
	int64_t cpu = read_us(CLOCK_THREAD_CPUTIME_ID) - watch.cpu_us;
	int64_t wall = read_us(CLOCK_MONOTONIC) - watch.wall_us;

	if (cpu > watch.most_cpu_us)
		watch.most_cpu_us = cpu;
	if (wall > watch.most_wall_us)
		watch.most_wall_us = wall;
	watch.calls++;
}

static void
timed_prepoll(struct transport *t, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	start();
	watch.ops->prepoll(t, ps, now, deadline);
	stop();
}

static void
timed_postpoll(struct transport *t, const struct pollset *ps, struct mono now)
{
	start();
	watch.ops->postpoll(t, ps, now);
	stop();
}

static void
timed_close(struct transport *t)
{
	start();
	watch.ops->close(t);
	stop();
}

static int
run_session(const struct conf_host *host)
{
	struct transport_ops timed = *watch.ops;
	struct drive_cmd cmd;
	struct drive d;
	int rc = -1;

	timed.prepoll = timed_prepoll;
	timed.postpoll = timed_postpoll;
	timed.close = timed_close;
	start();
	drive_open(&d, watch.ops, host);
	stop();
	d.t->ops = &timed;
	if (drive_connect(&d, WAIT_MS)) {
		start();
		drive_sh(&d, &cmd, "seq 100000");
		stop();
		if (drive_wait(&cmd, WAIT_MS) && cmd.status == 0)
			rc = 0;
		drive_cmd_free(&cmd);
	}
	if (rc != 0)
		fprintf(stderr, "%s failed: %s\n", timed.name, d.reason);
	drive_close(&d);
	return rc;
}

static int
measure(const struct transport_ops *ops, const struct conf_host *host)
{
	watch.ops = ops;
	watch.most_wall_us = watch.most_cpu_us = watch.calls = 0;
	for (int i = 0; i < SESSIONS; i++)
		if (run_session(host) != 0)
			return -1;
	printf("%-8s longest of %5ld calls: %5.1f ms, %5.1f ms of CPU\n",
	    ops->name, watch.calls, (double)watch.most_wall_us / 1000,
	    (double)watch.most_cpu_us / 1000);
	return 0;
}

int
main(void)
{
	static char name[] = "bench", address[] = "127.0.0.1";
	struct conf_host host = { .name = name, .address = address };
	struct sshd_dir dir;
	struct sshd server;
	bool failed;

	sshd_dir_make(&dir);
	sshd_keygen(&dir, "hostkey", "ed25519", "");
	sshd_keygen(&dir, "id", "ed25519", "");
	sshd_start(&server, &dir,
	    &(struct sshd_options){
		.name = "sshd", .host_keys = "hostkey", .authorized = "id" });
	host.port = server.port;
	host.key = sshd_path(&dir, "id");
	host.known_hosts = sshd_known_hosts(&server, "known", "hostkey", false);
	host.ssh_config = sshd_path(&dir, "ssh_config");
	sshd_write(host.ssh_config, "Host *\n  IdentityAgent none\n");
	failed = measure(&transport_local, &host) != 0 ||
	    measure(&transport_libssh2, &host) != 0 ||
	    measure(&transport_openssh, &host) != 0;
	sshd_stop(&server);
	sshd_dir_remove(&dir);
	x_free(host.key);
	x_free(host.known_hosts);
	x_free(host.ssh_config);
	return failed ? EXIT_FAILURE : EXIT_SUCCESS;
}
