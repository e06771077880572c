/* The words of a verb that acts. A verb without an argument takes any number of
 * VMs; with one, the first word is the VM (or a pattern for many), and the rest
 * is the argument, so that nothing typed there is ever taken for a VM. */
#include <stdio.h>
#include <string.h>

#include "core/base/units.h"
#include "core/pools/diskmove.h"
#include "tui/call/verb_act_parse.h"

static int
add_text(struct verb_act_args *a, const char *gap, const char *word,
    struct err *err)
{
	size_t n = strlen(a->text), room = sizeof a->text - n;

	if ((size_t)snprintf(a->text + n, room, "%s%s", n > 0 ? gap : "",
	    word) >= room)
		return err_set(err, ERR_USAGE, "the argument is too long");
	return 0;
}

bool
verb_act_takes_one(enum action_kind kind)
{
	/* A host to go to is an option here: --to. */
	return action_infos[kind].arg != ARG_NONE &&
	    action_infos[kind].arg != ARG_HOST;
}

enum action_kind
verb_act_kind(const struct verb *v)
{
	return (enum action_kind)(v->action - action_infos);
}

static int
read_argument(struct verb_act_args *a, const struct verb_call *call,
    struct err *err)
{
	/* xl's block-attach and network-attach take each field as a word. In a
	 * single specification, "target=" must come last. */
	bool fields = (call->verb->operands[1].type & IS_FIELD) != 0;
	const char *target = NULL;

	for (size_t i = 1; i < call->args.n; i++) {
		const char *word = call->args.v[i];

		if (fields && target == NULL &&
		    strncmp(word, "target=", strlen("target=")) == 0)
			target = word;
		else if (add_text(a, fields ? "," : " ", word, err) != 0)
			return -1;
	}
	a->nnames = call->args.n > 0;
	return target != NULL ? add_text(a, ",", target, err) : 0;
}

static int
read_copy_options(struct verb_act_args *a, const struct verb_call *call,
    struct err *err)
{
	const char *bandwidth = verb_call_option(call, "--bandwidth");

	a->pool = verb_call_option(call, "--pool");
	a->with_disks = a->pool != NULL || verb_call_flag(call, "--with-disks");
	if (a->pool != NULL && strlen(a->pool) >= sizeof (struct action){ 0 }.pool)
		return err_set(err, ERR_USAGE, "--pool: the name is too long");
	if (bandwidth != NULL && (units_parse_rate(&a->kb_s, bandwidth) != 0 ||
	    a->kb_s <= 0))
		return err_set(err, ERR_USAGE, "--bandwidth: expected a rate, "
		    "such as 50MB/s or 100Mbit/s");
	if (verb_call_time(&a->pause_ms, call, "--max-downtime", err) != 0)
		return -1;
	if (a->pause_ms > DISKMOVE_PAUSE_MAX_S * 1000)
		return err_set(err, ERR_USAGE, "--max-downtime: at most %d s",
		    DISKMOVE_PAUSE_MAX_S);
	/* A migration into a replica takes its disks along unasked. */
	if (!a->with_disks && a->kb_s > 0)
		return err_set(err, ERR_USAGE, "--bandwidth needs --with-disks");
	return 0;
}

int
verb_act_read(struct verb_act_args *a, const struct verb_call *call,
    struct err *err)
{
	*a = (struct verb_act_args){
		.kind = verb_act_kind(call->verb),
		.names = call->args.v,
		.nnames = call->args.n,
		.on = verb_call_option(call, "--on"),
		.to = verb_call_option(call, "--to"),
		.sworn = verb_call_option(call, "--confirm-down"),
		.yes = verb_call_flag(call, "--yes"),
		.dry_run = verb_call_flag(call, "--dry-run"),
		.verbose = verb_call_flag(call, "--verbose"),
		.hard = verb_call_flag(call, "--hard"),
		.cold = verb_call_flag(call, "--cold"),
		.paused = verb_call_flag(call, "--paused"),
		.other_disk = verb_call_flag(call, "--other-disk"),
		.carried = verb_call_flag(call, "--via-console"),
		.json = verb_call_flag(call, "--json"),
		.allowed = verb_call_allowed(call),
		.if_needed = verb_call_flag(call, "--if-needed"),
	};
	if (verb_call_time(&a->timeout_ms, call, "--timeout", err) != 0 ||
	    read_copy_options(a, call, err) != 0)
		return -1;
	return verb_act_takes_one(a->kind) ? read_argument(a, call, err) : 0;
}

void
verb_act_options(struct action *action, const struct verb_act_args *a)
{
	if (action->kind == ACTION_SHUTDOWN && a->hard && a->timeout_ms > 0)
		action->value = (a->timeout_ms + 999) / 1000;
	action->sworn = a->sworn != NULL;
	action->choosing = action->kind == ACTION_START && a->on != NULL;
	action->hard = a->hard;
	action->cold = a->cold;
	action->paused = a->paused;
	action->other_disk = a->other_disk;
	action->carried = a->carried;
	action->with_disks = a->with_disks;
	snprintf(action->pool, sizeof action->pool, "%s", a->pool != NULL ? a->pool : "");
	action->kb_s = a->kb_s;
	action->pause_ms = a->pause_ms;
}
