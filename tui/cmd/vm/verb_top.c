/* top: what runs, as plain text in blocks, for pipes and logs. One header and
 * one line per domain; as many columns as ever, split at blanks, plain figures
 * without units, the name last since it alone may have blanks. */
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/model/uptime.h"
#include "core/model/slow.h"
#include "tui/console/command_view.h"
#include "tui/session/measuring.h"
#include "tui/session/session.h"
#include "tui/cli/verb.h"

struct args {
	int count; /* 0: until it is ended */
	int64_t delay_ms;
	enum listing_format format;
	char text[QUERY_TEXT_MAX + 1];
	struct query *query;
};

/* --- One block ------------------------------------------------------------- */

struct line {
	const struct vm *vm;
	const struct vm_copy *copy;
};

/* The busiest first, then in an order that stays. */
static int
compare(const void *p, const void *q)
{
	const struct line *a = p, *b = q;
	int c;

	if (a->copy->cpu_pm != b->copy->cpu_pm)
		return a->copy->cpu_pm > b->copy->cpu_pm ? -1 : 1;
	c = strcmp(a->vm->name, b->vm->name);
	if (c == 0)
		c = uuid_cmp(&a->vm->uuid, &b->vm->uuid);
	if (c == 0)
		c = (a->copy->host > b->copy->host) -
		    (a->copy->host < b->copy->host);
	return c != 0 ? c : (a->copy->domid > b->copy->domid) -
	    (a->copy->domid < b->copy->domid);
}

static struct line *
collect(const struct session *s, const struct args *a, size_t *n)
{
	struct line *v = NULL;
	size_t cap = 0;

	*n = 0;
	FOR_EACH_VM (vm, s->model) {
		for (size_t k = 0; k < vm->ncopies; k++) {
			struct query_facts f;

			query_facts_vm(&f, s->model, vm, vm->copies[k].host,
			    &vm->copies[k]);
			if (!query_match(a->query, &f))
				continue;
			v = x_grow(v, *n, &cap, sizeof *v);
			v[(*n)++] = (struct line){ vm, &vm->copies[k] };
		}
	}
	if (*n > 1)
		qsort(v, *n, sizeof *v, compare);
	return v;
}

static const char *
state_text(const struct session *s, const struct line *l)
{
	static const char *const old[] = {
		[VM_RUNNING] = "running?", [VM_PAUSED] = "paused?",
		[VM_SHUTDOWN] = "shutdown?", [VM_CRASHED] = "crashed?",
		[VM_DYING] = "dying?", [VM_MIGRATING] = "migrating?",
		[VM_GONE] = "gone?", [VM_DORMANT] = "dormant?",
	};

	if (l->vm->conflict == CONFLICT_UUID)
		return "twice";
	if (l->vm->conflict == CONFLICT_MAYBE)
		return "twice?";
	return model_host(s->model, l->copy->host)->health == HOST_LIVE ?
	    vm_state_name(l->vm->state) : old[l->vm->state];
}

/* A blank, and the figure or "-" when it is not known. */
static void
put_number(int width, int64_t v)
{
	if (v < 0)
		printf(" %*s", width, "-");
	else
		printf(" %*" PRId64, width, v);
}

static void
put_line(const struct session *s, const char *when, const struct line *l)
{
	const struct vm_copy *c = l->copy;
	const struct host *h = model_host(s->model, c->host);
	char uuid[UUID_STR], cpu[24] = "-";

	uuid_format(uuid, &l->vm->uuid);
	if (c->cpu_pm >= 0)
		snprintf(cpu, sizeof cpu, "%d.%d", c->cpu_pm / 10,
		    c->cpu_pm % 10);
	printf("%s %-12s %5u %-10s %7s", when, h->name, c->domid,
	    state_text(s, l), cpu);
	put_number(9, c->mem_kb);
	put_number(5, c->vcpus);
	put_number(10, c->net_rx);
	put_number(10, c->net_tx);
	put_number(10, c->disk_rd);
	put_number(10, c->disk_wr);
	put_number(9, uptime_of_guest_s(s->model, l->vm, c,
	    model_now(s->model)));
	printf(" %s %s\n", uuid, l->vm->name);
}

/* Those of a migration's other domain are unknown. */
static void
add_waits(struct listing *t, const struct model *m, const struct line *l)
{
	const bool is_main = l->copy == vm_main(l->vm);
	const struct load_vm *load = is_main ? load_of_vm(m, l->vm) : NULL;

	listing_integer(t, load != NULL ? load->io.iops : -1);
	listing_integer(t, load != NULL ? load->io.latency_us : -1);
	listing_integer(t, load != NULL ? load->wait_pm : -1);
	listing_text(t, slow_kind_name(is_main ? slow_of(m, l->vm).kind :
	    SLOW_UNKNOWN));
}

static void
add_row(struct listing *t, const struct session *s, const char *when,
    const struct line *l)
{
	const struct vm_copy *c = l->copy;
	const int64_t figures[] = { c->domid, c->cpu_pm, c->mem_kb, c->vcpus,
		c->net_rx, c->net_tx, c->disk_rd, c->disk_wr,
		uptime_of_guest_s(s->model, l->vm, c, model_now(s->model)) };
	char uuid[UUID_STR];

	uuid_format(uuid, &l->vm->uuid);
	listing_row(t);
	listing_text(t, when);
	listing_text(t, l->vm->name);
	listing_text(t, uuid);
	listing_text(t, model_host(s->model, c->host)->name);
	listing_text(t, state_text(s, l));
	for (size_t i = 0; i < sizeof figures / sizeof figures[0]; i++)
		listing_integer(t, figures[i]);
	add_waits(t, s->model, l);
}

static void
put_rows(const struct session *s, const struct args *a, const char *when,
    bool first)
{
	static const char *const columns[] = { "time", "name", "uuid", "host",
		"state", "domid", "cpu_permille", "memory_kb", "vcpus",
		"net_received", "net_sent", "disk_read", "disk_written",
		"uptime_s", "iops", "latency_us", "steal_permille", "cause",
		NULL };
	struct listing t = { .columns = columns };
	size_t n;
	struct line *v = collect(s, a, &n);

	for (size_t i = 0; i < n; i++)
		if (a->format == FORMAT_TEXT)
			put_line(s, when, &v[i]);
		else
			add_row(&t, s, when, &v[i]);
	if (a->format != FORMAT_TEXT)
		listing_print(&t, a->format, first);
	listing_free(&t);
	x_free(v);
}

static void
put_block(const struct session *s, const struct args *a, bool first)
{
	time_t t = (time_t)(loop_wall_ms() / 1000);
	char when[32] = "-";
	struct tm tm;

	if (gmtime_r(&t, &tm) != NULL)
		strftime(when, sizeof when, "%Y-%m-%dT%H:%M:%SZ", &tm);
	if (a->format == FORMAT_TEXT)
		printf("%s%-20s %-12s %5s %-10s %7s %9s %5s %10s %10s %10s %10s "
		    "%9s %-36s %s\n", first ? "" : "\n", "TIME", "HOST", "ID",
		    "STATE", "CPU%", "MEM_KIB", "VCPUS", "RX_B/S", "TX_B/S",
		    "READ_B/S", "WRITE_B/S", "UP_S", "UUID", "NAME");
	put_rows(s, a, when, first);
}

/* --- The verb ---------------------------------------------------------------- */

static int
run_blocks(struct session *s, const struct args *a)
{
	struct mono next;
	size_t missing = 0;

	setvbuf(stdout, NULL, _IOLBF, 0);
	session_gather(s, 0);
	session_complain(s);
	if (query_asks_load(a->query))
		measuring_await(s, MODEL_NONE);
	next = loop_now();
	for (long i = 0; a->count == 0 || i < a->count; i++) {
		put_block(s, a, i == 0);
		if (fflush(stdout) != 0 || ferror(stdout) || i + 1 == a->count)
			break;
		next = mono_add_ms(next, a->delay_ms);
		if (mono_reached(next, loop_now()))
			next = mono_add_ms(loop_now(), a->delay_ms);
		while (mono_before(loop_now(), next))
			session_turn(s, next);
	}
	for (uint32_t i = 0; i < s->conf.nhosts; i++)
		missing += model_host(s->model, i)->health != HOST_LIVE;
	return missing > 0 ? ERR_UNREACHABLE : ERR_NONE;
}

static int
parse_args(struct args *a, const struct verb_call *call)
{
	const char *delay = verb_call_option(call, "-d");
	struct err err = { 0 };
	char *end;
	double s = strtod(delay != NULL ? delay : "2", &end);

	*a = (struct args){ .format = call->format };
	if (verb_call_number(&a->count, call, "-n", INT_MAX, &err) != 0)
		return verb_usage(call->verb, "%s", err.msg);
	if (*end != '\0' || !(s >= 0.2) || s > 86400)
		return verb_usage(call->verb, "-d needs a number of seconds from "
		    "0.2, not '%.40s'", delay);
	a->delay_ms = (int64_t)(s * 1000);
	return verb_query_words(a->text, call, 0);
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct session s;
	struct conf conf;
	struct args a;
	int rc = parse_args(&a, call);

	if (rc != 0)
		return rc;
	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc == 0)
		rc = verb_query(call->verb, a.text, &conf, &a.query);
	if (rc != 0) {
		query_free(a.query);
		conf_free(&conf);
		return rc;
	}
	/* No block without new figures. */
	if (conf.refresh_ms > a.delay_ms)
		conf.refresh_ms = (int)a.delay_ms;
	verb_open(ctx, &s, &conf);
	rc = run_blocks(&s, &a);
	session_close(&s);
	query_free(a.query);
	return rc;
}

const struct verb verb_top = {
	.name = "top",
	.title = "Watch the VMs' load",
	.operands = { { "FILTER", .type = IS_REPEATED | IS_OPTIONAL } },
	.options = OPTIONS({ "-n", "COUNT", .help = "stop after so many blocks" },
	    { "-d", "SECONDS", .help = "the time between blocks (2)" }, OPTION_JSON,
	    OPTION_FORMAT),
	.help = "print VM metrics repeatedly, for pipes and logs",
	.details = "JSON and CSV also have what each VM waits for. "
	    "With --since, it ranks the VMs by their past load: see busiest.",
	.callings = "htop, xentop, processes",
	.examples = "top -n 3 -d 5 'web*'",
	.run = run,
	.open = command_top,
};
