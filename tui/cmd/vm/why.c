/* why: what a VM waits for, and who causes that. */
#include "tui/cmd/vm/why.h"

#include <stdio.h>

#include "core/protect/slowfacts.h"
#include "core/protect/slowtext.h"
#include "tui/cli/verb.h"
#include "tui/session/known.h"
#include "tui/session/measuring.h"
#include "tui/term/jsonout.h"

void
why_print_sentence(const char *text)
{
	printf("%s.\n", text);
}

void
why_print_fact(void *unused, const char *label, const char *text)
{
	(void)unused;
	printf("%-14s %s\n", label, text);
}

static void
print_text(const struct session *s, const struct vm *vm)
{
	const struct slowfacts_sink lines = { why_print_fact, NULL };
	const struct slow slow = slow_of(s->model, vm);
	const struct load_vm *load = load_of_vm(s->model, vm);
	const struct remedy remedy = slowtext_remedy(&slow, s->model);
	char sentence[SLOWTEXT_SENTENCE], next[REMEDY_TEXT];

	why_print_sentence(slowtext_sentence(sentence, &slow, s->model));
	slowfacts_put_users(&lines, &slow, s->model);
	if (load != NULL)
		slowfacts_put_load(&lines, load);
	if (s->reel == NULL && !slow_has_cause(&slow))
		why_print_earlier(&s->conf, vm);
	if (remedy.id != REMEDY_NONE)
		printf("Next: %s\n",
		    remedy_text(next, &remedy, s->frozen ? ":" : "xendeck ",
			s->model));
}

/* --- JSON --- */

/* An unknown number is left out. */
static void
put_known(const char *name, int64_t value)
{
	if (value >= 0)
		jsonout_number(name, value);
}

static void
put_io(const struct load_io *io)
{
	put_known("iops", io->iops);
	put_known("latency_us", io->latency_us);
	put_known("queue_permille", io->queue_pm);
}

static void
put_load(const struct load_vm *l)
{
	put_known("span_ms", l->span_ms);
	put_known("cpu_permille", l->cpu_pm);
	put_known("steal_permille", l->wait_pm);
	put_known("cap", l->cap);
	put_io(&l->io);
	put_known("packets_s", l->packets_s);
	put_known("drops_s", l->drops_s);
	put_known("memory_available_permille", l->avail_pm);
	fputs(", \"disks\": [", stdout);
	for (size_t i = 0; i < l->ndisks; i++) {
		const struct load_disk *d = &l->disks[i];

		fputs(i > 0 ? ", " : " ", stdout);
		jsonout_open("vdev", d->vdev);
		jsonout_member("pool", d->pool != NULL ? d->pool->name : NULL);
		put_io(&d->io);
		fputs(" }", stdout);
	}
	fputs(" ]", stdout);
}

static void
put_users(const struct slow *s, const struct model *m)
{
	struct slowfacts_users users;
	char name[SLOWTEXT_USER];

	if (s->has_culprit)
		jsonout_member("culprit", slowtext_user(name, &s->culprit, m));
	slowfacts_users(&users, s, m);
	fputs(", \"users\": [", stdout);
	for (size_t i = 0; i < users.n; i++) {
		fputs(i > 0 ? ", " : " ", stdout);
		jsonout_open("name", slowtext_user(name, &users.v[i], m));
		put_known("share_permille", users.v[i].share_pm);
		fputs(" }", stdout);
	}
	fputs(" ]", stdout);
}

static void
print_json(const struct model *m, const struct vm *vm)
{
	const struct slow slow = slow_of(m, vm);
	const struct load_vm *load = load_of_vm(m, vm);
	const struct remedy remedy = slowtext_remedy(&slow, m);
	char sentence[SLOWTEXT_SENTENCE], next[REMEDY_TEXT];

	jsonout_open("name", vm->name);
	jsonout_member("cluster", model_conf(m)->clusters[vm->cluster].name);
	if (vm->host != MODEL_NONE)
		jsonout_member("host", model_host(m, vm->host)->name);
	jsonout_member("cause", slow_kind_name(slow.kind));
	jsonout_member("text", slowtext_sentence(sentence, &slow, m));
	put_users(&slow, m);
	if (load != NULL)
		put_load(load);
	if (remedy.id != REMEDY_NONE)
		jsonout_member("next",
		    remedy_text(next, &remedy, "xendeck ", m));
	jsonout_close();
}

/* --- The command --- */

/* The VM may be gone, or be another one, once it is measured. */
static int
explain(struct session *s, const struct verb_call *call)
{
	struct err err = { 0 };
	const struct vm *vm = verb_call_vm(call, s->model, &err);

	if (vm != NULL) {
		measuring_await(s, vm->id);
		vm = verb_call_vm(call, s->model, &err);
	}
	if (vm == NULL)
		return verb_fail(&err);
	if (call->format == FORMAT_JSON)
		print_json(s->model, vm);
	else
		print_text(s, vm);
	return s->reel == NULL &&
		slow_of(s->model, vm).unknown == SLOW_HOST_SILENT ?
	    ERR_UNREACHABLE :
	    0;
}

static int
report(struct session *s, const struct verb_call *call)
{
	if (verb_call_flag(call, "--at"))
		return why_past(&s->conf, call);
	return explain(s, call);
}

static int
measure(struct session *s, const struct verb_call *call)
{
	if (s->reel == NULL)
		session_await(s, NEED_DEFS);
	if (session_gather(s, 0) != 0)
		return ERR_USAGE;
	known_recall_hosts(s);
	session_complain(s);
	return explain(s, call);
}

/* The past needs no host, as it matters most when one is down. */
static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct conf conf;
	int rc;

	if (!verb_call_flag(call, "--at"))
		return session_verb(ctx, call, measure);
	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc == 0)
		rc = why_past(&conf, call);
	conf_free(&conf);
	return rc;
}

const struct verb verb_why = {
	.name = "why",
	.title = "Show why a VM is slow",
	.operands = { OPERAND_VM },
	.options =
	    OPTIONS({ "--at", "TIME",
			.help = "a past time: 03:00, 2h or 'yesterday 22:00'" },
		OPTION_JSON),
	.help = "show what a slow VM waits for, and who causes that",
	.details = "It measures for about 15 s; the console has the answer at "
		   "once. With --at, it reads what guard has recorded.",
	.callings = "slow, latency, steal, noisy neighbour, noisy neighbor, "
		    "bottleneck, iowait",
	.examples = "why db1\n"
		    "why db1 --at 03:00",
	.run = run,
	.report = report,
	.wraps = true,
	.subjects = FOR_VM,
	.fits = verb_fits_domain,
};
