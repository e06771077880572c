/* The recipe for a store's server, in the preview of store recipe. It asks no
 * host: under ha enable the command runs on one, which has its own public key,
 * and its peers' in authorized_keys. */
#include "tui/cmd/store/store_recipe.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/backupname.h"
#include "core/model/storestate.h"
#include "core/restore/storerecipe.h"
#include "tui/call/file_operands.h"
#include "tui/call/form_fields.h"

#define ALNUM "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

enum { LINE = 4096 };

/* The "TYPE BASE64" in a line of a key file, which may have options; or NULL.
 */
static const char *
key_in(struct arena *mem, const char *line)
{
	const char *data = strstr(line, " AAAA"), *type = data;

	if (data == NULL || line[0] == '#')
		return NULL;
	while (type > line && strchr(ALNUM "-@.", type[-1]) != NULL)
		type--;
	return arena_strndup(mem, type,
	    (size_t)(data + 1 - type) + strspn(data + 1, ALNUM "+/="));
}

/* The first key in that file whose line has the mark; or NULL. */
static const char *
read_key(struct arena *mem, const char *file, const char *mark)
{
	char *path = verb_files_expand(file), line[LINE];
	FILE *f = path != NULL ? fopen(path, "re") : NULL;
	const char *key = NULL;

	while (f != NULL && key == NULL && fgets(line, sizeof line, f) != NULL)
		if (strstr(line, mark) != NULL)
			key = key_in(mem, line);
	if (f != NULL)
		fclose(f);
	x_free(path);
	return key;
}

/* Guard cannot touch a security key. */
static const char *
own_key(struct arena *mem)
{
	const char *key = NULL;

	for (size_t i = 0; key == NULL && verb_files_keys[i] != NULL; i++)
		if (strstr(verb_files_keys[i], "_sk.") == NULL)
			key = read_key(mem, verb_files_keys[i], "");
	return key;
}

/* See backends/hosts/peering.c. */
static const char *
peer_key(struct arena *mem, const char *host)
{
	char *mark = x_asprintf(" xendeck-peer=%s\n", host);
	const char *key = read_key(mem, "~/.ssh/authorized_keys", mark);

	x_free(mark);
	return key;
}

/* Under ha enable, any host may run guard. Otherwise only this machine does. */
static void
find_logins(struct storerecipe *r, struct arena *mem, const struct conf *conf)
{
	struct storerecipe_login *v =
	    arena_array(mem, conf->nhosts + 1, sizeof *v);
	uint32_t cluster = conf_ha_cluster(conf), self = conf_self(conf);
	char name[256] = "";

	r->logins = v;
	for (uint32_t i = 0; i < conf->nhosts; i++) {
		const struct conf_host *h = &conf->hosts[i];

		if (h->cluster != cluster)
			continue;
		v[r->nlogins].machine = h->name;
		if (self != CONF_NO_HOST)
			v[r->nlogins].key =
			    i == self ? own_key(mem) : peer_key(mem, h->name);
		r->nlogins++;
	}
	if (r->nlogins > 0)
		return;
	if (!conf->simulated)
		gethostname(name, sizeof name - 1);
	v[r->nlogins++] = (struct storerecipe_login){
		name[0] != '\0' ? arena_strdup(mem, name) : "admin",
		conf->simulated ? NULL : own_key(mem),
	};
}

bool
store_recipe_show(struct verb_result *out, const char *location,
    const struct conf *conf)
{
	struct storerecipe r = {
		.script = XENDECK_DATADIR "/xendeck/xendeck-store",
		.nfolders = conf->nclusters,
	};
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct arena mem = { NULL };
	const char **folders;

	if (!confstore_read_url(&r.url, location) ||
	    storestate_server(conf, &r.url) != MODEL_NONE)
		return false;
	r.folders = folders = arena_array(&mem, r.nfolders, sizeof *folders);
	for (size_t i = 0; i < r.nfolders; i++)
		folders[i] = backupname_encode(&mem, conf->clusters[i].name);
	find_logins(&r, &mem, conf);
	storerecipe_print(&text, &r);
	verb_preview(out, "%s", text.p);
	buf_free(&text);
	arena_free(&mem);
	return true;
}

/* The first store on a server outside the clusters; or NULL. */
static const char *
remote_store(const struct conf *conf)
{
	const struct confstore_list all = confstore_all(conf);
	struct confstore_url u;

	for (size_t i = 0; i < all.n; i++)
		if (confstore_read_url(&u,
			confstore_location(conf, all.v[i])) &&
		    storestate_server(conf, &u) == MODEL_NONE)
			return all.v[i];
	return NULL;
}

void
store_recipe_review(struct verb_result *out, const char *store,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);
	const char *remote = remote_store(conf);

	out->is_answer = true;
	x_free(out->plan.title);
	out->plan.title = x_asprintf("what the store %s needs", store);
	if (store_recipe_show(out, confstore_location(conf, store), conf))
		return;
	verb_preview(out,
	    "The machine that makes the backups can erase the store %s. For a "
	    "store that it cannot erase, run: xendeck store %s %s",
	    store, remote != NULL ? "recipe" : "add",
	    remote != NULL ? remote :
			     "vault --location ssh://borg@SERVER/srv/xen");
}
