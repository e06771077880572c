/* The ids are stored, so what goes into them must not change. */
#include "core/monitor/reaction.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/cksum.h"
#include "core/base/mem.h"
#include "core/config/conf_schema.h"

enum { SUM_DIGITS = 8, RULE_AT = 9, SERVER_AT = 17 };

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
	char *server = x_asprintf("%s\n%s\n%s", or_empty(r->smtp),
	    or_empty(r->user), or_empty(r->from));

	snprintf(out, REACTION_ID, "%08" PRIx32 ".%08" PRIx32 ".%08" PRIx32,
	    cksum(target, strlen(target)), cksum(rule, strlen(rule)),
	    cksum(server, strlen(server)));
	if (r->smtp == NULL)
		out[SERVER_AT] = '\0';
	x_free(target);
	x_free(rule);
	x_free(server);
}

unsigned
reaction_likeness(const struct conf_reaction *r, const char *name)
{
	char own[REACTION_ID] = "", id[REACTION_ID] = "";
	unsigned like = 0;

	if (r->type <= REACT_BALANCE || r->type == REACT_POPUP)
		return 0;
	reaction_id(own, r);
	snprintf(id, sizeof id, "%.*s", (int)strcspn(name, "/"), name);
	if (memcmp(own, id, SUM_DIGITS) == 0)
		like |= LIKE_TARGET;
	if (memcmp(own + RULE_AT, id + RULE_AT, SUM_DIGITS) == 0)
		like |= LIKE_RULE;
	if (like != 0 && strcmp(own + SERVER_AT, id + SERVER_AT) == 0)
		like |= LIKE_SERVER;
	return like;
}
