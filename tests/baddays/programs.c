/* See programs.h. The __wrap functions are linked in by ld --wrap. */
#include "tests/baddays/programs.h"

#include <err.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <string.h>

#include "backends/os/argvcopy.h"
#include "backends/step/tool.h"
#include "core/base/str.h"
#include "core/config/confstore.h"
#include "core/model/surge.h"
#include "tests/baddays/image.h"
#include "tests/baddays/site.h"

enum { POOL_KB = 200 << 20, STORE_KB = 50 << 20 };

#define SERVER "ssh://root@"

bool __wrap_hostpair_is_carried(struct taskrun *t);
void
__real_surge_judge(struct surge_point *v, size_t n, struct surge_news news);
void
__wrap_surge_judge(struct surge_point *v, size_t n, struct surge_news news);

static bool
is_dead(const char *host)
{
	return site_dead_host() != SITE_NOWHERE &&
	    str_begins(host, site_hosts[site_dead_host()]);
}

/* --- The hosts --- */

static int64_t
free_kb(const char *host)
{
	return (int64_t)POOL_KB * (100 - fake_host(host)->fill) / 100;
}

/* As list_lv and list_origin of host_lvm.sh. */
static void
list_volume(FILE *out, const struct fake_file *v)
{
	fprintf(out, "volume\t%s\t%" PRId64 "\tthin\t\tlv-%u\t%" PRId64 "\n",
	    v->path, v->bytes / 1024, v->id, v->bytes / 1024);
	FOR_EACH_FAKE (f, v->host)
		if (f->id == v->origin)
			fprintf(out, "depends\t%s\t%s\tclone\n", v->path,
			    f->path);
}

/* As list_formers of host.sh. */
static void
list_former(FILE *out, const struct fake_file *f)
{
	fprintf(out, "volume\t%s\t0\t\t\t\t4\n", f->path);
	for (const char *line = fake_text(f->host, f->path);
	     line != NULL && *line != '\0'; line = str_next_line(line))
		fprintf(out, "former\t%s\t%.*s\n", f->path,
		    (int)strcspn(line, "\n"), line);
}

static int
list(const struct sweep_call *c)
{
	if (is_dead(c->host)) {
		fputs("No route to host\n", c->err);
		return SWEEP_UNREACHABLE;
	}
	fprintf(c->out, "pool\tthin\tvg0/thin\t%d\t%" PRId64 "\t%s\t\t\t1\n",
	    POOL_KB, free_kb(c->host), c->host);
	fprintf(c->out,
	    "volume\t" SITE_POOL "xendeck-backups\t%d\tthin\t\t%s\t1024\n",
	    STORE_KB, c->host);
	FOR_EACH_FAKE (f, c->host) {
		if (str_begins(f->path, SITE_POOL))
			list_volume(c->out, f);
		else if (fnmatch("*/deleted.*.disabled", f->path, 0) == 0)
			list_former(c->out, f);
	}
	return fputs("listed\n", c->out) < 0;
}

static int
volume_space(const struct sweep_call *c)
{
	return fprintf(c->out, "pool %d %" PRId64 " 1 vg0/thin\n", POOL_KB,
		   free_kb(c->host)) < 0;
}

/* The fake copy.pl cannot read a login from one host to the other. */
bool
__wrap_hostpair_is_carried(struct taskrun *t)
{
	return !str_same(t->args.source, t->args.target);
}

static int
do_nothing(const struct sweep_call *c)
{
	(void)c;
	return 0;
}

/* --- Their stores --- */

/* The fake borg ignores the server, so each has a folder of its own. */
struct stored_repository *
programs_repository(int vm, int host)
{
	char pattern[FAKE_PATH];

	snprintf(pattern, sizeof pattern, "*/%s" CONFSTORE_FOLDER "/c/%s",
	    site_hosts[host], site_vms[vm]);
	return stored_repository(pattern);
}

/* Answers browse_remote of backends/repository/backup_browse.c. */
static int
ssh(const struct sweep_call *c)
{
	const char *const *w = c->words;
	const char *server;

	while (w[2] != NULL)
		w++;
	server = strchr(w[0], '@') + 1;
	if (is_dead(server)) {
		fputs("ssh: No route to host\n", c->err);
		return SWEEP_UNREACHABLE;
	}
	fputs("xendeck-begin\n", c->out);
	FOR_EACH_SITE_VM (vm) {
		const struct stored_repository *r =
		    programs_repository(vm, !str_same(server, site_hosts[0]));

		if (r != NULL)
			fprintf(c->out, "%s/config\n%s/index.%u\n",
			    site_vms[vm], site_vms[vm], r->version);
	}
	if (strstr(w[1], "cksum") != NULL)
		fputs("4038471504 209\n", c->out);
	return fputs("xendeck-end\n", c->out) < 0;
}

static bool
has_elsewhere(const struct stored_repository *r, const struct stored_archive *a,
    int chunk)
{
	for (const struct stored_archive *o = r->archives;
	     o < r->archives + r->n; o++)
		if (o != a &&
		    fake_chunk_hash(&o->data, chunk) ==
			fake_chunk_hash(&a->data, chunk))
			return true;
	return false;
}

/* Splits REPOSITORY::ARCHIVE. Returns the archive; or NULL. */
static const struct stored_archive *
find_archive(struct stored_repository **r, char *location)
{
	char *end = strstr(location, "::");

	*end = '\0';
	*r = stored_repository(location);
	return stored_archive(*r, end + 2);
}

/* The other archive is the last word. */
static int
borg_diff(const struct sweep_call *c, char *location)
{
	struct stored_repository *r;
	const struct stored_archive *old = find_archive(&r, location);
	const struct stored_archive *new =
	    stored_archive(r, c->words[argvcopy_count(c->words) - 1]);
	int added = 0;

	if (old == NULL || new == NULL)
		return fake_die(c, "Archive.DoesNotExist");
	for (int i = 0; i < IMAGE_CHUNKS; i++)
		added += fake_chunk_hash(&old->data, i) !=
		    fake_chunk_hash(&new->data, i);
	return fprintf(c->out,
		   "{\"path\": \"xvda/00000000\", \"changes\": [{\"type\": "
		   "\"modified\", \"added\": %d, \"removed\": %d}]}\n",
		   added * FAKE_CHUNK, added * FAKE_CHUNK) < 0;
}

/* Unlike the fake borg, this deduplicates, since the change of a disk that was
 * read in full is what is new to the repository. */
static int
borg_info(const struct sweep_call *c, char *location)
{
	struct stored_repository *r;
	const struct stored_archive *a = find_archive(&r, location);
	int used = 0, fresh = 0;

	if (a == NULL)
		return fake_die(c, "Archive.DoesNotExist");
	for (int i = 0; i < IMAGE_CHUNKS; i++) {
		used += !fake_is_zeros(&a->data, i);
		fresh += !fake_is_zeros(&a->data, i) && !has_elsewhere(r, a, i);
	}
	return fprintf(c->out,
		   "{\"archives\": [{\"stats\": {\"compressed_size\": %d, "
		   "\"deduplicated_size\": %d}}]}\n",
		   used * FAKE_CHUNK, fresh * FAKE_CHUNK) < 0;
}

bool
programs_has_word(const char *const *words, const char *word)
{
	while (*words != NULL && !str_same(*words, word))
		words++;
	return *words != NULL;
}

static int
borg(const struct sweep_call *c)
{
	char **words = argvcopy_new(TOOL_ARGV(NULL));
	struct sweep_call own = *c;
	char location[2 * FAKE_PATH];
	const char *server = "";
	int status;

	for (const char *const *w = c->words; *w != NULL; w++) {
		if (!str_begins(*w, SERVER)) {
			words = argvcopy_add(words, *w);
			continue;
		}
		server = *w + strlen(SERVER);
		snprintf(location, sizeof location, SERVER "%s/%s", sweep_top(),
		    server);
		words = argvcopy_add(words, location);
	}
	if (programs_has_word(c->words,
		"init")) /* the store's volume is mounted */
		words = argvcopy_add(words, "--make-parent-dirs");
	own.words = (const char *const *)words;
	if (is_dead(server))
		status = 1 +
		    fake_die(c,
			"{\"levelname\": \"WARNING\", \"message\": "
			"\"Remote: ssh: No route to host\"}");
	else if (server[0] != '\0' && programs_has_word(c->words, "info"))
		status = borg_info(c, location + strlen(SERVER));
	else if (server[0] != '\0' && programs_has_word(c->words, "diff"))
		status = borg_diff(c, location + strlen(SERVER));
	else
		status = fake_borg(&own);
	argvcopy_free(words);
	return status;
}

/* --- All of them --- */

const struct sweep_fake programs_fakes[] = {
	{ "borg", borg },
	{ "borg_version", do_nothing },
	{ "env", fake_run }, /* the sender of a backup */
	{ "forget_runs", do_nothing },
	{ "list", list },
	{ "sh", do_nothing }, /* df, for the size of a store */
	{ "ssh", ssh },
	{ "volume_space", volume_space },
	{ NULL, NULL },
};

void
programs_begin(void)
{
	fake_borg_init();
}

const struct sweep_fake *
programs_find(const char *name)
{
	const struct sweep_fake *f = programs_fakes;

	while (f->name != NULL && !str_same(f->name, name))
		f++;
	return f->name != NULL ? f : NULL;
}

void
programs_admit(const struct sweep_call *c)
{
	if (c->host == NULL && programs_find(c->words[0]) == NULL)
		errx(1, "no fake for the program %s", c->words[0]);
}

/* --- Sizes --- */

static void
scale(struct surge_point *v, size_t n, int64_t times, int64_t by)
{
	for (struct surge_point *p = v; p < v + n; p++) {
		p->size_kb = p->size_kb * times / by;
		p->r.kb = p->r.kb * times / by;
		p->r.data_kb = p->r.data_kb * times / by;
		for (size_t i = 0; i < p->r.nbursts; i++)
			p->r.bursts[i].kb = p->r.bursts[i].kb * times / by;
	}
}

/* No change below 64 MiB is a surge. So the judge sees each MiB as 4 GiB. */
void
__wrap_surge_judge(struct surge_point *v, size_t n, struct surge_news news)
{
	enum { SCALE = 4096 };

	scale(v, n, SCALE, 1);
	__real_surge_judge(v, n, news);
	scale(v, n, 1, SCALE);
}
