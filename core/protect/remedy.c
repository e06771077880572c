/* A remedy in words. */
#include "core/protect/remedy.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "core/base/format.h"
#include "core/base/mem.h"
#include "core/base/quote.h"
#include "core/base/utf8.h"
#include "core/base/words.h"
#include "core/model/bootentry.h"
#include "core/model/dryrun.h"
#include "core/model/lost.h"
#include "core/model/notice.h"
#include "core/model/room.h"
#include "core/protect/fallback.h"
#include "core/protect/phrase.h"
#include "core/protect/verdict_priv.h"

bool
remedy_is_step(enum remedy_id id)
{
	return remedy_infos[id].kind == REMEDY_IS_COMMAND ||
	    remedy_infos[id].kind == REMEDY_IS_MANUAL;
}

struct vm
remedy_named_vm(char copy[OBS_NAME_MAX + 1], uint32_t cluster, const char *name)
{
	snprintf(copy, OBS_NAME_MAX + 1, "%s", name != NULL ? name : "VM");
	return (struct vm){ .cluster = cluster, .name = copy };
}

/* Each word of the pattern stays one word, whatever its value holds. */
static void
put_words(struct buf *out, const char *pattern, const struct phrase *p)
{
	while (*pattern != '\0') {
		struct buf word = BUF_INIT(BUF_UNLIMITED);
		size_t len = strcspn(pattern, " ");

		phrase_put(&word, pattern, len, p);
		buf_puts(out, out->len > 0 ? " " : "");
		quote_argv(out,
		    (const char *const[]){ word.len > 0 ? word.p : "", NULL });
		buf_free(&word);
		pattern += len + (pattern[len] == ' ');
	}
}

/* Whether the command confirms that this host is off. A start takes a new
 * proof, which only the operator has for a host that was confirmed before. */
static bool
confirms(const struct remedy *r, const struct host *h, const struct model *m)
{
	if (remedy_infos[r->id].confirms_host)
		return h == r->host ||
		    (h->cluster == r->host->cluster &&
			remedy_needs_confirmation(m, h));
	return remedy_infos[r->id].confirms_down &&
	    h->cluster == r->vm->cluster &&
	    notice_is_down_as(m, h, NOTICE_CONFIRMED);
}

static bool
is_start(const struct remedy *r)
{
	return r->vm != NULL &&
	    (r->id == REMEDY_START || r->id == REMEDY_START_ALL ||
		r->id == REMEDY_START_CRASHED);
}

/* The host that a start must name, as the usual one cannot; or MODEL_NONE. */
static uint32_t
other_host(const struct remedy *r, const struct model *m, struct err *why)
{
	return is_start(r) ? fallback_host(m, r->vm, why) : MODEL_NONE;
}

/* Takes the VM's memory from what is left on the host, if that suffices.
 * MODEL_NONE is its own host. */
static bool
reserve(int64_t *taken_kb, const struct vm *vm, uint32_t host,
    const struct model *m)
{
	int64_t left_kb;

	if (host == MODEL_NONE)
		host = fallback_own_host(m, vm);
	if (host == MODEL_NONE ||
	    !room_left_kb(&left_kb, m, model_host(m, host)))
		return true;
	if (taken_kb[host] + fallback_memory_kb(m, vm) > left_kb)
		return false;
	taken_kb[host] += fallback_memory_kb(m, vm);
	return true;
}

/* Appends the other VMs that only need the same start, as far as they fit into
 * the line and the hosts. */
static void
put_other_stopped(struct buf *line, const struct vm *first, uint32_t host,
    const struct model *m)
{
	int64_t *taken_kb = x_calloc(model_nhosts(m), sizeof *taken_kb);

	reserve(taken_kb, first, host, m);
	FOR_EACH_VM (vm, m)
		if (line->len < REMEDY_TEXT / 3 && vm != first &&
		    vm->cluster == first->cluster && vm->ncopies == 0 &&
		    verdict_should_run(m, vm) &&
		    remedy_for_down(m, vm).id == REMEDY_START &&
		    fallback_host(m, vm, NULL) == host &&
		    reserve(taken_kb, vm, host, m))
			put_words(line, "%Q", &(struct phrase){ m, .vm = vm });
	x_free(taken_kb);
}

static bool
is_failover(const struct remedy *r)
{
	return r->id == REMEDY_FAILOVER || r->id == REMEDY_FAILOVER_BY_HAND;
}

/* Whether the remedy is a failover that would start this VM on old data. */
static bool
must_skip(const struct remedy *r, const struct vm *vm, const struct model *m)
{
	return is_failover(r) && vm_copy_on(vm, r->host->id) != NULL &&
	    lost_needs_backup(m, vm);
}

static const struct vm *
first_skipped(const struct remedy *r, const struct model *m)
{
	FOR_EACH_VM (vm, m)
		if (must_skip(r, vm, m))
			return vm;
	return NULL;
}

bool
remedy_skips_vms(const struct remedy *r, const struct model *m)
{
	return first_skipped(r, m) != NULL;
}

/* Appends those VMs, as far as they fit. The plan warns of any others. */
static void
put_skipped(struct buf *line, const struct remedy *r, const struct model *m)
{
	FOR_EACH_VM (vm, m)
		if (line->len < REMEDY_TEXT / 3 && must_skip(r, vm, m))
			put_words(line, "--without %Q",
			    &(struct phrase){ m, .vm = vm });
}

/* Half a command could do something else, so one that is too long is none. */
static const char *
line_of(char out[REMEDY_TEXT], const char *words, const struct remedy *r,
    const struct model *m)
{
	const struct remedy_info *info = &remedy_infos[r->id];
	const struct phrase p = { m, r->vm, r->host, .item = r->item };
	const uint32_t other = other_host(r, m, NULL);
	struct buf line = BUF_INIT(REMEDY_TEXT / 2);

	put_words(&line, words, &p);
	if (info->names_cluster && model_conf(m)->nclusters > 1)
		put_words(&line, "--cluster %C", &p);
	if (r->id == REMEDY_START_ALL)
		put_other_stopped(&line, r->vm, other, m);
	if (other != MODEL_NONE)
		put_words(&line, "--on %H",
		    &(struct phrase){ m, .host = model_host(m, other) });
	if (is_failover(r))
		put_skipped(&line, r, m);
	FOR_EACH_HOST (h, m)
		if (confirms(r, h, m))
			put_words(&line, "--confirm-down %H",
			    &(struct phrase){ m, .host = h });
	snprintf(out, REMEDY_TEXT, "%s",
	    line.len > 0 && !line.overflowed ? line.p : "");
	buf_free(&line);
	return out;
}

const char *
remedy_command(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m)
{
	return line_of(out, remedy_infos[r->id].words, r, m);
}

const char *
remedy_form(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m)
{
	const struct remedy_info *info = &remedy_infos[r->id];

	return line_of(out, info->form != NULL ? info->form : info->words, r,
	    m);
}

/* Whether a remedy for many VMs starts this one from its replica. */
static bool
promotes(const struct remedy *r, const struct vm *vm, const struct model *m)
{
	if (r->id == REMEDY_ALL_LEAVE_POOL)
		return remedy_leaves_pool(m, vm, verdict_failed_pool(m, r->vm),
		    r->host->id);
	return r->vm == NULL && vm_copy_on(vm, r->host->id) != NULL;
}

static bool
leads_to_backup(const struct remedy *r)
{
	return r->id == REMEDY_CHOOSE_TO_RESTORE ||
	    r->id == REMEDY_KILL_TO_RESTORE;
}

/* Appends the commands that remain to be run for the VM's newer backup. */
static void
put_rest(struct buf *out, const struct remedy *r, const struct vm *vm,
    const struct model *m)
{
	buf_puts(out,
	    leads_to_backup(r) || lost_rejection(m, vm).cause != NULL ?
		", so afterwards run: " :
		"; to use it, afterwards run: ");
	if (r->id == REMEDY_KILL_TO_RESTORE)
		lost_put_way_to_backup(out, m, vm);
	else
		lost_put_restore(out, m, vm);
}

/* Appends the ages of the VM's copies, and the way to a backup that is newer.
 * Of many VMs, it names the first with such a backup. */
static void
put_copies(struct buf *out, const struct remedy *r, const struct model *m)
{
	const struct vm *first = r->vm, *skipped = first_skipped(r, m);
	size_t n = 0;

	FOR_EACH_VM (vm, m)
		if (promotes(r, vm, m) && lost_has_newer_backup(m, vm) &&
		    n++ == 0)
			first = vm;
	if (skipped != NULL)
		first = skipped;
	if (first == NULL ||
	    (lost_replica(m, first) == NULL &&
		lost_backup_ms(m, first) == INT64_MAX))
		return;
	buf_puts(out, out->len > 0 ? ". " : "");
	lost_put_ages(out, m, first, lost_replica(m, first));
	if (skipped != NULL)
		buf_puts(out,
		    ". Skip each such VM, and the failover prints how to "
		    "restore it");
	else if (r->id != REMEDY_RESTORE && lost_has_newer_backup(m, first))
		put_rest(out, r, first, m);
	if (n > 1 && skipped == NULL)
		buf_printf(out, ". The plan shows %zu such VMs", n);
}

/* Pacemaker has not fenced the host, so the failover's fence may fail too. */
static void
put_fallback(struct buf *out, const struct host *h, const struct model *m)
{
	const struct remedy r = { REMEDY_FAILOVER_BY_HAND, .host = h };
	char caution[REMEDY_TEXT], command[REMEDY_TEXT];

	remedy_caution(caution, &r, m);
	caution[0] = (char)tolower((unsigned char)caution[0]);
	buf_printf(out,
	    "That cuts its power. If the fence fails, %s, and then run: "
	    "xendeck %s",
	    caution, remedy_command(command, &r, m));
}

/* The command asks for that risk; here is why, and how to avoid it. */
static void
put_boot_hazard(struct buf *out, const struct remedy *r, const struct model *m)
{
	char text[NOTICE_TEXT];

	if ((is_failover(r) || r->id == REMEDY_REPAIR_HOST) &&
	    r->host->health != HOST_LIVE &&
	    bootentry_warning(text, sizeof text, m, r->host->id,
		is_failover(r)))
		buf_printf(out, "%s%.*s", out->len > 0 ? ". " : "",
		    (int)strlen(text) - 1, text);
}

/* A brief note has only what the remedy needs. */
static const char *
note_of(char out[REMEDY_TEXT], const struct remedy *r, bool is_brief,
    const struct model *m)
{
	const char *note = remedy_infos[r->id].note;
	const struct phrase p = { m, r->vm, r->host, .item = r->item };
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct err why;

	if (!is_brief && other_host(r, m, &why) != MODEL_NONE)
		buf_printf(&text, "%s. The start elsewhere loses nothing%s",
		    why.msg, note != NULL ? ". " : "");
	buf_puts(&text,
	    phrase_text(out, REMEDY_TEXT, note != NULL ? note : "", &p));
	if (r->id == REMEDY_FAILOVER && remedy_needs_confirmation(m, r->host))
		put_fallback(&text, r->host, m);
	if (remedy_infos[r->id].revives && !is_brief) {
		put_copies(&text, r, m);
	} else if (leads_to_backup(r)) {
		buf_puts(&text,
		    lost_rejection(m, r->vm).cause != NULL ?
			"Its replica has the rejected data" :
			"Its backup is newer");
		put_rest(&text, r, r->vm, m);
	}
	if (!is_brief || r->id == REMEDY_REPAIR_HOST)
		put_boot_hazard(&text, r, m);
	utf8_clean(out, REMEDY_TEXT, text.p, text.len);
	buf_free(&text);
	return out;
}

const char *
remedy_note(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m)
{
	return note_of(out, r, false, m);
}

const char *
remedy_caution(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m)
{
	struct buf names = BUF_INIT(REMEDY_TEXT / 2);
	size_t n = 0, named = 0;

	FOR_EACH_HOST (h, m)
		n += confirms(r, h, m);
	FOR_EACH_HOST (h, m)
		if (confirms(r, h, m))
			buf_printf(&names, "%s%s", words_between(named++, n),
			    h->name);
	out[0] = '\0';
	if (names.len > 0)
		snprintf(out, REMEDY_TEXT, "Make sure that %s %s off", names.p,
		    n == 1 ? "is" : "are");
	buf_free(&names);
	return out;
}

static bool
lacks_memory(const struct vm *vm, const struct model *m)
{
	uint32_t host = fallback_own_host(m, vm);
	int64_t left_kb;

	return host != MODEL_NONE &&
	    room_left_kb(&left_kb, m, model_host(m, host)) &&
	    left_kb < fallback_memory_kb(m, vm);
}

/* What a person must do before the planner takes the command. Most other
 * refusals end with their own cure. */
static const char *
task_for(const struct remedy *r, const struct err *why, const struct model *m)
{
	if (why->kind == ERR_UNREACHABLE)
		return "Bring the unreachable host back";
	if (is_start(r) && lacks_memory(r->vm, m))
		return "Stop or shrink other VMs, or add memory";
	return "Correct this first";
}

/* Whether the command only names the price of a shutdown, and then takes the
 * option that accepts it. */
static bool
only_asks(const char *line, const struct remedy *r, const struct model *m)
{
	char accepting[2 * REMEDY_TEXT];
	struct err ignored;

	if (r->id != REMEDY_SCHEDULE && r->id != REMEDY_ADD_REPLICA)
		return false;
	snprintf(accepting, sizeof accepting, "%s %s", line,
	    r->id == REMEDY_SCHEDULE ? "--mode stop" : "--move");
	return dryrun_check(m, accepting, &ignored) == 0;
}

static const char *
obstacle_of(char out[REMEDY_TEXT], const char *line, const struct remedy *r,
    const struct model *m)
{
	const char *confirmation = strstr(line, " --confirm-down");
	size_t len =
	    confirmation != NULL ? (size_t)(confirmation - line) : strlen(line);
	struct err why;

	out[0] = '\0';
	if (len > 0 && dryrun_check(m, line, &why) != 0 &&
	    !only_asks(line, r, m))
		snprintf(out, REMEDY_TEXT, "%s: %.*s. Then run: xendeck %.*s",
		    task_for(r, &why, m), (int)strcspn(why.msg, "\n"), why.msg,
		    (int)len, line);
	return out;
}

/* A command that follows a person's task may be refused until that is done. */
const char *
remedy_obstacle(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m)
{
	const struct remedy_info *info = &remedy_infos[r->id];
	char line[REMEDY_TEXT] = "";

	if (info->kind == REMEDY_IS_COMMAND || info->confirms_host)
		remedy_command(line, r, m);
	return obstacle_of(out, line, r, m);
}

const char *
remedy_row_obstacle(char out[REMEDY_TEXT], const struct remedy *r,
    struct remedy_checks *done, const struct model *m)
{
	enum { AT_LEAST = 3, CHECKS_TIMES_VMS = 10000 };
	size_t n = done->count[r->id]++;

	out[0] = '\0';
	if (remedy_infos[r->id].plans_quickly || n < AT_LEAST ||
	    n * model_nvms(m) < CHECKS_TIMES_VMS)
		remedy_obstacle(out, r, m);
	return out;
}

/* lead: what precedes a command that has no task before it. */
static const char *
compose(char out[REMEDY_TEXT], const struct remedy *r, const char *lead,
    const char *prompt, bool is_brief, const struct model *m)
{
	bool is_manual = remedy_infos[r->id].kind == REMEDY_IS_MANUAL;
	char command[REMEDY_TEXT], note[REMEDY_TEXT], caution[REMEDY_TEXT];
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (remedy_command(command, r, m)[0] == '\0')
		return remedy_note(out, r, m);
	if (note_of(note, r, is_brief, m)[0] != '\0' && is_manual)
		buf_printf(&text, "%.300s. ", note);
	if (remedy_caution(caution, r, m)[0] != '\0')
		buf_printf(&text, "%.250s. ", caution);
	buf_printf(&text, "%s%s%s", text.len > 0 ? "Run " : lead, prompt,
	    command);
	if (note[0] != '\0' && !is_manual)
		buf_printf(&text, " (%s)", note);
	snprintf(out, REMEDY_TEXT, "%s", text.p);
	buf_free(&text);
	return out;
}

const char *
remedy_text(char out[REMEDY_TEXT], const struct remedy *r, const char *prompt,
    const struct model *m)
{
	if (remedy_obstacle(out, r, m)[0] != '\0')
		return out;
	return compose(out, r, "", prompt, false, m);
}

const char *
remedy_sentence(char out[REMEDY_TEXT], const struct remedy *r,
    const char *prompt, const struct model *m)
{
	return compose(out, r, "Run ", prompt, false, m);
}

const char *
remedy_clause(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m)
{
	const struct remedy_info *info = &remedy_infos[r->id];
	bool begins_with_name = info->kind == REMEDY_IS_MANUAL &&
	    info->note != NULL && info->note[0] == '%';

	compose(out, r, "Run ", "xendeck ", true, m);
	if (!begins_with_name)
		out[0] = (char)tolower((unsigned char)out[0]);
	return out;
}

/* A long cause loses its end, so that the command keeps its own. */
int
remedy_refuse(struct err *err, struct remedy r, const struct model *m,
    const char *fmt, ...)
{
	char cause[sizeof err->msg], way[REMEDY_TEXT];
	size_t len;

	if (err == NULL)
		return -1;
	FORMAT_ARGS(cause, fmt);
	len = strlen(remedy_clause(way, &r, m));
	if (len == 0 || len > sizeof cause * 3 / 4)
		return err_set(err, ERR_REFUSED, "%s see xendeck status",
		    cause);
	return err_set(err, ERR_REFUSED, "%.*s %s",
	    (int)(sizeof cause - len - 2), cause, way);
}

const char *
remedy_kind_name(const struct remedy *r)
{
	return remedy_kinds[remedy_infos[r->id].kind];
}
