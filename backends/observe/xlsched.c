/* The parser of `xl vcpu-list`, `xl sched-credit2` and the guests' memory in
 * xenstore. The formats are in Xen's tools/xl/xl_vcpu.c and xl_sched.c:
 *
 *   uptime 812.44
 *   Name        ID  VCPU   CPU State   Time(s) Affinity (Hard / Soft)
 *   web1         3     0    1   -b-      14.2  0-1,4 / all
 *   Name        ID Weight  Cap
 *   web1         3    256   50
 *   /local/domain/3/data/meminfo_free = "181240"
 *
 * A name may have blanks, so rows are read from their end. */
#include "backends/observe/xlsched.h"

#include <stdlib.h>

#include "backends/meter/lines.h"
#include "backends/os/scan.h"
#include "core/base/bisect.h"
#include "core/base/cpuset.h"
#include "core/base/str.h"
#include "core/xen/obs.h"
#include "core/xen/xltime.h"

enum { WORDS_MAX = 160 }; /* of a row with the longest name */

struct reader {
	struct xlsched *s;
	int32_t cpus;
	int64_t *next_ns;  /* room for the next vCPU's time */
	struct cpuset set; /* of the last domain's vCPUs so far */
};

static struct xlsched_dom *
find(const struct xlsched *s, int64_t domid)
{
	size_t at;

	BISECT(at, s->n, s->doms[at].domid < domid);
	return at < s->n && s->doms[at].domid == domid ? &s->doms[at] : NULL;
}

const struct xlsched_dom *
xlsched_find(const struct xlsched *s, uint32_t domid)
{
	return find(s, domid);
}

/* "all", or a list such as "0-1,4". */
static void
add_cpus(struct cpuset *set, const char *list)
{
	char *end;

	if (list[0] < '0' || list[0] > '9')
		memset(set, 0xff, sizeof *set);
	for (; *list >= '0' && *list <= '9'; list = end + (*end == ',')) {
		long cpu = strtol(list, &end, 10), last = cpu;

		if (*end == '-')
			last = strtol(end + 1, &end, 10);
		for (; cpu <= last && cpu < CPUSET_MAX; cpu++)
			cpuset_add(set, cpu);
	}
}

static void
end_domain(struct reader *r)
{
	char text[OBS_NAME_MAX + 1];

	if (r->s->n > 0 && cpuset_count(&r->set) < r->cpus &&
	    cpuset_format(text, sizeof text, &r->set) > 0)
		r->s->doms[r->s->n - 1].pins = arena_strdup(&r->s->mem, text);
	r->set = (struct cpuset){ 0 };
}

/* xl lists the domains by their IDs. */
static void
take_vcpu(struct reader *r, char *const *end)
{
	enum { DOMID = -8, TIME = -4, HARD = -3 };
	struct xlsched *s = r->s;
	int64_t domid, ns;

	if (!lines_number(end[DOMID], &domid) || domid > INT32_MAX ||
	    !scan_decimal(end[TIME], strlen(end[TIME]), &ns) ||
	    (s->n > 0 && domid < s->doms[s->n - 1].domid))
		return;
	if (s->n == 0 || domid > s->doms[s->n - 1].domid) {
		end_domain(r);
		s->doms[s->n++] =
		    (struct xlsched_dom){ .domid = (uint32_t)domid,
			    .cap = OBS_UNKNOWN,
			    .weight = OBS_UNKNOWN,
			    .avail_kb = OBS_UNKNOWN,
			    .total_kb = OBS_UNKNOWN,
			    .vcpu_ns = r->next_ns };
	}
	*r->next_ns++ = ns;
	s->doms[s->n - 1].nvcpus++;
	add_cpus(&r->set, end[HARD]);
}

static void
take_share(const struct reader *r, char *const *end)
{
	int64_t domid, weight, cap;
	struct xlsched_dom *d;

	if (lines_number(end[-3], &domid) && lines_number(end[-2], &weight) &&
	    lines_number(end[-1], &cap) && weight <= UINT16_MAX &&
	    cap <= UINT16_MAX && (d = find(r->s, domid)) != NULL) {
		d->weight = (int32_t)weight;
		d->cap = (int32_t)cap;
	}
}

/* The guest writes these lines, so they must not pass for any other. */
static void
take_memory(const struct reader *r, char *line)
{
	char *part[LINES_PARTS];
	struct xlsched_dom *d;
	int64_t domid, kb;

	if (!lines_match(line, "/local/domain/*/data/meminfo_* = \"*\"",
		part) ||
	    !lines_number(part[0], &domid) || !lines_number(part[2], &kb) ||
	    (d = find(r->s, domid)) == NULL)
		return;
	if (str_same(part[1], "free"))
		d->avail_kb = kb;
	else if (str_same(part[1], "total"))
		d->total_kb = kb;
}

static void
take_line(struct reader *r, char *line)
{
	char *w[WORDS_MAX];
	size_t n;

	if (line[0] == '/') {
		take_memory(r, line);
		return;
	}
	n = lines_words(line, w, WORDS_MAX);
	if (n == 2 && str_same(w[0], "uptime"))
		scan_decimal(w[1], strlen(w[1]), &r->s->t_ns);
	else if (n > 8 && str_same(w[n - 2], "/"))
		take_vcpu(r, w + n);
	else if (n > 3)
		take_share(r, w + n);
}

void
xlsched_parse(struct xlsched *s, const char *text, size_t n, int32_t cpus)
{
	struct reader r = { .s = s, .cpus = cpus };
	size_t count;
	char **lines;

	arena_reset(&s->mem);
	*s = (struct xlsched){ .mem = s->mem, .t_ns = OBS_UNKNOWN };
	lines = lines_split(&s->mem, text, n, &count);
	s->doms = arena_array(&s->mem, count, sizeof *s->doms);
	r.next_ns = arena_array(&s->mem, count, sizeof *r.next_ns);
	for (size_t i = 0; i < count; i++)
		take_line(&r, lines[i]);
	end_domain(&r);
}

int32_t
xlsched_busiest_pm(const struct xlsched *now, const struct xlsched *before,
    uint32_t domid)
{
	const struct xlsched_dom *d = find(now, domid),
				 *was = find(before, domid);
	int64_t span_ns = now->t_ns - before->t_ns, most_ns = 0;

	if (d == NULL || was == NULL || d->nvcpus != was->nvcpus ||
	    before->t_ns < 0 || span_ns <= 0)
		return OBS_UNKNOWN;
	for (size_t i = 0; i < d->nvcpus; i++) {
		if (xltime_step_ns(d->vcpu_ns[i]) > span_ns / 20)
			return OBS_UNKNOWN;
		if (d->vcpu_ns[i] - was->vcpu_ns[i] > most_ns)
			most_ns = d->vcpu_ns[i] - was->vcpu_ns[i];
	}
	return most_ns >= span_ns ?
	    1000 :
	    (int32_t)((double)most_ns * 1000 / (double)span_ns);
}
