/* Chooses each server's goal, and plans what it lacks. Servers are set up side
 * by side, and get their peers' keys only when all of them are ready. */
#include "core/hosts/joining.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/actions/nicfilter.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/commands/task.h"
#include "core/hosts/cpumatch.h"
#include "core/hosts/provision.h"
#include "core/hosts/thinpool.h"
#include "core/hosts/uplink.h"
#include "core/network/vlan.h"
#include "core/pools/sectorsize.h"

enum {
	MIB = 1024,
	DOM0_LEAST_KB = 512 * MIB,
	/* Without --dom0-memory. borg, libguestfs and QEMU run there too. */
	DOM0_SHARE = 8,
	DOM0_LOW_KB = 3072 * MIB,
	DOM0_HIGH_KB = 8192 * MIB,
	SMALL_POOL_KB = 20 * 1024 * MIB,
	OBSTACLES_MAX = 256 * 1024,
};

#define NO_STEP UINT32_MAX

struct builder {
	struct plan *p;
	struct joining *j;
	const struct model *m;
	uint32_t last_pool;   /* the step that creates it, or NO_STEP */
	struct buf obstacles; /* a line each, and its advice */
	size_t nobstacles;
	struct err first;
};

static const char *
name_of(const struct builder *b, const struct member *x)
{
	return model_host(b->m, x->host)->name;
}

/* --- The goal --- */

static int
choose_memory(struct server *s, struct err *err)
{
	int64_t total_kb = server_runs_xen(s) ?
	    server_number(s, "xen", "total_memory") * MIB :
	    server_number(s, "machine", "memory");
	int64_t kb = total_kb / DOM0_SHARE;
	char total[UNITS_TEXT];

	if (s->goal.dom0_kb != 0 &&
	    (s->goal.dom0_kb < DOM0_LEAST_KB || s->goal.dom0_kb >= total_kb))
		return err_set(err, ERR_USAGE,
		    "--dom0-memory: expected at least 512M, and less than %s",
		    units_text_kb(total, total_kb));
	if (s->goal.dom0_kb != 0 || provision_limits_dom0(s))
		return 0;
	kb = kb < DOM0_LOW_KB ? DOM0_LOW_KB : kb;
	kb = kb > DOM0_HIGH_KB ? DOM0_HIGH_KB : kb;
	kb = kb > total_kb / 2 ? total_kb / 2 : kb;
	s->goal.dom0_kb =
	    (kb + DOM0_LEAST_KB - 1) / DOM0_LEAST_KB * DOM0_LEAST_KB;
	return 0;
}

/* --- Checks --- */

/* Several parts may meet the same obstacle. */
static void
add_obstacle(struct builder *b, const struct member *x, const struct err *why)
{
	char *line = x_asprintf("- %s: %s\n", name_of(b, x), why->msg);

	if (b->obstacles.len == 0 || strstr(b->obstacles.p, line) == NULL) {
		buf_puts(&b->obstacles, line);
		if (b->nobstacles++ == 0)
			err_set(&b->first, why->kind, "%s: %s", name_of(b, x),
			    why->msg);
	}
	x_free(line);
}

static bool
is_declared_shared(const struct builder *b, const struct member *x)
{
	const struct conf *conf = model_conf(b->m);

	for (size_t i = 0; i < conf->npools; i++) {
		const struct conf_pool *pool = &conf->pools[i];

		if (pool->sole_writer &&
		    str_same(pool->location, x->server.goal.group) &&
		    conf_about(conf, pool->cluster,
			conf->hosts[x->host].cluster))
			return true;
	}
	return false;
}

/* Under two names, each of its VMs would seem to run twice. */
static int
check_peers(const struct builder *b, const struct member *x, struct err *err)
{
	const struct server *s = &x->server;

	if (thinpool_is_missing(s) && is_declared_shared(b, x))
		return err_set(err, ERR_REFUSED,
		    "%s is a shared pool, and a thin pool must belong to one "
		    "host",
		    s->goal.group);
	for (size_t i = 0; i < b->j->n; i++) {
		const struct member *peer = &b->j->members[i];

		if (peer == x)
			continue;
		if (strcmp(server_fact(s, "machine", "boot"),
			server_fact(&peer->server, "machine", "boot")) == 0)
			return err_set(err, ERR_REFUSED,
			    "it is the same machine as %s", name_of(b, peer));
		if (thinpool_is_missing(s) &&
		    thinpool_is_shared(s, &peer->server))
			return err_set(err, ERR_REFUSED,
			    "%s sees the same storage, and a thin pool must "
			    "belong to one host",
			    name_of(b, peer));
	}
	return 0;
}

struct checked_part {
	struct builder *b;
	const struct member *x;
	enum provision_part part;
};

static void
refuse_part(void *arg, const struct err *why, bool by_part)
{
	const struct checked_part *c = arg;

	add_obstacle(c->b, c->x, why);
	if (by_part && c->part == PROVISION_BRIDGE)
		uplink_advise(&c->b->obstacles, &c->x->server);
}

static void
check_part(struct builder *b, const struct member *x, enum provision_part part)
{
	static const struct err own = { .kind = ERR_REFUSED,
		.msg = "xendeck runs on it, so it can neither test its network "
		       "nor outlast its reboot; run this on another machine" };

	if (x->is_this_machine &&
	    (part == PROVISION_BRIDGE || part == PROVISION_REBOOT))
		add_obstacle(b, x, &own);
	provision_obstacles(&x->server, part, refuse_part,
	    &(struct checked_part){ b, x, part });
}

/* NULL if there is no reason. Guard would take a reboot for a failure. */
static const char *
why_skipped(const struct builder *b, const struct member *x,
    enum provision_part part)
{
	if (!server_runs_xen(&x->server))
		return NULL;
	if (!server_is_supported(&x->server))
		return "does not run Debian 12 or 13";
	if (!provision_disturbs(part))
		return NULL;
	if (server_has(&x->server, "guest", NULL))
		return "runs VMs";
	if (server_has(&x->server, "autostart", NULL))
		return "starts VMs at boot";
	if (!x->is_new && !host_kept_empty(model_host(b->m, x->host)))
		return "is not in maintenance";
	return NULL;
}

static bool
was_asked_for(const struct joining *j, enum provision_part part)
{
	return part == PROVISION_POOL || part == PROVISION_FORWARDING ||
	    (part == PROVISION_BRIDGE && j->asked.bridge != NULL) ||
	    ((part == PROVISION_MEMORY || part == PROVISION_REBOOT) &&
		j->asked.dom0_kb > 0);
}

/* --- Words --- */

static void
describe_pool(char out[TASK_VALUE], const struct server *s)
{
	char size[UNITS_TEXT];
	struct thinpool pool;
	bool on_disk =
	    thinpool_lay_out(&pool, s, NULL) == 0 && pool.needs_group;

	snprintf(out, TASK_VALUE, "create the thin pool %s/%s of %s %s%s",
	    s->goal.group, s->goal.pool, units_text_kb(size, pool.data_kb),
	    on_disk ? "on " : "in free space", on_disk ? s->goal.disk : "");
}

static void
describe(char out[TASK_VALUE], const struct server *s, enum provision_part part)
{
	char text[PROVISION_TEXT];

	switch (part) {
	case PROVISION_SOURCES:
		snprintf(out, TASK_VALUE,
		    "comment out the installation disc in apt's sources");
		break;
	case PROVISION_FALLBACK:
		snprintf(out, TASK_VALUE,
		    "keep plain Debian as GRUB's default for now");
		break;
	case PROVISION_KEEP_XEN:
		snprintf(out, TASK_VALUE, "make Xen GRUB's default");
		break;
	case PROVISION_PACKAGES:
		snprintf(out, TASK_VALUE, "install %s",
		    provision_packages(text, s));
		break;
	case PROVISION_MEMORY:
		if (s->goal.dom0_kb == 0)
			snprintf(out, TASK_VALUE,
			    "apply the dom0_mem of GRUB's settings");
		else
			snprintf(out, TASK_VALUE, "limit dom0 to %s of memory",
			    units_memory_exact(text, s->goal.dom0_kb));
		break;
	case PROVISION_MICROCODE:
		snprintf(out, TASK_VALUE, "let Xen load microcode updates%s",
		    server_runs_xen(s) ? ", from its next boot on" : "");
		break;
	case PROVISION_THIN_CHECK:
		snprintf(out, TASK_VALUE,
		    "shorten the check of thin pools at boot");
		break;
	case PROVISION_BALLOON:
		snprintf(out, TASK_VALUE, "switch autoballooning off");
		break;
	case PROVISION_XENDOMAINS:
		snprintf(out, TASK_VALUE,
		    "make xendomains shut VMs down, not save them");
		break;
	case PROVISION_GUEST_LOGS:
		snprintf(out, TASK_VALUE, "log VMs' consoles, 1 MiB each%s",
		    server_runs_xen(s) ? ", from its next boot on" : "");
		break;
	case PROVISION_ISOS:
		snprintf(out, TASK_VALUE,
		    "let only root read the ISOs in " CONF_ISOS);
		break;
	case PROVISION_POOL: describe_pool(out, s); break;
	case PROVISION_BRIDGE:
		snprintf(out, TASK_VALUE,
		    "move the addresses of %.15s to the bridge %s",
		    server_fact(s, "uplink", "name"),
		    s->goal.bridge != NULL ? s->goal.bridge : "");
		break;
	case PROVISION_DEFAULT_BRIDGE:
		snprintf(out, TASK_VALUE, "make %s the bridge of new VMs",
		    uplink_new_default(s));
		break;
	case PROVISION_FORWARDING:
		snprintf(out, TASK_VALUE,
		    "forward packets only for routed and NAT guests");
		break;
	case PROVISION_REBOOT:
		snprintf(out, TASK_VALUE, "reboot into Xen");
		break;
	}
}

static void
warn_of_reboot(struct buf *out, const char *name, const struct server *s)
{
	if (server_has(s, "grub", "no-trial"))
		buf_printf(out, "%s cannot boot Xen just once: %s.\n", name,
		    server_fact(s, "grub", "no-trial"));
	buf_printf(out, "%s reboots. If it does not come back, %s.\n", name,
	    provision_tries_xen(s) ? "a power cycle boots plain Debian" :
				     "you need its console");
}

static void
warn_of_pool(const struct builder *b, const struct member *x)
{
	const struct server *s = &x->server;
	struct buf *out = &b->j->warnings;
	char size[UNITS_TEXT];
	struct thinpool pool;
	int64_t sector;

	if (thinpool_lay_out(&pool, s, NULL) != 0)
		return;
	if (pool.needs_group) {
		buf_printf(out, "%s gives its blank disk %s to LVM.\n",
		    name_of(b, x), s->goal.disk);
		b->j->takes_disk = true;
	}
	sector = pool.needs_group ? server_number(s, "disk", "sector") :
				    server_number(s, "sector", s->goal.group);
	if (sector > SECTORSIZE_USUAL)
		buf_printf(out,
		    "%s gets a pool with sectors of %" PRId64 " bytes, which "
		    "cannot hold cloud images or most other VMs' disks. If you "
		    "can, first format the disk with 512-byte sectors, as with "
		    "nvme format.\n",
		    name_of(b, x), sector);
	if (s->goal.pool_kb == 0 && pool.data_kb < SMALL_POOL_KB)
		buf_printf(out,
		    "%s gets a pool of only %s for all its VMs, replicas and "
		    "backups.\n",
		    name_of(b, x), units_text_kb(size, pool.data_kb));
}

static void
warn_of_part(const struct builder *b, const struct member *x,
    enum provision_part part)
{
	const struct server *s = &x->server;
	struct buf *out = &b->j->warnings;

	uplink_warn_of_part(out, name_of(b, x), s, part);
	if (part == PROVISION_REBOOT)
		warn_of_reboot(out, name_of(b, x), s);
	if (part == PROVISION_POOL)
		warn_of_pool(b, x);
}

static void
warn_of_server(const struct builder *b, const struct member *x)
{
	const struct server *s = &x->server;
	const char *system = server_fact(s, "machine", "system");
	const struct setup_fact *f = NULL;
	struct buf *out = &b->j->warnings;

	while ((f = hostsetup_next(&s->facts, "caveat", NULL, f)) != NULL)
		buf_printf(out, "%s %s.\n", name_of(b, x), f->value);
	uplink_warn_of_server(out, name_of(b, x), s, b->j);
	if (s->goal.group == NULL && !server_runs_xen(s))
		buf_printf(out,
		    "%s gets no thin pool for replicas without --pool.\n",
		    name_of(b, x));
	for (size_t i = 0; i < b->j->n; i++) {
		const struct member *peer = &b->j->members[i];

		if ((peer->named && peer > x) ||
		    strcmp(system,
			server_fact(&peer->server, "machine", "system")) == 0)
			continue;
		buf_printf(out,
		    "%s runs another release than %s. VMs cannot migrate to an "
		    "older Xen.\n",
		    name_of(b, x), name_of(b, peer));
		break;
	}
}

/* --- Steps --- */

/* Whether the server lacks the filter of that kind, which a member needs. */
static bool
lacks_filter(const struct builder *b, const struct member *x, const char *kind)
{
	if (server_has(&x->server, "filter", kind))
		return false;
	for (size_t i = 0; i < b->j->n; i++)
		if (server_has(&b->j->members[i].server, "filter", kind) ||
		    server_has(&b->j->members[i].server, "filtered", kind))
			return true;
	return false;
}

static bool
uses_vlans(const struct builder *b)
{
	const struct conf *conf = model_conf(b->m);

	for (size_t i = 0; i < conf->nnetworks; i++)
		if (conf->networks[i].vlan > 0)
			return true;
	for (size_t i = 0; i < b->j->n; i++)
		if (server_has(&b->j->members[i].server, "vlan", NULL))
			return true;
	return false;
}

static void
put_goal(struct buf *args, const struct server_goal *g)
{
	STEP_PUT(args, .server.dom0_kb = g->dom0_kb, .server.bridge = g->bridge,
	    .server.forwarding = g->forwarding, .server.group = g->group,
	    .server.pool_name = g->pool, .server.device = g->disk,
	    .server.pool_kb = g->pool_kb);
}

static void
add_part(struct builder *b, struct task *t, const struct member *x,
    enum provision_part part)
{
	const char *why = why_skipped(b, x, part);
	char text[TASK_VALUE];

	describe(text, &x->server, part);
	if (why != NULL) {
		if (part != PROVISION_PACKAGES)
			buf_printf(&b->j->warnings, "Skipped, as %s %s: %s.\n",
			    name_of(b, x), why, text);
		b->j->incomplete |= was_asked_for(b->j, part);
		return;
	}
	check_part(b, x, part);
	if (b->nobstacles > 0)
		return;
	warn_of_part(b, x, part);
	if (part == PROVISION_POOL)
		b->last_pool = (uint32_t)(b->p->n + t->n);
	STEP_PUT(&task_step(t, TASK_PREPARE, TASKSTEP_HOST_SETUP, "%s", text)
		      ->args,
	    .part = provision_names[part]);
}

static void
choose_goal(struct builder *b, struct member *x)
{
	struct server *s = &x->server;
	struct err why;

	s->goal = b->j->asked;
	if (s->goal.bridge != NULL ||
	    why_skipped(b, x, PROVISION_BRIDGE) == NULL)
		s->goal.bridge = uplink_choose_bridge(b->j, s);
	if (choose_memory(s, &why) != 0)
		add_obstacle(b, x, &why);
	if (s->goal.group != NULL && thinpool_choose(s, &why) != 0) {
		add_obstacle(b, x, &why);
		s->goal.group = NULL;
	}
	if (check_peers(b, x, &why) != 0)
		add_obstacle(b, x, &why);
}

/* Pools are created in turn, so that a shared disk without an identity is blank
 * only for the first host. */
static void
add_server(struct builder *b, struct member *x)
{
	uint32_t earlier_pool = b->last_pool;
	struct task t;

	choose_goal(b, x);
	task_init(&t, b->p, model_conf(b->m), x->host);
	STEP_PUT(&t.args, .new_hosts = b->j->draft);
	put_goal(&t.args, &x->server.goal);
	for (enum provision_part part = 0; part <= PROVISION_KEEP_XEN; part++)
		if (provision_lacks(&x->server, part))
			add_part(b, &t, x, part);
	if (uses_vlans(b) && !server_has(&x->server, "vlan", "script"))
		vlan_prepare_host(&t, x->host);
	if (lacks_filter(b, x, "bridge") || lacks_filter(b, x, "nat"))
		nicfilter_prepare_host(&t, x->host, lacks_filter(b, x, "nat"),
		    b->m);
	warn_of_server(b, x);
	cpumatch_warn(b->j, x, b->m);
	if (b->nobstacles > 0 || t.n == 0) {
		task_free(&t);
		return;
	}
	task_add(b->p, &t, "set up %s", name_of(b, x));
	if (earlier_pool != NO_STEP && b->last_pool != earlier_pool)
		plan_behind(b->p, b->last_pool, earlier_pool);
}

static void
add_logins(const struct builder *b)
{
	const struct joining *j = b->j;
	uint32_t first = (uint32_t)b->p->n;
	struct task t;

	task_init(&t, b->p, model_conf(b->m), j->members->host);
	STEP_PUT(&t.args, .new_hosts = j->draft);
	for (const struct member *x = j->members; x < j->members + j->n; x++)
		for (size_t i = 0; i < j->n; i++) {
			const char *peer = name_of(b, &j->members[i]);
			struct task_step *s;

			if (x->logins[i] == PEER_LOGIN_WORKS)
				continue;
			s = task_step(&t, TASK_PREPARE, TASKSTEP_HOST_TRUST,
			    "let root log in to %s, for migrations", peer);
			s->host = x->host;
			STEP_PUT(&s->args, .peers = ONE_TEXT(peer));
		}
	if (t.n == 0) {
		task_free(&t);
		return;
	}
	task_add(b->p, &t, "set up SSH between the hosts");
	for (uint32_t i = 0; i < first; i++)
		plan_after(b->p, first, i);
}

/* A single obstacle is the error itself, and only its advice follows. */
static int
report_obstacles(const struct builder *b, struct err *err)
{
	const char *text = b->obstacles.p;

	if (b->nobstacles == 1)
		text += strcspn(text, "\n") + 1;
	buf_free(&b->j->warnings);
	buf_init(&b->j->warnings, OBSTACLES_MAX);
	buf_puts(&b->j->warnings, text);
	if (b->nobstacles == 1)
		return err_set(err, b->first.kind, "%s", b->first.msg);
	return err_set(err, b->first.kind,
	    "nothing was changed, because of %zu obstacles:", b->nobstacles);
}

int
joining_plan(struct plan *p, struct joining *j, const struct model *m,
    struct err *err)
{
	struct builder b = { p, j, m, NO_STEP,
		.obstacles = BUF_INIT(OBSTACLES_MAX) };
	int rc = 0;

	for (struct member *x = j->members; x < j->members + j->n; x++)
		if (x->named)
			add_server(&b, x);
	if (b.nobstacles > 0) {
		rc = report_obstacles(&b, err);
	} else {
		if (j->programs != NULL)
			programs_plan(p, j->programs, model_conf(m), j->draft);
		add_logins(&b);
	}
	buf_free(&b.obstacles);
	return rc;
}
