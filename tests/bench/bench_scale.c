/* xendeck for scale.py: its simulated cluster has the volumes, backups and
 * replicas that guard would have made. The linker wraps the functions below.
 *
 * SCALE_LOST      if 1, the hosts have lost all VMs
 * SCALE_COMMANDS  if 1, it only prints the table of commands
 * SCALE_PAST      when the last backups and replicas were made, in Unix seconds
 * SCALE_TURNS     guard ends after so many turns
 * SCALE_REPORT    a file for the CPU seconds of simulated storage, and those
 *                 of the longest time between the ends of two turns
 *
 * If the configuration has replicas, each host has a thin pool, and holds the
 * replicas of its neighbour. Otherwise, all hosts share one volume group. */
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "backends/journal/journal.h"
#include "backends/sim/simstore.h"
#include "backends/sim/simstory.h"
#include "backends/sim/simtask.h"
#include "core/base/mem.h"
#include "core/base/utc.h"
#include "core/model/copyrecord.h"
#include "core/model/replication.h"
#include "core/pools/marks.h"
#include "tui/cli/nouns.h"
#include "tui/cli/verb.h"
#include "tui/guard/guarding.h"
#include "tui/guard/monitoring.h"
#include "tui/session/background.h"
#include "tui/session/wiring.h"
#include "tui/term/loop.h"

enum { BACKUPS_EACH = 3, DISK_KB = 256 << 10 };

/* Declares the program's function as real_NAME, and ours as wrap_NAME. */
#define WRAP(name)                                                             \
	__typeof__(name) real_##name __asm__("__real_" #name);                 \
	__typeof__(name) wrap_##name __asm__("__wrap_" #name)

int main(int argc, char **argv);

WRAP(main);
WRAP(clock_gettime);
WRAP(poll);
WRAP(background_carry_on);
WRAP(journal_close);
WRAP(simstore_has_snapshot);
WRAP(simstore_volume);
WRAP(guarding_close);
WRAP(monitoring_turn);
WRAP(simpool_attach);
WRAP(simtask_run);
WRAP(simworld_new);
WRAP(wiring_maintenance);

static clock_t simulated, longest_turn;
static int64_t waited_ns;
static pid_t first_process;

static clock_t
own_time(void)
{
	return clock() - simulated;
}

static int64_t
setting(const char *name)
{
	const char *text = getenv(name);

	return text != NULL ? strtoll(text, NULL, 10) : 0;
}

static int64_t
past_ms(void)
{
	return setting("SCALE_PAST") * 1000;
}

static const char *
time_id(struct simworld *w, int64_t ms)
{
	char id[UTC_STAMP];

	return simworld_text(w, utc_stamp(id, ms));
}

static uint32_t
neighbour(uint32_t host)
{
	return host ^ 1;
}

/* --- What the hosts and the store hold --- */

static const char *
definition(const struct simworld *w, const struct simvm *v)
{
	return defs_at_path(w->hosts[v->home].defs, v->path)->text;
}

static void
add_backups(struct simworld *w, const struct simvm *v)
{
	struct buf manifest = BUF_INIT(DEFS_FILE_MAX);

	buf_puts(&manifest, "\tformat\t1\n");
	for (const char *s = definition(w, v); *s != '\0';
	     s = strchr(s, '\n') + 1)
		buf_printf(&manifest, "\tdef\t%.*s\n", (int)strcspn(s, "\n"),
		    s);
	for (size_t i = 0; i < v->ndisks; i++)
		buf_printf(&manifest, "\tdisk\t%s\t%" PRId64 "\t%s\n",
		    v->disks[i].vdev, (int64_t)DISK_KB * 1024,
		    v->disks[i].target);
	for (int64_t days = BACKUPS_EACH; days-- > 0;) {
		int64_t ms = past_ms() - days * SIM_DAY_MS;
		struct simstored *s = simstore_add(w, STORED_BACKUP, 0,
		    time_id(w, ms), manifest.p);

		s->vm = v->name;
		s->kb = DISK_KB;
		s->made_ms = ms;
		s->consistency = "crash";
	}
	buf_free(&manifest);
}

/* Its own volumes begin at that index. `setups` has each host's report. */
static void
add_replica(struct simworld *w, const struct simvm *v, size_t volumes,
    struct buf *setups)
{
	const struct simhost *h = &w->hosts[v->home];
	const uint32_t peer = neighbour(v->home);
	const char *peer_name = w->hosts[peer].conf->name;
	char text[DISK_PATH_MAX];
	struct copyrecord current, replica;

	copyrecord_init(&current, v->name, &v->uuid);
	lineage_raise(&current.lineage, (uint32_t)h->seed);
	replica = current;
	replica.mark = time_id(w, past_ms());
	for (size_t i = 0; i < v->ndisks; i++) {
		const char *path = v->disks[i].target;

		marks_replica_path(text, path, v->name);
		simstore_add_volume(w, peer, text, DISK_KB);
		marks_round_path(text, path, replica.mark, peer_name);
		simstore_add_volume(w, v->home, text, DISK_KB)->origin =
		    volumes + i + 1;
		snprintf(text, sizeof text, "%s\tsim%zu", path, volumes + i);
		copyrecord_add(&current.volumes, &w->mem,
		    arena_strdup(&w->mem, text));
		copyrecord_add(&current.disks, &w->mem, path);
		copyrecord_add(&replica.disks, &w->mem, path);
	}
	current.role = COPYRECORD_CURRENT;
	simworld_boot_id(h, text);
	copyrecord_set_peer(&current, &w->mem, peer_name, text);
	copyrecord_write(&setups[v->home], &current);

	replica.ms = past_ms();
	replica.running = !v->conf->dormant;
	replica.label = v->name;
	replica.source = h->conf->name;
	replica.def_path = v->path;
	copyrecord_define(&replica, &w->mem, definition(w, v));
	copyrecord_write(&setups[peer], &replica);
}

/* Adds the identities of its disks to the setup, and has the host report it. */
static void
report_setup(struct simworld *w, struct simhost *h, struct buf *setup)
{
	const struct defs *old = h->defs;
	struct def_file *files = x_calloc(old->n + 1, sizeof *files);

	for (size_t i = 0; i < old->n; i++) {
		const struct def *d = old->v[i];

		files[i] =
		    (struct def_file){ d->path, d->text, d->len, OBS_UNKNOWN };
		for (size_t k = 0; k < d->ndisks; k++)
			buf_printf(setup,
			    "id\t%s\tLVM-%032" PRIx64 "%032" PRIx64 "\n",
			    d->disks[k].target, simpool_id(h, h->pools[0]),
			    simpool_volume_id(h, h->pools[0],
				d->disks[k].target));
	}
	buf_puts(setup,
	    "copies\tlisted\tyes\nlisted\tdrbd\tyes\n"
	    "link\txenbr0\tbridge\nxl.conf\tautoballoon\toff\n"
	    "health\traid md0\tok 2 of 2 disks, idle\n");
	files[old->n] = (struct def_file){ HOSTSETUP_PATH, setup->p, setup->len,
		OBS_UNKNOWN };
	h->defs = defs_read(w->pool, files, old->n + 1, NULL);
	defs_unref(old);
	x_free(files);
}

static const char *
in_pool(char out[DISK_PATH_MAX], const struct simworld *w, const char *name)
{
	snprintf(out, DISK_PATH_MAX, "%s/%s", w->hosts->pools[0]->directory,
	    name);
	return out;
}

/* What the commands' examples name. It is all on the first host. */
static void
add_examples(struct simworld *w)
{
	char path[DISK_PATH_MAX], snapshot[DISK_PATH_MAX];

	simstore_add(w, STORED_TEMPLATE, 0, "debian12", "cloud-init\tpvh\t")
	    ->kb = SIMSTORE_TEMPLATE_KB;
	simstore_add(w, STORED_ISO, 0, CONF_ISOS "/debian-13-netinst.iso", "");
	simstore_add_volume(w, 0, in_pool(path, w, "scratch"), DISK_KB);
	simstore_add_volume(w, 0, in_pool(path, w, "deleted.web0..web0"),
	    DISK_KB);
	simstore_add(w, STORED_FILE, 0,
	    "/etc/xen/deleted.web0..web0.cfg.disabled", "name = \"web0\"\n");
	simstore_snapshot(w, 0, in_pool(path, w, "test-mail"),
	    in_pool(snapshot, w, "snap.before-upgrade..test-mail"));
}

static void
stock(struct simworld *w)
{
	struct buf *setups = x_calloc(w->nhosts, sizeof *setups);

	for (size_t i = 0; i < w->nhosts; i++)
		buf_init(&setups[i], HOSTSETUP_MAX);
	for (const struct simvm *v = w->vms; v < w->vms + w->nvms; v++) {
		size_t volumes = w->nstored;

		for (size_t i = 0; i < v->ndisks; i++)
			simstore_add_volume(w, v->home, v->disks[i].target,
			    DISK_KB);
		add_backups(w, v);
		if (w->conf->nreplicas > 0)
			add_replica(w, v, volumes, setups);
	}
	add_examples(w);
	for (size_t i = 0; i < w->nhosts; i++) {
		report_setup(w, &w->hosts[i], &setups[i]);
		buf_free(&setups[i]);
	}
	x_free(setups);
}

/* After a total loss, the hosts are empty, and only the backups are left. */
static void
stock_lost(struct simworld *w)
{
	for (const struct simvm *v = w->vms; v < w->vms + w->nvms; v++)
		add_backups(w, v);
	for (struct simhost *h = w->hosts; h < w->hosts + w->nhosts; h++) {
		defs_unref(h->defs);
		h->defs = defs_read(w->pool, NULL, 0, NULL);
	}
}

/* --- The wrappers --- */

/* The loop's clock runs only while xendeck works or waits. Otherwise, a busy
 * machine would add polls and turns. */
int
wrap_clock_gettime(clockid_t id, struct timespec *t)
{
	enum { UPTIME_S = 60, NS = 1000000000 };
	int64_t ns;

	if (id != CLOCK_BOOTTIME || getpid() != first_process)
		return real_clock_gettime(id, t);
	ns = waited_ns + (int64_t)own_time() * (NS / CLOCKS_PER_SEC);
	*t = (struct timespec){ UPTIME_S + ns / NS, ns % NS };
	return 0;
}

int
wrap_poll(struct pollfd *v, nfds_t n, int ms)
{
	int ready = real_poll(v, n, ms);

	waited_ns += ready == 0 ? ms * INT64_C(1000000) : 0;
	return ready;
}

/* No process is to outlive its run. */
void
wrap_background_carry_on(const struct conf *conf, size_t njobs, bool strays)
{
	(void)conf;
	(void)njobs;
	(void)strays;
}

/* All of guard's notices are to reach the journal. */
void
wrap_journal_close(struct journal *j, int64_t wait_ms)
{
	real_journal_close(j, 100 * wait_ms);
}

bool
wrap_simstore_has_snapshot(const struct simworld *w, const struct simstored *s)
{
	clock_t began = own_time();
	bool has = real_simstore_has_snapshot(w, s);

	simulated = clock() - began;
	return has;
}

struct simstored *
wrap_simstore_volume(struct simworld *w, uint32_t host, const char *path)
{
	clock_t began = own_time();
	struct simstored *s = real_simstore_volume(w, host, path);

	simulated = clock() - began;
	return s;
}

void
wrap_simpool_attach(struct simhost *h, const struct conf *conf)
{
	real_simpool_attach(h,
	    &(struct conf){ .sim = { .pair = conf->nreplicas > 0 } });
}

struct simworld *
wrap_simworld_new(const struct conf *conf,
    void (*note)(void *arg, uint32_t host, const char *text), void *arg)
{
	clock_t began = own_time();
	struct simworld *w = real_simworld_new(conf, note, arg);

	if (setting("SCALE_LOST"))
		stock_lost(w);
	else
		stock(w);
	simulated = clock() - began;
	return w;
}

int
wrap_simtask_run(struct simworld *w, uint32_t host, char *const *argv,
    bool again, struct buf *out)
{
	clock_t began = own_time();
	int status = real_simtask_run(w, host, argv, again, out);

	for (size_t i = 0; strcmp(argv[0], "list") == 0 && i < w->nhosts; i++)
		buf_printf(out,
		    "%s\tpci\t0000:03:00.0\t1912:0014\tpciback\t\t\tUSB\n",
		    w->hosts[i].conf->name);
	simulated = clock() - began;
	return status;
}

/* Leaves in the journal that guard runs. */
void
wrap_guarding_close(struct guarding *d)
{
	real_guarding_close(d);
	work_notice(d->work,
	    &(struct notice){
		NOTICE_GUARD, 0, "", "", past_ms() + NOTICE_LASTING_MS });
}

static void
note_round(struct model *m, const struct conf_sim_vm *vm)
{
	const struct conf *conf = model_conf(m);
	const int64_t until_ms = past_ms() + NOTICE_LASTING_MS;
	char name[NOTICE_KEY];

	replication_name(name,
	    conf->hosts[neighbour(conf_find_host(conf, vm->host))].name,
	    vm->name);
	notice_apply(m,
	    &(struct notice){ NOTICE_REPLICA_TRIED, 0, name, "", until_ms });
	notice_apply(m,
	    &(struct notice){ NOTICE_REPLICATED, 0, name, vm->host, until_ms });
}

/* Adds the notices of the last backups and rounds to those of the journal. */
int
wrap_wiring_maintenance(const struct conf *conf, struct model *m,
    struct err *err)
{
	for (size_t i = 0; i < conf->sim.nvms; i++) {
		simstory_note_backup(m, 0, conf->sim.vms[i].name, past_ms());
		if (conf->nreplicas > 0)
			note_round(m, &conf->sim.vms[i]);
	}
	return real_wiring_maintenance(conf, m, err);
}

/* It is the last part of a turn. */
void
wrap_monitoring_turn(struct monitoring *o)
{
	static clock_t last;
	static int64_t turns;
	clock_t now;

	real_monitoring_turn(o);
	now = own_time();
	if (now - last > longest_turn)
		longest_turn = now - last;
	last = now;
	if (++turns != setting("SCALE_TURNS"))
		return;
	printf("%" PRId64 " turns with %zu VMs\n", turns,
	    model_nvms(o->s->model));
	raise(SIGTERM);
}

static const char *
kind_of(const struct verb *v)
{
	if (verb_has_option(v, "--dry-run"))
		return "plans";
	return v->list != NULL || v->report != NULL ? "reads" : "unknown";
}

/* Prints each one's name, kind and first example. */
static int
print_commands(void)
{
	FOR_EACH_VERB (v, nouns) {
		const char *example = v->examples ? v->examples : "";

		if (verb_in_shell(v) && v->use_of == NULL)
			printf("%s\t%s\t%.*s\n", v->name, kind_of(v),
			    (int)strcspn(example, "\n"), example);
	}
	return 0;
}

int
wrap_main(int argc, char **argv)
{
	const char *path = getenv("SCALE_REPORT");
	FILE *report;
	int rc;

	if (setting("SCALE_COMMANDS"))
		return print_commands();
	first_process = getpid();
	loop_set_demo_clock();
	rc = real_main(argc, argv);
	if (path != NULL && (report = fopen(path, "w")) != NULL) {
		fprintf(report, "%f %f\n", (double)simulated / CLOCKS_PER_SEC,
		    (double)longest_turn / CLOCKS_PER_SEC);
		fclose(report);
	}
	return rc;
}
