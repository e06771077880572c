#include "tests/lib/sshdom0.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <cmocka.h>

#include "backends/observe/remote.h"
#include "core/base/mem.h"

/* A test may have a sleep of its own in PATH. */
static const char agent[] = "#!/bin/sh\n"
    "echo '{\"type\":\"hello\",\"v\":1,\"agent\":\"0\",\"xen_built\":"
    "\"4.17\",\"xen_found\":\"4.17\",\"interval_ms\":1000}'\n"
    "n=1\n"
    "while echo '{\"type\":\"obs\",\"full\":true,\"seq\":'$n',"
    "\"doms\":[]}'; do n=$((n + 1)); /bin/sleep 1; done\n";

void
sshdom0_make(struct sshdom0 *d)
{
	char *path;

	sshcase_make(&d->keys);
	d->dir = sshd_path(&d->keys.dir, "dom0");
	assert_int_equal(sshd_sh("mkdir -p '%s/bin'", d->dir), 0);
	sshdom0_write(d, "bin/agent", "%s", agent);
	path = x_asprintf("%s/bin:%s", d->dir, getenv("PATH"));
	setenv("PATH", path, 1);
	x_free(path);
	sshdom0_server(d, &d->server, "dom0-sshd", "");
}

void
sshdom0_remove(struct sshdom0 *d)
{
	sshd_stop(&d->server);
	sshcase_remove(&d->keys);
	x_free(d->dir);
}

void
sshdom0_server(const struct sshdom0 *d, struct sshd *s, const char *name,
    const char *config)
{
	char *all = x_asprintf("%s\nSetEnv SHLVL=5 PATH=%s", config,
	    getenv("PATH"));

	sshcase_start(&d->keys, s, name, all);
	x_free(all);
}

void
sshdom0_write(const struct sshdom0 *d, const char *name, const char *fmt, ...)
{
	char *path = x_asprintf("%s/%s", d->dir, name);
	FILE *f = fopen(path, "w");
	va_list ap;

	assert_non_null(f);
	va_start(ap, fmt);
	assert_true(vfprintf(f, fmt, ap) >= 0);
	va_end(ap);
	assert_int_equal(fclose(f), 0);
	if (strncmp(name, "bin/", 4) == 0)
		assert_int_equal(chmod(path, 0755), 0);
	x_free(path);
}

void
sshdom0_conf(struct conf *conf, const struct sshdom0 *d,
    const struct sshd *server, enum transport_kind kind)
{
	struct conf_host *h;

	conf_init(conf);
	x_replace(&conf_add_cluster(conf)->name, "c");
	h = conf_add_host(conf);
	x_replace(&h->name, "alpha");
	x_replace(&h->address, kind == TRANSPORT_LOCAL ? "localhost" :
	    "127.0.0.1");
	h->port = kind == TRANSPORT_LOCAL ? 0 : server->port;
	x_replace(&h->key, d->keys.key);
	h->known_hosts = sshd_known_hosts(server, "known_conf", "hk_ed25519",
	    false);
	x_replace(&h->ssh_config, d->keys.config);
	x_free(h->agent);
	h->agent = x_asprintf("%s/bin/agent", d->dir);
	h->transport = kind;
	h->observer = OBSERVER_AGENT;
	h->sudo = TRI_NO;
}

static void
ignore(void *arg, const struct event *e)
{
	(void)arg;
	(void)e;
}

struct backend *
sshdom0_connect(const struct conf *conf, const struct event_sink *events)
{
	struct backend *b = remote_new(conf, events != NULL ? events :
	    &(struct event_sink){ ignore, NULL }, 1);
	struct mono end = mono_add_ms(drive_now(), SSHCASE_WAIT);

	signal(SIGPIPE, SIG_IGN);
	for (uint32_t i = 0; i < conf->nhosts; i++)
		while (!sshdom0_is_up(b, i)) {
			if (!mono_before(drive_now(), end))
				fail_msg("%s is not up", conf->hosts[i].name);
			sshdom0_turn(b, 20);
		}
	return b;
}

bool
sshdom0_is_up(struct backend *b, uint32_t host)
{
	return remote_connection(b, host) != 0;
}

void
sshdom0_turn(struct backend *b, int ms)
{
	struct pollset ps = { 0 };
	struct mono now = drive_now(), deadline = mono_add_ms(now, ms);
	int64_t wait;

	b->ops->prepoll(b, &ps, now, &deadline);
	wait = mono_diff_ms(deadline, now) + 1;
	poll(ps.v, (nfds_t)ps.n, wait < 0 ? 0 : wait > ms ? ms : (int)wait);
	b->ops->postpoll(b, &ps, drive_now(), 0);
	pollset_free(&ps);
}
