/* The health rows that say whose fence device a host has. A device that reports
 * "on" may still switch another machine. */
#include "core/ha/deviceowner.h"

#include <stdio.h>

#include "core/base/globs.h"
#include "core/base/hash.h"
#include "core/base/str.h"
#include "core/model/notice.h"
#include "core/model/pacemaker.h"
#include "core/protect/health.h"

#define KEY       "fence device of %s"
#define FATAL_KEY "fence of %s"
#define TEST_KEY  "fence test of %s"

/* Xendeck 0.3.0 reports a plain "ok verified" for an identity too. */
#define SWITCHED "verified, and has switched its host"

static const struct {
	const char *level, *text;
} values[] = {
	[DEVICE_WAS_OFF] = { "unknown", "unverified" },
	[DEVICE_UNVERIFIED] = { "unknown", "unverified" },
	[DEVICE_VERIFIED] = { "ok",
	    "identified, but has not switched its host yet" },
	[DEVICE_FOREIGN] = { "critical",
	    "it is the BMC of another host. Remove each wrong device with "
	    "xendeck config unset fence.HOST/1, then run xendeck fence add" },
	[DEVICE_SUSPECT] = { "unknown", "unverified" },
};

/* A sum, as `fence add` reorders the options for a new password. */
static uint64_t
hash_words(const char *words)
{
	char word[GLOBS_WORD];
	uint64_t sum = 0;

	while (globs_word(&words, word))
		sum += hash_more(HASH_START, word, strlen(word));
	return sum;
}

uint64_t
deviceowner_hash(const struct conf_host *h)
{
	uint64_t hash = HASH_START;

	for (size_t i = 0; i < h->nfences; i++) {
		const struct conf_fence *f = &h->fences[i];
		uint64_t device = hash_words(f->agent) + hash_words(f->options);

		hash = hash_more(hash, &device, sizeof device);
	}
	return hash;
}

void
deviceowner_put_row(struct buf *rows, const char *host, enum deviceowner owner,
    enum deviceswitching switching)
{
	bool is_proven =
	    owner == DEVICE_VERIFIED && switching == SWITCHING_WORKS;

	if (owner != DEVICE_UNASKED)
		buf_printf(rows, HEALTH_OF_HOST "\t" KEY "\t%s %s\n", host,
		    values[owner].level,
		    is_proven ? SWITCHED : values[owner].text);
	if (switching == SWITCHING_FAILS)
		buf_printf(rows,
		    HEALTH_OF_HOST
		    "\t" TEST_KEY "\twarning its fence device did not switch "
		    "it on. Check that its account may control the power, "
		    "then run: xendeck fence verify %s\n",
		    host, host);
	if (owner == DEVICE_SUSPECT)
		buf_printf(rows,
		    HEALTH_OF_HOST "\t" FATAL_KEY
				   "\tcritical this host lost its own power "
				   "during that cut, so the "
				   "fence devices may be swapped. That of %s "
				   "is not used until "
				   "you correct or verify it\n",
		    host, host);
}

/* Returns that row of a reachable peer; or NULL. */
static const char *
row_of(const struct model *m, const struct host *peer, const char *key)
{
	if (peer->health != HOST_LIVE)
		return NULL;
	return hostsetup_get(model_setup(m, peer->id), HEALTH_OF_HOST, key);
}

enum deviceowner
deviceowner_of(const struct model *m, const struct host *h)
{
	enum deviceowner owner = DEVICE_UNASKED;
	char key[100], fatal[100];

	if (!pacemaker_has_guard(m, h->cluster))
		return owner;
	snprintf(key, sizeof key, KEY, h->name);
	snprintf(fatal, sizeof fatal, FATAL_KEY, h->name);
	FOR_EACH_HOST (peer, m) {
		const char *value = row_of(m, peer, key);

		for (enum deviceowner o = DEVICE_FOREIGN; o > owner; o--)
			if (str_begins(value, values[o].level))
				owner = o;
		if (value != NULL && row_of(m, peer, fatal) != NULL)
			owner = DEVICE_SUSPECT;
	}
	return owner;
}

enum deviceswitching
deviceowner_switching_of(const struct model *m, const struct host *h)
{
	enum deviceswitching switching = SWITCHING_UNTRIED;
	char key[100], test[100];

	if (!pacemaker_has_guard(m, h->cluster))
		return switching;
	snprintf(key, sizeof key, KEY, h->name);
	snprintf(test, sizeof test, TEST_KEY, h->name);
	FOR_EACH_HOST (peer, m) {
		if (row_of(m, peer, test) != NULL)
			return SWITCHING_FAILS;
		if (str_same(row_of(m, peer, key), "ok " SWITCHED))
			switching = SWITCHING_WORKS;
	}
	return switching;
}

bool
deviceowner_is_only_identified(const struct model *m, const struct host *h)
{
	return deviceowner_of(m, h) == DEVICE_VERIFIED &&
	    deviceowner_switching_of(m, h) == SWITCHING_UNTRIED;
}

bool
deviceowner_may_cut(const struct model *m, const struct host *h)
{
	const enum deviceowner owner = deviceowner_of(m, h);

	if (!model_conf(m)->clusters[h->cluster].fence_verified_only)
		return true;
	/* Only hosts with guard know whether a device has changed. */
	if (!pacemaker_has_guard(m, h->cluster))
		return false;
	/* Its peers are away, or have just booted. */
	if (owner == DEVICE_UNASKED)
		return notice_find(m, NOTICE_VERIFIED, h->cluster, h->name) !=
		    NULL;
	return owner == DEVICE_VERIFIED;
}
