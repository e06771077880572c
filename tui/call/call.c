/* One use of a command: its words, and the way to its plan or its list. */
#include "tui/call/call.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/items.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/suggest.h"
#include "core/base/units.h"
#include "core/commands/unfinished.h"
#include "core/model/debtindex.h"
#include "core/model/libvirt.h"
#include "core/pools/rejection.h"
#include "core/safety/safety.h"
#include "core/storage/backup.h"
#include "core/storage/leftovers.h"
#include "tui/call/commas.h"
#include "tui/call/file_operands.h"
#include "tui/call/form_fields.h"
#include "tui/call/going_back.h"
#include "tui/call/if_needed.h"
#include "tui/call/name_operands.h"
#include "tui/call/several_vms.h"
#include "tui/session/target.h"
#include "tui/term/text.h"

size_t
verb_call_leading(const struct verb_call *call)
{
	const size_t others = verb_operands(call->verb).n - 1;

	if (verb_begins_with(call->verb, IS_REPEATED) && call->args.n > others)
		return call->args.n - others;
	return call->args.n > 0;
}

int
verb_call_operands(const struct verb_call *call, struct err *err)
{
	const struct verb *v = call->verb;
	size_t at = 0, most = 0;

	for (const struct verb_operand *o = v->operands;
	     o < v->operands + verb_operands(v).n; o++) {
		most += o->option == NULL;
		if (o->option != NULL ||
		    ((o->type & IS_OPTIONAL) != 0 &&
			(at >= call->args.n ||
			    (o->type & (IS_VM | IS_HOST)) == 0)))
			continue;
		if (at >= call->args.n ||
		    (call->args.v[at][0] == '\0' && (o->type & IS_VALUE) == 0))
			return err_set(err, ERR_USAGE, "missing %s", o->name);
		at += o == v->operands ? verb_call_leading(call) : 1;
	}
	if (call->args.n > most && !verb_operands(v).many)
		return err_set(err, ERR_USAGE, "unexpected argument '%.100s'",
		    call->args.v[most]);
	return 0;
}

void
verb_call_free(struct verb_call *call)
{
	words_free(&call->args);
	words_free(&call->options);
	x_replace(&call->own_key, NULL);
}

static char *
last_value(const struct verb_call *call, const char *name)
{
	for (size_t i = call->options.n; i > 0; i -= 2)
		if (strcmp(call->options.v[i - 2], name) == 0)
			return call->options.v[i - 1];
	return NULL;
}

void
verb_call_add(struct verb_call *call, const char *name, const char *value)
{
	words_append(&call->options, name);
	words_append(&call->options, value);
}

const char *
verb_call_option(const struct verb_call *call, const char *name)
{
	return last_value(call, name);
}

bool
verb_call_flag(const struct verb_call *call, const char *name)
{
	return verb_call_option(call, name) != NULL;
}

const char *
verb_call_value(const struct verb_call *call, const char *name, size_t i)
{
	for (size_t k = 0; k < call->options.n; k += 2)
		if (strcmp(call->options.v[k], name) == 0 && i-- == 0)
			return call->options.v[k + 1];
	return NULL;
}

const char *
verb_call_typed(const struct verb_call *call, unsigned types)
{
	const struct verb_operand *operands = call->verb->operands;
	const struct verb_option *o = verb_option_of(call->verb, types);

	for (size_t i = 0; i < VERB_OPERANDS && i < call->args.n; i++)
		if ((operands[i].type & types) != 0)
			return call->args.v[i];
	return o != NULL ? verb_call_option(call, o->name) : NULL;
}

bool
verb_call_matches(const struct verb_call *call, const char *name)
{
	for (size_t i = 0; i < call->args.n; i++)
		if (globs_fits(call->args.v[i], name))
			return true;
	return call->args.n == 0;
}

static const char *
why_unlisted(const struct model *m)
{
	return inventory_of(m)->error != NULL ? inventory_of(m)->error :
						"the storage is not listed yet";
}

const char *
verb_call_stored_vm(const struct verb_call *call, size_t i)
{
	const char *cluster = verb_call_option(call, "--cluster");
	const char *word = call->args.v[i];
	size_t n = cluster != NULL ? strlen(cluster) : 0;

	return n > 0 && strncmp(word, cluster, n) == 0 && word[n] == '/' ?
	    word + n + 1 :
	    word;
}

static const char *
source_of(const struct verb_call *call)
{
	return (call->verb->wants & WANT_SOURCE) != 0 ?
	    verb_call_typed(call, IS_SOURCE) :
	    NULL;
}

static unsigned
parts_of(const struct verb_call *call)
{
	const char *const *option = call->verb->wants_with;

	while (option != NULL && *option != NULL &&
	    verb_call_option(call, *option) == NULL)
		option++;
	return option == NULL || *option != NULL ? call->verb->wants : 0;
}

struct inventory_want
verb_call_wants(const struct verb_call *call)
{
	struct inventory_want want = { parts_of(call),
		.cluster = verb_call_option(call, "--cluster"),
		.backup = verb_call_typed(call, IS_POINT),
		.source = source_of(call),
		.path = verb_call_typed(call, IS_GUEST_PATH),
		.store = verb_call_option(call, "--store") };

	if (call->args.n == 1 || want.path != NULL)
		want.vm = verb_call_stored_vm(call, 0);
	if (want.vm != NULL && verb_begins_with(call->verb, IS_SEVERAL) &&
	    commas_has_names(want.vm))
		want.vm = NULL;
	if (call->verb->wants != 0 && verb_call_flag(call, "--vm"))
		want.parts |= WANT_POOLS;
	if (call->verb->wants_with != NULL &&
	    !verb_call_flag(call, "--add-pci") &&
	    !verb_call_flag(call, "--remove-pci"))
		want.parts &= ~(unsigned)WANT_PCI;
	return want;
}

void
verb_call_print(const struct verb_call *call, const struct listing *l)
{
	if (l->one_value && call->format == FORMAT_TEXT)
		printf("%s\n", l->rows->cells[l->rows->n - 1]);
	else
		listing_print(l, call->format, true);
}

static void
list_named(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	struct verb_call split = *call;
	struct err err;

	if (verb_call_operands(call, &err) != 0) {
		snprintf(out->note, sizeof out->note, "%s", err.msg);
		return;
	}
	split.args = verb_names_operands(call, m);
	call->verb->list(out, &split, m);
	if (out->note[0] == '\0' && verb_names_check(&split, m, &err) != 0)
		snprintf(out->note, sizeof out->note, "%s", err.msg);
	words_free(&split.args);
}

void
verb_call_list(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	struct err err;

	*out = (struct listing){ .rows = NULL };
	if (call->verb->wants == 0 || call->verb->live) {
		list_named(out, call, m);
		return;
	}
	if (!inventory_of(m)->known || inventory_of(m)->error != NULL)
		snprintf(out->note, sizeof out->note, "%s", why_unlisted(m));
	else if (inventory_of(m)->nunlisted > 0 &&
	    inventory_check_whole(m, &err) != 0)
		snprintf(out->note, sizeof out->note, "%.399s", err.msg);
	if (inventory_of(m)->known)
		list_named(out, call, m);
}

/* Whether the plan has steps, and none of them uses a backup. A restore may
 * have chosen another kind of point. */
static bool
lacks_backup(const struct plan *p)
{
	for (size_t i = 0; i < p->n; i++)
		if (p->steps[i].req.op == REQ_TASK &&
		    STEP_HAS(p->steps[i].req.body, backup.id))
			return false;
	return p->n > 0;
}

/* The backup that a day or time has turned out to mean, or that a question is
 * about. */
static void
name_backup(struct verb_result *out, bool asks, const struct verb_call *call,
    const struct model *m)
{
	const struct inventory_want want = verb_call_wants(call);
	const struct manifest *x = &inventory_of(m)->manifest;

	if ((want.parts & (WANT_MANIFEST | WANT_FILES)) == 0 || x->found != 1)
		return;
	if (subject_is_point(call->verb)) /* which need not be that backup */
		return;
	if (lacks_backup(&out->plan))
		return;
	if ((!asks || (want.parts & WANT_ALL) != 0) &&
	    (want.backup == NULL || strcmp(want.backup, x->id) == 0))
		return;
	going_back_name_backup(out, x->id, m);
}

static void
end_ways_back(struct verb_result *out, const struct model *m)
{
	struct buf told = BUF_INIT(BUF_UNLIMITED);

	rejection_plan(&out->plan, &told, m);
	if (told.len > 0)
		verb_warn(out, "%.*s", (int)told.len - 1, told.p);
	buf_free(&told);
}

/* Whoever gives a backup's ID means that one, whichever VM it was made of. */
static void
accept_named_backup(struct plan *p, const struct verb_call *call,
    const struct model *m)
{
	const struct manifest *x = &inventory_of(m)->manifest;
	const char *named = verb_call_wants(call).backup;

	if (named != NULL && x->found > 0 && strcmp(named, x->id) == 0)
		p->risks.allowed |= RISK_BIT(RISK_FOREIGN);
}

/* A disk that a dead job has renamed looks lost to a planner. */
static void
blame_debt(const struct verb_call *call, const struct model *m, struct err *err)
{
	const struct vm *vm = call->args.n > 0 && verb_is_about_vm(call->verb) ?
	    verb_call_find_vm(call->args.v[0], m, NULL) :
	    NULL;
	const struct hostdebt *x = vm != NULL ? debtindex_open(m, vm) : NULL;

	if (x != NULL && x->d.disks == DEBT_UNSETTLED && err != NULL &&
	    err->kind != ERR_USAGE)
		unfinished_check_vm(m, vm->cluster, vm->name, err);
}

static int
plan_one(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	struct verb_call split = *call;
	const struct vm *vm;
	int rc;

	if (call->verb->changes_vm && call->args.n > 0 &&
	    (vm = verb_call_find_vm(call->args.v[0], m, NULL)) != NULL &&
	    libvirt_check(m, vm->cluster, vm->name, err) != 0)
		return -1;
	split.args = verb_names_operands(call, m);
	rc = call->verb->plan(out, &split, m, err);
	words_free(&split.args);
	if (rc != 0 && if_needed_excuses(call, err, m)) {
		plan_cut(&out->plan, 0);
		out->preview[0] = out->summary[0] = out->word[0] = '\0';
		out->installs[0] = '\0';
		snprintf(out->warning, sizeof out->warning,
		    "Nothing to do: %.*s.", (int)strcspn(err->msg, ";"),
		    err->msg);
		return 0;
	}
	if (rc != 0)
		blame_debt(call, m, err);
	name_backup(out, rc == 0 && !out->harmless, call, m);
	accept_named_backup(&out->plan, call, m);
	verb_files_warn(out, rc, call, err);
	if (rc == 0)
		end_ways_back(out, m);
	for (size_t i = 0; rc == 0 && i < out->plan.n; i++) {
		const struct request *r = &out->plan.steps[i].req;

		rc = safety_writable(conf, conf->hosts[r->host].cluster, err);
		if (rc == 0)
			rc = safety_check_libvirt(m, r, err);
		if (rc == 0 && r->op == REQ_TASK && r->name != NULL &&
		    (r->flags & REQUEST_RECOVERY) == 0)
			rc = unfinished_check_request(m, r, err);
	}
	if (rc == 0 && call->args.n > 0 && verb_is_about_vm(call->verb) &&
	    (vm = verb_call_find_vm(call->args.v[0], m, NULL)) != NULL)
		task_name_subject(&out->plan, vm->name);
	return rc;
}

unsigned
verb_call_allowed(const struct verb_call *call)
{
	unsigned allowed = call->verb->promises;

	for (enum risk kind = 0; kind < RISK_KINDS; kind++)
		if (risk_infos[kind].option != NULL &&
		    verb_call_flag(call, risk_infos[kind].option))
			allowed |= RISK_BIT(kind);
	return allowed;
}

int
verb_call_plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	int rc;

	*out = (struct verb_result){ .word = "" };
	plan_init(&out->plan);
	out->plan.seed = call->seed;
	if (verb_call_operands(call, err) != 0)
		return -1;
	out->reads_source = source_of(call) != NULL;
	if (parts_of(call) != 0 && !inventory_of(m)->known)
		return err_set(err, ERR_FAILED, "%s", why_unlisted(m));
	if (verb_several_is(call, m))
		rc = verb_several_plan(out, plan_one, call, m, err);
	else
		rc = plan_one(out, call, m, err);
	if (rc == 0 && (parts_of(call) & WANT_POOLS) != 0)
		leftovers_add(&out->plan, m);
	if (rc == 0 && out->plan.n == 0 && out->warning[0] == '\0' &&
	    !out->is_answer)
		strcpy(out->warning, "Nothing to do.");
	if (rc != 0)
		plan_free(&out->plan);
	return rc;
}

void
verb_call_order(struct order *o, const struct verb_call *call)
{
	o->call = call;
	o->build = verb_call_plan;
	o->allowed = verb_call_allowed(call);
}

bool
verb_fits_domain(const struct vm *vm, const struct model *m)
{
	(void)m;
	return vm_main(vm) != NULL;
}

const struct vm *
verb_call_vm(const struct verb_call *call, const struct model *m,
    struct err *err)
{
	if (call->args.n > 1) {
		err_set(err, ERR_USAGE, "expected one VM, but '%.100s' follows",
		    call->args.v[1]);
		return NULL;
	}
	return verb_call_find_vm(call->args.n == 1 ? call->args.v[0] : NULL, m,
	    err);
}

const struct vm *
verb_call_find_vm(const char *word, const struct model *m, struct err *err)
{
	struct targets t = { 0 };
	const struct vm *vm = NULL;
	bool many;

	if (word == NULL || targets_add(&t, m, word, &many, err) == 0) {
		if (t.n == 1)
			vm = model_vm(m, t.v[0]);
		else
			err_set(err, ERR_USAGE, "expected one VM");
	}
	targets_free(&t);
	return vm;
}

int
verb_call_targets(struct targets *t, struct plan *p,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	bool many;

	for (size_t i = 0; i < call->args.n; i++)
		if (targets_add(t, m, call->args.v[i], &many, err) != 0)
			return -1;
	if (t->n == 0)
		return err_set(err, ERR_USAGE, "expected VMs or patterns");
	p->title = t->n == 1 ?
	    x_asprintf("%s %s", call->verb->name, model_vm(m, t->v[0])->name) :
	    x_asprintf("%s %zu VMs", call->verb->name, t->n);
	return 0;
}

int
verb_call_host(uint32_t *host, const char *name, const struct model *m,
    struct err *err)
{
	const struct conf *conf = model_conf(m);
	char hint[128];

	*host = name != NULL ? conf_find_host(conf, name) : MODEL_NONE;
	if (name == NULL || *host != CONF_NO_HOST)
		return 0;
	return err_set(err, ERR_USAGE, "there is no host '%.100s'%s", name,
	    conf_suggest_host(conf, name, hint, sizeof hint));
}

/* name: what --cluster said, or NULL. */
static int
no_cluster(const struct conf *conf, const char *name, struct err *err)
{
	char all[200] = "", hint[128];
	struct suggest s;

	suggest_start(&s, name != NULL ? name : "");
	for (size_t i = 0; i < conf->nclusters; i++) {
		size_t n = strlen(all);

		snprintf(all + n, sizeof all - n, "%s%s", n > 0 ? ", " : "",
		    conf->clusters[i].name);
		suggest_offer(&s, conf->clusters[i].name);
	}
	if (name == NULL)
		return err_set(err, ERR_USAGE,
		    "there are several clusters (%s); add --cluster or --on",
		    all);
	return err_set(err, ERR_USAGE,
	    "--cluster: no cluster is called '%.100s'%s", name,
	    suggest_text(&s, hint, sizeof hint));
}

int
verb_place(uint32_t *cluster, uint32_t *host, const char *name, const char *on,
    const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	size_t candidates = 0;

	if (verb_call_host(host, on, m, err) != 0)
		return -1;
	if (name != NULL &&
	    (*cluster = conf_find_cluster(conf, name)) == CONF_NO_CLUSTER)
		return no_cluster(conf, name, err);
	if (*host != MODEL_NONE)
		*cluster = conf->hosts[*host].cluster;
	if (*cluster == CONF_NO_CLUSTER)
		*cluster = conf_only_cluster(conf);
	if (*cluster != CONF_NO_CLUSTER)
		return 0;
	for (uint32_t i = 0; i < conf->nclusters; i++)
		if (conf->clusters[i].role == ROLE_XEN &&
		    !conf->clusters[i].production) {
			*cluster = i;
			candidates++;
		}
	return candidates == 1 ? 0 : no_cluster(conf, NULL, err);
}

int
verb_call_place(uint32_t *cluster, uint32_t *host, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return verb_place(cluster, host, verb_call_option(call, "--cluster"),
	    verb_call_option(call, "--on"), m, err);
}

int
verb_call_size(int64_t *out, const char *text, struct err *err)
{
	if (text != NULL &&
	    (units_parse_kb(out, text) != 0 || *out <= 0 ||
		*out > INT64_C(1) << 40))
		return err_set(err, ERR_USAGE,
		    "'%s' is not a size such as 512M or 10G", text);
	*out = (*out + 1023) / 1024 * 1024;
	return 0;
}

int
verb_call_number(int *out, const struct verb_call *call, const char *name,
    int most, struct err *err)
{
	const char *text = verb_call_option(call, name);
	char *end;
	long n;

	if (text == NULL)
		return 0;
	n = strtol(text, &end, 10);
	if (*end != '\0' || n < 1 || n > most)
		return err_set(err, ERR_USAGE,
		    "%s needs a number from 1 to %d, not '%.40s'", name, most,
		    text);
	*out = (int)n;
	return 0;
}

int
verb_call_time(int64_t *ms, const struct verb_call *call, const char *name,
    struct err *err)
{
	const char *text = verb_call_option(call, name);

	if (text == NULL || (units_parse_ms(ms, text) == 0 && *ms > 0))
		return 0;
	return err_set(err, ERR_USAGE,
	    "%s needs a time such as 90s or 2h, not '%.40s'", name, text);
}

int
verb_call_choice(const char **out, const struct verb_call *call,
    const char *name, const char *choices, struct err *err)
{
	char *text = last_value(call, name);

	if (text == NULL)
		return 0;
	for (char *c = text; *c != '\0'; c++)
		*c = (char)tolower((unsigned char)*c);
	*out = text;
	if (items_has(choices, "|", text, strlen(text)))
		return 0;
	return err_set(err, ERR_USAGE, "%s needs one of %s, not '%.40s'", name,
	    choices, text);
}

int
verb_call_filter(char text[QUERY_TEXT_MAX + 1], const struct verb_call *call,
    size_t first, struct err *err)
{
	for (size_t i = first; i < call->args.n; i++) {
		size_t n = strlen(text), room = QUERY_TEXT_MAX + 1 - n;

		if ((size_t)snprintf(text + n, room, "%s%s", n > 0 ? " " : "",
			call->args.v[i]) >= room)
			return err_set(err, ERR_USAGE,
			    "the filter is longer than %d bytes",
			    QUERY_TEXT_MAX);
	}
	return 0;
}
