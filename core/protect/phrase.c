/* The placeholders of phrase.h. */
#include "core/protect/phrase.h"

#include <string.h>

#include "core/base/utc.h"
#include "core/base/utf8.h"
#include "core/model/backupstate.h"
#include "core/model/hoststate.h"
#include "core/model/storestate.h"

static const char *
cluster_of(const struct phrase *p)
{
	uint32_t id = p->host != NULL ? p->host->cluster : p->vm->cluster;

	return model_conf(p->m)->clusters[id].name;
}

static bool
has_namesake(const struct model *m, const struct vm *vm)
{
	const struct uuid any = { { 0 } };

	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++)
		if (i != vm->cluster &&
		    model_vm_alike(m, i, &any, vm->name) != NULL)
			return true;
	return false;
}

/* Its cluster keeps a name from being ambiguous, or from being an option. */
static void
put_operand(struct buf *out, const struct model *m, const struct vm *vm)
{
	if (vm->name[0] == '-' || has_namesake(m, vm))
		buf_printf(out, "%s/",
		    model_conf(m)->clusters[vm->cluster].name);
	buf_puts(out, vm->name);
}

/* Of "snap.LABEL..VOLUME". */
static void
put_label(struct buf *out, const char *volume)
{
	const char *dot = strchr(volume, '.');
	const char *label = dot != NULL ? dot + 1 : volume;
	const char *end = strstr(label, "..");

	buf_add(out, label,
	    end != NULL ? (size_t)(end - label) : strlen(label));
}

/* The device mapper calls vg-1/pool "vg--1-pool". */
static void
put_volume(struct buf *out, const char *mapped)
{
	for (; *mapped != '\0'; mapped++)
		if (mapped[0] != '-')
			buf_add(out, mapped, 1);
		else if (mapped[1] == '-')
			buf_add(out, mapped++, 1);
		else
			buf_puts(out, "/");
}

/* An ID is of one store, which may be down by the time that somebody reads the
 * advice. A time reaches every store. */
static void
put_point(struct buf *out, const struct phrase *p)
{
	const struct confstore_list stores = backupstate_stores(p->m, p->vm);
	const int64_t ms = utc_parse_ms(p->item);
	const bool has_one_way = stores.n == 1 &&
	    storestate_host(p->m, p->vm->cluster, stores.v[0]) == MODEL_NONE;
	char time[UTC_TEXT];

	buf_puts(out, ms < 0 || has_one_way ? p->item : utc_text(time, ms));
}

static void
put_value(struct buf *out, char letter, const struct phrase *p)
{
	switch (letter) {
	case 'V': buf_puts(out, p->vm->name); break;
	case 'Q': put_operand(out, p->m, p->vm); break;
	case 'O': buf_puts(out, model_host(p->m, p->vm->host)->name); break;
	case 'H': buf_puts(out, p->host->name); break;
	case 'A': buf_puts(out, hoststate_absence(p->m, p->host)); break;
	case 'C': buf_puts(out, cluster_of(p)); break;
	case 'I': buf_puts(out, p->item); break;
	case 'L': put_label(out, p->item); break;
	case 'B': put_point(out, p); break;
	case 'T': put_volume(out, p->item); break;
	case 'N': buf_puts(out, p->name); break;
	case 'P': buf_puts(out, p->place); break;
	case 'W': buf_puts(out, p->why); break;
	case 'R': buf_puts(out, p->command); break;
	default: buf_add(out, &letter, 1); break;
	}
}

void
phrase_put(struct buf *out, const char *pattern, size_t len,
    const struct phrase *p)
{
	for (size_t i = 0; i < len; i++)
		if (pattern[i] == '%' && i + 1 < len)
			put_value(out, pattern[++i], p);
		else
			buf_add(out, &pattern[i], 1);
}

const char *
phrase_text(char *out, size_t size, const char *pattern, const struct phrase *p)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	phrase_put(&text, pattern, strlen(pattern), p);
	utf8_clean(out, size, text.len > 0 ? text.p : "", text.len);
	buf_free(&text);
	return out;
}
