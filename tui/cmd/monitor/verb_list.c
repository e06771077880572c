/* list: hosts or VMs as a table for people and pipes, or as the lines of a
 * recording for programs. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/model/hoststate.h"
#include "core/planner/prospect.h"
#include "core/query/query.h"
#include "core/base/units.h"
#include "tui/console/command_complete.h"
#include "tui/console/command_view.h"
#include "tui/session/known.h"
#include "tui/term/output.h"
#include "tui/views/report.h"
#include "tui/session/session.h"
#include "tui/session/waiting.h"
#include "tui/cli/verb.h"

struct args {
	bool hosts, json, wide;
	enum listing_format format;
	int64_t timeout_ms; /* 0: not given */
	char text[QUERY_TEXT_MAX + 1]; /* of the query */
	struct query *query;
};

/* --- JSON ----------------------------------------------------------------- */

static bool
is_asked_for(const struct session *s, const struct args *a,
    const struct vm *vm, uint32_t host, const struct vm_copy *c)
{
	struct query_facts f;

	query_facts_vm(&f, s->model, vm, host, c);
	return query_match(a->query, &f);
}

/* Marks what of an observation is to stay. */
static void
ask_vm(bool *doms, const struct obs *o, const struct session *s,
    const struct args *a, const struct vm *vm, uint32_t host)
{
	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];
		const struct obs_dom *d = c->host == host ?
		    obs_find(o, c->domid) : NULL;

		if (d != NULL)
			doms[d - o->doms] = is_asked_for(s, a, vm, host, c);
	}
}

/* Leaves in o only what was asked for; dom0 stays, being the host itself. */
static void
narrow(struct obs *o, const struct session *s, const struct args *a,
    uint32_t host)
{
	bool *doms = x_calloc(o->ndoms + 1, sizeof *doms);
	size_t n = 0;

	for (size_t i = 0; !a->hosts && i < model_nvms(s->model); i++)
		ask_vm(doms, o, s, a, model_vm_at(s->model, i), host);
	for (size_t i = 0; i < o->ndoms; i++)
		if (o->doms[i].domid == 0 || doms[i])
			o->doms[n++] = o->doms[i];
	o->ndoms = n;
	x_free(doms);
}

/* A definition goes with its VM. */
static const struct defs *
narrow_defs(const struct defs *d, const struct session *s,
    const struct args *a, uint32_t host)
{
	uint32_t cluster = model_host(s->model, host)->cluster;
	bool *keep = x_calloc(d->n + 1, sizeof *keep);
	const struct defs *some;

	for (size_t i = 0; !a->hosts && i < d->n; i++) {
		const struct vm *vm = model_find_vm(s->model, cluster,
		    &d->v[i]->uuid, d->v[i]->name);

		keep[i] = vm != NULL && is_asked_for(s, a, vm, vm->host,
		    vm_main(vm));
	}
	some = defs_some(d, keep);
	x_free(keep);
	return some;
}

static int
add_json_defs(struct recorder *r, const struct session *s,
    const struct args *a, uint32_t host, struct err *err)
{
	const struct defs *all = model_defs(s->model, host);
	const struct host *h = model_host(s->model, host);
	struct event e = {
		.type = EVENT_DEFS,
		.host = host,
		.at = h->last,
		.wall_ms = h->last_wall_ms,
	};
	int rc = 0;

	if (all == NULL)
		return 0;
	e.u.defs = narrow_defs(all, s, a, host);
	if (e.u.defs->n > 0)
		rc = recorder_add(r, &e, err);
	defs_unref(e.u.defs);
	return rc;
}

/* The figures with the time when they came, then what became of the link: in
 * this order a host that is lost stays lost when the lines are read again. */
static int
add_json_host(struct recorder *r, struct session *s, const struct args *a,
    uint32_t host, struct err *err)
{
	const struct host *h = model_host(s->model, host);
	struct event obs = {
		.type = EVENT_OBS,
		.host = host,
		.at = h->last,
		.wall_ms = h->last_wall_ms,
		.u.obs = &s->last[host],
	};
	struct event link = {
		.type = EVENT_LINK,
		.host = host,
		.at = model_now(s->model),
		.wall_ms = session_wall_ms(s, model_now(s->model)),
		.u.link = {
			.state = h->link,
			.reason = hoststate_reason(s->model, h),
			.transport = h->transport,
			.observer = h->observer,
			.note = h->note,
			.retry = MONO_NEVER,
		},
	};
	struct event kept = {
		.type = EVENT_MAINTENANCE,
		.host = host,
		.at = link.at,
		.wall_ms = link.wall_ms,
		.u.maintenance = { h->kept_ms, h->kept_by, h->kept_why },
	};

	if (h->seen) {
		narrow(&s->last[host], s, a, host);
		if (recorder_add(r, &obs, err) != 0 ||
		    add_json_defs(r, s, a, host, err) != 0)
			return -1;
	}
	if (recorder_add(r, &link, err) != 0)
		return -1;
	return host_kept_empty(h) ? recorder_add(r, &kept, err) : 0;
}

static struct mono
oldest_news(const struct session *s)
{
	struct mono oldest = model_now(s->model);

	for (uint32_t i = 0; i < s->conf.nhosts; i++) {
		const struct host *h = model_host(s->model, i);

		if (h->seen)
			mono_lower(&oldest, h->last);
	}
	return oldest;
}

static int
list_json(struct session *s, const struct args *a)
{
	struct mono start = oldest_news(s);
	struct err err = { 0 };
	struct recorder *r = recorder_open("-", &s->conf, start,
	    session_wall_ms(s, start), &err);
	int rc = r != NULL ? 0 : -1;

	for (uint32_t i = 0; rc == 0 && i < s->conf.nhosts; i++)
		rc = add_json_host(r, s, a, i, &err);
	if (r != NULL && recorder_close(r, rc == 0 ? &err : NULL) != 0)
		rc = -1;
	return rc == 0 || output_reader_left() ? ERR_NONE : verb_fail(&err);
}

/* --- Text ----------------------------------------------------------------- */

/* That no VM has crashed is an answer; that none is called so is a mistake. */
static int
complain(const struct args *a)
{
	fprintf(stderr, "xendeck: no %s matches \"%s\"\n", a->hosts ? "host" :
	    "VM", a->text);
	return strpbrk(a->text, ":=<>!~") == NULL ? ERR_FAILED : ERR_NONE;
}

static int
list_text(const struct session *s, const struct args *a)
{
	struct buf out;
	size_t found;

	buf_init(&out, REPORT_MAX);
	found = report_list(&out, a->format, a->hosts ? REPORT_HOSTS :
	    a->wide ? REPORT_VMS_WIDE : REPORT_VMS, isatty(STDOUT_FILENO),
	    s->model, a->query);
	verb_print(&out);
	return found == 0 && a->text[0] != '\0' ? complain(a) : ERR_NONE;
}

/* --- The verb ------------------------------------------------------------- */

/* For the hosts that answer, but whose `xl info` has failed. */
static void
complain_of_blanks(const struct session *s)
{
	FOR_EACH_HOST (h, s->model)
		if (h->health == HOST_LIVE && h->facts.xen_version == NULL &&
		    h->note != NULL)
			fprintf(stderr, "xendeck: %s: %s\n", h->name, h->note);
}

static int
parse_args(struct args *a, const struct verb_call *call)
{
	struct err err = { 0 };

	*a = (struct args){ .format = call->format,
		.json = verb_call_flag(call, "--json") };
	/* Scripts rely on the released columns, the last one too. */
	a->wide = verb_call_flag(call, "--wide") || isatty(STDOUT_FILENO);
	if (verb_call_time(&a->timeout_ms, call, "--timeout", &err) != 0 ||
	    report_list_read(&a->hosts, a->text, call, &err) != 0)
		return verb_usage(call->verb, "%s", err.msg);
	return 0;
}

int
list_session(struct session *s, const struct verb_call *call)
{
	struct args a;
	size_t missing;
	int rc = parse_args(&a, call);

	if (rc == 0)
		rc = verb_query(&verb_list, a.text, &s->conf, &a.query);
	if (rc == 0 && a.json)
		session_keep_last(s);
	s->brief = !a.json && a.format == FORMAT_TEXT;
	if (rc == 0 && session_gather(s, a.timeout_ms) != 0)
		rc = ERR_USAGE;
	session_report_files(s);
	if (rc != 0) {
		query_free(a.query);
		return rc;
	}
	if (query_asks(a.query, QUERY_UNPROTECTED)) /* it needs free memory */
		prospects_note_now(s->model);
	if (a.json) {
		rc = list_json(s, &a);
	} else {
		known_recall_hosts(s);
		rc = list_text(s, &a);
	}
	/* Metrics, or the VMs that are not running, may be missing. */
	for (uint32_t i = 0; s->reel == NULL && i < s->conf.nhosts; i++)
		if (model_host(s->model, i)->health == HOST_LIVE &&
		    !waiting_complain(s, i) && !a.hosts &&
		    !session_has_heard(s, i, NEED_DEFS))
			fprintf(stderr, "xendeck: %s has not sent its guest files, so "
			    "its stopped VMs are not listed\n", s->conf.hosts[i].name);
	if (a.hosts)
		complain_of_blanks(s);
	missing = session_complain(s);
	if ((rc == ERR_NONE || !a.json) && missing != 0)
		rc = ERR_UNREACHABLE;
	query_free(a.query);
	return rc;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, list_session);
}

const struct verb verb_list = {
	.name = "list",
	.args = "[hosts|vms] [FILTER...]",
	.options = OPTIONS({ "--json", NULL, NULL, "print a recording, which replay reads" },
	    { "--wide", NULL, NULL, "add the VMs' addresses, as on a terminal" },
	    OPTION_FORMAT, OPTION_TIMEOUT),
	.help = "list hosts or VMs with their current metrics",
	.examples = "list --format csv\n"
	    "list 'state:running cpu>50'",
	.run = run,
	.open = command_list,
	.complete = command_complete_list,
};
