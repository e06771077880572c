/* Writes the CIB's XML. Stickiness outweighs every preference, so that applying
 * it moves a VM only for a hard rule. */
#include "core/ha/cib.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/quote.h"
#include "core/config/conf_schema.h"
#include "core/model/crmrules.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/libvirt.h"
#include "core/model/pacemaker.h"
#include "core/model/room.h"
#include "core/validate/conf_fence.h"

enum {
	CIB_MAX = 1 << 20,
	STICKY = 10000,
	SOFT = 500,
	HOME = 200,
	PREFERRED = 100,
	ORDERS = 9,
	STONITH_TIMEOUT_MS = 60000 /* Pacemaker's default */
};

/* Without it, one failed start bans the node until somebody cleans up. */
static const char failure_timeout[] = "10min";

extern const char connect_sh[], xenvm_sh[];

struct member {
	const struct vm *vm;
	const struct def *def;
	const struct conf_vm *rules;
	const char *id;
	bool is_new, is_ours;
};

struct writer {
	struct cib *out;
	const struct model *m;
	const struct conf *conf;
	uint32_t cluster, via, first, end; /* its hosts are first to end - 1 */
	struct member *v;
	size_t n;
	struct conf_vm usual;
	struct arena mem;
};

/* As printf, with %s, which is escaped, and %d. */
static void __attribute__((format(printf, 2, 3)))
put(struct writer *w, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	for (; *format != '\0'; format++)
		if (*format != '%')
			buf_add(&w->out->xml, *format == '\'' ? "\"" : format,
			    1);
		else if (*++format == 'd')
			buf_printf(&w->out->xml, "%d", va_arg(ap, int));
		else
			for (const char *s = va_arg(ap, const char *);
			     *s != '\0'; s++)
				buf_printf(&w->out->xml,
				    strchr("<>&\"", *s) != NULL ? "&#%d;" :
								  "%c",
				    *s);
	va_end(ap);
}

/* Dots join the parts of an id, so a name's own dots are encoded too. */
static const char *
id_of(struct writer *w, const char *prefix, const char *name)
{
	size_t size = strlen(prefix) + 4 * strlen(name) + 1;
	char *id = arena_alloc(&w->mem, size);
	size_t n = (size_t)snprintf(id, size, "%s", prefix);

	for (const unsigned char *s = (const unsigned char *)name; *s != '\0';
	     s++)
		n += (size_t)snprintf(id + n, size - n,
		    (*s < 0x80 && isalnum(*s)) || *s == '-' || *s == '_' ?
			"%c" :
			"__%02x",
		    *s);
	return id;
}

static const char *
node_of(const struct writer *w, uint32_t host)
{
	const char *node = pacemaker_node(w->m, w->via, host);

	return node != NULL ? node : w->conf->hosts[host].name;
}

static void
pair(struct writer *w, const char *id, const char *name, const char *value)
{
	put(w, "    <nvpair id='%s.%s' name='%s' value='%s'/>\n", id,
	    id_of(w, "", name), name, value);
}

static void
number(struct writer *w, const char *id, const char *name, int64_t value)
{
	char text[24];

	snprintf(text, sizeof text, "%lld", (long long)value);
	pair(w, id, name, text);
}

static void
put_operation(struct writer *w, const char *id, const char *name,
    int interval_s, int timeout_s)
{
	put(w,
	    "    <op id='%s.op.%s' name='%s' interval='%ds' timeout='%ds'/>\n",
	    id, name, name, interval_s, timeout_s);
}

static void
note(struct writer *w, bool applies, const char *rule, const char *subject)
{
	if (applies)
		buf_printf(&w->out->notes, "Not expressed: %s (%s)\n", rule,
		    subject);
}

static int
by_name(const void *a, const void *b)
{
	return strcmp(((const struct member *)a)->vm->name,
	    ((const struct member *)b)->vm->name);
}

static void
find_members(struct writer *w)
{
	w->v = arena_array(&w->mem, model_nvms(w->m) + 1, sizeof *w->v);
	FOR_EACH_VM (vm, w->m) {
		const struct def *d = def_of_vm(w->m, vm, MODEL_NONE);
		const struct vm *running = model_vm_alike(w->m, vm->cluster,
		    &(struct uuid){ { 0 } }, vm->name);
		const char *id, *ours;

		if (vm->cluster != w->cluster ||
		    (running != NULL && running != vm))
			continue;
		id = pacemaker_resource(w->m, w->via, vm->name);
		ours = id_of(w, "xd-", vm->name);
		note(w, d == NULL, "a VM without a definition", vm->name);
		note(w, libvirt_manages(w->m, vm), "a VM of libvirt", vm->name);
		if (d != NULL && !libvirt_manages(w->m, vm))
			w->v[w->n++] = (struct member){ vm, d,
				vm->conf != NULL ? vm->conf : &w->usual,
				id != NULL ? id : ours, id == NULL,
				id == NULL || strcmp(id, ours) == 0 };
	}
	qsort(w->v, w->n, sizeof *w->v, by_name);
}

/* Whether a VM of the cluster, running or defined, has this resource. A file
 * that cannot be parsed counts too. */
static bool
is_in_use(struct writer *w, const char *id)
{
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(model_setup(w->m, w->via), "crm-vm", NULL,
		    f)) != NULL) {
		if (strcmp(f->value, id) != 0)
			continue;
		if (model_find_vm(w->m, w->cluster, &(struct uuid){ { 0 } },
			f->key) != NULL)
			return true;
		for (uint32_t i = w->first; i < w->end; i++)
			if (defs_at_path(model_defs(w->m, i), f->key) != NULL)
				return true;
	}
	return false;
}

/* Pacemaker stops a resource that is removed, so its VM must be gone. */
static void
find_removals(struct writer *w)
{
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(model_setup(w->m, w->via), "crm-vm", NULL,
		    f)) != NULL) {
		if (strcmp(f->value, id_of(w, "xd-", f->key)) != 0 ||
		    is_in_use(w, f->value))
			continue;
		buf_printf(&w->out->removals, "remove %s\n", f->value);
		buf_printf(&w->out->notes,
		    "%s no longer exists, so apply removes its resource.\n",
		    f->key);
	}
}

static void
put_options(struct writer *w)
{
	const struct conf_cluster *c = &w->conf->clusters[w->cluster];

	put(w, " <crm_config>\n  <cluster_property_set id='xd-.options'>\n");
	pair(w, "xd-", "placement-strategy", "utilization");
	number(w, "xd-", "migration-limit",
	    c->max_migrations_per_host > 0 ? c->max_migrations_per_host : -1);
	put(w, "  </cluster_property_set>\n </crm_config>\n");
	note(w, c->move_window != NULL, "move_window", c->name);
	note(w, c->cpu_overcommit > 0, "cpu_overcommit", c->name);
	note(w, c->tolerate_failures > 0, "tolerate_failures", c->name);
	note(w, c->migration_ssh != NULL, "migration_ssh", c->name);
	note(w,
	    c->on_host_back == ON_AUTO || c->on_host_joined == ON_AUTO ||
		c->on_overload == ON_AUTO,
	    "automatic fail back and balancing", c->name);
}

/* Xen keeps about a hundredth of the memory. Rounding keeps the diff quiet. */
static void
put_node(struct writer *w, const struct host *h)
{
	const struct conf_host *c = &w->conf->hosts[h->id];
	const char *node = node_of(w, h->id), *id = id_of(w, "xd-.node.", node);
	const char *key =
	    hostsetup_get(model_setup(w->m, w->via), "crm-node", node);
	int64_t kb = h->facts.mem_kb / 100 * 99 - h->dom0.mem_kb +
	    room_reclaimable_kb(w->m, h) - c->reserve_kb;

	put(w,
	    "  <node id='%s' uname='%s'>\n   <utilization id='%s.capacity'>\n",
	    key != NULL ? key : node, node, id);
	number(w, id, "hv_memory", kb > 0 ? kb / 65536 * 64 : 0);
	put(w, "   </utilization>\n   <instance_attributes id='%s'>\n", id);
	pair(w, id, "xendeck-address", conf_migration_address(c));
	put(w, "   </instance_attributes>\n  </node>\n");
	note(w, c->cpu_kind != NULL, "cpu_kind", h->name);
	note(w, c->nfences == 0,
	    "fencing, as the host has no fence device here", h->name);
}

static const char *
fence_id(struct writer *w, const struct conf_host *h, size_t i)
{
	char prefix[40];

	snprintf(prefix, sizeof prefix, "xd-.fence%zu.", i + 1);
	return id_of(w, prefix, h->name);
}

/* A parameter that the device's own options can replace. */
static void
put_default(struct writer *w, const char *id, const struct conf_fence *f,
    const char *name, int value)
{
	char word[GLOBS_WORD];

	for (const char *options = f->options; globs_word(&options, word);) {
		word[strcspn(word, "=")] = '\0';
		if (strcmp(word, name) == 0)
			return;
	}
	number(w, id, name, value);
}

/* The password stays out of the CIB: the agent reads the same file on the node.
 */
static void
put_fence(struct writer *w, uint32_t host, size_t i)
{
	const struct conf_host *h = &w->conf->hosts[host];
	const struct conf_fence *f = &h->fences[i];
	const char *id = fence_id(w, h, i), *options = f->options,
		   *slash = strrchr(f->agent, '/');
	char word[GLOBS_WORD];
	struct buf script = BUF_INIT(QUOTE_MAX);

	put(w,
	    "  <primitive id='%s' class='stonith' type='%s'>\n   "
	    "<instance_attributes id='%s.-params'>\n",
	    id, slash != NULL ? slash + 1 : f->agent, id);
	pair(w, id, "pcmk_host_list", node_of(w, host));
	/* Without a delay, a pair fences itself twice. */
	put_default(w, id, f, "pcmk_delay_max",
	    w->end - w->first == 2 ? 10 : 0);
	if (f->timeout_ms != STONITH_TIMEOUT_MS) {
		put_default(w, id, f, "pcmk_off_timeout", f->timeout_ms / 1000);
		put_default(w, id, f, "pcmk_on_timeout", f->timeout_ms / 1000);
		put_default(w, id, f, "pcmk_reboot_timeout",
		    f->timeout_ms / 1000);
	}
	while (globs_word(&options, word)) {
		size_t n = strcspn(word, "=");

		pair(w, id, arena_strndup(&w->mem, word, n),
		    word + n + (word[n] == '='));
	}
	if (f->password_file != NULL &&
	    quote_argv(&script,
		(const char *const[]){
		    "head", "-n1", f->password_file, NULL }) == 0) {
		pair(w, id, "password_script", script.p);
		buf_printf(&w->out->notes, "Every node needs %s to fence %s.\n",
		    f->password_file, h->name);
	}
	buf_free(&script);
	put(w,
	    "   </instance_attributes>\n   <meta_attributes id='%s.-meta'>\n",
	    id);
	number(w, id, "resource-stickiness", 1);
	pair(w, id, "failure-timeout", failure_timeout);
	put(w, "   </meta_attributes>\n   <operations>\n");
	put_operation(w, id, "start", 0, 120);
	put_operation(w, id, "monitor", 3600, 120);
	put(w, "   </operations>\n  </primitive>\n");
	if (i == 0 && conf_fence_count_sbd(h) > 0)
		buf_printf(&w->out->notes,
		    "%s must run Debian's own sbd.service, which starts with "
		    "Corosync.\n",
		    h->name);
	note(w, f->secrets_file != NULL,
	    "secrets_file; add its keys to the fence resource", h->name);
}

static void
put_levels(struct writer *w, uint32_t host)
{
	const struct conf_host *h = &w->conf->hosts[host];

	for (size_t i = 0; i < h->nfences; i++) {
		const int level = conf_fence_level(h, i);
		size_t first = 0;

		while (conf_fence_level(h, first) != level)
			first++;
		if (first < i)
			continue;
		put(w,
		    "  <fencing-level id='%s.-level' target='%s' index='%d' "
		    "devices='%s",
		    fence_id(w, h, i), node_of(w, host), level,
		    fence_id(w, h, i));
		for (size_t k = i + 1; k < h->nfences; k++)
			if (conf_fence_level(h, k) == level)
				put(w, ",%s", fence_id(w, h, k));
		put(w, "'/>\n");
	}
}

static bool
migrates_live(const struct writer *w, const struct member *x)
{
	enum vm_type type =
	    x->vm->ncopies > 0 ? vm_main(x->vm)->type : x->def->type;

	for (uint32_t i = w->first; type == VM_TYPE_PV && i < w->end; i++)
		if (host_lacks_shadow(model_host(w->m, i)))
			return false;
	return x->rules->move != MOVES_COLD;
}

/* pacemaker.sh reads "adopted on". Only a new resource gets a target-role,
 * which start and shutdown change later. */
static void
put_vm(struct writer *w, const struct member *x)
{
	const struct def *d = x->def;
	int priority =
	    vm_priority(x->vm) > 0 ? vm_priority(x->vm) : w->usual.priority;
	char sum[CRMRULES_SUM];

	put(w,
	    "  <primitive id='%s' class='ocf' provider='xendeck' type='xenvm'",
	    x->id);
	if (x->is_new && vm_runs(x->vm))
		put(w, " description='adopted on %s'", node_of(w, x->vm->host));
	put(w, ">\n   <instance_attributes id='%s.params'>\n", x->id);
	pair(w, x->id, "name", x->vm->name);
	pair(w, x->id, "xmfile", d->path);
	put(w, "   </instance_attributes>\n   <meta_attributes id='%s.meta'>\n",
	    x->id);
	pair(w, x->id, "allow-migrate", migrates_live(w, x) ? "true" : "false");
	number(w, x->id, "priority", 10 - priority);
	number(w, x->id, "resource-stickiness", STICKY);
	pair(w, x->id, "failure-timeout", failure_timeout);
	pair(w, x->id, CRMRULES_ATTRIBUTE, crmrules_sum(sum, w->m, x->vm));
	if (x->is_new)
		pair(w, x->id, "target-role",
		    vm_runs(x->vm) ? "Started" : "Stopped");
	put(w, "   </meta_attributes>\n   <utilization id='%s.needs'>\n",
	    x->id);
	number(w, x->id, "hv_memory",
	    d->mem_kb > 0 ?
		room_needed_kb(d->type, d->mem_kb, d->maxmem_kb, d->vcpus_max) /
		    1024 :
		0);
	put(w, "   </utilization>\n   <operations>\n");
	put_operation(w, x->id, "start", 0, 300);
	put_operation(w, x->id, "stop", 0, 300);
	put_operation(w, x->id, "monitor", 30, 120);
	put_operation(w, x->id, "migrate_to", 0, 3000);
	put_operation(w, x->id, "migrate_from", 0, 120);
	put(w, "   </operations>\n  </primitive>\n");
}

/* Negative: never. */
static int
score_on(struct writer *w, const struct member *x, uint32_t host)
{
	const struct conf_vm *c = x->rules;
	const char *name = w->conf->hosts[host].name,
		   *list = c->preferred_hosts;
	char word[GLOBS_WORD];
	struct err why = { 0 };

	if (globs_match(c->forbidden_hosts, name) ||
	    (c->allowed_hosts != NULL &&
		!globs_match(c->allowed_hosts, name)) ||
	    (x->vm->pinned && host != x->vm->host))
		return -1;
	if (x->is_ours &&
	    defs_at_path(model_defs(w->m, host), x->def->path) == NULL) {
		buf_printf(&w->out->notes,
		    "%s is banned from %s, which lacks %s.\n", x->vm->name,
		    name, x->def->path);
		return -1;
	}
	if (!devreach_is_safe(w->m, x->vm, host, &why)) {
		buf_printf(&w->out->notes, "%s is banned from %s: %s.\n",
		    x->vm->name, name, why.msg);
		return -1;
	}
	if (host == x->vm->home)
		return HOME;
	for (int score = PREFERRED; score > 0 && globs_word(&list, word);
	     score--)
		if (globs_match(word, name))
			return score;
	return 0;
}

static void
put_places(struct writer *w, const struct member *x)
{
	const struct conf_vm *c = x->rules;
	const char *name = x->vm->name;

	for (uint32_t i = w->first; i < w->end; i++) {
		int score = score_on(w, x, i);

		if (score == 0)
			continue;
		put(w, "  <rsc_location id='%s%s' rsc='%s' node='%s' ",
		    id_of(w, "xd-", name), id_of(w, ".on.", node_of(w, i)),
		    x->id, node_of(w, i));
		if (score < 0)
			put(w, "score='-INFINITY'/>\n");
		else
			put(w, "score='%d'/>\n", score);
	}
	note(w, !x->is_ours,
	    "priority and memory, as its resource is not xendeck's", name);
	note(w, c->move == MOVES_LIVE || c->move == MOVES_NEVER, "move", name);
	note(w, c->move_window != NULL, "move_window", name);
	note(w, c->ready != NULL, "ready", name);
	note(w, c->expendable != TRI_AUTO, "expendable", name);
	note(w, c->autostart != TRI_AUTO, "autostart", name);
}

/* The members that match the names and, unless it is 0, the start order. With
 * an id it writes them as a set. Returns how many they are. */
static size_t
put_set(struct writer *w, const char *id, const char *names, int order)
{
	size_t n = 0;

	for (const struct member *x = w->v; x < w->v + w->n; x++) {
		if (!globs_match(names, x->vm->name) ||
		    (order != 0 && x->rules->start_order != order))
			continue;
		if (n++ == 0 && id != NULL)
			put(w, "   <resource_set id='%s.%d' sequential='%s'>\n",
			    id, order, order == 0 ? "true" : "false");
		if (id != NULL)
			put(w, "    <resource_ref id='%s'/>\n", x->id);
	}
	if (n > 0 && id != NULL)
		put(w, "   </resource_set>\n");
	return n;
}

static void
put_group(struct writer *w, const struct conf_group *g)
{
	const char *id = id_of(w, "xd-.group.", g->name);

	if (!conf_about(w->conf, g->cluster, w->cluster) ||
	    put_set(w, NULL, g->vms, 0) < 2)
		return;
	put(w, "  <rsc_colocation id='%s' score='%s", id,
	    g->keep == KEEP_APART ? "-" : "");
	if (g->hard)
		put(w, "INFINITY'>\n");
	else
		put(w, "%d'>\n", SOFT);
	put_set(w, id, g->vms, 0);
	put(w, "  </rsc_colocation>\n");
	note(w, g->hard && g->keep == KEEP_TOGETHER,
	    "that members may run while an earlier one is stopped", g->name);
}

static void
put_constraints(struct writer *w)
{
	for (size_t i = 0; i < w->n; i++)
		put_places(w, &w->v[i]);
	for (size_t i = 0; i < w->conf->ngroups; i++)
		put_group(w, &w->conf->groups[i]);
	if (w->n == 0 ||
	    put_set(w, NULL, "*", w->v[0].rules->start_order) == w->n)
		return;
	put(w, "  <rsc_order id='xd-.order' kind='Optional'>\n");
	for (int order = 1; order <= ORDERS; order++)
		put_set(w, "xd-.order", "*", order);
	put(w, "  </rsc_order>\n");
}

static void
put_all(struct writer *w)
{
	put(w, "<configuration>\n");
	put_options(w);
	put(w, " <nodes>\n");
	for (uint32_t i = w->first; i < w->end; i++)
		put_node(w, model_host(w->m, i));
	put(w, " </nodes>\n <resources>\n");
	for (uint32_t i = w->first; i < w->end; i++)
		for (size_t k = 0; k < w->conf->hosts[i].nfences; k++)
			put_fence(w, i, k);
	for (size_t i = 0; i < w->n; i++)
		if (w->v[i].is_ours)
			put_vm(w, &w->v[i]);
	put(w, " </resources>\n <constraints>\n");
	put_constraints(w);
	put(w, " </constraints>\n <fencing-topology>\n");
	for (uint32_t i = w->first; i < w->end; i++)
		put_levels(w, i);
	put(w, " </fencing-topology>\n</configuration>\n");
}

int
cib_export(struct cib *out, const struct model *m, uint32_t cluster,
    struct err *err)
{
	struct writer w = { .out = out,
		.m = m,
		.conf = model_conf(m),
		.cluster = cluster,
		.via = pacemaker_host(m, cluster) };

	buf_init(&out->xml, CIB_MAX);
	buf_init(&out->notes, CIB_MAX);
	buf_init(&out->removals, CIB_MAX);
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		w.first += model_host(m, i)->cluster < cluster;
		w.end += model_host(m, i)->cluster <= cluster;
	}
	for (uint32_t i = w.first; i < w.end; i++) {
		const struct host *h = model_host(m, i);

		if (h->health != HOST_LIVE || model_defs(m, i) == NULL ||
		    h->facts.mem_kb <= 0)
			return err_set(err, ERR_UNREACHABLE,
			    "%s does not report its VMs and memory", h->name);
		if (w.via != MODEL_NONE && pacemaker_node(m, w.via, i) == NULL)
			return err_set(err, ERR_FAILED,
			    "%s is not a node of Pacemaker", h->name);
	}
	conf_section_defaults(CONF_VM, &w.usual);
	find_removals(&w);
	find_members(&w);
	put_all(&w);
	arena_free(&w.mem);
	if (out->xml.overflowed || out->removals.overflowed)
		return err_set(err, ERR_FAILED,
		    "the cluster is too large to export");
	return 0;
}

void
cib_free(struct cib *c)
{
	buf_free(&c->xml);
	buf_free(&c->notes);
	buf_free(&c->removals);
}

char *
cib_input(const struct cib *c)
{
	return x_asprintf("%s%s", c->removals.len > 0 ? c->removals.p : "",
	    c->xml.p);
}

char *
cib_agent(void)
{
	return x_asprintf(
	    "#!/bin/sh\n# Installed by xendeck pacemaker apply.\n%s%s",
	    connect_sh, xenvm_sh);
}
