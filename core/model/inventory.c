/* Reads the inventory. Lines with a host's name are that host's own bytes. */
#include "core/model/inventory.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/utf8.h"
#include "core/config/conf_schema.h"
#include "core/model/model_priv.h"

enum { FIELDS = 9 };

static int64_t
number(const char *s)
{
	long long n = strtoll(s, NULL, 10);

	return n > 0 && n < INT64_C(1) << 52 ? n : 0;
}

static void
add_pool(struct inventory *inv, const struct conf *conf, uint32_t host,
    const char *const *f)
{
	const struct conf_word *type = conf_pool_types;
	const char *slash = strchr(f[1], '/');
	struct pool p = { .host = host,
		.name = f[1],
		.thin = "",
		.id = f[4],
		.size_kb = number(f[2]),
		.free_kb = number(f[3]) };
	char directory[OBS_TEXT_MAX + 16];

	while (type->word != NULL && strcmp(type->word, f[0]) != 0)
		type++;
	p.type = (enum pool_type)type->value;
	if (type->word == NULL || (p.type == POOL_THIN && slash == NULL))
		return;
	if (p.type <= POOL_THIN)
		snprintf(directory, sizeof directory, "/dev/%.*s",
		    (int)strcspn(f[1], "/"), f[1]);
	else
		snprintf(directory, sizeof directory, "%s%s",
		    p.type == POOL_ZFS ? "/dev/zvol/" : "", f[1]);
	p.directory = arena_strdup(&inv->mem, directory);
	p.thin = p.type == POOL_THIN ? slash + 1 : "";
	p.writable_shared = p.type > POOL_THIN ||
	    strcmp(f[5], "sanlock") == 0 || strcmp(f[5], "dlm") == 0;
	for (size_t i = 0; i < conf->npools; i++) {
		const struct conf_pool *c = &conf->pools[i];

		if (c->type != type->value || strcmp(c->location, f[1]) != 0 ||
		    !conf_about(conf, c->cluster, conf->hosts[host].cluster))
			continue;
		p.name = c->name != NULL ? c->name : f[1];
		p.declared = true;
		p.writable_shared |= c->sole_writer;
	}
	inv->pools[inv->npools++] = p;
}

static void
take_host_line(struct inventory *inv, const struct conf *conf, uint32_t host,
    const char *kind, const char *const *f)
{
	if (strcmp(kind, "pool") == 0)
		add_pool(inv, conf, host, f);
	else if (strcmp(kind, "volume") == 0 && f[0][0] == '/')
		inv->volumes[inv->nvolumes++] = (struct volume){ host, f[0],
			strrchr(f[0], '/') + 1, f[2], f[3], number(f[1]) };
	else if (strcmp(kind, "listed") == 0)
		inv->host_error[host] = NULL;
	else if (strcmp(kind, "error") == 0)
		inv->host_error[host] = f[0];
}

static void
take_own_line(struct inventory *inv, const struct conf *conf, const char *kind,
    const char *const *f)
{
	struct manifest *x = &inv->manifest;
	uint32_t cluster = conf_find_cluster(conf, f[0]);

	if (strcmp(kind, "template") == 0)
		inv->templates[inv->ntemplates++] =
		    (struct template){ f[0], f[2], f[3], number(f[1]) };
	else if (strcmp(kind, "backup") == 0 && cluster != CONF_NO_CLUSTER)
		inv->backups[inv->nbackups++] = (struct backup){ cluster, f[1],
			f[2], f[4], f[5], f[6], number(f[3]) };
	else if (strcmp(kind, "chosen") == 0 && cluster != CONF_NO_CLUSTER)
		*x = (struct manifest){ .found = x->found + 1,
			.cluster = cluster,
			.vm = f[1],
			.id = f[2],
			.rules = "" };
	else if (strcmp(kind, "format") == 0)
		x->readable = strcmp(f[0], "1") == 0;
	else if (strcmp(kind, "rules") == 0)
		x->rules = f[0];
	else if (strcmp(kind, "disk") == 0 && x->ndisks < MANIFEST_DISKS &&
	    f[2][0] == '/')
		x->disks[x->ndisks++] =
		    (struct manifest_disk){ f[0], f[2], number(f[1]) };
	else if (strcmp(kind, "error") == 0)
		inv->error = f[0];
	else if (strcmp(kind, "listed") == 0)
		inv->known = true;
}

static void
split(const char *f[FIELDS], struct arena *a, const char *line)
{
	for (size_t i = 0; i < FIELDS; i++) {
		size_t n = strcspn(line, "\t");
		char clean[OBS_TEXT_MAX + 1];

		utf8_clean(clean, sizeof clean, line, n);
		f[i] = n > 0 ? arena_strdup(a, clean) : "";
		line += n + (line[n] == '\t');
	}
}

static void *
room_for(struct arena *a, const char *text, const char *kind, size_t size)
{
	size_t n = 1;

	for (; *text != '\0'; text++)
		n +=
		    *text == '\t' && strncmp(text + 1, kind, strlen(kind)) == 0;
	return arena_array(a, n, size);
}

void
inventory_read(struct model *m, const char *text, size_t len)
{
	struct inventory *inv = &m->inventory;
	const char *f[FIELDS] = { "the listing failed" };
	char *copy, *rest = NULL;
	struct buf definition;

	arena_free(&inv->mem);
	*inv = (struct inventory){ .known = false };
	copy = arena_strndup(&inv->mem, len > 0 ? text : "", len);
	inv->pools = room_for(&inv->mem, copy, "pool", sizeof *inv->pools);
	inv->volumes =
	    room_for(&inv->mem, copy, "volume", sizeof *inv->volumes);
	inv->templates =
	    room_for(&inv->mem, copy, "template", sizeof *inv->templates);
	inv->backups =
	    room_for(&inv->mem, copy, "backup", sizeof *inv->backups);
	inv->host_error =
	    arena_array(&inv->mem, m->nhosts + 1, sizeof *inv->host_error);
	for (size_t i = 0; i < m->nhosts; i++)
		inv->host_error[i] = "it is unreachable";
	buf_init(&definition, INVENTORY_MAX);
	for (char *line = strtok_r(copy, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		uint32_t host;

		split(f, &inv->mem, line);
		if (strncmp(line, "\tdef\t", 5) == 0)
			buf_printf(&definition, "%s\n", line + 5);
		else if (line[0] == '\t')
			take_own_line(inv, m->conf, f[1], f + 2);
		else if ((host = conf_find_host(m->conf, f[0])) != CONF_NO_HOST)
			take_host_line(inv, m->conf, host, f[1], f + 2);
	}
	if (!inv->known) /* the last line says why */
		inv->error = f[0];
	inv->manifest.definition =
	    arena_strdup(&inv->mem, definition.len > 0 ? definition.p : "");
	buf_free(&definition);
	m->generation++;
}

const struct inventory *
inventory_of(const struct model *m)
{
	return &m->inventory;
}
