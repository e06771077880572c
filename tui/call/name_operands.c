/* Expands the lists of names among a command's operands, and refuses a name
 * that matches nothing. */
#include "tui/call/name_operands.h"

#include <string.h>

#include "core/base/suggest.h"
#include "tui/call/commas.h"
#include "tui/session/historyout.h"

void
verb_names_split(struct words *out, const char *word, const struct model *m)
{
	char namesakes[128];

	if (commas_has_names(word) &&
	    target_count(m, word, namesakes, sizeof namesakes) == 0)
		commas_split(out, word);
	else
		words_append(out, word);
}

struct words
verb_names_operands(const struct verb_call *call, const struct model *m)
{
	struct words all = { 0 };

	for (size_t i = 0; i < call->args.n; i++)
		if (verb_begins_with(call->verb, IS_SEVERAL) &&
		    !call->verb->each_vm)
			verb_names_split(&all, call->args.v[i], m);
		else
			words_append(&all, call->args.v[i]);
	return all;
}

/* A deleted VM can have backups, and a check has a name of its own. */
static bool
is_listed(const struct verb_call *call, size_t i, const struct model *m)
{
	struct verb_call one = *call;
	struct listing l = { .rows = NULL };
	bool listed;

	one.args = (struct words){ .v = &call->args.v[i], .n = 1 };
	call->verb->list(&l, &one, m);
	listed = l.n > 0 || l.hint[0] != '\0';
	listing_free(&l);
	return listed;
}

static int
check_operand(const struct verb_call *call, size_t i, const struct model *m,
    struct err *err)
{
	struct targets t = { 0 };
	bool many;
	int rc;

	if (verb_begins_with(call->verb, IS_HOST) &&
	    conf_find_host(model_conf(m), call->args.v[i]) != CONF_NO_HOST)
		return 0;
	rc = targets_add(&t, m, call->args.v[i], &many, err);
	targets_free(&t);
	return rc == 0 || is_listed(call, i, m) ? 0 : -1;
}

int
verb_names_check(const struct verb_call *call, const struct model *m,
    struct err *err)
{
	if (!verb_begins_with(call->verb, IS_VM) ||
	    verb_is_about_vm(call->verb))
		return 0;
	for (size_t i = 0; i < call->args.n; i++)
		if (check_operand(call, i, m, err) != 0)
			return -1;
	return 0;
}

static void
take_name(void *arg, const char *const *fields)
{
	words_append(arg, fields[0]);
}

int
verb_names_check_recorded(const char *name, const struct conf *conf,
    struct err *err)
{
	struct words all = { 0 };
	struct suggest near;
	char hint[128];
	int rc = historyout_query(conf,
	    "SELECT subject FROM xendeck_history UNION SELECT name FROM "
	    "xendeck_history",
	    (const char *const[]){ NULL }, take_name, &all, err);
	bool known = all.n == 0 || conf_find_host(conf, name) != CONF_NO_HOST ||
	    conf_find_cluster(conf, name) != CONF_NO_CLUSTER;

	suggest_start(&near, name);
	for (size_t i = 0; i < all.n; i++) {
		known |= strcmp(all.v[i], name) == 0;
		suggest_offer(&near, all.v[i]);
	}
	if (rc == 0 && !known)
		rc = err_set(err, ERR_FAILED,
		    "no recorded VM, host or check is called '%.100s'%s", name,
		    suggest_text(&near, hint, sizeof hint));
	words_free(&all);
	return rc;
}
