/* alarms: what is wrong right now, for people and for scripts that ask by exit
 * code: 0 nothing, 6 something, 5 nothing but some host did not answer. One look
 * cannot see how long something lasts, so everything counts at once; that a VM
 * is gone it cannot know. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/alarms/incident_review.h"
#include "core/alarms/silence.h"
#include "core/base/mem.h"
#include "core/monitor/metrics.h"
#include "core/planner/prospect.h"
#include "tui/cmd/alarm/verb_alarms.h"
#include "tui/session/abandoned.h"
#include "tui/session/historyin.h"
#include "tui/session/known.h"
#include "tui/term/jsonout.h"
#include "tui/session/session.h"
#include "tui/cli/verb.h"

enum { SENTENCE_MAX = 700 };

/* --- JSON Lines ------------------------------------------------------------- */

static void
put_json(const struct conf *conf, const struct alarm *x)
{
	bool vm = x->vm != MODEL_NONE;
	char text[SENTENCE_MAX], uuid[UUID_STR];

	printf("{ \"kind\": \"%s\", \"level\": \"%s\"",
	    alarm_kind_name(x->kind),
	    x->level == NOTE_ALARM ? "alarm" : "warning");
	jsonout_member("cluster", conf->clusters[x->cluster].name);
	jsonout_member(x->host != MODEL_NONE ? "host" : "machine",
	    vm ? x->place : x->name);
	if (x->service != NULL)
		jsonout_member("check", x->service->check->name);
	if (x->item != NULL)
		jsonout_member("item", x->item);
	if (vm) {
		uuid_format(uuid, &x->uuid);
		jsonout_member("vm", x->name);
		jsonout_member("uuid", uuid);
	}
	jsonout_time("since", x->since_wall_ms);
	if (alarm_has_percent(x->kind))
		printf(", \"percent\": %" PRId64 ".%" PRId64
		    ", \"limit\": %" PRId64, x->last / 10, x->last % 10,
		    x->limit / 10);
	alarm_sentence(x, text, sizeof text);
	jsonout_member("text", text);
	jsonout_member("subject", x->name);
	jsonout_number("since_ms", x->since_wall_ms);
	if (x->incident != NULL)
		jsonout_member("incident", x->incident);
	if (x->silenced)
		printf(", \"silenced\": true");
	printf(" }\n");
}

/* --- The verb ---------------------------------------------------------------- */

static void
put_text(const struct alarm *x)
{
	char text[SENTENCE_MAX];

	alarm_sentence(x, text, sizeof text);
	printf("%-7s  %-14s  %s%s\n", x->level == NOTE_ALARM ? "ALARM" :
	    "warning", alarm_kind_name(x->kind), text,
	    x->silenced ? " (silenced)" : "");
}

/* Nothing has to last. */
static void
hurry(struct conf_alarms *c)
{
	if (c->host_down_ms > 0)
		c->host_down_ms = 1;
	c->host_memory_for_ms = c->host_cpu_for_ms = c->vm_cpu_for_ms = 0;
	c->min_duration_ms = 0;
}

struct alarms *
verb_alarms_now(struct session *s)
{
	struct alarms *a = alarms_new(&s->conf);
	struct mono next = MONO_NEVER;

	session_gather(s, 0);
	if (s->reel == NULL && session_knows(s, NEED_WORD))
		session_await(s, NEED_DEFS); /* health comes with them */
	known_recall_hosts(s);
	abandoned_note(s);
	historyin_read(s->model);
	hurry(&s->conf.alarms);
	prospects_note_now(s->model);
	alarms_update(a, s->model, mono_add_ms(model_now(s->model), 1),
	    session_wall_ms(s, model_now(s->model)), &next);
	return a;
}

/* A repaired incident is not wrong now, and must not fail a script's check. */
static size_t
list_present(const struct alarms *a, const struct alarm *v[ALARMS_LIVE_MAX])
{
	size_t all = alarms_list(a, v, ALARMS_LIVE_MAX), n = 0;

	for (size_t i = 0; i < all; i++)
		if (!alarm_is_past(v[i]))
			v[n++] = v[i];
	return n;
}

/* Moves them to the front, and returns their number. */
static size_t
keep_unsilenced(const struct alarm **v, size_t all)
{
	size_t n = 0;

	for (size_t i = 0; i < all; i++)
		if (!v[i]->silenced)
			v[n++] = v[i];
	return n;
}

static void
put_silences(const struct model *m)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (silence_put_all(&text, m) > 0)
		printf("Silenced: %s\n", text.p);
	buf_free(&text);
}

static void
put_rows(const struct verb_call *call, const struct conf *conf,
    const struct alarm *const *v, size_t n)
{
	static const char *const columns[] = { "level", "kind", "text", "cluster",
		"subject", "since_ms", NULL };
	struct listing t = { .columns = columns };
	char text[SENTENCE_MAX];

	for (size_t i = 0; i < n; i++) {
		alarm_sentence(v[i], text, sizeof text);
		listing_row(&t);
		listing_text(&t, v[i]->level == NOTE_ALARM ? "alarm" : "warning");
		listing_text(&t, alarm_kind_name(v[i]->kind));
		listing_text(&t, text);
		listing_text(&t, conf->clusters[v[i]->cluster].name);
		listing_text(&t, v[i]->name != NULL ? v[i]->name : "");
		listing_integer(&t, v[i]->since_wall_ms);
	}
	verb_call_print(call, &t);
	listing_free(&t);
}

static size_t
put_all(struct session *s, const struct verb_call *call)
{
	bool json = call->format == FORMAT_JSON;
	struct alarms *a = verb_alarms_now(s);
	const struct alarm *v[ALARMS_LIVE_MAX];
	size_t n = list_present(a, v);

	if (call->format == FORMAT_CSV)
		put_rows(call, &s->conf, v, n);
	else if (n == 0 && !json)
		printf("No alarm.\n");
	for (size_t i = 0; call->format != FORMAT_CSV && i < n; i++)
		if (json)
			put_json(&s->conf, v[i]);
		else
			put_text(v[i]);
	if (call->format == FORMAT_TEXT)
		put_silences(s->model);
	n = keep_unsilenced(v, n);
	if (alarms_count(a).untold > 0)
		fprintf(stderr, "xendeck: further alarms are not listed: %zu\n",
		    alarms_count(a).untold);
	alarms_free(a);
	return n;
}

static int
body(struct session *s, const struct verb_call *call)
{
	size_t n, missing;

	n = put_all(s, call);
	missing = session_complain(s) + session_report_unread(s);
	FOR_EACH_HOST (h, s->model)
		missing += s->reel == NULL && h->health == HOST_LIVE &&
		    !session_has_heard(s, h->id, NEED_DEFS);
	return n > 0 ? ERR_ALARM : missing > 0 ? ERR_UNREACHABLE : ERR_NONE;
}

static int
print_incidents(struct session *s, const struct verb_call *call)
{
	struct alarms *a = verb_alarms_now(s);
	const struct incidents *all = alarms_incidents(a);
	struct buf out = BUF_INIT(BUF_UNLIMITED);
	int rc = all->n > 0 && !all->v->repaired ? ERR_ALARM : ERR_NONE;
	char next[REMEDY_TEXT];

	(void)call;
	for (size_t i = 0; i < all->n; i++) {
		const struct remedy r = incident_remedy(&all->v[i], s->model);

		if (incident_is_history(&all->v[i], s->model))
			continue;
		buf_puts(&out, out.len > 0 ? "\n" : "");
		incident_report(&out, &all->v[i], a, s->model);
		if (r.id != REMEDY_NONE)
			buf_printf(&out, "Next: %s\n",
			    remedy_text(next, &r, "xendeck ", s->model));
	}
	buf_puts(&out, out.len == 0 ? "No incident.\n" : "");
	verb_print(&out);
	alarms_free(a);
	return rc;
}

/* In a plugin's output, '|' would begin performance data. */
static void
put_plugin_text(const struct alarm *x)
{
	char text[SENTENCE_MAX];

	alarm_sentence(x, text, sizeof text);
	for (const char *p = text; *p != '\0'; p++)
		putchar(*p == '|' ? '/' : *p);
}

static int
run_plugin(const struct verb_ctx *ctx)
{
	static const char *const words[] = { "OK", "WARNING", "CRITICAL", "UNKNOWN" };
	const struct alarm *v[ALARMS_LIVE_MAX];
	enum service_state state;
	struct session s;
	struct alarms *a;
	size_t n, severe;

	if (verb_session(ctx, &s, false) != 0) {
		puts("XENDECK UNKNOWN - cannot read the configuration");
		return SERVICE_UNKNOWN;
	}
	a = verb_alarms_now(&s);
	n = keep_unsilenced(v, list_present(a, v));
	severe = alarms_count(a).loud[NOTE_ALARM] +
	    alarms_count(a).folded[NOTE_ALARM];
	state = severe > 0 ? SERVICE_CRITICAL : n > 0 ? SERVICE_WARNING :
	    session_complain(&s) > 0 ? SERVICE_UNKNOWN : SERVICE_OK;
	printf("XENDECK %s - %s", words[state], n > 0 ? "" :
	    state == SERVICE_OK ? "no alarm" : "a host is unreachable");
	if (n > 0)
		put_plugin_text(v[0]);
	printf("|alarms=%zu warnings=%zu\n", severe, n - severe);
	for (size_t i = 1; i < n; i++) {
		put_plugin_text(v[i]);
		putchar('\n');
	}
	alarms_free(a);
	session_close(&s);
	return (int)state;
}

static int
print_metrics(struct session *s, const struct verb_call *call)
{
	struct alarms *a;
	struct buf text = BUF_INIT(METRICS_MAX);

	(void)call;
	a = verb_alarms_now(s);
	verb_read_inventory(s, (struct inventory_want){ .parts = WANT_POOLS });
	metrics_put(&text, s->model, a);
	verb_print(&text);
	alarms_free(a);
	return 0;
}

int
verb_metrics_run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, print_metrics);
}

static int
reject_plugin(void)
{
	puts("XENDECK UNKNOWN - invalid arguments");
	return SERVICE_UNKNOWN;
}

int
verb_alarms_cannot_start(int rc, int argc, char **argv)
{
	for (int i = 0; i < argc; i++)
		if (strcmp(argv[i], "--nagios") == 0)
			return reject_plugin();
	return rc;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	bool incidents = verb_call_flag(call, "--incidents");
	bool plugin = verb_call_flag(call, "--nagios");

	if (incidents && !plugin && call->options.n > 2)
		return verb_usage(call->verb, "--incidents takes no other option");
	if (!plugin)
		return session_verb(ctx, call, incidents ? print_incidents : body);
	if (call->options.n == 2)
		return run_plugin(ctx);
	verb_usage(call->verb, "--nagios takes no other argument");
	return reject_plugin();
}

const struct verb verb_alarms = {
	.name = "alarms",
	.verb = "list",
	.title = "List the alarms",
	.options = OPTIONS(OPTION_JSON, OPTION_FORMAT,
	    { "--incidents", .help = "print the incidents in full, with each VM" },
	    { "--nagios", .help = "print and exit like a monitoring plugin" }),
	.help = "list the current alarms",
	.details = "Exits with 6 if there is an alarm that is not silenced.",
	.examples = "alarms\n"
	    "alarms --nagios",
	.run = run,
	.subjects = FOR_CLUSTER,
	.key = "alarms",
};
