/* Parses a command's words by its option table, for shell and console. */
#include "tui/commands/verb_call.h"

#include <string.h>

#include "core/safety/safety.h"
#include "tui/session/target.h"

static const struct verb_option *
find_option(const struct verb *v, const char *word)
{
	size_t n = strcspn(word, "=");
	const struct verb_option *o;

	for (size_t i = 0; (o = verb_option_at(v, i)) != NULL; i++)
		if ((strlen(o->name) == n && strncmp(o->name, word, n) == 0) ||
		    (o->alias != NULL && strcmp(o->alias, word) == 0))
			break;
	return o;
}

/* Returns how many more words the option took (0 or 1), or -1. */
static int
read_option(struct verb_call *call, const char *word, const char *next,
    struct err *err)
{
	const struct verb_option *o = find_option(call->verb, word);
	const char *equals = strchr(word, '=');
	const char *value = equals != NULL ? equals + 1 : next;

	if (o == NULL)
		return err_set(err, ERR_USAGE, "unknown option '%.100s'", word);
	if (o->value == NULL && equals != NULL)
		return err_set(err, ERR_USAGE, "%s takes no value", o->name);
	if (o->value != NULL && value == NULL)
		return err_set(err, ERR_USAGE, "missing %s after %s", o->value,
		    o->name);
	words_add(&call->options, o->name);
	words_add(&call->options, o->value != NULL ? value : "");
	return o->value != NULL && equals == NULL;
}

int
verb_call_read(struct verb_call *call, const struct verb *v, int argc,
    char *const *argv, struct err *err)
{
	bool options = true;

	*call = (struct verb_call){ .verb = v };
	for (int i = 0; i < argc; i++) {
		int took = 0;

		if (!options || argv[i][0] != '-')
			words_add(&call->args, argv[i]);
		else if (strcmp(argv[i], "--") == 0)
			options = false;
		else
			took = read_option(call, argv[i],
			    i + 1 < argc ? argv[i + 1] : NULL, err);
		if (took < 0)
			return -1;
		i += took;
	}
	return 0;
}

void
verb_call_free(struct verb_call *call)
{
	words_free(&call->args);
	words_free(&call->options);
}

const char *
verb_call_option(const struct verb_call *call, const char *name)
{
	for (size_t i = call->options.n; i > 0; i -= 2)
		if (strcmp(call->options.v[i - 2], name) == 0)
			return call->options.v[i - 1];
	return NULL;
}

int
verb_call_plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	int rc;

	*out = (struct verb_result){ .word = "" };
	plan_init(&out->plan);
	rc = call->verb->plan(out, call, m, err);
	for (size_t i = 0; rc == 0 && i < out->plan.n; i++) {
		uint32_t host = out->plan.steps[i].req.host;

		rc = safety_writable(conf, conf->hosts[host].cluster, err);
	}
	if (rc == 0 && out->plan.n == 0 && out->warning[0] == '\0')
		strcpy(out->warning, "Nothing to do.");
	if (rc != 0)
		plan_free(&out->plan);
	return rc;
}

const struct vm *
verb_call_vm(const struct verb_call *call, const struct model *m,
    struct err *err)
{
	struct targets t = { 0 };
	const struct vm *vm = NULL;
	bool many;

	if (call->args.n != 1 ||
	    targets_add(&t, m, call->args.v[0], &many, err) == 0) {
		if (t.n == 1)
			vm = model_vm(m, t.v[0]);
		else
			err_set(err, ERR_USAGE, "expected one VM");
	}
	targets_free(&t);
	return vm;
}

int
verb_call_host(uint32_t *host, const char *name, const struct model *m,
    struct err *err)
{
	const struct conf *conf = model_conf(m);
	char hint[128];

	*host = name != NULL ? conf_find_host(conf, name) : MODEL_NONE;
	if (name == NULL || *host != CONF_NO_HOST)
		return 0;
	return err_set(err, ERR_USAGE, "there is no host '%.100s'%s", name,
	    conf_suggest_host(conf, name, hint, sizeof hint));
}
