/* Every change compares the record's text on the host first. So of two jobs
 * with different journals only one succeeds. */
#include "backends/replica/record.h"

#include <inttypes.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "backends/os/scan.h"
#include "backends/pool/hostcall.h"
#include "backends/replica/replica.h"
#include "backends/repository/repository.h"
#include "core/base/hash.h"
#include "core/pools/generation.h"
#include "core/xen/defread.h"
#include "core/xen/needs.h"

static const char absent[] = "-"; /* as the text */

static struct uuid
uuid_of(struct taskrun *t)
{
	struct uuid uuid;

	if (uuid_parse(&uuid, t->args.copy.uuid) != 0)
		uuid = (struct uuid){ { 0 } };
	return uuid;
}

/* The hash keeps long names apart. */
static const char *
file_of(struct taskrun *t, const char *vm, const struct uuid *uuid)
{
	char text[UUID_STR];

	uuid_format(text, uuid);
	if (!uuid_is_nil(uuid))
		return arena_strdup(&t->mem, text);
	return taskrun_text(t, "name.%.100s.%016" PRIx64,
	    repository_encode(t, vm), hash_more(HASH_START, vm, strlen(vm)));
}

static int
parse(struct record *x, const char *answer, struct err *err)
{
	size_t n = strcspn(answer, "\n");
	const char *text;

	if (strcmp(answer, "absent") == 0)
		return 0;
	if (answer[n] == '\0')
		return err_set(err, ERR_FAILED,
		    "%s did not report its record of %s", x->host, x->r.vm);
	x->found = true;
	x->file = arena_strndup(&x->t->mem, answer, n);
	x->text = text = taskrun_text(x->t, "%s\n", answer + n + 1);
	if (copyrecord_read(&x->r, &x->t->mem, &text) > 0)
		return 0;
	return err_set(err, ERR_FAILED,
	    "the record %.120s in /var/lib/xendeck-copies on %s is damaged, or "
	    "needs a newer xendeck",
	    x->file, x->host);
}

/* A definition may have got its UUID since the record was made. */
static struct hostcall
call_for(struct record *out, struct taskrun *t, const char *host)
{
	const char *vm = t->args.about;
	const struct uuid uuid = uuid_of(t);
	const char **words = arena_array(&t->mem, 4, sizeof *words);

	*out = (struct record){ .t = t,
		.host = host,
		.file = file_of(t, vm, &uuid),
		.text = absent };
	copyrecord_init(&out->r, vm, &uuid);
	words[0] = "record_get";
	words[1] = out->file;
	words[2] = file_of(t, vm, &(struct uuid){ { 0 } });
	return (struct hostcall){
		.host = host, .words = words, .how = HOSTCALL_INSIST
	};
}

int
record_read(struct record *out, struct taskrun *t, const char *host,
    struct err *err)
{
	struct hostcall call = call_for(out, t, host);

	return hostcall_all(t, &call, 1, err) != 0 ?
	    -1 :
	    parse(out, call.answer, err);
}

int
record_read_both(struct record *here, struct record *there, struct taskrun *t,
    const char *source, const char *target, struct err *err)
{
	struct hostcall calls[] = { call_for(here, t, source),
		call_for(there, t, target) };

	if (hostcall_all(t, calls, 2, err) != 0 ||
	    parse(here, calls[0].answer, err) != 0)
		return -1;
	return parse(there, calls[1].answer, err);
}

int
record_change(struct record *x, const char *const *words, const char *expected,
    struct err *err)
{
	const char *answer =
	    hostcall_with(x->t, x->host, words, HOSTCALL_INSIST, err);

	if (answer == NULL)
		return -1;
	if (strcmp(answer, expected) != 0)
		return err_set(err, ERR_FAILED,
		    "%s did not change its record of %s", x->host, x->r.vm);
	return 0;
}

static void
add_need(void *record, const char *line)
{
	struct record *x = record;

	copyrecord_add(&x->r.needs, &x->t->mem, arena_strdup(&x->t->mem, line));
}

/* The host has read its clock at some time during the call. */
int
record_read_clock(int64_t *ahead_ms, const struct record *x, struct err *err)
{
	int64_t before_s = clock_wall_s(), theirs_s, after_s;
	const char *answer = hostcall_with(x->t, x->host,
	    TOOL_ARGV("record_clock"), HOSTCALL_INSIST, err);

	if (answer == NULL)
		return -1;
	if (!scan_number(answer, strlen(answer), &theirs_s) || theirs_s <= 0 ||
	    theirs_s > OBS_TIME_MAX_S)
		return err_set(err, ERR_FAILED, "%s did not report its time",
		    x->host);
	after_s = clock_wall_s();
	*ahead_ms = theirs_s < before_s || theirs_s > after_s + 1 ?
	    (theirs_s - after_s) * 1000 :
	    0;
	return 0;
}

void
record_date(struct record *x, int64_t ms, int64_t ahead_ms)
{
	char machine[sizeof x->t->conf->machine] = "";

	gethostname(machine, sizeof machine - 1);
	x->r.clock = arena_strdup(&x->t->mem, machine);
	x->r.ms = ms;
	x->r.host_ms = ms + ahead_ms;
}

/* What a start from a complete replica needs on its host. */
static void
list_needs(struct record *x)
{
	struct copyrecord *r = &x->r;
	struct arena *mem = &x->t->mem;
	struct def d;

	r->needs.n = 0;
	if (r->role != COPYRECORD_REPLICA || r->mark[0] == '\0')
		return;
	for (size_t i = 0; i < r->disks.n; i++)
		copyrecord_add(&r->needs, mem, replica_path(x, r->disks.v[i]));
	def_read(&d, mem, r->def_text, strlen(r->def_text));
	needs_each_line(&d, add_need, x);
}

int
record_format(struct record *x, struct err *err)
{
	struct buf text;
	int rc = 0;

	list_needs(x);
	buf_init(&text, COPYRECORD_MAX);
	if (copyrecord_write(&text, &x->r) != 0)
		rc = err_set(err, ERR_FAILED, "the record of %s is too long",
		    x->r.vm);
	if (rc == 0) {
		x->found = true;
		x->file = file_of(x->t, x->r.vm, &x->r.uuid);
		x->text = arena_strdup(&x->t->mem, text.p);
	}
	buf_free(&text);
	return rc;
}

int
record_write(struct record *x, struct err *err)
{
	struct record next = *x;

	if (record_format(&next, err) != 0)
		return -1;
	if (strcmp(next.text, x->text) != 0 &&
	    record_change(x,
		TOOL_ARGV("record_put", x->file, x->text, next.file, next.text),
		"written", err) != 0)
		return -1;
	*x = next;
	return 0;
}

int
record_remove(struct record *x, struct err *err)
{
	if (x->found &&
	    record_change(x, TOOL_ARGV("record_remove", x->file, x->text),
		"removed", err) != 0)
		return -1;
	x->found = false;
	x->text = absent;
	return 0;
}

void
record_identify(struct record *x)
{
	x->r.vm = x->t->args.about;
	x->r.uuid = uuid_of(x->t);
}

void
record_take_peers(struct record *x, const struct copyrecord *from,
    const char *boot_id)
{
	generation_take_peers(&x->r, &x->t->mem, x->host, from, boot_id);
}

static uint32_t
draw_token(void)
{
	uint32_t token = (uint32_t)tool_now_ms();

	while (getrandom(&token, sizeof token, 0) < 0 &&
	    tool_check_cancel(NULL) == 0)
		token++;
	return token;
}

void
record_raise(struct record *x)
{
	record_identify(x);
	generation_raise(&x->r, &x->t->mem, x->host, &x->t->args, draw_token());
}
