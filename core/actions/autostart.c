/* Plans changes to the autostart entries of xendomains. */
#include "core/actions/autostart.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/migrate_priv.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/bootentry.h"
#include "core/model/defdiff.h"
#include "core/model/inventory.h"
#include "core/model/notice.h"
#include "core/model/replication.h"
#include "core/pools/pool.h"

#define DISABLED ".disabled"

/* "auto/web.cfg" for "auto.disabled/web.cfg"; to be freed. */
static char *
enabled_path(const char *disabled)
{
	const size_t n = strlen(DISABLED);
	char *path = x_strdup(disabled), *slash = strrchr(path, '/');

	if (slash != NULL && (size_t)(slash - path) > n)
		memmove(slash - n, slash, strlen(slash) + 1);
	return path;
}

/* A VM that does not start on a host returns to its old one, and must leave no
 * entry behind. So the plan's last step waits for that start. */
static void
await_start(struct plan *p)
{
	uint32_t last = (uint32_t)p->n - 1;
	const struct request *link = &p->steps[last].req;

	for (uint32_t i = last; i-- > 0;) {
		const struct request *r = &p->steps[i].req;

		if ((r->op == REQ_START || r->op == REQ_RESTORE ||
			r->op == REQ_RELEASE) &&
		    r->host == link->host && str_same(r->name, link->name)) {
			plan_after(p, last, i);
			return;
		}
	}
}

static void
add_steps(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const char *kind, enum request_op op)
{
	const char *why = op == REQ_AUTOSTART_ON ?
	    "it starts there at boot again" :
	    "so that a reboot starts no second copy";
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(model_setup(m, host), kind, vm->name, f)) !=
	    NULL) {
		char *path = str_same(kind, "boot-off") ?
		    enabled_path(f->value) :
		    x_strdup(f->value);
		bool is_backup = bootentry_is_backup(path);

		if (op == REQ_AUTOSTART_OFF || !is_backup)
			migrate_step(p, m, vm, op, host, NULL, path, why);
		if (op == REQ_AUTOSTART_ON && !is_backup)
			await_start(p);
		else if (str_same(kind, "boot") && !is_backup)
			p->steps[p->n - 1].req.flags |= REQUEST_OBSERVED;
		x_free(path);
	}
}

void
autostart_disable(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	add_steps(p, m, vm, host, "boot", REQ_AUTOSTART_OFF);
	add_steps(p, m, vm, host, "saved", REQ_AUTOSTART_OFF);
	/* Its arrival there may have enabled an entry since the last poll. */
	if (host == vm->host && vm->ncopies > 0)
		add_steps(p, m, vm, host, "boot-off", REQ_AUTOSTART_OFF);
}

void
autostart_disable_others(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t except)
{
	for (size_t i = 0, n = p->n; i < n; i++) {
		const struct request *r = &p->steps[i].req;

		/* The plan moves it twice. */
		if (r->op == REQ_AUTOSTART_ON && r->host != except &&
		    r->cluster == vm->cluster && strcmp(r->name, vm->name) == 0)
			add_steps(p, m, vm, r->host, "boot-off",
			    REQ_AUTOSTART_OFF);
	}
	FOR_EACH_HOST (h, m)
		if (h->id != except && h->cluster == vm->cluster &&
		    h->health == HOST_LIVE)
			autostart_disable(p, m, vm, h->id);
}

void
autostart_disable_all(struct plan *p, const struct model *m,
    const struct vm *vm)
{
	const char *link;

	autostart_disable_others(p, m, vm, MODEL_NONE);
	FOR_EACH_HOST (h, m)
		if (vm->def_path != NULL && h->cluster == vm->cluster &&
		    h->health == HOST_LIVE &&
		    (link = bootentry_dangling(m, h->id, "boot",
			 vm->def_path)) != NULL)
			migrate_step(p, m, vm, REQ_AUTOSTART_OFF, h->id, NULL,
			    link, "its file is gone");
}

void
autostart_enable(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	add_steps(p, m, vm, host, "boot-off", REQ_AUTOSTART_ON);
}

/* --- New links --- */

static uint32_t
add_link(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const char *entry, const char *definition)
{
	uint32_t step = migrate_step(p, m, vm, REQ_AUTOSTART_ON, host, NULL,
	    entry, "so that it still starts at boot");

	p->steps[step].req.cluster = model_host(m, host)->cluster;
	p->steps[step].req.arg2 = x_strdup(definition);
	return step;
}

bool
autostart_relink(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const struct notice *lost =
	    notice_find(m, NOTICE_UNLINKED, vm->cluster, vm->name);

	if (lost == NULL || !autostart_can_link(m, vm, host))
		return false;
	add_link(p, m, vm, host, lost->text, def_of_vm(m, vm, host)->path);
	return true;
}

void
autostart_suspend(struct plan *p, const struct model *m, const struct vm *vm)
{
	const size_t first = p->n;

	autostart_disable_others(p, m, vm, MODEL_NONE);
	for (size_t i = first; i < p->n; i++)
		x_replace(&p->steps[i].why,
		    "a start at boot would make its saved memory useless");
}

void
autostart_resume(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const size_t first = p->n;

	if (notice_find(m, NOTICE_SAVED, vm->cluster, vm->name) == NULL ||
	    notice_find(m, NOTICE_UNLINKED, vm->cluster, vm->name) == NULL ||
	    !autostart_can_link(m, vm, host))
		return;
	autostart_enable(p, m, vm, host);
	if (p->n == first && autostart_relink(p, m, vm, host))
		await_start(p);
}

/* As on shared disks, a VM that returns gets back the entry that it had. */
static bool
link_again(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const char *definition)
{
	const char *old =
	    hostsetup_get(model_setup(m, host), "boot-off", vm->name);
	char *entry;

	if (old == NULL)
		old = bootentry_dangling(m, host, "boot-off", definition);
	if (old == NULL || autostart_is_left_to_guard(m, vm->cluster, vm->name))
		return false;
	entry = enabled_path(old);
	add_link(p, m, vm, host, entry, definition);
	await_start(p);
	x_free(entry);
	return true;
}

bool
autostart_carry(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t from, uint32_t to, const char *definition)
{
	const char *entry =
	    hostsetup_get(model_setup(m, from), "boot", vm->name);

	if (definition == NULL || !autostart_allows_links(m, to))
		return false;
	if (to != from) {
		if (hostsetup_get(model_setup(m, to), "boot", vm->name) != NULL)
			return false;
		if ((entry == NULL && !autostart_allows_links(m, from)) ||
		    autostart_is_replicated(m, vm, model_host(m, to)->cluster))
			return link_again(p, m, vm, to, definition);
	}
	if (entry == NULL)
		return false;
	add_link(p, m, vm, to, entry, definition);
	await_start(p);
	return true;
}

void
autostart_restore(struct plan *p, struct buf *told, const struct model *m,
    uint32_t written, const char *entry, bool is_local)
{
	const struct request r = p->steps[written].req;
	const struct vm vm = {
		.cluster = r.cluster, .uuid = r.uuid, .name = r.name
	};
	uint32_t first = (uint32_t)p->n;
	char instead[AUTOSTART_TEXT];

	if (!str_begins(entry, "/"))
		return;
	if (!is_local || !autostart_allows_links(m, r.host) ||
	    conf_find_replica(model_conf(m), r.cluster, r.name) != NULL) {
		buf_printf(told, "%s%s", told->len > 0 ? "\n" : "",
		    autostart_instead(instead, m, r.cluster, r.name));
		return;
	}
	autostart_disable_others(p, m, &vm, r.host);
	add_link(p, m, &vm, r.host, entry, r.arg);
	plan_after(p, first, written);
	plan_chain(p, first);
}

/* Any VM's entry, from that host if it has one; or NULL. */
static const char *
neighbours_entry(const struct model *m, uint32_t host)
{
	const char *entry = hostsetup_get(model_setup(m, host), "boot", NULL);

	FOR_EACH_HOST (h, m)
		if (entry == NULL && h->cluster == model_host(m, host)->cluster)
			entry =
			    hostsetup_get(model_setup(m, h->id), "boot", NULL);
	return entry;
}

static bool
is_left_to_others(const struct model *m, uint32_t cluster, const char *name)
{
	const struct conf_vm *rule = conf_find_vm(model_conf(m), cluster, name);

	return (rule != NULL && rule->autostart == TRI_NO) ||
	    (autostart_is_left_to_guard(m, cluster, name) &&
		autostart_has_guard(m, cluster));
}

bool
autostart_link_new(struct plan *p, const struct model *m, uint32_t host,
    const char *name)
{
	const char *other = neighbours_entry(m, host);

	if (other == NULL || !autostart_allows_links(m, host) ||
	    is_left_to_others(m, model_host(m, host)->cluster, name))
		return false;
	for (size_t i = p->n; i-- > 0;) {
		const struct request r = p->steps[i].req;
		const struct vm vm = {
			.cluster = r.cluster, .uuid = r.uuid, .name = r.name
		};
		char entry[DISK_PATH_MAX];

		if (r.op != REQ_START || r.host != host ||
		    !str_same(r.name, name))
			continue;
		snprintf(entry, sizeof entry, "%.*s%s",
		    (int)(str_base_name(other) - other), other,
		    str_base_name(r.arg));
		add_link(p, m, &vm, host, entry, r.arg);
		x_replace(&p->steps[p->n - 1].why, "as other VMs do");
		await_start(p);
		return true;
	}
	return false;
}

bool
autostart_undelete(struct plan *p, uint32_t after, const struct model *m,
    uint32_t host, const char *name, const char *path)
{
	const struct vm vm = { .cluster = model_host(m, host)->cluster,
		.name = x_strdup(name) };
	const bool links = autostart_allows_links(m, host) &&
	    link_again(p, m, &vm, host, path);

	if (links)
		plan_after(p, (uint32_t)p->n - 1, after);
	x_free(vm.name);
	return links;
}

/* --- Entries that are files --- */

void
autostart_replace_copies(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host, const char *definition)
{
	const struct setup_fact *f = NULL;

	while ((f = bootentry_next_file(m, host, vm->name, f)) != NULL)
		if (bootentry_is_backup(f->value)) {
			migrate_step(p, m, vm, REQ_AUTOSTART_OFF, host, NULL,
			    f->value,
			    "xendomains would start this old version too");
		} else if (!str_same(f->value, definition)) {
			uint32_t i =
			    add_link(p, m, vm, host, f->value, definition);

			p->steps[i].req.flags |= REQUEST_OBSERVED;
			x_free(p->steps[i].why);
			p->steps[i].why = x_asprintf(
			    "as a link to %s, since a copy misses changes",
			    definition);
		}
}

int
autostart_check_copies(const struct model *m, const struct vm *vm,
    struct err *err)
{
	FOR_EACH_HOST (h, m) {
		const struct def *d =
		    h->cluster == vm->cluster && h->health == HOST_LIVE ?
		    def_of_vm(m, vm, h->id) :
		    NULL;
		const char *copy =
		    d != NULL ? bootentry_stale(m, h->id, d) : NULL;

		if (copy != NULL)
			return err_set(err, ERR_REFUSED,
			    "%s starts %s at boot from %s, which differs from "
			    "%s. "
			    "Put what you need into the latter, then run: "
			    "xendeck autostart enable %s",
			    h->name, vm->name, copy, d->path, vm->name);
	}
	return 0;
}
