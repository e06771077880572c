/* Disk specifications. A disk that we read differently from xl would escape the
 * one-writer rule, so tests/prop/test_xlutil.c compares this with libxlutil. */
#include "core/xen/diskspec.h"
#include "core/base/globs.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#define COUNT(v) (sizeof(v) / sizeof((v)[0]))

static const char drbd_dir[] = "/dev/drbd/by-res/";

struct spec {
	const char *target, *vdev, *script, *format;
	bool has_format, cdrom, readonly;
};

/* The length of prefix if s starts with it, else 0. */
static size_t
starts(const char *s, const char *prefix)
{
	size_t n = strlen(prefix);

	return strncmp(s, prefix, n) == 0 ? n : 0;
}

/* s: a format of xl-disk-configuration(5), up to a colon. */
static void
take_format(struct spec *d, const char *s)
{
	static const char *const formats[][2] = { { "raw", "raw" },
		{ "qcow", "qcow" }, { "qcow2", "qcow2" }, { "vhd", "vpc" },
		{ "qed", "qed" } };

	d->has_format = true;
	for (size_t i = 0; i < COUNT(formats); i++)
		if (starts(s, formats[i][0]) == strcspn(s, ":") &&
		    isalpha((unsigned char)*s))
			d->format = formats[i][1];
}

/* An xm-era prefix may precede any parameter, and replaces the format. */
static size_t
take_prefix(struct spec *d, const char *s)
{
	static const char *const plain[] = { "phy:", "file:", "raw:", "qcow:",
		"qcow2:", "vhd:", "tap:", "tap2:", "tapdisk:", "aio:",
		"ioemu:" };
	static const char *const scripts[][2] = {
		{ "drbd:", "block-drbd" },
		{ "iscsi:", "block-iscsi" },
		{ "nbd:", "block-nbd" },
		{ "enbd:", "block-enbd" },
	};
	size_t n = 0;

	for (size_t i = 0; n == 0 && i < COUNT(plain); i++)
		n = starts(s, plain[i]);
	for (size_t i = 0; n == 0 && i < COUNT(scripts); i++) {
		n = starts(s, scripts[i][0]);
		if (n > 0)
			d->script = scripts[i][1];
	}
	if (n > 0)
		take_format(d, s);
	return n;
}

static bool
is_readonly(const char *access)
{
	return strcmp(access, "r") == 0 || strcmp(access, "ro") == 0;
}

static void
take_named(struct spec *d, const char *word, const char *value)
{
	if (starts(word, "target="))
		d->target = value;
	else if (starts(word, "vdev="))
		d->vdev = value;
	else if (starts(word, "script="))
		d->script = value;
	else if (starts(word, "format="))
		take_format(d, value);
	else if (starts(word, "access="))
		d->readonly = is_readonly(value);
	else if (starts(word, "devtype="))
		d->cdrom = strcmp(value, "cdrom") == 0;
}

/* "hdc" or "hdc:cdrom". */
static void
take_vdev(struct spec *d, char *word)
{
	char *colon = strrchr(word, ':');

	d->vdev = word;
	if (colon == NULL)
		return;
	*colon = '\0';
	d->cdrom = strcmp(colon + 1, "cdrom") == 0;
}

static void
take_word(struct spec *d, char *word)
{
	static const char *const flags[] = { "discard", "no-discard",
		"direct-io-safe", "colo", "no-colo", "trusted", "untrusted" };
	const char *equals = strchr(word, '=');

	for (size_t i = 0; i < COUNT(flags); i++)
		if (strcmp(word, flags[i]) == 0)
			return;
	if (equals != NULL) {
		take_named(d, word, equals + 1);
	} else if (strcmp(word, "cdrom") == 0) {
		d->cdrom = true;
	} else if (d->target == NULL) {
		d->target = word;
	} else if (!d->has_format) {
		take_format(d, word);
		if (d->target[0] == '\0' && strchr(word, ':') != NULL)
			take_vdev(d, word);
	} else if (d->vdev == NULL) {
		take_vdev(d, word);
	} else {
		d->readonly = is_readonly(word);
	}
}

static struct spec
parse(struct arena *a, const char *spec)
{
	struct spec d = { .target = NULL };
	char *s = arena_strdup(a, spec);

	for (s += strspn(s, " \t"); *s != '\0'; s += strspn(s, " \t")) {
		size_t n = take_prefix(&d, s);
		char *word = s;

		if (n > 0) {
			s += n;
			continue;
		}
		n = strcspn(s, ",");
		if (starts(s, "target=")) /* takes the rest, but a last comma */
			n = strlen(s) - (s[strlen(s) - 1] == ',');
		s += n + (s[n] == ',');
		word[n] = '\0';
		take_word(&d, word);
	}
	return d;
}

bool
diskspec_read(struct obs_disk *out, struct arena *a, const char *spec)
{
	const struct spec d = parse(a, spec);

	*out = (struct obs_disk){
		.vdev = d.vdev,
		.target =
		    d.target != NULL && d.target[0] != '\0' ? d.target : NULL,
		.script = d.script,
		.format = d.format != NULL ? d.format : "raw",
		.readonly = d.readonly || d.cdrom,
	};
	return d.vdev != NULL;
}

bool
diskspec_is_cd(struct arena *a, const char *spec)
{
	return parse(a, spec).cdrom;
}

bool
diskspec_is_seed(const struct obs_disk *d)
{
	return d->readonly && d->target != NULL &&
	    globs_match("*-seed *-seed.img *-seed.qcow2 *.xendeck:*-lun-3",
		d->target);
}

/* Older agents report no script; then a plain name is taken for a resource. */
static bool
is_drbd_resource(const struct obs_disk *d)
{
	if (d->script != NULL)
		return strstr(d->script, "drbd") != NULL;
	return strpbrk(d->target, "/:= ") == NULL;
}

bool
diskspec_path(char out[DISK_PATH_MAX], const struct obs_disk *d)
{
	if (d->target == NULL || d->target[0] == '\0' ||
	    (d->target[0] != '/' && !is_drbd_resource(d)))
		return false;
	snprintf(out, DISK_PATH_MAX, "%s%s",
	    d->target[0] == '/' ? "" : drbd_dir, d->target);
	return true;
}

/* device-mapper joins VG and LV with '-', and doubles each '-' inside them. */
static void
unmap(char *path)
{
	size_t n = starts(path, "/dev/mapper/");
	char *to;

	if (n == 0)
		return;
	to = path + strlen("/dev/");
	for (const char *s = path + n; *s != '\0'; s++)
		if (s[0] == '-' && s[1] == '-')
			*to++ = *s++;
		else
			*to++ = *s == '-' ? '/' : *s;
	*to = '\0';
}

void
diskspec_canonical(char out[DISK_PATH_MAX], const char *target)
{
	size_t n = 0;

	for (const char *s = target; *s != '\0' && n < DISK_PATH_MAX - 1; s++) {
		bool after_slash = n > 0 && out[n - 1] == '/';

		if (!after_slash || (s[0] != '/' && !starts(s, "./")))
			out[n++] = *s;
	}
	out[n] = '\0';
	if (starts(out, drbd_dir) && strcmp(out + n - 2, "/0") == 0)
		out[n - 2] = '\0';
	unmap(out);
}

bool
diskspec_is_drbd(const char *path)
{
	return starts(path, drbd_dir) ||
	    fnmatch("/dev/drbd[0-9]*", path, FNM_PATHNAME) == 0;
}

bool
diskspec_is_iscsi(const char *path)
{
	return fnmatch("/dev/disk/by-path/ip-*-iscsi-*-lun-*", path, 0) == 0;
}
