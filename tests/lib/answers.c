#include "tests/lib/answers.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/actions/migrate.h"

static const char *
text_of(const char *line, bool id)
{
	if (strncmp(line, "disk ", 5) == 0)
		return id ? "block 1073741824 lvm:aaa" : "block 1073741824 ";
	return strncmp(line, "cpu ", 4) == 0 && id ?
	    "0fcbf3fd:f6d8320b:e4500800" : "";
}

static void
answer(struct probes *p, uint32_t host, char *lines, bool id, struct mono now)
{
	char *next = lines, *line;

	while ((line = strtok_r(next, "\n", &next)) != NULL) {
		const char *arg = strchr(line, ' ') + 1;
		bool can = id || strncmp(line, "cpu ", 4) != 0;
		char *text = x_asprintf("xendeck-probe:%.*s:%s\t%s\t%s\n",
		    (int)(arg - line) - 1, line, can ? "yes" : "cannot", arg,
		    text_of(line, id));

		probes_add(p, host, text, strlen(text), now);
		x_free(text);
	}
}

static void
ask(struct probes *p, const struct action *a, uint32_t to, uint32_t host,
    const struct model *m, bool id, struct mono now)
{
	struct buf lines;

	buf_init(&lines, 1 << 16);
	if (model_host(m, host)->health == HOST_LIVE &&
	    migrate_questions(&lines, a, to, host, m, NULL) == 0 &&
	    lines.len > 0)
		answer(p, host, lines.p, id, now);
	buf_free(&lines);
}

void
answers_take(struct probes *p, const struct action *a, const struct model *m,
    bool id, struct mono now)
{
	struct migrate_targets t;

	migrate_targets(&t, a, m);
	for (size_t i = 0; i < t.n; i++) {
		if (a->to != MODEL_NONE && a->to != t.v[i].host)
			continue;
		ask(p, a, t.v[i].host, t.v[i].host, m, id, now);
		ask(p, a, t.v[i].host, t.here.host, m, id, now);
	}
	migrate_targets_free(&t);
}
