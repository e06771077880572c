/* The option --firmware of create, import and set. */
#include "tui/cmd/vm/firmware_option.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "tui/call/choices.h"
#include "tui/cmd/vm/create_check.h"
#include "tui/session/wiring.h"

static bool
is_unchanged(const struct stat *a, const struct stat *b)
{
	return a->st_dev == b->st_dev && a->st_ino == b->st_ino &&
	    a->st_ctim.tv_sec == b->st_ctim.tv_sec &&
	    a->st_ctim.tv_nsec == b->st_ctim.tv_nsec;
}

/* Remembers the last file: a form plans after each key, and unpacking takes a
 * tenth of a second. */
static int
identify(char name[FIRMWARE_NAME], const char *path, struct err *err)
{
	static char last_name[FIRMWARE_NAME];
	static struct stat last;
	struct stat now = { 0 };

	if (stat(path, &now) != 0 || !is_unchanged(&now, &last)) {
		if (wiring_identify_firmware(last_name, path, err) != 0)
			return err_prefix(err, "--firmware");
		last = now;
	}
	memcpy(name, last_name, FIRMWARE_NAME);
	return 0;
}

int
firmware_option_read(struct firmware *out, struct arena *a,
    const struct verb_call *call, struct err *err)
{
	const char *typed = verb_call_option(call, "--firmware");
	char path[VERB_PATH_MAX];

	*out = (struct firmware){ .file = NULL };
	if (typed == NULL)
		return 0;
	if (firmware_is_name(typed))
		snprintf(out->name, sizeof out->name, "%s", typed);
	if (!firmware_is_file(typed))
		return 0;
	if (verb_create_source(path, typed, "--firmware", err) != 0)
		return -1;
	out->file = arena_strdup(a, path);
	return identify(out->name, path, err);
}

void
firmware_option_offer(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	(void)call;
	for (size_t i = 0; i < inv->nisos; i++) {
		const char *name = inv->isos[i].name;

		if (firmware_is_name(name))
			field_choice(out, name, "UEFI, %s Xen's drivers",
			    firmware_has_drivers(name) ? "with" : "without");
	}
	field_choice(out, "none", "no UEFI");
}
