/* silence, unsilence and silence list: no alarms for planned work on a VM. */
#include "core/alarms/silence.h"

#include "core/base/mem.h"
#include "core/base/units.h"
#include "tui/call/choices.h"
#include "tui/call/form_fields.h"
#include "tui/term/text.h"

#define USUAL_TIME "1h"

static bool
is_silenced(const struct vm *vm, const struct model *m)
{
	return notice_find(m, NOTICE_SILENCE, vm->cluster, vm->name) != NULL;
}

/* The request does not name its VM as others do, or it would have to wait for
 * the VM's jobs. It needs a host, but nothing runs there. */
static void
add_step(struct plan *p, const struct vm *vm, int64_t ms, const struct model *m)
{
	struct request r;

	request_init(&r, ms > 0 ? REQ_SILENCE : REQ_UNSILENCE);
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && r.host == REQUEST_NO_HOST)
			r.host = h->id;
	r.cluster = vm->cluster;
	r.arg = x_strdup(vm->name);
	r.value = ms / 1000;
	plan_add(p, &r, NULL);
}

static void
warn_of_other_journal(struct verb_result *out, uint32_t cluster,
    const struct model *m)
{
	if (conf_notifies(model_conf(m)) && !model_conf(m)->simulated &&
	    notice_find(m, NOTICE_GUARD, cluster, "") == NULL)
		verb_warn(out,
		    "No running guard uses this journal. A guard with another "
		    "journal still sends these alarms.");
}

static int
read_time(int64_t *ms, const struct verb_call *call, struct err *err)
{
	units_parse_ms(ms, USUAL_TIME);
	if (verb_call_time(ms, call, "--for", err) != 0)
		return -1;
	if (*ms < 1000 || *ms > SILENCE_MAX_MS)
		return err_set(err, ERR_USAGE,
		    "--for: expected a time from 1s to 7d");
	return 0;
}

static int
plan_silence(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct targets t = { .v = NULL };
	struct buf title = BUF_INIT(BUF_UNLIMITED);
	char until[TEXT_MAX];
	int64_t ms = 0;

	if (read_time(&ms, call, err) != 0 ||
	    verb_call_targets(&t, &out->plan, call, m, err) != 0) {
		targets_free(&t);
		return -1;
	}
	for (size_t i = 0; i < t.n; i++)
		add_step(&out->plan, model_vm(m, t.v[i]), ms, m);
	buf_printf(&title, "%s for ", out->plan.title);
	units_put_ms(&title, ms);
	x_replace(&out->plan.title, title.p);
	text_date(until, model_wall_ms(m) + ms);
	verb_preview(out,
	    "Silent until %.16s: being down, paused or busy, failed checks,\n"
	    "snapshots and late copies. A crash, a second copy and lost data "
	    "are still sent.",
	    until);
	warn_of_other_journal(out, model_vm(m, t.v[0])->cluster, m);
	out->harmless = out->explains = true;
	buf_free(&title);
	targets_free(&t);
	return 0;
}

static int
plan_unsilence(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct targets t = { .v = NULL };
	int rc = verb_call_targets(&t, &out->plan, call, m, err);

	for (size_t i = 0; rc == 0 && i < t.n; i++)
		if (is_silenced(model_vm(m, t.v[i]), m))
			add_step(&out->plan, model_vm(m, t.v[i]), 0, m);
	out->harmless = true;
	targets_free(&t);
	return rc;
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "vm", "until", "left", "by",
		"cluster", NULL };
	static const struct listing_key keys[] = {
		{ 'U', "End the silence", "unsilence" }, { .key = 0 }
	};
	char until[TEXT_MAX];

	*out = (struct listing){ columns, .keys = keys, .opens = "silence" };
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_SILENCE, n)) != NULL;) {
		const char *cluster = model_conf(m)->clusters[n->cluster].name;

		if (!verb_call_matches(call, n->name))
			continue;
		text_date(until, n->until_ms);
		listing_row(out);
		listing_text(out, n->name);
		listing_number(out, until, "_ms", (double)n->until_ms);
		listing_duration(out, n->until_ms - model_wall_ms(m));
		listing_text(out, n->text);
		listing_text(out, cluster);
		listing_about(out,
		    &(struct subject){ FOR_VM, cluster, .vm = n->name });
	}
}

static const struct verb_field fields[] = {
	{ "VM", .offer = offer_vms },
	{ "For", "--for", .flags = FIELD_PROPOSES, .initial = USUAL_TIME,
	    .words = "30m|1h|4h|1d" },
	{ .label = NULL },
};

static const struct verb_form form = { "Silence alarms", fields, true };

const struct verb verb_silence = {
	.name = "silence",
	.verb = "add",
	.also = ALSO("alarm silence"),
	.title = "Silence alarms for planned work",
	.operands = { OPERAND_VMS },
	.options = OPTIONS({ "--for", "TIME",
	    .help = "how long, up to 7d; the default is " USUAL_TIME }),
	.help = "silence the alarms of VMs during planned work",
	.details = "Guard runs no action for a silenced alarm, but still "
		   "starts and fails over the VM. An alarm that holds at the "
		   "end is sent then. A crash, a second copy and lost data "
		   "are never silenced.",
	.search = "downtime planned work",
	.callings = "mute, snooze, silence alarm, mute alarm",
	.examples = "silence db1 --for 2h",
	.plan = plan_silence,
	.subjects = FOR_VM,
	.fields = &form,
};

const struct verb verb_unsilence = {
	.name = "unsilence",
	.verb = "remove",
	.also = ALSO("vm unsilence", "alarm unsilence"),
	.title = "End the silence",
	.operands = { OPERAND_VMS },
	.help = "end the silence of VMs early",
	.callings = "unmute",
	.examples = "unsilence db1",
	.plan = plan_unsilence,
	.subjects = FOR_VM,
	.fits = is_silenced,
};

const struct verb verb_silence_list = {
	.name = "silence list",
	.title = "List the silenced VMs",
	.operands = { OPERAND_ANY_VMS },
	.help = "list the silenced VMs",
	.examples = "silence list",
	.list = list,
	.offline = true,
	.subjects = FOR_CLUSTER,
	.rare = true,
};
