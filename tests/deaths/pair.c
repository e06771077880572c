/* See pair.h. The __wrap functions are linked in by ld --wrap. */
#include "tests/deaths/pair.h"

#include <err.h>
#include <stdio.h>
#include <string.h>

#include "backends/sim/sim.h"
#include "backends/sim/simpair.h"
#include "backends/sim/simproc.h"
#include "backends/sim/simstore.h"
#include "core/base/mem.h"
#include "core/xen/diskspec.h"
#include "tui/session/wiring.h"
#include "tui/term/statefile.h"

/* For so long after the handover, xl migrate frees the old domain's memory. */
enum { FREEING_MS = 3000 };

#define SETTINGS                                                               \
	"clusters = ( { name = \"c\"; %s hosts = (\n"                          \
	"  { name = \"adler\"; fence = ( { agent = \"fence_x\"; } ); },\n"     \
	"  { name = \"falke\"; fence = ( { agent = \"fence_x\"; } ); } ); } "  \
	");\n"                                                                 \
	"storage = { backup_store = \"ssh://borg@vault.example/xen\"; };\n"    \
	"%s\n"                                                                 \
	"simulator = {\n"                                                      \
	"  hosts = ( { name = \"adler\"; }, { name = \"falke\"; } );\n"        \
	"  vms = ( { name = \"%s\"; host = \"adler\"; memory = \"1 GiB\";\n"   \
	"    new_uuid = %s; } ); };\n"

#define THIN_POOLS(rule)                                                       \
	"pools = ( { name = \"local\"; type = \"thin\"; location = "           \
	"\"vg0/thin\"; "                                                       \
	"} );\n"                                                               \
	"replicas = ( { match = \"*\"; to = [ \"adler\", \"falke\" ]; " rule   \
	" } );"

static const char shared_pool[] =
    "pools = ( { type = \"lvm\"; location = \"vgs\"; } );";

static struct {
	enum storage storage;
	size_t ndisks; /* that the guest writes to */
	struct conf conf;
	struct backend *sim;
	struct simworld *w;
	/* A volume's content is the number of the last write that it has. That
	 * of a snapshot or backup is 0. */
	int64_t written, replica;
	int64_t set_aside, undo; /* by the last rewind; if it may return */
	bool may_rewind;
	const char *violation;
	/* The domain that xl migrate has sent, while Xen frees its memory. */
	struct obs_dom spent;
	uint32_t spent_host;
	int64_t spent_from, spent_until;
} pair;

struct backend *__wrap_sim_resume(const struct conf *conf,
    const struct event_sink *sink, struct mono now, int64_t wall_ms);
void __wrap_sandbox_keep(struct wiring *w);
void __wrap_simpast_stock(struct simworld *w);
void __real_simworld_observe(const struct simworld *w, uint32_t host,
    int64_t wall_ms, struct obs *o);
void __wrap_simworld_observe(const struct simworld *w, uint32_t host,
    int64_t wall_ms, struct obs *o);
void __real_simpool_attach(struct simhost *h, const struct conf *conf);
void __wrap_simpool_attach(struct simhost *h, const struct conf *conf);

/* --- The hosts --- */

struct backend *
__wrap_sim_resume(const struct conf *conf, const struct event_sink *sink,
    struct mono now, int64_t wall_ms)
{
	(void)conf;
	(void)now;
	(void)wall_ms;
	return sim_beside(pair.sim, sink);
}

/* The hosts outlive each command without being saved. */
void
__wrap_sandbox_keep(struct wiring *w)
{
	(void)w;
}

void
__wrap_simpool_attach(struct simhost *h, const struct conf *conf)
{
	static const struct conf plain;

	__real_simpool_attach(h, pair.storage == SHARED ? &plain : conf);
}

/* Without the demo's backups. */
void
__wrap_simpast_stock(struct simworld *w)
{
	if (pair.storage == REPLICATED)
		simpair_stock(w);
}

const char *
pair_vm(void)
{
	return pair.storage == MIRRORED ? SIMPAIR_MIRRORED : "web";
}

const char *
pair_host(uint32_t host)
{
	return pair.w->hosts[host].conf->name;
}

static void
write_settings(bool is_automatic)
{
	char *path = wiring_sandbox_path("/" WIRING_SANDBOX_CONF, NULL);
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	const char *thin_pools = is_automatic ?
	    THIN_POOLS("max_loss = \"46 min\";") :
	    THIN_POOLS("");
	bool shared = pair.storage == SHARED;

	buf_printf(&text, SETTINGS,
	    is_automatic ? "on_host_down = \"auto\";" : "",
	    shared ? shared_pool : thin_pools, pair_vm(),
	    shared ? "true" : "false");
	if (statefile_write(path, &text, NULL) != 0)
		errx(1, "cannot write the settings");
	buf_free(&text);
	x_free(path);
}

static void
configure(void)
{
	write_settings(false);
	conf_init(&pair.conf);
	if (wiring_load_conf(&(struct conf_source){ .sandbox = true },
		&pair.conf) != 0)
		errx(1, "cannot configure the hosts");
}

void
pair_automate(void)
{
	write_settings(true);
}

static void
ignore_event(void *arg, const struct event *e)
{
	(void)arg;
	(void)e;
}

/* The seed decides how many disks a simulated VM has. */
static void
create_hosts(void)
{
	for (;; pair.conf.sim.seed++) {
		pair.sim = sim_new(&pair.conf,
		    &(struct event_sink){ .emit = ignore_event }, loop_now());
		pair.w = sim_world(pair.sim);
		if (pair.w->vms[0].ndisks >= pair.ndisks)
			return;
		pair.sim->ops->free(pair.sim);
	}
}

void
pair_begin(const struct pair_setup *setup)
{
	pair.storage = setup->storage;
	pair.ndisks = setup->has_two_disks ? 2 : 1;
	configure();
	create_hosts();
	pair.w->begin = simstore_stock;
	simprocs_of(pair.sim);
	pair.sim->ops->postpoll(pair.sim, NULL, loop_now(), loop_wall_ms());
	pair.written = 1;
	for (size_t i = 0; i < pair.w->nstored; i++)
		pair.w->stored[i].content = pair.written;
}

/* As seen on Xen 4.20: the receiver of a sender without power keeps its half of
 * the guest, and waits. */
void
pair_cut_power(uint32_t host)
{
	for (uint32_t i = 0; i < pair.w->nops; i++) {
		struct simop *o = &pair.w->ops[i];

		if (o->host == host &&
		    (o->busy == SIM_COPYING || o->busy == SIM_HANDOVER)) {
			simop_end(pair.w, i);
			o->end = SIMMIG_HANDSHAKE;
		}
	}
	pair.sim->ops->control(pair.sim, host, CONTROL_SIM_DIE, loop_now());
}

bool
pair_is_on(uint32_t host)
{
	return pair.w->hosts[host].power == SIM_POWER_ON;
}

bool
pair_is_booting(void)
{
	return pair.w->hosts[ADLER].power == SIM_POWER_BOOTING ||
	    pair.w->hosts[FALKE].power == SIM_POWER_BOOTING;
}

static void
free_slowly(struct simproc *xl, const struct simop *o)
{
	const struct simdom *d = simdom_at(&pair.w->hosts[o->host], o->domid);

	obs_dom_init(&pair.spent);
	pair.spent.domid = d->domid;
	pair.spent.uuid = d->uuid;
	pair.spent.flags = DOM_PAUSED | DOM_SHUTDOWN;
	pair.spent.reason = REASON_SUSPEND;
	pair.spent_host = o->host;
	pair.spent_from = o->ends;
	xl->due = pair.spent_until = o->ends + FREEING_MS;
}

/* Gives the early unpause its time. */
static void
hold_xl_migrate(void)
{
	const struct simprocs *all = simprocs_of(pair.sim);

	for (size_t i = 0; i < all->n; i++) {
		struct simproc *p = all->v[i];

		if (p->state == SIMPROC_RUNS && p->op != SIM_NONE &&
		    pair.w->ops[p->op].busy == SIM_HANDOVER)
			free_slowly(p, &pair.w->ops[p->op]);
	}
}

void
__wrap_simworld_observe(const struct simworld *w, uint32_t host,
    int64_t wall_ms, struct obs *o)
{
	struct obs_dom *doms;

	__real_simworld_observe(w, host, wall_ms, o);
	if (host != pair.spent_host || w->now < pair.spent_from ||
	    w->now >= pair.spent_until || o->ndoms > 1)
		return;
	doms = arena_array(&o->mem, 2, sizeof *doms);
	doms[0] = o->doms[0];
	doms[1] = pair.spent;
	o->doms = doms;
	o->ndoms = 2;
}

/* --- The guest --- */

#define FOR_EACH_DOMU(d, host)                                                 \
	for (const struct simdom *d = pair.w->hosts[host].doms + 1;            \
	     d < pair.w->hosts[host].doms + pair.w->hosts[host].ndoms; d++)

void
pair_picture(char out[PAIR_PICTURE])
{
	int n = 0;

	out[0] = '\0';
	for (uint32_t host = ADLER; host <= FALKE; host++)
		FOR_EACH_DOMU(d, host)
	if (n < PAIR_PICTURE)
		n += snprintf(out + n, (size_t)(PAIR_PICTURE - n),
		    " %s/%s (%s)", pair_host(host), d->name,
		    simdom_runs(d) ? "runs" : "stands");
}

size_t
pair_count_domains(void)
{
	size_t n = 0;

	for (uint32_t host = ADLER; host <= FALKE; host++)
		FOR_EACH_DOMU(d, host)
	n++;
	return n;
}

static void
violate(const char *rule)
{
	if (pair.violation == NULL)
		pair.violation = rule;
}

static const struct simdom *
find_running(uint32_t *where)
{
	const struct simdom *found = NULL;

	for (uint32_t host = ADLER; host <= FALKE; host++)
		FOR_EACH_DOMU(d, host)
		{
			if (!simdom_runs(d))
				continue;
			if (found != NULL)
				violate("the VM runs twice");
			found = d;
			*where = host;
		}
	return found;
}

const char *
pair_running(void)
{
	const struct simdom *d = find_running(&(uint32_t){ 0 });

	return d != NULL ? d->name : NULL;
}

bool
pair_is_stopping(void)
{
	uint32_t op = simop_of_vm(pair.w, 0);

	return op != SIM_NONE && pair.w->ops[op].busy == SIM_STOPPING;
}

/* NULL also while a live move has not yet given the volume its name. */
static struct simstored *
find_disk(size_t i)
{
	uint32_t host = 0;
	const struct simdom *d = find_running(&host);
	char path[DISK_PATH_MAX];

	if (d == NULL ||
	    !diskspec_path(path,
		(d->disks != NULL ? d->disks : pair.w->vms[d->vm].disks) + i))
		return NULL;
	return simstore_volume(pair.w, host, path);
}

bool
pair_has_disk(void)
{
	return find_disk(0) != NULL && find_disk(pair.ndisks - 1) != NULL;
}

const char *
pair_first_backup(void)
{
	for (size_t i = 0; i < pair.w->nstored; i++)
		if (pair.w->stored[i].kind == STORED_BACKUP)
			return pair.w->stored[i].name;
	errx(1, "the VM has no backup");
}

void
pair_allow_rewind(void)
{
	pair.may_rewind = true;
}

void
pair_allow_undo(void)
{
	pair.may_rewind = false;
	pair.undo = pair.set_aside;
}

void
pair_allow_replica(uint32_t host, const char *path)
{
	const struct simstored *s = simstore_volume(pair.w, host, path);

	pair.replica = s != NULL ? s->content : 0;
}

static void
write_disk(void)
{
	struct simstored *disk = find_disk(0);
	struct simstored *last = find_disk(pair.ndisks - 1);

	if (disk == NULL && last == NULL)
		return;
	if (disk == NULL || last == NULL || disk->content != last->content) {
		violate("the VM runs on half-changed disks");
		return;
	}
	if (disk->content == 0)
		pair.set_aside = pair.written;
	if (disk->content == 0 ? !pair.may_rewind :
				 disk->content != pair.written &&
		    disk->content != pair.replica && disk->content != pair.undo)
		violate("the VM runs on data that no plan has named");
	disk->content = last->content = ++pair.written;
}

void
pair_tick(void)
{
	pair.sim->ops->postpoll(pair.sim, NULL, loop_now(), loop_wall_ms());
	hold_xl_migrate();
	write_disk();
}

const char *
pair_violation(void)
{
	return pair.violation;
}
