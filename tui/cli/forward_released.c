/* 0.5.0 forwards some commands under inner names of its own. While an upgrade
 * is half done, guard's host may get those. This goes once a cluster can no
 * longer be upgraded from 0.5.0. */
#include "tui/cli/forward_released.h"

#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"

/* After a last word that ends in "=", the rest of that word is an operand. */
static const char *const names[][2] = {
	{ "backup restore-all", "backup restore --all" },
	{ "cd-eject", "cd eject" },
	{ "cd-insert", "cd insert" },
	{ "config cluster", "cluster set" },
	{ "config get --only=key=group.*", "group list" },
	{ "config host", "host set" },
	{ "config network", "network set" },
	{ "config store", "store set" },
	{ "config vm", "rule set" },
	{ "disk-attach", "disk attach" },
	{ "disk-detach", "disk detach" },
	{ "nic-attach", "nic attach" },
	{ "nic-detach", "nic detach" },
	{ "protect-all", "protect --all" },
	{ "relocate", "move" },
	{ "settings --only=kind=cluster", "cluster list" },
	{ "settings --only=kind=fence", "fence list" },
	{ "settings --only=kind=network", "network list" },
	{ "settings --only=kind=stor*", "store list" },
	{ "volume list --named=pool=", "pool show" },
};

/* How many of the words spell that name; or 0. *rest is what the last one has
 * beyond it. */
static size_t
spells(const struct words *words, const char *name, const char **rest)
{
	char word[GLOBS_WORD];
	size_t n = 0;

	for (; globs_word(&name, word); n++) {
		*rest = n < words->n ? str_after(words->v[n], word) : NULL;
		if (*rest == NULL ||
		    (**rest != '\0' && word[strlen(word) - 1] != '='))
			return 0;
	}
	return n;
}

void
forward_released_rename(struct words *words)
{
	struct words renamed = { 0 };
	const char *rest, *name = NULL;
	char word[GLOBS_WORD];
	size_t used = 0;

	for (size_t i = 0; used == 0 && i < sizeof names / sizeof *names; i++) {
		used = spells(words, names[i][0], &rest);
		name = names[i][1];
	}
	if (used == 0)
		return;
	while (globs_word(&name, word))
		words_append(&renamed, word);
	if (rest[0] != '\0')
		words_append(&renamed, rest);
	while (used < words->n)
		words_append(&renamed, words->v[used++]);
	words_free(words);
	*words = renamed;
}
