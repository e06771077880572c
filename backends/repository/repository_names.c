/* The names of clusters and VMs as directories of the backup store. */
#include "backends/repository/repository.h"
#include "core/base/str.h"
#include "core/model/backupname.h"
#include "core/storage/backup.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>

const char *
repository_encode(struct taskrun *t, const char *name)
{
	return backupname_encode(&t->mem, name);
}

const char *
repository_decode(struct taskrun *t, const char *name)
{
	char *out = arena_alloc(&t->mem, strlen(name) + 1), *end = out;

	for (const char *s = name; *s != '\0'; s++) {
		if (*s == '%' && strspn(s + 1, "0123456789ABCDEF") >= 2) {
			const char hex[] = { s[1], s[2], '\0' };

			*end++ = (char)strtol(hex, NULL, 16);
			s += 2;
		} else {
			*end++ = *s;
		}
	}
	return out;
}

void
repository_add_name(struct repository_names *names, struct taskrun *t,
    const char *name)
{
	size_t i = 0, n = names->n;

	while (i < n && strcmp(names->v[i], name) < 0)
		i++;
	if (i < n && strcmp(names->v[i], name) == 0)
		return;
	if ((n & (n - 1)) == 0) { /* full at every power of two */
		const char **v = arena_array(&t->mem, 2 * n + 1, sizeof *v);

		for (size_t j = 0; j < n; j++)
			v[j] = names->v[j];
		names->v = v;
	}
	memmove(names->v + i + 1, names->v + i, (n - i) * sizeof *names->v);
	names->v[i] = arena_strdup(&t->mem, name);
	names->n++;
}

void
repository_add_entries(struct repository_names *names, struct taskrun *t,
    const char *directory)
{
	DIR *dir = opendir(directory);
	const struct dirent *e;

	if (dir == NULL)
		return;
	while ((e = readdir(dir)) != NULL)
		if (e->d_name[0] != '.')
			repository_add_name(names, t, e->d_name);
	closedir(dir);
}

bool
repository_has_name(const struct repository_names *names, const char *name)
{
	for (size_t i = 0; i < names->n; i++)
		if (strcmp(names->v[i], name) == 0)
			return true;
	return false;
}

const char *
repository_path(struct taskrun *t, const char *cluster, const char *vm)
{
	const char *store = taskrun_store(t);
	int n = (int)strlen(store);

	while (n > 0 && store[n - 1] == '/')
		n--;
	return taskrun_text(t, "%.*s/%s/%s", n, store, cluster, vm);
}

/* A listing has no `cluster`, so the repository's folder decides. */
bool
repository_is_read_only(const struct repository *r)
{
	const struct conf *conf = r->t->conf;

	for (size_t i = 0; i < conf->nclusters; i++)
		if (conf->clusters[i].read_only &&
		    str_begins(r->cache,
			taskrun_text(r->t, "%s/%s/", taskrun_store_cache(r->t),
			    repository_encode(r->t, conf->clusters[i].name))))
			return true;
	return conf->read_only;
}

const char *
repository_subject(struct taskrun *t)
{
	const struct backup_set s = { .vm = t->args.vm,
		.store = taskrun_store_name(t) };

	return backup_label(arena_alloc(&t->mem, BACKUP_LABEL), s, t->conf);
}
