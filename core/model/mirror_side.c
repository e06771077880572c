/* Reads the facts that health.sh prints of each DRBD resource. */
#include "core/model/mirror.h"

#include <limits.h>
#include <stdlib.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/xen/hostsetup.h"

static const char *const data_names[] = {
	[MIRROR_DATA_UNKNOWN] = "DUnknown",
	[MIRROR_DISKLESS] = "Diskless",
	[MIRROR_INCONSISTENT] = "Inconsistent",
	[MIRROR_OUTDATED] = "Outdated",
	[MIRROR_CONSISTENT] = "Consistent",
	[MIRROR_UP_TO_DATE] = "UpToDate",
};

const char *
mirror_data_name(enum mirror_data d)
{
	return data_names[d];
}

static bool
is_word(const char *s, const char *word)
{
	const char *rest = str_after(s, word);

	return rest != NULL && (*rest == ' ' || *rest == '\0');
}

static bool
has_word(const char *words, const char *word)
{
	while (*words != '\0' && !is_word(words, word))
		words = str_next_word(words);
	return *words != '\0';
}

/* What follows a key such as "minor:"; or "". */
static const char *
value_of(const char *words, const char *key)
{
	for (; *words != '\0'; words = str_next_word(words))
		if (str_begins(words, key))
			return words + strlen(key);
	return "";
}

/* -1 if it is missing or out of range. */
static int64_t
number_of(const char *words, const char *key, int64_t max)
{
	const char *value = value_of(words, key);
	char *end;
	int64_t n = strtoll(value, &end, 10);

	return end != value && n >= 0 && n <= max ? n : -1;
}

static enum mirror_data
data_of(const char *word)
{
	for (size_t i = 0; i < sizeof data_names / sizeof *data_names; i++)
		if (is_word(word, data_names[i]))
			return (enum mirror_data)i;
	return is_word(word, "Failed") ? MIRROR_DISKLESS : MIRROR_DATA_UNKNOWN;
}

static enum mirror_link
link_of(const char *word)
{
	if (is_word(word, "Connected"))
		return MIRROR_CONNECTED;
	return is_word(word, "StandAlone") ? MIRROR_STANDALONE :
					     MIRROR_CONNECTING;
}

static void
read_details(struct mirror_side *s, const char *words)
{
	int64_t kb = number_of(words, "out-of-sync:", INT64_MAX);

	s->peer_disk = data_of(value_of(words, "peer-disk:"));
	s->peer_primary = has_word(words, "peer-primary");
	if (has_word(words, "peer-was:Primary"))
		s->peer_was = MIRROR_PRIMARY;
	else if (has_word(words, "peer-was:Secondary"))
		s->peer_was = MIRROR_SECONDARY;
	s->ours = has_word(words, "ours");
	s->fenced = has_word(words, "fenced");
	s->other_handler = has_word(words, "other-handler");
	s->frozen = *value_of(words, "frozen:") != '\0';
	s->awaits_fence = has_word(words, "frozen:fencing");
	s->two_primaries = has_word(words, "two-primaries");
	s->for_migration = has_word(words, "for-migration");
	s->split = has_word(words, "split");
	s->in_doubt = has_word(words, "in-doubt");
	s->verifying = has_word(words, "verifying");
	s->minor = (int)number_of(words, "minor:", INT_MAX);
	s->resync_percent = (int)number_of(words, "resync:", 100);
	s->out_of_sync_kb = kb > 0 ? kb : 0;
}

bool
mirror_side(struct mirror_side *s, const struct model *m, uint32_t host,
    const char *path)
{
	const struct hostsetup *setup = model_setup(m, host);
	const struct setup_fact *f = hostsetup_next(setup, "drbd", path, NULL);
	const char *details = hostsetup_get(setup, "drbd-side", path);

	if (f == NULL)
		return false;
	*s = (struct mirror_side){ .host = host,
		.path = f->key,
		.name = str_base_name(f->key),
		.fresh = model_has_fresh_defs(m, host),
		.primary = is_word(f->value, "Primary"),
		.disk = data_of(str_next_word(f->value)),
		.link = link_of(str_next_word(str_next_word(f->value))),
		.below = hostsetup_get(setup, "drbd-below", path) };
	read_details(s, details != NULL ? details : "");
	return true;
}

bool
mirror_peer_side(struct mirror_side *s, const struct model *m, uint32_t host,
    const char *path)
{
	bool found = false;

	FOR_EACH_HOST (h, m)
		if (h->id != host &&
		    h->cluster == model_host(m, host)->cluster &&
		    !(found && s->fresh))
			found |= mirror_side(s, m, h->id, path);
	return found;
}

uint32_t
mirror_peer(const struct model *m, uint32_t host, const char *path)
{
	uint32_t peer = MODEL_NONE;
	struct mirror_side s;

	if (mirror_peer_side(&s, m, host, path))
		return s.host;
	FOR_EACH_HOST (h, m) {
		if (h->id == host || h->cluster != model_host(m, host)->cluster)
			continue;
		if (peer != MODEL_NONE)
			return MODEL_NONE;
		peer = h->id;
	}
	return peer;
}

/* A resource is also reported by its minor. */
bool
mirror_next_side(struct mirror_side *s, const struct model *m, uint32_t host)
{
	const struct hostsetup *setup = model_setup(m, host);
	const struct setup_fact *f =
	    hostsetup_next(setup, "drbd", s->path, NULL);

	for (; f != NULL; f = hostsetup_next(setup, "drbd", NULL, f))
		if (!str_same(f->key, s->path) &&
		    globs_match("/dev/drbd/by-res/*", f->key))
			return mirror_side(s, m, host, f->key);
	return false;
}

bool
mirror_is_listed(const struct model *m, uint32_t host)
{
	return hostsetup_get(model_setup(m, host), "listed", "drbd") != NULL;
}

bool
mirror_side_in_sync(const struct mirror_side *s)
{
	return s->link == MIRROR_CONNECTED && s->disk == MIRROR_UP_TO_DATE &&
	    s->peer_disk == MIRROR_UP_TO_DATE;
}

bool
mirror_side_is_ahead(const struct mirror_side *s)
{
	return s->disk == MIRROR_UP_TO_DATE &&
	    (s->peer_disk == MIRROR_OUTDATED ||
		s->peer_disk == MIRROR_INCONSISTENT);
}

static bool
went_on_alone(const struct mirror_side *s)
{
	return s->fresh && s->link != MIRROR_CONNECTED &&
	    mirror_side_is_ahead(s);
}

/* DRBD itself finds out only when the sides meet. */
bool
mirror_sides_split(const struct mirror_side *a, const struct mirror_side *b)
{
	return (a->fresh && a->split) || (b->fresh && b->split) ||
	    (went_on_alone(a) && went_on_alone(b));
}
