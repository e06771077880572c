/* The words of the verbs that reorganise, for the shell and the command line. */
#include <string.h>

#include "core/base/mem.h"
#include "tui/session/target.h"
#include "tui/commands/verb_plan_parse.h"

static const char **
option_word(struct verb_plan_args *a, const char *name)
{
	if (strcmp(name, "--if") == 0 && a->nifs < SUPPOSED_MAX)
		return &a->ifs[a->nifs++];
	if (strcmp(name, "--confirm-down") == 0 && a->how.nsworn < VERB_PLAN_SWORN)
		return &a->how.sworn[a->how.nsworn++];
	if (strcmp(name, "--without") == 0)
		return &a->without[a->nwithout++];
	return strcmp(name, "--cluster") == 0 ? &a->cluster :
	    strcmp(name, "-o") == 0 ? &a->how.out : NULL;
}

static bool *
option_flag(struct verb_plan_args *a, const char *name)
{
	return strcmp(name, "--json") == 0 ? &a->how.json :
	    strcmp(name, "--yes") == 0 ? &a->how.yes :
	    strcmp(name, "--cold") == 0 ? &a->how.cold :
	    strcmp(name, "--dry-run") == 0 ? &a->how.dry_run : NULL;
}

/* The verb has an option when its usage shows it. */
int
verb_plan_read(struct verb_plan_args *a, const struct verb *v, int argc,
    char **argv, struct err *err)
{
	*a = (struct verb_plan_args){ .how = { .verb = v } };
	a->words = x_calloc((size_t)argc + 2, sizeof *a->words);
	a->without = x_calloc((size_t)argc + 1, sizeof *a->without);
	a->failover = strcmp(v->name, "failover") == 0;
	if (a->failover)
		a->words[a->nwords++] = "down";
	else if (strcmp(v->name, "plan") != 0 && strcmp(v->name, "apply") != 0)
		a->words[a->nwords++] = v->name;
	for (int i = 1; i < argc; i++) {
		const char *name = verb_option_name(argv[i]);
		const char **word = option_word(a, name);
		bool *flag = option_flag(a, argv[i]);

		if (argv[i][0] != '-')
			a->words[a->nwords++] = argv[i];
		else if (strstr(v->args, name) == NULL ||
		    (word == NULL && flag == NULL))
			return err_set(err, ERR_USAGE, "unexpected argument "
			    "'%.100s'", argv[i]);
		else if (flag != NULL)
			*flag = true;
		else if (i + 1 == argc)
			return err_set(err, ERR_USAGE, "%s needs a value",
			    argv[i]);
		else
			*word = argv[++i];
	}
	return 0;
}

void
verb_plan_args_free(struct verb_plan_args *a)
{
	x_free(a->words);
	x_free(a->without);
}

/* As Space does in the console. */
int
verb_plan_leave_out(struct replan *r, const struct verb_plan_args *a,
    const struct model *m, struct err *err)
{
	struct targets t = { .v = NULL };
	bool many;
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < a->nwithout; i++)
		rc = targets_add(&t, m, a->without[i], &many, err);
	for (size_t i = 0; rc == 0 && i < t.n; i++)
		replan_set_edit(r, t.v[i], MODEL_NONE);
	targets_free(&t);
	return rc;
}
