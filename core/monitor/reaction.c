/* The ids are stored, so what goes into them must not change. */
#include "core/monitor/reaction.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/cksum.h"
#include "core/base/mem.h"
#include "core/config/conf_schema.h"

enum { SUM_DIGITS = 8, RULE_AT = SUM_DIGITS + 1 };

static const char *
or_empty(const char *s)
{
	return s != NULL ? s : "";
}

void
reaction_id(char out[REACTION_ID], const struct conf_reaction *r)
{
	const char *type = conf_word_of(conf_reaction_types, r->type);
	char *target = x_asprintf("%s\n%s\n%s\n%s", type, or_empty(r->to),
	    or_empty(r->url), or_empty(r->command));
	char *rule = x_asprintf("%s\n%s\n%s\n%s\n%s\n%d\n%d", type,
	    or_empty(r->alarms), or_empty(r->match), or_empty(r->checks),
	    or_empty(r->cluster), r->after_ms, r->repeat_ms);

	snprintf(out, REACTION_ID, "%08" PRIx32 ".%08" PRIx32,
	    cksum(target, strlen(target)), cksum(rule, strlen(rule)));
	x_free(target);
	x_free(rule);
}

static const struct conf_reaction *
find(const struct conf *conf, const char id[REACTION_ID], size_t at)
{
	char own[REACTION_ID];

	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];

		reaction_id(own, r);
		if (r->type > REACT_BALANCE && r->type != REACT_POPUP &&
		    memcmp(own + at, id + at, SUM_DIGITS) == 0)
			return r;
	}
	return NULL;
}

const struct conf_reaction *
reaction_receiver(const struct conf *conf, const char id[REACTION_ID])
{
	const struct conf_reaction *r = find(conf, id, 0);

	return r != NULL ? r : find(conf, id, RULE_AT);
}

bool
reaction_is_target(const struct conf_reaction *r, const char id[REACTION_ID])
{
	char own[REACTION_ID];

	reaction_id(own, r);
	return memcmp(own, id, SUM_DIGITS) == 0;
}
