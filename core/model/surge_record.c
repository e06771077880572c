/* The text of a backup's record. That is a list such as
 * "change:524288:1048576:3600,surge,hours:24,held:1799150400". */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/str.h"
#include "core/base/utc.h"
#include "core/model/surge.h"

/* Whether the item has that name, and then exactly n numbers. */
static bool
read_item(int64_t *v, size_t n, const char *item, const char *name)
{
	enum { DIGITS_MAX = 13 }; /* so that no product overflows */
	const char *at = str_after(item, name);

	for (size_t i = 0; at != NULL && i < n; i++) {
		size_t digits = *at == ':' ? strspn(at + 1, "0123456789") : 0;

		if (digits == 0 || digits > DIGITS_MAX)
			return false;
		v[i] = strtoll(at + 1, NULL, 10);
		at += 1 + digits;
	}
	return at != NULL && strcspn(at, ", ") == 0;
}

void
surge_add_burst(struct surge_record *r, struct surge_burst b)
{
	if (r->nbursts == SURGE_BURSTS)
		memmove(r->bursts, r->bursts + 1, --r->nbursts * sizeof b);
	r->bursts[r->nbursts++] = b;
}

void
surge_add_hold(struct surge_record *r, int64_t at_s)
{
	if (r->nholds == SURGE_HOLDS)
		memmove(r->holds_s + 1, r->holds_s + 2,
		    (--r->nholds - 1) * sizeof at_s);
	if (at_s != 0)
		r->holds_s[r->nholds++] = at_s;
}

bool
surge_is_idle(const struct surge_record *r)
{
	return r->is_known && r->kb == 0;
}

bool
surge_has_counts(const struct surge_record *r)
{
	for (size_t i = 0; i < SURGE_COUNTS; i++)
		if (r->counts[i] != 0)
			return true;
	return false;
}

void
surge_read(struct surge_record *r, const char *text)
{
	int64_t v[SURGE_COUNTS];

	*r = (struct surge_record){ .is_known = false };
	do {
		r->is_excused |= read_item(v, 0, text, "excused");
		r->is_manual |= read_item(v, 0, text, "manual");
		if (read_item(v, 3, text, "change")) {
			r->is_known = true;
			r->kb = v[0];
			r->data_kb = v[1];
			r->span_s = v[2];
		} else if (read_item(v, 0, text, "surge")) {
			r->kind = SURGE_FOUND;
		} else if (read_item(v, 0, text, "explained")) {
			r->kind = SURGE_EXPLAINED;
		} else if (read_item(v, 1, text, "packed")) {
			r->packed = v[0];
		} else if (read_item(v, 1, text, "idle")) {
			r->idle = v[0];
		} else if (read_item(v, 1, text, "hours")) {
			r->hours = v[0];
		} else if (read_item(v, SURGE_COUNTS, text, "keep")) {
			memcpy(r->counts, v, sizeof r->counts);
		} else if (read_item(v, 1, text, "back")) {
			r->back_s = v[0];
		} else if (read_item(v, 1, text, "until")) {
			r->until_s = v[0];
		} else if (read_item(v, 1, text, "held")) {
			surge_add_hold(r, v[0]);
		} else if (read_item(v, 2, text, "burst")) {
			surge_add_burst(r, (struct surge_burst){ v[0], v[1] });
		}
		text += strcspn(text, ", ");
	} while (*text++ == ',');
}

void
surge_put(struct buf *out, const struct surge_record *r)
{
	if (r->is_known)
		buf_printf(out, "change:%" PRId64 ":%" PRId64 ":%" PRId64,
		    r->kb, r->data_kb, r->span_s);
	else
		buf_puts(out, "unknown");
	if (r->kind != SURGE_NONE)
		buf_puts(out, r->kind == SURGE_FOUND ? ",surge" : ",explained");
	buf_puts(out, r->is_excused ? ",excused" : "");
	buf_puts(out, r->is_manual ? ",manual" : "");
	if (r->packed != 0)
		buf_printf(out, ",packed:%" PRId64, r->packed);
	if (r->idle != 0)
		buf_printf(out, ",idle:%" PRId64, r->idle);
	if (r->hours != 0)
		buf_printf(out, ",hours:%" PRId64, r->hours);
	for (size_t i = 0; surge_has_counts(r) && i < SURGE_COUNTS; i++)
		buf_printf(out, "%s:%" PRId64, i == 0 ? ",keep" : "",
		    r->counts[i]);
	if (r->back_s != 0)
		buf_printf(out, ",back:%" PRId64, r->back_s);
	if (r->until_s != 0)
		buf_printf(out, ",until:%" PRId64, r->until_s);
	for (size_t i = 0; i < r->nholds; i++)
		buf_printf(out, ",held:%" PRId64, r->holds_s[i]);
	for (size_t i = 0; i < r->nbursts; i++)
		buf_printf(out, ",burst:%" PRId64 ":%" PRId64,
		    r->bursts[i].at_s, r->bursts[i].kb);
}

const char *
surge_id(char out[SURGE_ID], int64_t at_s)
{
	return utc_stamp(out, at_s * 1000);
}
