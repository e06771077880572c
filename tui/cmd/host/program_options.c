/* The part that host add and ha enable share: --package, and the survey for the
 * hosts' programs. */
#include "tui/cmd/host/program_options.h"

#include <stdio.h>

#include "tui/call/form_fields.h"
#include "tui/session/hanode.h"

enum { NOTES_MAX = 64 * 1024 };

void
program_options_read(struct program_options *o, const struct verb_call *call,
    const struct conf *conf)
{
	struct programs *g = &o->programs;

	buf_init(&o->notes, NOTES_MAX);
	g->hosts = arena_array(&o->mem, conf->nhosts, sizeof *g->hosts);
	while (verb_call_value(call, "--package", g->npackages) != NULL)
		g->npackages++;
	g->packages = arena_array(&o->mem, g->npackages, sizeof *g->packages);
	for (size_t i = 0; i < g->npackages; i++)
		g->packages[i].path = verb_call_value(call, "--package", i);
}

int
program_options_choose(struct program_options *o, const struct conf *conf,
    struct err *err)
{
	if (hanode_survey_programs(&o->programs, conf, &o->mem, err) != 0)
		return -1;
	o->is_refused =
	    programs_choose(&o->programs, conf, &o->notes, err) != 0;
	return o->is_refused ? -1 : 0;
}

void
program_options_warn(struct verb_result *out, const struct program_options *o)
{
	if (o->notes.len > 0)
		verb_warn(out, "%.*s", (int)o->notes.len - 1, o->notes.p);
}

int
program_options_fail(const struct program_options *o, const struct err *err)
{
	int rc = verb_fail(err);

	if (o->is_refused && o->notes.len > 0)
		fputs(o->notes.p, stderr);
	return rc;
}

void
program_options_free(struct program_options *o)
{
	buf_free(&o->notes);
	arena_free(&o->mem);
}
