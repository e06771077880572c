/* The parser of dom0's counters. Its input, shortened:
 *
 *   proc/diskstats: 253 4 dm-4 85 0 4232 96 1294 0 10352 8812 1 9120 8908 ...
 *   proc/net/dev:vif3.0: 1176 16 0 0 0 0 0 0 2846 33 0 2 0 0 0 0
 *   proc/self/mountstats:device nas:/xen mounted on /srv with fstype nfs4 ...
 *   proc/self/mountstats:        READ: 10 10 0 1200 10485760 2 30 35 0
 *   proc/stat:cpu  2255 34 2290 22625563 6290 127 456 17 0 0
 *   sys/block/dm-4/dm/suspended:0
 *
 * Linux has the formats in Documentation/admin-guide/iostats.rst,
 * net/core/net-procfs.c, net/sunrpc/stats.c and proc(5). */
#include "backends/meter/counters.h"

#include "backends/meter/lines.h"
#include "core/base/str.h"
#include "core/xen/obs.h"

enum {
	FIELDS = 20,
	SECTOR = 512,
	TICK_MS = 10,           /* USER_HZ is 100 on x86 and Arm */
	IN_FLIGHT_MAX = 100000, /* more is a counter that has slipped below 0 */
};

/* Returns how many of the first words are numbers. The rest of v is 0. */
static size_t
numbers(int64_t v[FIELDS], char *text)
{
	char *words[FIELDS];
	size_t count = lines_words(text, words, FIELDS), n = 0;

	while (n < count && lines_number(words[n], &v[n]))
		n++;
	memset(v + n, 0, (FIELDS - n) * sizeof *v);
	return n;
}

static char *
next_word(char **text)
{
	char *word = *text += strspn(*text, " ");

	str_cut_word(text);
	return word;
}

static void
take_device(struct counters *c, char *text)
{
	enum { READS, READ_SECTORS = 2, READ_MS, WRITES, WRITE_SECTORS = 6 };
	enum { WRITE_MS = 7, IN_FLIGHT, DISCARD_MS = 14, FLUSH_MS = 16 };
	struct counted_device d = { 0 };
	int64_t v[FIELDS];

	if (!lines_number(next_word(&text), &d.major) ||
	    !lines_number(next_word(&text), &d.minor))
		return;
	d.name = next_word(&text);
	if (numbers(v, text) <= IN_FLIGHT)
		return;
	d.total[DEVICE_REQS] = v[READS] + v[WRITES];
	d.total[DEVICE_MS] = v[READ_MS] + v[WRITE_MS];
	d.total[DEVICE_SECTORS] = v[READ_SECTORS] + v[WRITE_SECTORS];
	d.total[DEVICE_READS] = v[READS];
	d.total[DEVICE_READ_SECTORS] = v[READ_SECTORS];
	d.total[DEVICE_OTHER_MS] = v[DISCARD_MS] + v[FLUSH_MS];
	d.has_requests = v[IN_FLIGHT] > 0 && v[IN_FLIGHT] < IN_FLIGHT_MAX;
	c->devices[c->ndevices++] = d;
}

static void
take_nic(struct counters *c, const char *name, char *text)
{
	enum { RX_BYTES, RX_PACKETS, RX_DROPS = 3 };
	enum { TX_BYTES = 8, TX_PACKETS, TX_DROPS = 11 };
	int64_t v[FIELDS];

	if (numbers(v, text) > TX_DROPS)
		c->nics[c->nnics++] =
		    (struct counted_nic){ .name = name + strspn(name, " "),
			    .total = { v[RX_BYTES], v[TX_BYTES],
				v[RX_PACKETS] + v[TX_PACKETS],
				v[RX_DROPS] + v[TX_DROPS] } };
}

/* Returns the export that the following lines are about, or NULL. Two mounts of
 * one export have the same counters. */
static struct counted_device *
take_mount(struct counters *c, char *text)
{
	enum { SOURCE, POINT = 3, TYPE = 6, WORDS };
	char *w[WORDS];

	if (lines_words(text, w, WORDS) < WORDS)
		return NULL;
	c->mounts[c->nmounts++] =
	    (struct counted_mount){ w[SOURCE], w[POINT], w[TYPE] };
	if (!str_same(w[TYPE], "nfs") && !str_same(w[TYPE], "nfs4"))
		return NULL;
	for (size_t i = 0; i + 1 < c->nmounts; i++)
		if (str_same(c->mounts[i].source, w[SOURCE]))
			return NULL;
	c->devices[c->ndevices] =
	    (struct counted_device){ w[SOURCE], .major = -1, .minor = -1 };
	return &c->devices[c->ndevices++];
}

static void
take_operation(struct counted_device *export, char *text)
{
	enum { OPS, BYTES_SENT = 3, BYTES_RECEIVED, EXECUTE_MS = 7 };
	const char *name = next_word(&text);
	bool reads = str_same(name, "READ:");
	int64_t v[FIELDS], sectors;

	if ((!reads && !str_same(name, "WRITE:") &&
		!str_same(name, "COMMIT:")) ||
	    numbers(v, text) <= EXECUTE_MS)
		return;
	sectors = (v[BYTES_SENT] + v[BYTES_RECEIVED]) / SECTOR;
	if (export->total[DEVICE_REQS] > INT64_MAX / 2 ||
	    export->total[DEVICE_MS] > INT64_MAX / 2 ||
	    export->total[DEVICE_SECTORS] > INT64_MAX / 2)
		return;
	export->total[DEVICE_REQS] += v[OPS];
	export->total[DEVICE_MS] += v[EXECUTE_MS];
	export->total[DEVICE_SECTORS] += sectors;
	if (reads) {
		export->total[DEVICE_READS] = v[OPS];
		export->total[DEVICE_READ_SECTORS] = sectors;
	}
}

static void
take_steal(struct counters *c, char *text)
{
	enum { STEAL = 7 };
	int64_t v[FIELDS];

	if (numbers(v, text) > STEAL && v[STEAL] < INT64_MAX / TICK_MS)
		c->steal_ms = v[STEAL] * TICK_MS;
}

static struct counted_device *
find_device(const struct counters *c, const char *name)
{
	return lines_find(name, c->devices, c->ndevices, sizeof *c->devices);
}

void
counters_parse(struct counters *c, const char *text, size_t n)
{
	struct counted_device *export = NULL, *d;
	char **lines, *part[LINES_PARTS];
	size_t count;

	arena_reset(&c->mem);
	*c = (struct counters){ .mem = c->mem, .steal_ms = OBS_UNKNOWN };
	lines = lines_split(&c->mem, text, n, &count);
	c->devices = arena_array(&c->mem, count, sizeof *c->devices);
	c->nics = arena_array(&c->mem, count, sizeof *c->nics);
	c->mounts = arena_array(&c->mem, count, sizeof *c->mounts);
	for (size_t i = 0; i < count; i++) {
		if (lines_match(lines[i], "proc/diskstats:", part))
			take_device(c, part[0]);
		else if (lines_match(lines[i], "proc/net/dev:*:", part))
			take_nic(c, part[0], part[1]);
		else if (lines_match(lines[i], "proc/stat:cpu ", part))
			take_steal(c, part[0]);
		else if (lines_match(lines[i], "proc/self/mountstats:device ",
			     part))
			export = take_mount(c, part[0]);
		else if (export != NULL &&
		    lines_match(lines[i], "proc/self/mountstats:", part))
			take_operation(export, part[0]);
	}
	lines_sort(c->devices, c->ndevices, sizeof *c->devices);
	lines_sort(c->nics, c->nnics, sizeof *c->nics);
	for (size_t i = 0; i < count; i++)
		if (lines_match(lines[i], "sys/block/*/dm/suspended:1", part) &&
		    (d = find_device(c, part[0])) != NULL)
			d->is_suspended = true;
}

/* --- Growth --------------------------------------------------------------- */

static bool
is_held(const struct counted_device *d)
{
	return d->has_requests || d->is_suspended;
}

/* Linux prints the times of a block device as 32 bits, which wrap. */
static int64_t
growth(int64_t now, int64_t before)
{
	int64_t grown = now - before;

	if (grown < 0)
		grown += INT64_C(1) << 32;
	return grown > 0 ? grown : 0;
}

/* Returns whether the device is new. */
static bool
compare_device(struct counted_device *d, const struct counted_device *was,
    int64_t span_ms)
{
	/* A job's snapshot comes with counters of 0, and may get the name of
	 * one that has gone. Any other device may only have been missed. */
	bool is_volume =
	    str_begins(d->name, "dm-") || str_begins(d->name, "zd");

	if (was == NULL || d->total[DEVICE_REQS] < was->total[DEVICE_REQS] ||
	    d->total[DEVICE_SECTORS] < was->total[DEVICE_SECTORS]) {
		if (is_volume)
			memcpy(d->grown, d->total, sizeof d->grown);
		return true;
	}
	for (size_t i = 0; i < DEVICE_COUNTERS; i++)
		d->grown[i] = growth(d->total[i], was->total[i]);
	/* Linux 6.1 counts a volume's request when it begins, and its time when
	 * it ends. So only the time shows progress. */
	if (is_held(d) && is_held(was) && d->grown[DEVICE_MS] == 0 &&
	    d->grown[DEVICE_OTHER_MS] == 0)
		d->stalled_ms = was->stalled_ms + span_ms;
	return false;
}

/* Returns whether the NIC is new. */
static bool
compare_nic(struct counted_nic *nic, const struct counted_nic *was)
{
	if (was == NULL || nic->total[NIC_PACKETS] < was->total[NIC_PACKETS])
		return true;
	for (size_t i = 0; i < NIC_COUNTERS; i++)
		if (nic->total[i] > was->total[i])
			nic->grown[i] = nic->total[i] - was->total[i];
	return false;
}

bool
counters_compare(struct counters *c, const struct counters *before,
    int64_t span_ms)
{
	bool changed =
	    c->ndevices != before->ndevices || c->nnics != before->nnics;

	/* Without any, the last reading has failed. */
	for (size_t i = 0; before->ndevices > 0 && i < c->ndevices; i++)
		changed |= compare_device(&c->devices[i],
		    find_device(before, c->devices[i].name), span_ms);
	for (size_t i = 0; i < c->nnics; i++)
		changed |= compare_nic(&c->nics[i],
		    lines_find(c->nics[i].name, before->nics, before->nnics,
			sizeof *before->nics));
	return changed;
}
