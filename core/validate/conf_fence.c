/* Checks a host's fence devices. Options appear in the journal and in dry runs,
 * so a secret among them is an error. */
#include "core/validate/conf_fence.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/globs.h"
#include "core/base/str.h"

/* NULL if the key is allowed. */
static const char *
objection(const char *key)
{
	static const char secret[] =
	    "is a secret: use password_file or secrets_file";
	static const struct {
		const char *pattern, *why;
	} keys[] = {
		{ "action", "is set by xendeck" },
		{ "missing?as?off", "would accept a wrong plug as proof" },
		{ "*passw*d", secret },
		{ "*secret*", secret },
		{ "*token", secret },
		{ "community", secret },
		{ "hexadecimal?kg", secret },
	};

	for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
		if (fnmatch(keys[i].pattern, key, 0) == 0)
			return keys[i].why;
	return NULL;
}

static void
check_options(const struct conf_fence *f, struct conf_errors *errs)
{
	for (const char *s = f->options; s != NULL && *s != '\0';) {
		size_t n = strcspn(s, "= ");
		const char *why;
		char key[64];

		snprintf(key, sizeof key, "%.*s", (int)n, s);
		why = n == 0 || *s == '-' || s[n] != '=' ?
		    "must be KEY=VALUE, such as \"ip=10.0.0.1\"" :
		    objection(key);
		if (why != NULL)
			conf_errors_add(errs, f->file, f->line,
			    "fence option \"%s\" %s", key, why);
		s += strcspn(s, " ");
		s += strspn(s, " ");
	}
}

/* Options that select no outlet or machine. */
#define TIMING "delay=* *_timeout=* *_wait=*"
#define PIN    "mac=* tls_key=*"
#define LOGIN  CONF_FENCE_USER " lanplus=* cipher=* privlvl=* auth=* ssl*=*"

/* Whether b has each option of a, apart from the ignored ones. */
static bool
has_options(const char *a, const char *b, const char *ignored)
{
	char option[GLOBS_WORD], other[GLOBS_WORD];

	while (globs_word(&a, option)) {
		bool found = globs_match(ignored, option);

		for (const char *rest = b; !found && globs_word(&rest, other);)
			found = strcmp(option, other) == 0;
		if (!found)
			return false;
	}
	return true;
}

static bool
has_device(const struct conf_host *h, const struct conf_fence *f)
{
	for (const struct conf_fence *o = h->fences; o < h->fences + h->nfences;
	     o++)
		if (str_same(f->agent, o->agent) &&
		    str_same(f->secrets_file, o->secrets_file) &&
		    has_options(f->options, o->options, TIMING " " PIN) &&
		    has_options(o->options, f->options, TIMING " " PIN))
			return true;
	return false;
}

const struct conf_host *
conf_fence_twin(const struct conf *c, const struct conf_host *h)
{
	/* The simulator's devices know their host. */
	if (h->transport == TRANSPORT_SIM)
		return NULL;
	for (const struct conf_host *o = c->hosts; o < c->hosts + c->nhosts;
	     o++)
		for (size_t i = 0; o != h && i < h->nfences; i++)
			if (has_device(o, &h->fences[i]))
				return o;
	return NULL;
}

size_t
conf_fence_find(const struct conf_host *h, const char *agent,
    const char *options)
{
	for (size_t i = 0; i < h->nfences; i++) {
		const struct conf_fence *f = &h->fences[i];

		if (str_same(f->agent, agent) && f->secrets_file == NULL &&
		    has_options(f->options, options,
			TIMING " " LOGIN " " PIN) &&
		    has_options(options, f->options, TIMING " " LOGIN " " PIN))
			return i;
	}
	return h->nfences;
}

const char *
conf_fence_option(char word[GLOBS_WORD], const struct conf_fence *f,
    const char *patterns)
{
	for (const char *rest = f->options; globs_word(&rest, word);)
		if (globs_match(patterns, word))
			return word + strcspn(word, "=") + 1;
	return NULL;
}

const char *
conf_fence_agent(const char *word)
{
	static const char *const agents[][2] = {
		{ "ipmi", "fence_ipmilan" },
		{ "redfish", "fence_redfish" },
		{ "plug", CONF_FENCE_PLUG },
	};

	for (size_t i = 0; i < sizeof agents / sizeof *agents; i++)
		if (strcasecmp(word, agents[i][0]) == 0)
			return agents[i][1];
	return word;
}

bool
conf_fence_is_plug(const struct conf_fence *f)
{
	return globs_match(CONF_FENCE_PLUG " */" CONF_FENCE_PLUG, f->agent);
}

size_t
conf_fence_count_plugs(const struct conf_host *h)
{
	size_t n = 0;

	for (size_t i = 0; i < h->nfences; i++)
		n += conf_fence_is_plug(&h->fences[i]);
	return n;
}

static int
written_level(const struct conf_host *h, size_t i)
{
	return h->fences[i].level != 0 ? h->fences[i].level : (int)i + 1;
}

int
conf_fence_level(const struct conf_host *h, size_t i)
{
	const int own = written_level(h, i);
	char word[GLOBS_WORD];
	bool has_outlet = false;
	int last = own;

	if (conf_fence_count_plugs(h) == 0 && h->fences[i].level != 0)
		return own;
	for (size_t k = 0; k < h->nfences; k++) {
		if (!conf_fence_is_plug(&h->fences[k]) &&
		    conf_fence_option(word, &h->fences[k], CONF_FENCE_OUTLET) ==
			NULL)
			continue;
		has_outlet |= written_level(h, k) == own;
		last = written_level(h, k);
	}
	return has_outlet ? last : own;
}

bool
conf_fence_needs_all(const struct conf_host *h)
{
	for (size_t i = 1; i < h->nfences; i++)
		if (conf_fence_level(h, i) != conf_fence_level(h, 0))
			return false;
	return h->nfences > 1;
}

bool
conf_fence_on_peer(const struct conf_host *h)
{
	return h->nfences > 0 && h->fences[0].run_on == RUN_ON_PEER;
}

size_t
conf_fence_count_sbd(const struct conf_host *h)
{
	size_t n = 0;

	for (size_t i = 0; i < h->nfences; i++)
		n += globs_match("fence_sbd */fence_sbd", h->fences[i].agent);
	return n;
}

void
conf_fence_check(const struct conf_host *h, struct conf_errors *errs)
{
	if (h->nfences > CONF_FENCES_MAX)
		conf_errors_add(errs, h->file, h->line,
		    "host \"%s\" has more than %d fence devices", h->name,
		    CONF_FENCES_MAX);
	for (size_t i = 0; i < h->nfences; i++) {
		const struct conf_fence *f = &h->fences[i];

		check_options(f, errs);
		if (f->run_on != h->fences[0].run_on)
			conf_errors_add(errs, f->file, f->line,
			    "give every fence device of \"%s\" the same run_on",
			    h->name);
		if (i > 0 &&
		    (f->level < f[-1].level ||
			(f->level == 0) != (f[-1].level == 0)))
			conf_errors_add(errs, f->file, f->line,
			    "give every fence device of \"%s\" a level, in "
			    "ascending order, or none",
			    h->name);
	}
}

void
conf_fence_check_ha(const struct conf *c, struct conf_errors *errs)
{
	uint32_t cluster = conf_ha_cluster(c);

	if (cluster == CONF_NO_CLUSTER)
		return;
	if (conf_only_cluster(c) != cluster)
		conf_errors_add(errs, c->clusters[cluster].file,
		    c->clusters[cluster].line,
		    "with ha = \"hosts\", a Xen cluster needs a configuration "
		    "file of its own");
	for (const struct conf_host *h = c->hosts; h < c->hosts + c->nhosts;
	     h++)
		if (h->cluster == cluster && conf_fence_count_sbd(h) > 0)
			conf_errors_add(errs, h->file, h->line,
			    "with ha = \"hosts\", \"%s\" needs a fence device "
			    "that switches its power, and cannot use SBD",
			    h->name);
}
