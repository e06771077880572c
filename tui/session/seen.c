/* Keeps a file of names for each kind and set of hosts. Nothing but completion
 * relies on them, so a file that cannot be read or written is no error. */
#include "tui/session/seen.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/os/clock.h"
#include "core/base/cksum.h"
#include "core/base/mem.h"
#include "core/model/inventory.h"
#include "tui/term/statefile.h"

static const char *const files[SEEN_KINDS] = {
	[SEEN_VMS] = "vms",
	[SEEN_POOLS] = "pools",
	[SEEN_VOLUMES] = "volumes",
	[SEEN_TEMPLATES] = "templates",
	[SEEN_ISOS] = "isos",
	[SEEN_BACKUPS] = "backups",
};

/* To be freed; NULL without a real host or a state directory. */
static char *
path_of(const struct conf *conf, const char *file)
{
	struct cksum_state hosts = { 0 };
	char *name, *path;

	for (size_t i = 0; i < conf->nhosts; i++) {
		const struct conf_host *h = &conf->hosts[i];
		const char *address = h->address != NULL ? h->address : h->name;

		if (h->transport != TRANSPORT_SIM)
			cksum_add(&hosts, address, strlen(address) + 1);
	}
	if (hosts.bytes == 0)
		return NULL;
	name = x_asprintf("names/%08" PRIx32 ".%s", hosts.crc, file);
	path = statefile_path(name);
	x_free(name);
	return path;
}

void
seen_in_model(struct words *out, const struct model *m, enum seen_kind kind)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; kind == SEEN_VMS && i < model_nvms(m); i++)
		if (model_vm_at(m, i)->state != VM_GONE)
			words_append(out, model_vm_at(m, i)->name);
	for (size_t i = 0; kind == SEEN_POOLS && i < inv->npools; i++)
		words_append(out, inv->pools[i].name);
	for (size_t i = 0; kind == SEEN_VOLUMES && i < inv->nvolumes; i++)
		words_append(out, inv->volumes[i].name);
	for (size_t i = 0; kind == SEEN_TEMPLATES && i < inv->ntemplates; i++)
		words_append(out, inv->templates[i].name);
	for (size_t i = 0; kind == SEEN_ISOS && i < inv->nisos; i++)
		words_append(out, inv->isos[i].name);
	for (size_t i = 0; kind == SEEN_BACKUPS && i < inv->nbackups; i++) {
		char *name =
		    x_asprintf("%s/%s", inv->backups[i].vm, inv->backups[i].id);

		words_append(out, name);
		x_free(name);
	}
}

void
seen_read(struct words *out, const struct conf *conf, enum seen_kind kind)
{
	struct buf text = BUF_INIT(STATEFILE_MAX);
	char *path = path_of(conf, files[kind]), *rest;

	if (path != NULL && statefile_read(path, &text, NULL) == 0 &&
	    text.len > 0)
		for (const char *name = strtok_r(text.p, "\n", &rest);
		     name != NULL; name = strtok_r(NULL, "\n", &rest))
			words_append(out, name);
	buf_free(&text);
	x_free(path);
}

static bool
has_heard_all(const struct model *m)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_defs(m, i) == NULL)
			return false;
	return true;
}

/* A session that saw none of a kind may not have asked, and the names on a host
 * that did not answer are still needed. */
static void
save_kind(const struct model *m, enum seen_kind kind)
{
	char *path = path_of(model_conf(m), files[kind]);
	struct buf text = BUF_INIT(STATEFILE_MAX);
	struct words names = { 0 };

	if (path == NULL)
		return;
	seen_in_model(&names, m, kind);
	if (names.n > 0) {
		if (!has_heard_all(m))
			seen_read(&names, model_conf(m), kind);
		words_sort(&names);
		for (size_t i = 0; i < names.n; i++)
			buf_printf(&text, "%s\n", names.v[i]);
		statefile_write(path, &text, NULL);
	}
	words_free(&names);
	buf_free(&text);
	x_free(path);
}

void
seen_save(const struct model *m)
{
	for (unsigned kind = 0; kind < SEEN_KINDS; kind++)
		save_kind(m, kind);
}

bool
seen_claim_refresh(const struct conf *conf)
{
	enum { FRESH_S = 60 };
	const struct buf nothing = BUF_INIT(1);
	char *path = path_of(conf, "asked");
	struct stat st;
	bool is_due;

	if (path == NULL)
		return false;
	is_due = stat(path, &st) != 0 ||
	    llabs(clock_wall_s() - st.st_mtime) > FRESH_S;
	is_due = is_due && statefile_write(path, &nothing, NULL) == 0;
	x_free(path);
	return is_due;
}
