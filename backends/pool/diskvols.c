/* Kept marks, as their host has them now. */
#include "backends/pool/diskvols.h"

#include <stdlib.h>
#include <string.h>

#include "backends/pool/volume.h"
#include "core/pools/marks.h"

static int
by_name(const void *a, const void *b)
{
	return strcmp(((const struct diskvol *)a)->name,
	    ((const struct diskvol *)b)->name);
}

int
diskvols_read(struct diskvols *s, struct taskrun *t, const char *host,
    const char *disk, struct err *err)
{
	return diskvols_parse(s, t, host, disk,
	    hostcall(t, host, TOOL_ARGV("names", disk), err), err);
}

int
diskvols_parse(struct diskvols *s, struct taskrun *t, const char *host,
    const char *disk, const char *answer, struct err *err)
{
	const char *own = strrchr(disk, '/') + 1, *const * words;
	size_t n = 0;

	*s = (struct diskvols){ .host = host, .disk = disk };
	if (answer == NULL)
		return -1;
	words = hostcall_words(t, answer);
	while (words[n] != NULL)
		n++;
	if (n % 2 == 0 || strcmp(words[n - 1], "end") != 0)
		return err_set(err, ERR_FAILED,
		    "%s did not list the volumes beside %s", host, disk);
	s->v = arena_array(&t->mem, n, sizeof *s->v);
	for (size_t i = 0; i + 1 < n; i += 2) {
		const char *name = words[i];

		if (strchr(name, '/') == NULL &&
		    (strcmp(name, own) == 0 ||
			strcmp(marks_disk_name(name), own) == 0))
			s->v[s->n++] = (struct diskvol){
				taskrun_text(t, "%.*s%s", (int)(own - disk),
				    disk, name),
				name, strtoll(words[i + 1], NULL, 10)
			};
	}
	qsort(s->v, s->n, sizeof *s->v, by_name);
	return 0;
}

const struct diskvol *
diskvols_find(const struct diskvols *s, const char *path)
{
	for (size_t i = 0; i < s->n; i++)
		if (strcmp(s->v[i].path, path) == 0)
			return &s->v[i];
	return NULL;
}

const struct diskvol *
diskvols_round(const struct diskvols *s, const char *time, const char *peer)
{
	char path[DISK_PATH_MAX], other[MARKS_TIME];

	if (peer != NULL) {
		marks_round_path(path, s->disk, time, peer);
		return diskvols_find(s, path);
	}
	for (size_t i = 0; time[0] != '\0' && i < s->n; i++)
		if (strcmp(marks_time(other, s->v[i].name), time) == 0)
			return &s->v[i];
	return NULL;
}

/* Whether a round with another host needs that mark. */
static bool
is_for_other(const struct diskvols *s, const struct conf *conf,
    const struct diskvol *mark, const char *peer)
{
	char time[MARKS_TIME];

	marks_time(time, mark->name);
	for (const struct conf_host *h = conf->hosts;
	     h < conf->hosts + conf->nhosts; h++)
		if (strcmp(h->name, peer) != 0 &&
		    strcmp(h->name, s->host) != 0 &&
		    diskvols_round(s, time, h->name) == mark)
			return true;
	return false;
}

int
diskvols_sweep(const struct diskvols *s, struct taskrun *t, const char *kind,
    const char *peer, const struct diskvol *kept, struct err *err)
{
	for (const struct diskvol *v = s->v; v < s->v + s->n; v++)
		if (v != kept && marks_is_kind(v->name, kind) &&
		    (peer == NULL || !is_for_other(s, t->conf, v, peer)) &&
		    volume_remove(t, s->host, v->path, NULL, err) != 0)
			return -1;
	return 0;
}
