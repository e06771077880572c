/* Backups in the simulator's store. Each VM's are in the order of their IDs. */
#include "backends/sim/simbackup.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "backends/sim/simpool.h"
#include "core/base/mem.h"
#include "core/base/utc.h"
#include "core/config/confstore.h"
#include "core/pools/marks.h"
#include "core/storage/backup_period.h"

/* Lines of a simulated manifest, which the inventory skips. */
#define CHANGED "\tsim_changed\t"
#define SURGE   "\tsim_surge\n"
#define RECORD  "\tsim_record\t"

enum { TIME_TEXT = 32 };

static void
extend(struct simworld *w, struct simstored *s, const char *lines)
{
	char *text = x_asprintf("%s%s", s->text, lines);

	s->text = simworld_text(w, text);
	x_free(text);
}

void
simbackup_open(struct simworld *w, const char *draft, const struct def *def)
{
	struct buf lines;

	buf_init(&lines, (size_t)8 * DEFS_FILE_MAX);
	buf_puts(&lines, "\tformat\t1\n");
	for (const char *s = def != NULL ? def->text : ""; *s != '\0';
	     s += strspn(s, "\n")) {
		buf_printf(&lines, "\tdef\t%.*s\n", (int)strcspn(s, "\n"), s);
		s += strcspn(s, "\n");
	}
	simstore_add(w, STORED_DRAFT, 0, draft, lines.p);
	buf_free(&lines);
}

/* The demo has no data, so one snapshot stands for that of each last backup. */
static void
keep_base(struct simworld *w, uint32_t host, const char *path)
{
	char base[DISK_PATH_MAX];

	pool_aside_path(base, path, MARKS_BACKUP, "00000001");
	if (simpool_kind(simpool_of(&w->hosts[host], path))->keeps_marks &&
	    simstore_volume(w, host, base) == NULL)
		simstore_snapshot(w, host, path, base);
}

bool
simbackup_add_disk(struct simworld *w, const char *draft, uint32_t host,
    const char *kind, const char *vdev, const char *path)
{
	struct simstored *s = simstore_find(w, STORED_DRAFT, 0, draft);
	const struct simstored *volume = simstore_volume(w, host, path);
	char *line;

	if (s == NULL || volume == NULL)
		return false;
	line = x_asprintf("\t%s\t%s\t%" PRId64 "\t%s\n", kind, vdev,
	    volume->kb * 1024, path);
	extend(w, s, line);
	s->kb += strcmp(kind, "disk") == 0 ? volume->kb : 0;
	x_free(line);
	if (strcmp(kind, "disk") != 0)
		return true;
	line = x_asprintf("\tsum\t%s\t0 %" PRId64 "\t0\n", vdev,
	    volume->kb * 1024);
	extend(w, s, line);
	x_free(line);
	keep_base(w, host, path);
	return true;
}

bool
simbackup_is(const struct simstored *s, struct simbackup_key k)
{
	return s->kind == STORED_BACKUP && s->where == k.cluster &&
	    (k.vm == NULL || strcmp(s->vm, k.vm) == 0) &&
	    (k.store == NULL || strcmp(s->store, k.store) == 0) &&
	    (*k.id == '\0' || strcmp(k.id, s->name) == 0 ||
		backup_period_has(k.id, s->name));
}

static const struct simstored *
newest(const struct simworld *w, struct simbackup_key k)
{
	for (size_t i = w->nstored; i-- > 0;)
		if (simbackup_is(&w->stored[i], k))
			return &w->stored[i];
	return NULL;
}

static struct tm
utc(int64_t wall_ms)
{
	time_t t = (time_t)(wall_ms / 1000);
	struct tm tm = { 0 };

	gmtime_r(&t, &tm);
	return tm;
}

struct simstored *
simbackup_commit(struct simworld *w, const char *draft, struct simbackup_key k,
    int64_t wall_ms)
{
	struct simstored *s = simstore_find(w, STORED_DRAFT, 0, draft);
	char id[TIME_TEXT];

	if (s == NULL)
		return NULL;
	for (s->made_ms = wall_ms;; s->made_ms += 1000) {
		k.id = utc_stamp(id, s->made_ms);
		if (newest(w, k) == NULL)
			break;
	}
	s->kind = STORED_BACKUP;
	s->where = k.cluster;
	s->store = k.store;
	s->name = simworld_text(w, id);
	s->vm = simworld_text(w, k.vm);
	s->consistency = "crash";
	return s;
}

void
simbackup_set_change(struct simworld *w, struct simstored *s, int64_t kb,
    bool is_surge)
{
	char *lines =
	    x_asprintf(CHANGED "%" PRId64 "\n%s", kb, is_surge ? SURGE : "");

	extend(w, s, lines);
	x_free(lines);
}

const char *
simbackup_passed(struct simworld *w, int64_t wall_ms)
{
	struct tm tm = utc(wall_ms);
	char text[TIME_TEXT];

	strftime(text, sizeof text, "ok %Y-%m-%d", &tm);
	return simworld_text(w, text);
}

static struct surge_point
point_of(const struct simstored *s)
{
	const char *line = strstr(s->text, "\n" RECORD);
	struct surge_point p = { s->made_ms / 1000,
		.is_kept = s->note != NULL };

	if (line != NULL)
		surge_read(&p.r, line + strlen("\n" RECORD));
	return p;
}

/* A blank ends the record. */
void
simbackup_promise(struct simworld *w, struct simstored *s,
    const struct surge_record *r)
{
	struct buf line = BUF_INIT(BUF_UNLIMITED);

	buf_puts(&line, RECORD);
	surge_put(&line, r);
	buf_puts(&line, " \n");
	extend(w, s, line.p);
	buf_free(&line);
}

size_t
simbackup_prune(struct simworld *w, struct simbackup_key k,
    const struct retention *r)
{
	struct surge_point *v = x_calloc(w->nstored + 1, sizeof *v);
	enum retention_worth *worth = x_calloc(w->nstored + 1, sizeof *worth);
	size_t n = 0, removed = 0;

	for (size_t i = 0; i < w->nstored; i++)
		if (simbackup_is(&w->stored[i], k))
			v[n++] = point_of(&w->stored[i]);
	retention_judge(worth, v, n, r);
	n = 0;
	for (size_t i = 0; i < w->nstored; i++)
		if (simbackup_is(&w->stored[i], k) &&
		    worth[n++] == RETENTION_EXPIRED) {
			w->stored[i].kind = STORED_GONE;
			removed++;
		}
	x_free(v);
	x_free(worth);
	return removed;
}

static int
by_vm(const void *x, const void *y)
{
	const struct simstored *a = x, *b = y;
	int order = strcmp(a->vm, b->vm);

	if (order == 0)
		order = strcmp(a->name, b->name);
	return order != 0 ? order : strcmp(a->store, b->store);
}

static void
put_later_fields(struct buf *out, const struct simstored *s)
{
	const char *line = strstr(s->text, "\n" CHANGED);
	const char *changed = line != NULL ? line + strlen("\n" CHANGED) : "";

	buf_printf(out, "\t%s\t%s%s%s\t%s\t%s\t%.*s\n", s->store,
	    strstr(s->text, "\n\tomitted\t") != NULL ? "partial " : "",
	    strstr(s->text, "\n" SURGE) != NULL ? "surge " : "",
	    s->note != NULL ? "kept" : "", s->note != NULL ? s->note : "",
	    s->verdict, (int)strcspn(changed, "\n"), changed);
}

void
simbackup_list(struct buf *out, const struct simworld *w,
    struct simbackup_key k)
{
	const char *name = w->conf->clusters[k.cluster].name;
	struct simstored *v = x_calloc(w->nstored, sizeof *v);
	const struct simstored *chosen = NULL;
	size_t n = 0;

	for (size_t i = 0; i < w->nstored; i++)
		if (simbackup_is(&w->stored[i],
			(struct simbackup_key){ k.cluster, NULL, k.store, "" }))
			v[n++] = w->stored[i];
	qsort(v, n, sizeof *v, by_vm);
	for (const struct simstored *s = v; s < v + n; s++) {
		buf_printf(out,
		    "\tbackup\t%s\t%s\t%s\t%" PRId64 "\t%s\t%s\t%s\t", name,
		    s->vm, s->name, s->kb, s->consistency, s->verified,
		    s->tested);
		put_later_fields(out, s);
		if (simbackup_is(s, k) &&
		    (chosen == NULL || strcmp(chosen->name, s->name) != 0))
			chosen = s;
		if (chosen != NULL &&
		    (s + 1 == v + n || strcmp(s[1].vm, s->vm) != 0)) {
			buf_printf(out, "\tchosen\t%s\t%s\t%s\t%s\n%s", name,
			    s->vm, chosen->name, chosen->store, chosen->text);
			chosen = NULL;
		}
	}
	x_free(v);
}

void
simbackup_list_stores(struct buf *out, const struct simworld *w)
{
	enum { STORE_KB = 500 << 20, STORED_PERCENT = 3 };
	const struct confstore_list all = confstore_all(w->conf);

	for (size_t i = 0; i < all.n; i++) {
		const char *name = confstore_is_main(all.v[i]) ? "" : all.v[i];
		int64_t kb = 0;

		for (const struct simstored *s = w->stored;
		     s < w->stored + w->nstored; s++)
			if (s->kind == STORED_BACKUP &&
			    strcmp(s->store, name) == 0)
				kb += s->kb * STORED_PERCENT / 100;
		buf_printf(out, "\tstore\t%s\t%d\t%" PRId64 "\t%" PRId64 "\n",
		    all.v[i], STORE_KB, kb < STORE_KB ? STORE_KB - kb : 0, kb);
	}
}
