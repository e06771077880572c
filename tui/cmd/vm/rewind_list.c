/* rewind without a point: the timeline of a VM, as a table and as choices. */
#include <stdio.h>
#include <string.h>

#include "core/model/notice.h"
#include "core/restore/wayback.h"
#include "tui/call/choices.h"
#include "tui/cmd/vm/rewind.h"

static int
refuse_unknown(const char *name, const struct model *m, struct err *err)
{
	const struct vm *vm;

	if (inventory_of(m)->error != NULL)
		return err_set(err, ERR_FAILED,
		    "cannot read the backups of %.100s: %s", name,
		    inventory_of(m)->error);
	if ((vm = verb_call_find_vm(name, m, err)) == NULL)
		return -1;
	if (strcmp(vm->name, name) == 0)
		return err_set(err, ERR_FAILED,
		    "%s is lost, and has no backup; see xendeck status", name);
	return err_set(err, ERR_USAGE,
	    "expected the VM's name, %s; --cluster chooses among namesakes",
	    vm->name);
}

int
verb_rewind_read(struct timeline *t, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *wanted = verb_call_option(call, "--cluster");
	const struct conf *conf = model_conf(m);
	uint32_t cluster, host;
	size_t found = 0;

	*t = (struct timeline){ .v = NULL };
	if ((wanted != NULL &&
		verb_call_place(&cluster, &host, call, m, err) != 0))
		return -1;
	for (uint32_t i = 0; i < conf->nclusters; i++) {
		struct timeline one;

		if (!conf_about(conf, wanted, i))
			continue;
		timeline_read(&one, m, i, verb_call_stored_vm(call, 0));
		if ((one.vm != NULL || one.n > 0) && found++ == 0)
			*t = one;
		else
			timeline_free(&one);
	}
	if (found > 1)
		return err_set(err, ERR_USAGE,
		    "several clusters have %s; add --cluster", t->name);
	return found == 1 ?
	    0 :
	    refuse_unknown(verb_call_stored_vm(call, 0), m, err);
}

const char *
verb_rewind_date(char out[TEXT_MAX], const struct timeline_point *p)
{
	text_date(out, p->ms >= 0 ? p->ms : 0);
	out[p->ms >= 0 ? strlen("2026-01-01 00:00") : 0] = '\0';
	return out;
}

void
verb_rewind_offer(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	char date[TEXT_MAX];
	struct timeline t;

	if (call->args.n == 0)
		return;
	if (verb_rewind_read(&t, call, m, NULL) == 0)
		for (size_t i = t.n; i-- > 0;)
			if (t.v[i].obstacle == NULL)
				field_choice(out, t.v[i].name, "%s %s%s",
				    timeline_kind_name(t.v[i].kind),
				    verb_rewind_date(date, &t.v[i]),
				    t.v[i].is_surge ? ", surge" : "");
	timeline_free(&t);
}

static void
put_mark(struct buf *marks, const char *word)
{
	if (word != NULL)
		buf_printf(marks, "%s%s", marks->len > 0 ? "," : "", word);
}

static void
put_marks(struct listing *out, const struct timeline_point *p)
{
	struct buf marks = BUF_INIT(BUF_UNLIMITED);

	if (p->aside != NULL)
		put_mark(&marks, aside_cause_name(p->aside->cause));
	put_mark(&marks, p->is_surge ? "surge" : NULL);
	put_mark(&marks, p->is_held ? "held" : NULL);
	put_mark(&marks, p->is_kept ? "kept" : NULL);
	put_mark(&marks, p->is_partial ? "partial" : NULL);
	put_mark(&marks, p->obstacle);
	listing_text(out, marks.len > 0 ? marks.p : "");
	buf_free(&marks);
}

static void
put_row(struct listing *out, const struct timeline *t,
    const struct timeline_point *p, const struct model *m)
{
	const char *cluster = model_conf(m)->clusters[t->cluster].name;
	int64_t age_ms = p->ms >= 0 ? notice_since_ms(m, p->ms) : INT64_MAX;
	char date[TEXT_MAX];

	listing_row(out);
	listing_about(out,
	    &(struct subject){ .kind = FOR_BACKUP,
		.cluster = cluster,
		.vm = t->name,
		.backup = p->name });
	listing_alert(out, p->is_surge || p->is_damaged);
	listing_text(out, p->name);
	listing_text(out, verb_rewind_date(date, p));
	listing_duration(out, age_ms != INT64_MAX ? age_ms : -1);
	listing_text(out, timeline_kind_name(p->kind));
	if (p->changed_kb >= 0)
		listing_size(out, p->changed_kb);
	else
		listing_number(out, "", "_kb", -1);
	listing_text(out, p->place);
	put_marks(out, p);
	listing_text(out, cluster);
	listing_text(out, t->name);
	listing_json_number(out, "date_ms", p->ms);
	listing_json_bool(out, "is_usable", p->obstacle == NULL);
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "point", "date", "age", "kind",
		"changed", "place", "marks", "cluster", "vm", NULL };
	static const char *const on_screen[] = { "date", "age", "kind",
		"changed", "marks", "point", NULL };
	static const struct listing_key keys[] = {
		{ 'r', "Rewind", "rewind --to" },
		{ 'u', "Undo", "rewind --undo" },
		{ 'f', "Files", "backup ls" },
		{ .key = 0 },
	};
	struct timeline t;
	struct err err;

	if (verb_rewind_read(&t, call, m, &err) != 0) {
		snprintf(out->note, sizeof out->note, "%s", err.msg);
		timeline_free(&t);
		return;
	}
	out->columns = columns;
	out->on_screen = on_screen;
	out->shown = 7;
	out->keys = keys;
	out->opens = "rewind --to";
	for (size_t i = 0; i < t.n; i++)
		put_row(out, &t, &t.v[i], m);
	if (t.store_gap != NULL || t.host_gap != NULL)
		snprintf(out->note, sizeof out->note,
		    "points may be missing: %.240s%s%.240s",
		    t.store_gap != NULL ? t.store_gap : "",
		    t.store_gap != NULL && t.host_gap != NULL ? "; " : "",
		    t.host_gap != NULL ? t.host_gap : "");
	else if (t.n > 0 &&
	    wayback_check_vanished(&t, &t.v[t.n - 1], INT64_MAX, m, &err) != 0)
		snprintf(out->note, sizeof out->note, "%s", err.msg);
	else if (t.n == 0)
		snprintf(out->hint, sizeof out->hint,
		    "this VM has no point to go back to; see xendeck protect");
	timeline_free(&t);
}

const struct verb verb_rewind = {
	.name = "rewind",
	.also = ALSO("rewind list"),
	.title = "List the times to go back to",
	.operands = { OPERAND_VM },
	.options = OPTIONS(OPTION_CLUSTER, OPTION_STORE),
	.help = "list the points in time that a VM can go back to",
	.details = "They are its backups, its snapshots, and the disks that a "
		   "restore, a rewind, a failover, a move or a deletion has "
		   "set aside. "
		   "CHANGED is what the VM wrote since the backup before; it "
		   "is empty if that is unknown. It exits with 1 if a store or "
		   "the VM's host cannot be asked.",
	.misuse = { "--as --isolated --full --start --yes --dry-run",
	    "to go back, add --to POINT or --undo" },
	.search = "timeline history ransomware",
	.callings = "timeline, point in time, restore points, time travel, go"
		    " back",
	.examples = "rewind web1",
	.list = list,
	.wants = WANT_POOLS | WANT_BACKUPS,
	.subjects = FOR_VM | FOR_BACKUP,
};
