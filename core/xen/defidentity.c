/* Tells two VMs of one name apart. */
#include "core/xen/defidentity.h"

#include <string.h>
#include <strings.h>

#include "core/base/str.h"

static bool
has_mac(const struct def *d, const char *mac)
{
	for (size_t i = 0; i < d->nnics; i++)
		if (d->nics[i].mac != NULL && d->nics[i].mac[0] != '\0' &&
		    (mac == NULL || strcasecmp(d->nics[i].mac, mac) == 0))
			return true;
	return false;
}

bool
def_is_other_vm(const struct def *a, const struct def *b)
{
	if ((!uuid_is_nil(&a->uuid) && !uuid_is_nil(&b->uuid)) ||
	    !has_mac(a, NULL) || !has_mac(b, NULL))
		return uuid_cmp(&a->uuid, &b->uuid) != 0;
	for (size_t i = 0; i < a->nnics; i++)
		if (a->nics[i].mac != NULL && has_mac(b, a->nics[i].mac))
			return false;
	return true;
}

void
def_put_identity(struct buf *out, const struct def *d)
{
	char uuid[UUID_STR];

	uuid_format(uuid, &d->uuid);
	buf_puts(out, uuid);
	for (size_t i = 0; i < d->nnics; i++)
		if (d->nics[i].mac != NULL && d->nics[i].mac[0] != '\0')
			buf_printf(out, " %.*s",
			    (int)strcspn(d->nics[i].mac, " \n"),
			    d->nics[i].mac);
}

static const char *
first_word(struct arena *mem, const char *text)
{
	return arena_strndup(mem, text, strcspn(text, " "));
}

bool
def_read_identity(struct def *d, struct arena *mem, const char *text)
{
	struct obs_nic *nics;
	size_t n = 0;

	for (const char *s = text; *s != '\0'; s = str_next_word(s))
		n++;
	nics = arena_array(mem, n + 1, sizeof *nics);
	*d = (struct def){ .nics = nics };
	for (const char *s = str_next_word(text); *s != '\0';
	     s = str_next_word(s))
		nics[d->nnics++] =
		    (struct obs_nic){ .mac = first_word(mem, s) };
	return uuid_parse(&d->uuid, first_word(mem, text)) == 0;
}
