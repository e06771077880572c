/* Makes and applies patches. The text is parsed again for each statement. */
#include "core/xen/xlpatch.h"

#include <inttypes.h>
#include <string.h>
#include <strings.h>

#include "core/xen/defread.h"
#include "core/xen/diskspec.h"
#include "core/xen/pcispec.h"
#include "core/xen/xledit.h"

/* --- Statements ----------------------------------------------------------- */

static void
put_string(struct buf *patch, const char *op, const char *key, const char *s)
{
	buf_printf(patch, "%s%s = ", op, key);
	xledit_quote(patch, s);
	buf_puts(patch, "\n");
}

void
xlpatch_number(struct buf *patch, const char *key, int64_t n)
{
	buf_printf(patch, "%s = %" PRId64 "\n", key, n);
}

void
xlpatch_text(struct buf *patch, const char *key, const char *text)
{
	if (text != NULL)
		put_string(patch, "", key, text);
	else
		buf_printf(patch, "unset.%s = 1\n", key);
}

void
xlpatch_put(struct buf *patch, const char *key, const char *spec)
{
	put_string(patch, "put.", key, spec);
}

void
xlpatch_drop(struct buf *patch, const char *key, const char *name)
{
	put_string(patch, "drop.", key, name);
}

/* --- Devices -------------------------------------------------------------- */

/* NULL if that item of the list has none. */
static const char *
name_of(struct arena *a, const char *key, const char *spec)
{
	struct obs_nic nic = { .mac = NULL };
	char address[PCISPEC_ADDRESS];
	struct obs_disk disk;

	if (strcmp(key, "pci") == 0 && pcispec_read(address, spec))
		return arena_strdup(a, address);
	if (strcmp(key, "disk") == 0)
		return diskspec_read(&disk, a, spec) ? disk.vdev : NULL;
	if (strcmp(key, "vif") == 0)
		def_read_nic(&nic, a, spec);
	return nic.mac;
}

static size_t
count_of(const struct xlcfg_setting *s)
{
	return s != NULL && s->list ? s->n : 0;
}

/* The index of the device of that name; count_of(s) if there is none. */
static size_t
find_device(struct arena *a, const struct xlcfg_setting *s, const char *name)
{
	size_t i = 0;

	for (; i < count_of(s); i++) {
		const char *its = name_of(a, s->key, s->v[i]);

		if (its != NULL && name != NULL && strcasecmp(its, name) == 0)
			break;
	}
	return i;
}

/* --- Applying ------------------------------------------------------------- */

static bool
has_values(const struct xlcfg_setting *s, bool list, const char *const *v,
    size_t n)
{
	if (s == NULL || s->list != list || s->n != n)
		return false;
	for (size_t i = 0; i < n; i++)
		if (strcmp(s->v[i], v[i]) != 0)
			return false;
	return true;
}

static const char *
key_after(const char *key, const char *op)
{
	return strncmp(key, op, strlen(op)) == 0 && key[strlen(op)] != '\0' ?
	    key + strlen(op) :
	    NULL;
}

static int
apply_put(struct buf *text, const struct xlcfg *c, struct arena *a,
    const char *key, const char *spec, const char *value)
{
	const struct xlcfg_setting *s = xlcfg_find(c, key);
	size_t i = find_device(a, s, name_of(a, key, spec));

	if (i == count_of(s))
		return xledit_append(text, c, key, value);
	return strcmp(s->v[i], spec) == 0 ? 0 :
					    xledit_item(text, c, key, i, value);
}

static int
apply_one(struct buf *text, const struct xlcfg *c, struct arena *a,
    const struct xlcfg_statement *s, const char *patch)
{
	const char *value = arena_strndup(a, patch + s->value.from,
	    s->value.to - s->value.from);
	const char *key;

	if ((key = key_after(s->key, "unset.")) != NULL)
		return xledit_unset(text, c, key);
	if (!s->list && (key = key_after(s->key, "put.")) != NULL)
		return apply_put(text, c, a, key, s->v[0], value);
	if (!s->list && (key = key_after(s->key, "drop.")) != NULL)
		return xledit_item(text, c, key,
		    find_device(a, xlcfg_find(c, key), s->v[0]), NULL);
	return has_values(xlcfg_find(c, s->key), s->list, s->v, s->n) ?
	    0 :
	    xledit_set(text, c, s->key, value);
}

int
xlpatch_apply(struct buf *text, const char *patch, struct err *err)
{
	struct arena mem = { NULL }, scratch = { NULL };
	struct xlcfg p, c;
	int rc = buf_check(text, "the definition", err);

	xlcfg_locate(&p, &mem, patch, strlen(patch));
	if (p.error != NULL)
		rc = err_set(err, ERR_FAILED, "the change is unreadable (%s)",
		    p.error);
	for (size_t i = 0; rc == 0 && i < p.nstatements; i++) {
		arena_reset(&scratch);
		xlcfg_locate(&c, &scratch, text->p, text->len);
		if (c.error != NULL)
			rc = err_set(err, ERR_FAILED,
			    "the definition has an error in %s", c.error);
		else if (apply_one(text, &c, &scratch, &p.statements[i],
			     patch) != 0)
			rc = err_set(err, ERR_FAILED,
			    "the definition would be too long");
	}
	arena_free(&scratch);
	arena_free(&mem);
	return rc;
}

bool
xlpatch_changes(const char *text, const char *patch)
{
	struct buf now = BUF_INIT(DEFS_FILE_MAX);
	bool changes;

	changes = buf_puts(&now, text) != 0 ||
	    xlpatch_apply(&now, patch, NULL) != 0 || strcmp(now.p, text) != 0;
	buf_free(&now);
	return changes;
}

/* --- Comparing ------------------------------------------------------------ */

/* Whether dropping and putting devices by name gives the new list's order. */
static bool
goes_by_name(struct arena *a, const struct xlcfg_setting *was,
    const struct xlcfg_setting *now)
{
	size_t kept = 0;

	for (size_t i = 0; i < count_of(now); i++)
		if (find_device(a, now, name_of(a, now->key, now->v[i])) != i)
			return false;
	for (size_t i = 0; i < count_of(was); i++) {
		const char *name = name_of(a, was->key, was->v[i]);
		size_t at = find_device(a, now, name);

		if (name == NULL || (at < count_of(now) && at != kept++))
			return false;
	}
	return now->list && count_of(was) + now->n > 0;
}

static void
diff_devices(struct buf *patch, struct arena *a,
    const struct xlcfg_setting *was, const struct xlcfg_setting *now)
{
	for (size_t i = 0; i < count_of(was); i++) {
		const char *name = name_of(a, now->key, was->v[i]);

		if (find_device(a, now, name) == now->n)
			xlpatch_drop(patch, now->key, name);
	}
	for (size_t i = 0; i < now->n; i++) {
		size_t at =
		    find_device(a, was, name_of(a, now->key, now->v[i]));

		if (at == count_of(was) || strcmp(was->v[at], now->v[i]) != 0)
			xlpatch_put(patch, now->key, now->v[i]);
	}
}

/* As the text has it, unless "+=" has made it of several parts. */
static void
put_setting(struct buf *patch, const struct xlcfg *c, const char *text,
    const struct xlcfg_setting *s)
{
	const struct xlcfg_statement *last = c->statements + c->nstatements - 1;

	while (strcmp(last->key, s->key) != 0)
		last--;
	if (!last->adds) {
		buf_printf(patch, "%s = %.*s\n", s->key,
		    (int)(last->value.to - last->value.from),
		    text + last->value.from);
	} else if (!s->list) {
		xlpatch_text(patch, s->key, s->v[0]);
	} else {
		buf_printf(patch, "%s = [", s->key);
		for (size_t i = 0; i < s->n; i++) {
			buf_puts(patch, i > 0 ? ", " : " ");
			xledit_quote(patch, s->v[i]);
		}
		buf_puts(patch, " ]\n");
	}
}

void
xlpatch_diff(struct buf *patch, const char *was, const char *now)
{
	struct arena a = { NULL };
	struct xlcfg x, y;

	xlcfg_read(&x, &a, was, strlen(was));
	xlcfg_locate(&y, &a, now, strlen(now));
	for (const struct xlcfg_setting *s = y.v; s != NULL && s < y.v + y.n;
	     s++) {
		const struct xlcfg_setting *old = xlcfg_find(&x, s->key);

		if (has_values(old, s->list, s->v, s->n))
			continue;
		if ((old == NULL || old->list) && goes_by_name(&a, old, s))
			diff_devices(patch, &a, old, s);
		else
			put_setting(patch, &y, now, s);
	}
	for (size_t i = 0; i < x.n; i++)
		if (xlcfg_find(&y, x.v[i].key) == NULL)
			xlpatch_text(patch, x.v[i].key, NULL);
	arena_free(&a);
}
