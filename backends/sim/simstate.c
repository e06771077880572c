/* Writes and reads a simulated world. One function for each struct does both,
 * so the two cannot disagree. A number is followed by a blank. A text is its
 * length and its bytes, and NULL has the length -1:
 *
 *	13 xendeck 0.4.0
 *	1 2 5 adler
 */
#include "backends/sim/simstate.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/sim/simstore.h"
#include "core/base/mem.h"
#include "core/base/str.h"

/* Raise FORMAT when a function below changes. */
enum { FORMAT = 1, ITEMS_MAX = 1 << 20, VCPUS_MAX = 4096 };

#define KB_MAX   (INT64_C(1) << 42)
#define TIME_MAX (SIM_DAY_MS * 365 * 100)
#define WALL_MAX (SIM_DAY_MS * 365 * 200)

struct codec {
	struct simworld *w;
	struct buf *out; /* NULL: it reads */
	const char *in;
	bool failed;
};

/* --- Values. Each returns the one that was written or read. --- */

static int64_t
number(struct codec *c, int64_t value, int64_t least, int64_t most)
{
	char *end;

	if (c->out != NULL) {
		buf_printf(c->out, "%" PRId64 " ", value);
		return value;
	}
	value = strtoll(c->in, &end, 10);
	c->failed |=
	    end == c->in || *end != ' ' || value < least || value > most;
	if (c->failed)
		return least;
	c->in = end + 1;
	return value;
}

#define NUMBER(c, type, field, least, most)                                    \
	((field) = (type)number(c, (int64_t)(field), least, most))
#define FLAG(c, field) ((field) = number(c, field, 0, 1) != 0)
#define BITS(c, field) NUMBER(c, uint64_t, field, INT64_MIN, INT64_MAX)
#define KB(c, field)   NUMBER(c, int64_t, field, 0, KB_MAX)
#define TIME(c, field) NUMBER(c, int64_t, field, 0, TIME_MAX)

static size_t
count(struct codec *c, size_t n, size_t most)
{
	return (size_t)number(c, (int64_t)n, 0, (int64_t)most);
}

static const char *
optional_text(struct codec *c, const char *value)
{
	int64_t n = number(c, value != NULL ? (int64_t)strlen(value) : -1, -1,
	    SIMSTATE_MAX);
	char *copy;

	if (n < 0)
		return NULL;
	if (c->out != NULL) {
		buf_printf(c->out, "%s\n", value);
		return value;
	}
	c->failed |= strnlen(c->in, (size_t)n) < (size_t)n || c->in[n] != '\n';
	if (c->failed)
		return NULL;
	copy = x_strndup(c->in, (size_t)n);
	value = simworld_text(c->w, copy);
	x_free(copy);
	c->in += n + 1;
	return value;
}

static const char *
text(struct codec *c, const char *value)
{
	value = optional_text(c, value);
	c->failed |= value == NULL;
	return value != NULL ? value : "";
}

static void
expect_text(struct codec *c, const char *value)
{
	if (!str_same(text(c, value), value))
		c->failed = true;
}

static void
code_uuid(struct codec *c, struct uuid *u)
{
	for (size_t i = 0; i < sizeof u->b; i++)
		NUMBER(c, uint8_t, u->b[i], 0, UINT8_MAX);
}

static uint32_t
vm_index(struct codec *c, uint32_t vm)
{
	return (uint32_t)number(c, vm == SIM_NONE ? -1 : (int64_t)vm, -1,
	    (int64_t)c->w->nvms - 1);
}

/* --- VMs and domains --- */

static void
code_nic(struct codec *c, struct obs_nic *n)
{
	NUMBER(c, int32_t, n->devid, -1, INT32_MAX);
	n->mac = text(c, n->mac);
	n->bridge = optional_text(c, n->bridge);
	n->ip = optional_text(c, n->ip);
	n->script = optional_text(c, n->script);
}

static void
code_disk(struct codec *c, struct obs_disk *d)
{
	d->vdev = optional_text(c, d->vdev);
	d->target = optional_text(c, d->target);
	FLAG(c, d->readonly);
	d->script = optional_text(c, d->script);
}

static void
code_vm(struct codec *c, struct simvm *v)
{
	struct conf_sim_vm made =
	    c->out != NULL ? *v->conf : (struct conf_sim_vm){ .name = NULL };
	const char *name = text(c, made.name);

	KB(c, made.mem_kb);
	NUMBER(c, int, made.vcpus, 1, VCPUS_MAX);
	NUMBER(c, int, made.load_pc, 0, 100);
	NUMBER(c, int, made.type, 0, VM_TYPE_HVM);
	NUMBER(c, int, made.boot_ms, 0, INT32_MAX);
	if (c->out == NULL) {
		struct conf_sim_vm *kept =
		    arena_array(&c->w->mem, 1, sizeof *kept);

		*kept = made;
		kept->name = arena_strdup(&c->w->mem, name);
		*v = (struct simvm){ .conf = kept };
	}
	v->name = text(c, v->name);
	code_uuid(c, &v->uuid);
	BITS(c, v->seed);
	NUMBER(c, uint32_t, v->home, 0, (int64_t)c->w->nhosts - 1);
	FLAG(c, v->evicted);
	v->path = text(c, v->path);
	code_nic(c, &v->nic);
	code_nic(c, &v->nic_up);
	v->ndisks = count(c, v->ndisks, sizeof v->disks / sizeof *v->disks);
	for (size_t i = 0; i < v->ndisks; i++)
		code_disk(c, &v->disks[i]);
}

/* A domain without devices of its own has those of its VM. */
static void
code_devices(struct codec *c, struct simdom *d)
{
	bool has_nics = d->nics != NULL, has_disks = d->disks != NULL;
	struct arena *mem = &c->w->mem;

	if (FLAG(c, has_nics) && d->nics == NULL)
		d->nics = arena_array(mem, SIMDEVICES_MAX, sizeof *d->nics);
	d->nnics = count(c, d->nnics, has_nics ? SIMDEVICES_MAX : 0);
	for (size_t i = 0; has_nics && i < d->nnics; i++)
		code_nic(c, &d->nics[i]);
	if (FLAG(c, has_disks) && d->disks == NULL)
		d->disks = arena_array(mem, SIMDEVICES_MAX, sizeof *d->disks);
	d->ndisks = count(c, d->ndisks, has_disks ? SIMDEVICES_MAX : 0);
	for (size_t i = 0; has_disks && i < d->ndisks; i++)
		code_disk(c, &d->disks[i]);
}

static void
code_dom(struct codec *c, struct simdom *d)
{
	enum { LOAD_MAX = 1000 * 1000 * 1000 };

	NUMBER(c, uint32_t, d->domid, 0, UINT16_MAX);
	d->vm = vm_index(c, d->vm);
	code_uuid(c, &d->uuid);
	NUMBER(c, enum simrole, d->role, SIM_PLAIN, SIM_MIGRATEDAWAY);
	d->name = text(c, d->name);
	FLAG(c, d->paused);
	NUMBER(c, int, d->pauses, 0, INT16_MAX);
	FLAG(c, d->alone);
	NUMBER(c, enum shutdown_reason, d->reason, REASON_NONE,
	    REASON_SOFT_RESET);
	KB(c, d->mem_kb);
	KB(c, d->max_kb);
	if (c->out == NULL)
		d->target_kb = d->mem_kb;
	NUMBER(c, int, d->vcpus, 0, VCPUS_MAX);
	NUMBER(c, int, d->vcpus_max, 0, VCPUS_MAX);
	NUMBER(c, int, d->weight, 0, INT32_MAX);
	NUMBER(c, int, d->cap, 0, INT32_MAX);
	code_devices(c, d);
	NUMBER(c, int32_t, d->vnc_port, OBS_UNKNOWN, UINT16_MAX);
	NUMBER(c, int64_t, d->start, 0, TIME_MAX);
	BITS(c, d->load.seed);
	NUMBER(c, int64_t, d->load.mean, 0, LOAD_MAX);
	NUMBER(c, int64_t, d->load.cap, d->load.mean, LOAD_MAX);
	FLAG(c, d->load.lively);
	NUMBER(c, int64_t, d->since, d->start, TIME_MAX);
	NUMBER(c, int64_t, d->cpu_ns, 0, INT64_MAX / 4);
	TIME(c, d->run_ms);
}

/* --- Hosts --- */

static void
code_file(struct codec *c, struct simfile *f)
{
	f->path = text(c, f->path);
	f->vm = vm_index(c, f->vm);
	code_uuid(c, &f->uuid);
	f->name = optional_text(c, f->name);
	KB(c, f->mem_kb);
	KB(c, f->max_kb);
	NUMBER(c, int, f->vcpus, 0, VCPUS_MAX);
	NUMBER(c, int, f->vcpus_max, 0, VCPUS_MAX);
}

/* The host's set-up is not kept, as simsetup_refresh derives it. */
static void
code_defs(struct codec *c, struct simhost *h)
{
	size_t n = count(c, h->defs->n, DEFS_FILES_MAX);
	struct def_file *files = x_calloc(n + 1, sizeof *files);

	for (size_t i = 0; i < n; i++) {
		const struct def *d = c->out != NULL ? h->defs->v[i] : NULL;

		files[i].path = text(c, d != NULL ? d->path : NULL);
		files[i].text = text(c, d != NULL ? d->text : NULL);
		files[i].len = strlen(files[i].text);
		files[i].mtime_s = OBS_UNKNOWN;
	}
	if (c->out == NULL && !c->failed) {
		defs_unref(h->defs);
		h->defs = defs_read(c->w->pool, files, n, NULL);
	}
	x_free(files);
}

/* Codes the length of an array, which has that many zeroed elements then. */
#define LENGTH(c, v, n, cap)                                                   \
	do {                                                                   \
		size_t length = count(c, n, ITEMS_MAX);                        \
                                                                               \
		if ((c)->out != NULL)                                          \
			break;                                                 \
		(c)->failed |= strnlen((c)->in, length) < length;              \
		for ((n) = 0; !(c)->failed && (n) < length;)                   \
			memset(X_APPEND(v, n, cap), 0, sizeof *(v));           \
	} while (0)

static void
code_host(struct codec *c, struct simhost *h)
{
	expect_text(c, h->conf->name);
	NUMBER(c, enum simpower, h->power, SIM_POWER_ON, SIM_POWER_BOOTING);
	TIME(c, h->boot);
	NUMBER(c, uint32_t, h->next_domid, 1, UINT16_MAX);
	LENGTH(c, h->doms, h->ndoms, h->doms_cap);
	for (size_t i = 0; i < h->ndoms; i++)
		code_dom(c, &h->doms[i]);
	c->failed |= (h->power == SIM_POWER_ON) != (h->ndoms > 0);
	LENGTH(c, h->files, h->nfiles, h->files_cap);
	for (size_t i = 0; i < h->nfiles; i++)
		code_file(c, &h->files[i]);
	LENGTH(c, h->asleep, h->nasleep, h->asleep_cap);
	for (size_t i = 0; i < h->nasleep; i++)
		h->asleep[i] = text(c, h->asleep[i]);
	code_defs(c, h);
}

/* --- The world --- */

static void
code_stored(struct codec *c, struct simstored *s)
{
	NUMBER(c, enum simstored_kind, s->kind, STORED_GONE, STORED_BACKUP);
	BITS(c, s->where);
	s->name = text(c, s->name);
	KB(c, s->kb);
	s->origin = count(c, s->origin, c->w->nstored);
	NUMBER(c, uint32_t, s->taken_on, 0, (int64_t)c->w->nhosts - 1);
	s->text = text(c, s->text);
	s->vm = s->kind == STORED_BACKUP ? text(c, s->vm) : s->vm;
	s->consistency = optional_text(c, s->consistency);
	s->verified = optional_text(c, s->verified);
	s->tested = optional_text(c, s->tested);
	s->store = optional_text(c, s->store);
	s->verdict = optional_text(c, s->verdict);
	s->note = optional_text(c, s->note);
	NUMBER(c, int64_t, s->made_ms, 0, WALL_MAX);
}

static void
code_things(struct codec *c)
{
	struct simworld *w = c->w;

	expect_text(c, "xendeck " XENDECK_VERSION);
	number(c, FORMAT, FORMAT, FORMAT);
	number(c, (int64_t)w->nhosts, (int64_t)w->nhosts, (int64_t)w->nhosts);
	w->nvms = count(c, w->nvms, w->vms_cap);
	for (size_t i = 0; i < w->nvms; i++)
		code_vm(c, &w->vms[i]);
	for (size_t i = 0; i < w->nhosts; i++)
		code_host(c, &w->hosts[i]);
	LENGTH(c, w->stored, w->nstored, w->stored_cap);
	for (size_t i = 0; i < w->nstored; i++)
		code_stored(c, &w->stored[i]);
}

static void
code_clocks(struct codec *c)
{
	struct simworld *w = c->w;
	int64_t latest = SIM_EPOCH;

	for (const struct simhost *h = w->hosts; h < w->hosts + w->nhosts; h++)
		for (size_t i = 0; i < h->ndoms; i++)
			if (h->doms[i].since > latest)
				latest = h->doms[i].since;
	NUMBER(c, int64_t, w->now, latest, TIME_MAX);
	NUMBER(c, int64_t, w->wall_ms, 0, WALL_MAX);
}

static bool
is_ballooning(const struct simworld *w, const struct simdom *d)
{
	return d->vm != SIM_NONE && d->mem_kb != d->target_kb &&
	    simdom_listens(w, d) && simdom_has_drivers(w, d);
}

bool
simstate_is_at_rest(const struct simworld *w)
{
	for (size_t i = 0; i < w->nops; i++)
		if (w->ops[i].busy != SIM_IDLE)
			return false;
	for (const struct simhost *h = w->hosts; h < w->hosts + w->nhosts; h++)
		for (size_t i = 0; i < h->ndoms; i++)
			if (is_ballooning(w, &h->doms[i]))
				return false;
	return true;
}

/* A guest whose host has no memory for it would balloon for ever. */
void
simstate_settle(struct simworld *w)
{
	const int64_t limit = w->now + INT64_C(10) * 60 * 1000;

	while (!simstate_is_at_rest(w) && simworld_next(w) < limit)
		simworld_run(w, simworld_next(w));
}

size_t
simstate_write(struct buf *out, struct simworld *w)
{
	struct codec c = { w, out, .in = NULL };
	size_t clocks;

	code_things(&c);
	clocks = out->len;
	code_clocks(&c);
	return clocks;
}

int
simstate_read(struct simworld *w, const char *text)
{
	struct codec c = { w, .in = text };

	code_things(&c);
	code_clocks(&c);
	if (c.failed)
		return -1;
	for (struct simhost *h = w->hosts; h < w->hosts + w->nhosts; h++)
		if (h->power == SIM_POWER_BOOTING)
			simhost_come_up(w, h);
	return 0;
}

char *
simstate_path(const struct conf *conf)
{
	const char *name = str_base_name(conf->file);

	return x_asprintf("%.*sworld", (int)(name - conf->file), conf->file);
}

int
simstate_load(struct simworld *w)
{
	char *path = simstate_path(w->conf), chunk[BUFSIZ];
	struct buf saved = BUF_INIT(SIMSTATE_MAX);
	FILE *f = fopen(path, "re");
	size_t n;
	int rc;

	while (f != NULL && (n = fread(chunk, 1, sizeof chunk, f)) > 0 &&
	    buf_add(&saved, chunk, n) == 0)
		;
	rc = saved.len > 0 ? simstate_read(w, saved.p) : -1;
	if (f != NULL)
		fclose(f);
	buf_free(&saved);
	x_free(path);
	return rc;
}
