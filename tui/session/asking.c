/* See asking.h. Few questions make a run: what hangs, as ssh to a host that is
 * down does, must not hold all others up, and yet nobody wants a channel for
 * each. */
#include "tui/session/asking.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "backends/os/clock.h"
#include "core/base/answer.h"
#include "core/base/mem.h"
#include "core/commands/command.h"
#include "core/commands/request.h"
#include "core/ha/fencing.h"
#include "core/storage/backup_period.h"
#include "core/validate/conf_fence.h"
#include "tui/term/loop.h"
#include "tui/term/moment.h"

enum {
	TOGETHER = 8,
	PATIENCE_MS = 40000,
	ANSWER_MS = 60000, /* for each answer to a probe */
	SOURCE_MS = 24 * 60 * 60 * 1000, /* to unpack a source */
	SLOW_MS = 4000, /* a power query that fails so late has timed out */
	REPEAT_MS = 30000, /* it is repeated for so long */
	PLUG_REPEAT_MS = 120000, /* for a plug, whose Wi-Fi may drop out */
	ARGV = 8 + PROBE_QUESTIONS_MAX,
};

struct asked {
	char id[RUN_ID_MAX + 1];
	uint32_t host;
	bool local;
	uint32_t about; /* the host whose power it asks for; else REQUEST_NO_HOST */
	const struct model *hosts; /* with that host */
	struct mono began, repeat_until; /* of that query; MONO_NEVER at first */
	struct model *model; /* of an inventory; else NULL */
	struct asking_reply *reply; /* of a request; else NULL */
	uint64_t number;
	bool source; /* that inventory examines a source or a backup's files */
	bool probe, aside;
	bool late; /* nobody waits for it any more; it was told to end */
	struct mono until;
	struct buf output;
};

void
asking_init(struct asking *q, const struct runners *runners, const char *key)
{
	*q = (struct asking){ .runners = runners, .key = key };
	probes_init(&q->probes);
}

void
asking_free(struct asking *q)
{
	for (size_t i = 0; i < q->n; i++)
		buf_free(&q->v[i].output);
	x_free(q->v);
	buf_free(&q->held);
	probes_free(&q->probes);
	*q = (struct asking){ 0 };
}

static struct asked *
find(struct asking *q, const char *id)
{
	for (size_t i = 0; i < q->n; i++)
		if (strcmp(q->v[i].id, id) == 0)
			return &q->v[i];
	return NULL;
}

/* --- Asking ----------------------------------------------------------------- */

static bool
start(struct asking *q, struct run run, int64_t patience_ms, struct mono now)
{
	struct asked *a;

	q->v = x_grow(q->v, q->n, &q->cap, sizeof *q->v);
	a = &q->v[q->n];
	*a = (struct asked){ .host = run.host, .local = run.local,
		.about = REQUEST_NO_HOST,
		.until = mono_add_ms(now, clock_limit(patience_ms)) };
	snprintf(a->id, sizeof a->id, "%s-p%" PRIu64, q->key, ++q->last);
	buf_init(&a->output, RUN_OUTPUT_MAX);
	run.id = a->id;
	run.domid = REQUEST_NO_DOMID;
	if (runners_start(q->runners, &run, now) != 0)
		return false;
	q->n++;
	return true;
}

static bool
ask(struct asking *q, uint32_t host, const char *lines, struct mono now)
{
	char *argv[ARGV] = { NULL };
	const struct run run = { .host = host, .argv = (const char *const *)argv };
	bool began = probe_argv(argv, ARGV, false, lines, NULL) > 0 &&
	    start(q, run, ANSWER_MS + q->extra_ms, now);

	if (began)
		q->v[q->n - 1].probe = true;
	for (size_t i = 0; argv[i] != NULL; i++)
		x_free(argv[i]);
	return began;
}

/* An older answer must not stand when the devices cannot be asked. */
static void
power_unknown(struct asking *q, uint32_t host, const char *why, struct mono now)
{
	char *line = x_asprintf("xendeck-probe:power:cannot\t-\t%s\n", why);

	probes_add(&q->probes, host, line, strlen(line), now);
	x_free(line);
}

static void
ask_power(struct asking *q, const struct model *m, uint32_t host,
    struct mono repeat_until, struct mono now)
{
	const char *obstacle = fencing_obstacle(m, model_host(m, host));
	struct request r;
	struct command c;

	for (size_t i = 0; i < q->n; i++)
		if (q->v[i].about == host)
			return;
	if (obstacle != NULL) {
		char *why = x_asprintf("it %s", obstacle);

		power_unknown(q, host, why, now);
		x_free(why);
		return;
	}
	request_init(&r, REQ_FENCE);
	r.host = host;
	r.arg = x_strdup("tell");
	fencing_prepare(&r, m);
	if (command_build(&c, model_conf(m), &r, NULL) == 0 &&
	    start(q, (struct run){ .host = request_run_host(&r),
	    .local = !request_on_peer(&r),
	    .argv = (const char *const *)c.argv }, c.limit_ms, now)) {
		struct asked *a = &q->v[q->n - 1];

		a->about = host;
		a->hosts = m;
		a->began = now;
		a->repeat_until = repeat_until;
	}
	command_free(&c);
	request_free(&r);
}

void
asking_power(struct asking *q, const struct model *m, uint32_t host,
    struct mono now)
{
	ask_power(q, m, host, MONO_NEVER, now);
}

/* A day or time means all backups until then. An ID stays exact. */
static const char *
wanted_backup(char period[BACKUP_PERIOD_TEXT], const char *typed)
{
	struct moment t;

	if (typed == NULL || strspn(typed, "0123456789") > strlen("2026") ||
	    !moment_read_past(&t, typed, loop_wall_ms()))
		return typed;
	return backup_period_text(period, t.last_ms);
}

/* NULL if it cannot begin. */
static struct asked *
start_listing(struct asking *q, struct model *m,
    const struct inventory_want *want, struct mono now)
{
	struct asked *a = NULL;
	struct command c;
	struct plan p;
	struct inventory_want exact = *want;
	char period[BACKUP_PERIOD_TEXT];

	exact.backup = wanted_backup(period, want->backup);
	plan_init(&p);
	pool_plan_listing(&p, &exact, m);
	if (command_build(&c, model_conf(m), &p.steps[0].req, NULL) == 0 &&
	    start(q, (struct run){ .local = true, .input = c.input, .argv =
	    (const char *const *)c.argv }, inventory_want_is_slow(want) ? SOURCE_MS :
	    5 * PATIENCE_MS + q->extra_ms, now)) {
		a = &q->v[q->n - 1];
		a->source = inventory_want_is_slow(want);
		a->model = m;
		a->number = q->last;
		buf_init(&a->output, INVENTORY_MAX);
	}
	command_free(&c);
	plan_free(&p);
	return a;
}

void
asking_inventory(struct asking *q, struct model *m,
    const struct inventory_want *want, struct mono now)
{
	asking_drop_source(q, now);
	if (start_listing(q, m, want, now) != NULL)
		q->listing = q->last;
	else
		inventory_read(m, NULL, 0);
}

void
asking_list_aside(struct asking *q, struct model *m,
    const struct inventory_want *want, struct mono now)
{
	struct asked *a = start_listing(q, m, want, now);

	buf_free(&q->held);
	q->aside = a != NULL ? a->number : 0;
	if (a != NULL)
		a->aside = true;
}

void
asking_request(struct asking *q, const struct conf *conf,
    const struct request *r, struct asking_reply *reply, struct mono now)
{
	struct command c;

	if (command_build(&c, conf, r, NULL) == 0 && start(q, (struct run){
	    .host = r->host, .argv = (const char *const *)c.argv, .input = c.input,
	    .input_len = c.input != NULL ? strlen(c.input) : 0 }, 5 * PATIENCE_MS, now))
		q->v[q->n - 1].reply = reply;
	command_free(&c);
}

static size_t
length_of(const char *lines, size_t count)
{
	size_t n = 0;

	for (; count > 0 && lines[n] != '\0'; count--) {
		n += strcspn(lines + n, "\n");
		if (lines[n] != '\0')
			n++;
	}
	return n;
}

void
asking_ask(struct asking *q, uint32_t host, const char *lines,
    struct mono now)
{
	bool going = true;

	probes_retry(&q->probes, host);
	while (going && *lines != '\0') {
		size_t n = length_of(lines, TOGETHER);
		char *some = x_strndup(lines, n);

		going = ask(q, host, some, now);
		x_free(some);
		lines += n;
	}
}

/* --- Answers ---------------------------------------------------------------- */

static void
take_power(struct asking *q, const struct asked *a, struct mono now)
{
	if (probes_add(&q->probes, a->about, a->output.p, a->output.len,
	    now) == 0 && !a->local)
		power_unknown(q, a->about, "its peer did not run the fence "
		    "agent; check the connection and sudo there", now);
}

/* A listing with a gap would show volumes in use as missing or free. */
static void
take_inventory(struct model *m, struct buf *output)
{
	if (output->overflowed) {
		buf_clear(output);
		buf_printf(output, "the storage listing is longer than %d "
		    "MiB; configure fewer hosts in this file", INVENTORY_MAX >> 20);
	}
	inventory_read(m, output->p, output->len);
}

static void
hold_inventory(struct asking *q, struct asked *a)
{
	q->aside = 0;
	q->held = a->output;
	buf_init(&a->output, INVENTORY_MAX);
}

bool
asking_take_aside(struct asking *q, struct model *m)
{
	if (q->aside != 0)
		return false;
	take_inventory(m, &q->held);
	buf_free(&q->held);
	return true;
}

static void
take_reply(struct asked *a)
{
	answer_clean(a->reply->text, a->output.p, a->output.len);
	if (!a->output.overflowed)
		return;
	buf_printf(a->reply->text, "(cut off: the answer is longer than %d "
	    "KiB)\n", RUN_OUTPUT_MAX >> 10);
	a->reply->succeeded = false;
}

static void
take_answers(struct asking *q, struct asked *a, struct mono now)
{
	if (a->reply != NULL)
		take_reply(a);
	else if (a->model != NULL && a->number == q->listing)
		take_inventory(a->model, &a->output);
	else if (a->aside && a->number == q->aside)
		hold_inventory(q, a);
	else if (a->about != REQUEST_NO_HOST)
		take_power(q, a, now);
	else if (a->model == NULL && a->output.len > 0)
		probes_add(&q->probes, a->host, a->output.p, a->output.len,
		    now);
	buf_clear(&a->output);
}

static void
drop(struct asking *q, struct asked *a)
{
	const struct run run = { .id = a->id, .host = a->host, .local = a->local };

	runners_forget(q->runners, &run);
	buf_free(&a->output);
	*a = q->v[--q->n];
}

static bool
devices_fail(const struct probe_answer *p)
{
	return p != NULL && p->said != PROBE_NO &&
	    (p->said == PROBE_CANNOT || p->text[0] != '\0');
}

/* A busy dom0 is no fault, so the last answer stands for a while. Not for a host
 * that is lost: its failover depends on what the devices say now. */
static bool
deserves_repeat(const struct asking *q, const struct asked *a, struct mono now)
{
	const struct probe_answer *last =
	    probes_find(&q->probes, a->about, PROBE_POWER, "-");
	struct probes fresh;
	bool fails;

	if (last == NULL || last->said == PROBE_NO || devices_fail(last) ||
	    model_host(a->hosts, a->about)->health != HOST_LIVE)
		return false;
	if (mono_diff_ms(now, a->began) < SLOW_MS ||
	    mono_reached(a->repeat_until, now))
		return false;
	probes_init(&fresh);
	probes_add(&fresh, a->about, a->output.p, a->output.len, now);
	fails = devices_fail(probes_find(&fresh, a->about, PROBE_POWER, "-"));
	probes_free(&fresh);
	return fails;
}

static void
end(struct asking *q, struct asked *a, struct mono now)
{
	struct asked was = *a;

	if (a->about != REQUEST_NO_HOST && deserves_repeat(q, a, now)) {
		bool has_plug = conf_fence_count_plugs(
		    &model_conf(a->hosts)->hosts[a->about]) > 0;

		drop(q, a);
		mono_lower(&was.repeat_until,
		    mono_add_ms(now, has_plug ? PLUG_REPEAT_MS : REPEAT_MS));
		ask_power(q, was.hosts, was.about, was.repeat_until, now);
	} else {
		take_answers(q, a, now);
		drop(q, a);
	}
}

bool
asking_news(struct asking *q, const struct run_news *n, struct mono now)
{
	struct asked *a = find(q, n->id);

	if (a == NULL)
		return false;
	if (a->reply != NULL)
		a->reply->succeeded = n->what == RUN_ENDED && n->status == 0;
	if (a->probe && !a->late)
		a->until = mono_add_ms(now, clock_limit(ANSWER_MS + q->extra_ms));
	if (n->what == RUN_OUTPUT)
		buf_add(&a->output, n->text, n->n);
	if (n->what != RUN_OUTPUT && n->what != RUN_STARTED)
		end(q, a, now);
	return true;
}

static void
give_up(struct asking *q, struct asked *a, struct mono now)
{
	const struct run run = { .id = a->id, .host = a->host, .local = a->local };

	take_answers(q, a, now);
	if (a->probe)
		probes_time_out(&q->probes, a->host);
	runners_cancel(q->runners, &run);
	a->late = true;
	a->until = mono_add_ms(now, clock_limit(PATIENCE_MS));
}

void
asking_drop_source(struct asking *q, struct mono now)
{
	for (size_t i = 0; i < q->n; i++) {
		if (!q->v[i].source || q->v[i].late)
			continue;
		q->v[i].number = 0; /* half an inventory is not read */
		give_up(q, &q->v[i], now);
	}
}

void
asking_turn(struct asking *q, struct mono now, struct mono *deadline)
{
	for (size_t i = q->n; i-- > 0;) {
		struct asked *a = &q->v[i];

		if (!mono_reached(a->until, now)) {
			mono_lower(deadline, a->until);
		} else if (a->late) {
			end(q, a, now);
		} else {
			give_up(q, a, now);
			mono_lower(deadline, a->until);
		}
	}
}

static bool
is_awaited(const struct asked *a)
{
	return !a->late && !a->aside && a->about == REQUEST_NO_HOST;
}

const char *
asking_awaited(const struct asking *q, uint32_t *host)
{
	for (size_t i = 0; i < q->n; i++) {
		const struct asked *a = &q->v[i];

		if (!is_awaited(a))
			continue;
		*host = a->model != NULL ? REQUEST_NO_HOST : a->host;
		return a->model != NULL ? "the storage listing" :
		    a->probe ? "the checks of disks, network and CPU" : "a query";
	}
	return NULL;
}

size_t
asking_count(const struct asking *q)
{
	size_t n = 0;

	for (size_t i = 0; i < q->n; i++)
		n += is_awaited(&q->v[i]);
	return n;
}
