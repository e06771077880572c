/* Reads a manifest of format 1. Lines of other kinds are skipped, so that a
 * later release can add some. */
#include "backends/repository/manifest.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "core/xen/defread.h"

/* Copies the next field of the line; false if it is empty or too long. */
static bool
take_field(char *out, size_t size, const char **at)
{
	size_t n = strcspn(*at, "\t\n");

	if (n == 0 || n >= size)
		return false;
	memcpy(out, *at, n);
	out[n] = '\0';
	*at += n + ((*at)[n] == '\t');
	return true;
}

static struct manifest_entry *
find(struct manifest_disks *m, const char *vdev)
{
	for (size_t i = 0; i < m->n; i++)
		if (strcmp(m->v[i].vdev, vdev) == 0)
			return &m->v[i];
	return NULL;
}

static bool
take_disk(struct manifest_disks *m, const char *at)
{
	struct manifest_entry d = { 0 };
	char digits[19], *end;

	if (m->n == MANIFEST_DISKS_MAX ||
	    !take_field(d.vdev, sizeof d.vdev, &at) ||
	    !take_field(digits, sizeof digits, &at) || find(m, d.vdev) != NULL)
		return false;
	d.bytes = strtoll(digits, &end, 10);
	m->v[m->n++] = d;
	return *end == '\0' && d.bytes > 0;
}

static bool
take_sum(struct manifest_disks *m, const char *at)
{
	char vdev[MANIFEST_VDEV];
	struct manifest_entry *d;

	if (!take_field(vdev, sizeof vdev, &at))
		return false;
	d = find(m, vdev);
	return d != NULL && take_field(d->sum, sizeof d->sum, &at);
}

int
manifest_parse(struct manifest_disks *m, const char *text, struct err *err)
{
	bool sound = strncmp(text, "format\t", 7) == 0;

	m->n = 0;
	if (sound && strncmp(text + 7, "1\n", 2) != 0)
		return err_set(err, ERR_REFUSED,
		    "its manifest has a newer format; upgrade xendeck");
	while (sound && (text = strchr(text, '\n')) != NULL) {
		text++;
		if (strncmp(text, "disk\t", 5) == 0)
			sound = take_disk(m, text + 5);
		else if (strncmp(text, "sum\t", 4) == 0)
			sound = take_sum(m, text + 4);
	}
	return sound ? 0 :
		       err_set(err, ERR_FAILED, "its manifest is malformed");
}

int
manifest_parse_all(struct manifest_disks *m, const char *text, struct err *err)
{
	if (manifest_parse(m, text, err) != 0)
		return -1;
	while ((text = strstr(text, "\nboot\t")) != NULL) {
		text += strlen("\nboot\t");
		if (!take_disk(m, text))
			return err_set(err, ERR_FAILED,
			    "its manifest is malformed");
	}
	return 0;
}

void
manifest_def(struct def *d, struct arena *mem, const char *text)
{
	struct buf lines;

	buf_init(&lines, MANIFEST_MAX);
	while ((text = strstr(text, "\ndef\t")) != NULL) {
		text += strlen("\ndef\t");
		buf_printf(&lines, "%.*s\n", (int)strcspn(text, "\n"), text);
	}
	def_read(d, mem, lines.len > 0 ? lines.p : "", lines.len);
	buf_free(&lines);
}

struct uuid
manifest_uuid(const char *text)
{
	struct arena a = { NULL };
	struct def d;

	manifest_def(&d, &a, text);
	arena_free(&a);
	return d.uuid;
}
