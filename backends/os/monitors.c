/* See monitors.h. Whatever is not understood counts as a VM that may be missing. */
#include "backends/os/monitors.h"

#include <stdio.h>
#include <string.h>

#include "core/base/utf8.h"

enum { NAMES_MAX = 1024 * 1024 };

void
monitors_init(struct monitors *m)
{
	*m = (struct monitors){ 0 };
	buf_init(&m->names, NAMES_MAX);
	buf_init(&m->saved, NAMES_MAX);
}

void
monitors_free(struct monitors *m)
{
	buf_free(&m->names);
	buf_free(&m->saved);
}

/* Where its last ".log" begins; 0: there is none. */
static size_t
log_at(const char *s, size_t n)
{
	while (n > 4 && memcmp(s + n - 4, ".log", 4) != 0)
		n--;
	return n > 4 ? n - 4 : 0;
}

void
monitors_clear(struct monitors *m)
{
	buf_clear(&m->names);
	buf_clear(&m->saved);
	m->all = m->other = m->saving = m->starting = false;
}

/* One that has come by migration was called NAME--incoming when its log was opened. */
static size_t
without_suffix(const char *name, size_t n)
{
	static const char suffix[] = "--incoming";
	size_t len = sizeof suffix - 1;

	return n > len && memcmp(name + n - len, suffix, len) == 0 ? n - len :
	    n;
}

void
monitors_add(struct monitors *m, const char *output, size_t n)
{
	char name[OBS_NAME_MAX + 1];
	const char *s = output;
	size_t len;

	for (size_t i = 0; i < n; i++)
		if (output[i] == '/')
			s = output + i + 1;
	n -= (size_t)(s - output);
	len = log_at(s, n);
	if (len == strlen("xldevd") && memcmp(s, "xldevd", len) == 0)
		return; /* it serves devices */
	if (len <= 3 || memcmp(s, "xl-", 3) != 0) {
		m->other = true;
		return;
	}
	utf8_clean(name, sizeof name, s + 3, without_suffix(s + 3, len - 3));
	if (buf_printf(&m->names, "%s/", name) != 0)
		m->other = true;
}

void
monitors_add_saved(struct monitors *m, const char *file, size_t n)
{
	char name[OBS_NAME_MAX + 1];

	utf8_clean(name, sizeof name, file, n);
	if (n > 0 && file[0] != '.')
		buf_printf(&m->saved, "%s/", name);
}

void
monitors_settle(struct monitors *m, int64_t uptime_s)
{
	if (!m->starting && !m->saving && (uptime_s < 0 || uptime_s >= OBS_BOOT_S))
		buf_clear(&m->saved);
}

static bool
is_called(const struct obs_dom *d, const char *name, size_t n)
{
	return d->name != NULL && without_suffix(d->name, strlen(d->name)) == n &&
	    memcmp(d->name, name, n) == 0;
}

/* Of a name there may be more than one: a VM was renamed, and its name used again. Then
 * one's domain is no sign of the other one. */
static bool
is_missing(const struct monitors *m, const char *name, size_t n,
    const struct obs_dom *doms, size_t ndoms)
{
	size_t there = 0;

	for (size_t i = 0; i < ndoms; i++)
		there += is_called(&doms[i], name, n);
	for (const char *s = m->names.p; s < name; s = strchr(s, '/') + 1)
		if (there > 0 && strncmp(s, name, n + 1) == 0)
			there--;
	return there == 0;
}

/* Guests that no monitor names: they have none, or were renamed. */
static size_t
count_strangers(const struct monitors *m, const struct obs_dom *doms,
    size_t ndoms)
{
	size_t n = 0;

	for (size_t i = 0; i < ndoms; i++) {
		bool named = doms[i].domid == 0 || doms[i].name == NULL ||
		    doms[i].stubdom_of >= 0;

		for (size_t k = 0, len; !named && k < m->names.len;
		    k += len + 1) {
			len = strcspn(m->names.p + k, "/");
			named = is_called(&doms[i], m->names.p + k, len);
		}
		n += !named;
	}
	return n;
}

static size_t
add_missing(struct buf *missing, const struct monitors *m,
    const struct obs_dom *doms, size_t ndoms)
{
	size_t count = 0;

	for (size_t i = 0, n; i < m->names.len; i += n + 1) {
		const char *name = m->names.p + i;

		n = strcspn(name, "/");
		if (is_missing(m, name, n, doms, ndoms)) {
			buf_add(missing, name, n + 1);
			count++;
		}
	}
	return count;
}

static void
add_saved(struct buf *missing, const struct monitors *m,
    const struct obs_dom *doms, size_t ndoms)
{
	for (size_t i = 0, n; i < m->saved.len; i += n + 1) {
		const char *name = m->saved.p + i;
		bool there = false;

		n = strcspn(name, "/");
		for (size_t k = 0; k < ndoms; k++)
			there |= is_called(&doms[k], name, n);
		if (!there)
			buf_add(missing, name, n + 1);
	}
}

const char *
monitors_rebooting(const struct monitors *m, const struct obs_dom *doms,
    size_t ndoms, struct arena *a)
{
	const char *list = m->all && !m->other ? "" : NULL;
	struct buf missing = BUF_INIT(2 * NAMES_MAX);
	size_t count;

	count = add_missing(&missing, m, doms, ndoms);
	/* Each may be there by another name. */
	if (count > 0 && count <= count_strangers(m, doms, ndoms)) {
		buf_clear(&missing);
		list = NULL;
	}
	add_saved(&missing, m, doms, ndoms);
	if (missing.len > 0)
		list = arena_strdup(a, missing.p);
	buf_free(&missing);
	return list;
}

bool
monitors_none(const char *rebooting)
{
	return rebooting != NULL && rebooting[0] == '\0';
}

struct mono
monitors_due(const struct monitors *m, int64_t uptime_s, struct mono now)
{
	/* By then all that starts at boot has started. */
	enum { LATE_S = 10 * 60, GAP_MS = 30000 };
	struct mono next = mono_add_ms(now, GAP_MS);

	/* The first word after that time must be fresh. */
	if (uptime_s < OBS_BOOT_S)
		mono_lower(&next, mono_add_ms(now,
		    (OBS_BOOT_S - 1 - uptime_s) * 1000));
	return m->starting || uptime_s < LATE_S ? next : MONO_NEVER;
}

void
monitors_lacking(char out[OBS_TEXT_MAX + 1], const struct monitors *m,
    const struct obs_dom *doms, size_t ndoms)
{
	struct buf list = BUF_INIT(OBS_TEXT_MAX);
	bool certain;

	/* A monitor without a domain may be that of a renamed guest. */
	certain = m->all && !m->other && add_missing(&list, m, doms, ndoms) == 0;
	for (size_t i = 0; certain && i < ndoms; i++)
		if (doms[i].cpu_ns > 0 && count_strangers(m, &doms[i], 1) == 1)
			buf_printf(&list, "%s/", doms[i].name);
	snprintf(out, OBS_TEXT_MAX + 1, "%s", certain && list.len > 0 ? list.p : "");
	buf_free(&list);
}
