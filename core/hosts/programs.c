/* Chooses where each host's xendeck and agent come from, and plans that. A
 * program fits a host if it has run there, or if it lacks only libraries that
 * the same command installs. This machine's release plays no part. */
#include "core/hosts/programs.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/commands/task.h"
#include "core/hosts/hastack.h"

enum { BUILD_GIB = 2, BUILD_KB = BUILD_GIB << 20, DECIMAL = 10 };

const char *const programs_names[PROGRAM_COUNT] = { "xendeck",
	"xendeck-agent" };

/* The kinds of the facts about a program's files. */
static const char *const copy_kind[] = { "copy xendeck", "copy xendeck-agent" };
static const char *const packaged_kind[] = { "packaged xendeck",
	"packaged xendeck-agent" };
static const char offer_kind[] = "offer";

/* The sonames that hastack_packages provides in both releases. */
#define COMMON_LIBRARIES                                                       \
	"libcrypto.so.3 libjson-c.so.5 libncursesw.so.6 libsqlite3.so.0 "      \
	"libssh2.so.1 libvterm.so.0 libxxhash.so.0 "

static const struct release {
	const char *system, *name, *xen, *libraries;
} releases[] = {
	{ "debian 12 x86_64", "Debian 12", "4.17",
	    COMMON_LIBRARIES "libconfig.so.9" },
	{ "debian 13 x86_64", "Debian 13", "4.20",
	    COMMON_LIBRARIES "libconfig.so.11" },
};

/* NULL if xendeck cannot set the host up. */
static const struct release *
release_of(const struct programs_host *x)
{
	const char *system = server_fact(&x->server, "machine", "system");

	for (size_t i = 0; i < sizeof releases / sizeof *releases; i++)
		if (strcmp(releases[i].system, system) == 0)
			return &releases[i];
	return NULL;
}

/* Of a host that gets a program. */
static const struct release *
known_release(const struct programs_host *x)
{
	const struct release *release = release_of(x);

	assert(release != NULL);
	return release;
}

/* The release of Xen that it runs, or will run. */
static const char *
xen_of(const struct programs_host *x)
{
	const char *running = hostsetup_get(&x->server.facts, "xen", "release");

	return running != NULL ? running : known_release(x)->xen;
}

static const char *
name_of(const struct conf *conf, const struct programs_host *x)
{
	return conf->hosts[x->host].name;
}

void
programs_want(struct programs *g, const struct conf *conf, uint32_t host,
    bool xendeck, bool agent)
{
	const struct conf_host *c = &conf->hosts[host];

	agent = agent && c->observer != OBSERVER_SHELL &&
	    str_same(c->agent, programs_names[PROGRAM_AGENT]);
	if (xendeck || agent)
		g->hosts[g->n++] = (struct programs_host){ .host = host,
			.supply[PROGRAM_XENDECK].wanted = xendeck,
			.supply[PROGRAM_AGENT].wanted = agent };
}

/* --- What fits a host --- */

/* Compares the numbers of a version with this program's, as strcmp does. NULL
 * is the oldest. */
static int
compare_version(const char *theirs)
{
	const char *ours = XENDECK_VERSION;

	if (theirs == NULL)
		return -1;
	for (;;) {
		char *their_end, *our_end;
		unsigned long a = strtoul(theirs, &their_end, DECIMAL);
		unsigned long b = strtoul(ours, &our_end, DECIMAL);

		if (a != b)
			return a < b ? -1 : 1;
		if (*their_end != '.' || *our_end != '.')
			return (*their_end == '.') - (*our_end == '.');
		theirs = their_end + 1;
		ours = our_end + 1;
	}
}

/* Negative also if the file is absent, does not run, or is for another Xen. */
static int
age_of(const struct programs_host *x, const struct hostsetup *facts,
    const char *kind, enum program program)
{
	if (program == PROGRAM_AGENT &&
	    !str_same(hostsetup_get(facts, kind, "xen"), xen_of(x)))
		return -1;
	return compare_version(hostsetup_get(facts, kind, "version"));
}

/* Whether the program of a trial lacks only libraries that the host will get.
 * Those of Xen come with Xen, or with a package's dependencies. */
static bool
awaits_libraries(const struct programs_host *x, const struct hostsetup *trial,
    enum program program)
{
	const char *coming = known_release(x)->libraries;
	const struct setup_fact *f = NULL;

	if (program == PROGRAM_AGENT) {
		if (server_has(&x->server, "xen", "release") ||
		    !str_same(hostsetup_get(trial, offer_kind, "xen"),
			xen_of(x)))
			return false;
		coming = "libxen*";
	}
	while ((f = hostsetup_next(trial, "lacks", NULL, f)) != NULL)
		if (!globs_match(coming, f->key))
			return false;
	return hostsetup_get(trial, "lacks", NULL) != NULL;
}

static bool
passes(const struct programs_host *x, const struct hostsetup *trial,
    enum program program)
{
	return age_of(x, trial, offer_kind, program) >= 0 ||
	    awaits_libraries(x, trial, program);
}

static bool
package_fits(const struct programs_host *x, size_t package,
    enum program program)
{
	const struct hostsetup *trial = &x->trials[package];

	return str_same(hostsetup_get(trial, offer_kind, "name"),
		   programs_names[program]) &&
	    compare_version(hostsetup_get(trial, offer_kind, "release")) >= 0 &&
	    passes(x, trial, program);
}

static bool
has_package(const struct programs_host *x, enum program program)
{
	return server_has(&x->server, "package", programs_names[program]);
}

/* Whether its xendeck package can run the HA that this program sets up. */
static bool
has_usable_xendeck(const struct programs_host *x)
{
	return has_package(x, PROGRAM_XENDECK) &&
	    server_number(&x->server, packaged_kind[PROGRAM_XENDECK],
		"revision") >= HASTACK_REVISION;
}

/* A package that a host has built is renewed whenever the source differs. */
static bool
has_current_package(const struct programs *g, const struct programs_host *x,
    enum program program)
{
	const struct hostsetup *facts = &x->server.facts;
	const char *kind = packaged_kind[program];
	const char *source = hostsetup_get(facts, kind, "source");
	int age = age_of(x, facts, kind, program);

	if (age < 0 || !has_package(x, program) ||
	    (program == PROGRAM_XENDECK && !has_usable_xendeck(x)))
		return false;
	return age > 0 || source == NULL || g->source_id == NULL ||
	    strcmp(source, g->source_id) == 0 ||
	    str_same(hostsetup_get(facts, kind, "sum"), g->own[program].sum);
}

static int
age_of_copy(const struct programs_host *x, enum program program)
{
	return age_of(x, &x->server.facts, copy_kind[program], program);
}

/* Whether it has this machine's program already, and that runs. */
static bool
has_same_copy(const struct programs *g, const struct programs_host *x,
    enum program program)
{
	return age_of_copy(x, program) >= 0 &&
	    str_same(server_fact(&x->server, copy_kind[program], "sum"),
		g->own[program].sum);
}

/* A copy would hide each later upgrade of the host's package. A sudo rule or an
 * SSH key that names the package's agent would keep running the old one. */
static bool
can_take_copy(const struct programs_host *x, enum program program)
{
	return !has_package(x, program) ||
	    (program == PROGRAM_AGENT &&
		!server_has(&x->server, packaged_kind[program], "sum"));
}

bool
programs_need_trial(const struct programs *g, const struct programs_host *x,
    enum program program)
{
	return x->supply[program].wanted && release_of(x) != NULL &&
	    can_take_copy(x, program) && !has_current_package(g, x, program) &&
	    !has_same_copy(g, x, program);
}

/* --- The build --- */

static bool
has_built(const struct programs *g, const struct programs_host *x)
{
	return server_has(&x->server, "built", g->source_id);
}

static bool
can_build(const struct programs_host *x)
{
	return server_has(&x->server, "build", "sources") &&
	    server_number(&x->server, "build", "free") >= BUILD_KB;
}

/* The host that builds for x, or has done so; or NULL and why. */
static const struct programs_host *
find_builder(const struct programs *g, const struct programs_host *x,
    enum program program, struct err *why)
{
	const struct release *release = known_release(x);
	const struct programs_host *first = NULL;

	if (program == PROGRAM_AGENT && !str_same(xen_of(x), release->xen)) {
		err_set(why, ERR_REFUSED, "%s builds only for Xen %s",
		    release->name, release->xen);
		return NULL;
	}
	if (g->source.path == NULL) {
		err_set(why, ERR_REFUSED,
		    "this xendeck was installed without its source archive");
		return NULL;
	}
	for (const struct programs_host *y = g->hosts; y < g->hosts + g->n;
	     y++) {
		if (release_of(y) != release)
			continue;
		if (has_built(g, y))
			return y;
		if (first == NULL && can_build(y))
			first = y;
	}
	if (first == NULL)
		err_set(why, ERR_REFUSED,
		    "a build needs a host with %s, apt sources and %d GiB free "
		    "in /var/cache",
		    release->name, BUILD_GIB);
	return first;
}

/* --- The choice --- */

/* The age of the agent that the user has built on the host. That copy does not
 * count beside an older package, which a sudo rule or an SSH key can still run.
 */
static int
age_of_own_agent(const struct programs_host *x)
{
	const char *packaged = hostsetup_get(&x->server.facts,
	    packaged_kind[PROGRAM_AGENT], "version");

	if (has_package(x, PROGRAM_AGENT) && packaged != NULL &&
	    compare_version(packaged) < 0)
		return -1;
	return age_of_copy(x, PROGRAM_AGENT);
}

/* The way that needs no build; false if there is none. */
static bool
choose_ready(const struct programs *g, struct programs_host *x,
    enum program program)
{
	struct program_supply *s = &x->supply[program];
	bool is_agent = program == PROGRAM_AGENT;

	for (s->package = 0; s->package < g->npackages; s->package++)
		if (package_fits(x, s->package, program)) {
			s->way = PROGRAM_GIVEN;
			return true;
		}
	if (is_agent && age_of_own_agent(x) > 0)
		return true;
	if (has_current_package(g, x, program)) {
		s->way = PROGRAM_PACKAGED;
		return true;
	}
	if (can_take_copy(x, program) &&
	    (passes(x, &s->trial, program) || has_same_copy(g, x, program))) {
		s->way = is_agent && has_same_copy(g, x, program) ?
		    PROGRAM_LEAVE :
		    PROGRAM_COPY;
		return true;
	}
	return is_agent && age_of_own_agent(x) == 0;
}

/* Why the program of a trial does not fit that host. */
static void
explain_trial(struct err *why, const struct programs_host *x,
    const struct hostsetup *trial)
{
	const char *xen = hostsetup_get(trial, offer_kind, "xen");
	const char *fault = hostsetup_get(trial, offer_kind, "fault");

	if (xen != NULL && strcmp(xen, xen_of(x)) != 0)
		err_set(why, ERR_REFUSED, "is for Xen %.20s, not %.20s", xen,
		    xen_of(x));
	else if (fault != NULL)
		err_set(why, ERR_REFUSED, "does not run there (%.150s)", fault);
	else
		err_set(why, ERR_REFUSED, "is older than " XENDECK_VERSION);
}

/* Why the host needs a package. */
static void
explain_need(struct err *why, const struct programs *g,
    const struct programs_host *x, enum program program)
{
	const char *name = programs_names[program];
	struct err trial;

	if (!can_take_copy(x, program)) {
		err_set(why, ERR_REFUSED, "has an older %s package", name);
	} else if (g->own[program].path == NULL) {
		err_set(why, ERR_REFUSED, "needs %s, which this machine lacks",
		    name);
	} else {
		explain_trial(&trial, x, &x->supply[program].trial);
		err_set(why, ERR_REFUSED, "needs another %s: this machine's %s",
		    name, trial.msg);
	}
}

static void
advise_packages(struct buf *out, const struct programs_host *x)
{
	buf_clear(out);
	buf_printf(out,
	    "Build the packages on a machine with %s, in xendeck's source "
	    "folder:\n"
	    "    sudo sh share/deps.sh deb && make deb\n"
	    "Copy them here from its build/, and repeat this command with:\n"
	    "    --package xendeck_" XENDECK_VERSION "_amd64.deb "
	    "--package xendeck-agent_" XENDECK_VERSION "_amd64.deb\n",
	    known_release(x)->name);
}

static int
choose(const struct programs *g, struct programs_host *x, enum program program,
    const char *name, struct buf *notes, struct err *err)
{
	const struct programs_host *builder;
	struct err need, obstacle;

	if (choose_ready(g, x, program))
		return 0;
	if ((builder = find_builder(g, x, program, &obstacle)) != NULL) {
		x->supply[program].way = PROGRAM_BUILT;
		x->builder = builder;
		return 0;
	}
	explain_need(&need, g, x, program);
	if (program == PROGRAM_AGENT) {
		buf_printf(notes, "%s gets no agent. It %s, and %s.\n", name,
		    need.msg, obstacle.msg);
		return 0;
	}
	if (has_usable_xendeck(x)) {
		x->supply[program].way = PROGRAM_PACKAGED;
		buf_printf(notes, "%s keeps its older xendeck package: %s.\n",
		    name, obstacle.msg);
		return 0;
	}
	advise_packages(notes, x);
	return err_set(err, ERR_REFUSED, "%s %s, and %s", name, need.msg,
	    obstacle.msg);
}

/* A package that fits no host is a mistake, which a build must not hide. */
static int
check_package(const struct programs *g, size_t package, const struct conf *conf,
    struct buf *notes, struct err *err)
{
	const struct programs_host *tried = NULL;
	struct err why;

	for (const struct programs_host *x = g->hosts; x < g->hosts + g->n;
	     x++) {
		if (release_of(x) == NULL)
			continue;
		if (package_fits(x, package, PROGRAM_XENDECK) ||
		    package_fits(x, package, PROGRAM_AGENT))
			return 0;
		tried = x;
	}
	if (tried == NULL)
		return err_set(err, ERR_REFUSED,
		    "--package: no host gets a program from this command");
	explain_trial(&why, tried, &tried->trials[package]);
	advise_packages(notes, tried);
	return err_set(err, ERR_REFUSED, "%.150s fits no host: for %s, it %s",
	    str_base_name(g->packages[package].path), name_of(conf, tried),
	    why.msg);
}

/* Whether x must build before the plan can install a package. */
static bool
builds(const struct programs *g, const struct programs_host *x)
{
	for (size_t i = 0; i < g->n; i++)
		if (g->hosts[i].builder == x)
			return !has_built(g, x);
	return false;
}

static bool
builds_xendeck(const struct programs *g, const struct programs_host *x)
{
	for (size_t i = 0; i < g->n; i++)
		if (g->hosts[i].builder == x &&
		    g->hosts[i].supply[PROGRAM_XENDECK].way == PROGRAM_BUILT)
			return true;
	return false;
}

int
programs_choose(struct programs *g, const struct conf *conf, struct buf *notes,
    struct err *err)
{
	for (size_t i = 0; i < g->npackages; i++)
		if (check_package(g, i, conf, notes, err) != 0)
			return -1;
	for (struct programs_host *x = g->hosts; x < g->hosts + g->n; x++)
		for (enum program k = 0; k < PROGRAM_COUNT; k++)
			if (x->supply[k].wanted && release_of(x) != NULL &&
			    choose(g, x, k, name_of(conf, x), notes, err) != 0)
				return -1;
	for (const struct programs_host *x = g->hosts; x < g->hosts + g->n; x++)
		if (builds(g, x))
			buf_printf(notes,
			    "%s builds for some minutes, with mmdebstrap and "
			    "up to %d GiB in /var/cache. dom0 gets no "
			    "compiler. To skip that, add --package FILE%s.\n",
			    name_of(conf, x), BUILD_GIB,
			    builds_xendeck(g, x) ? "" : " or --no-agent");
	return 0;
}

bool
programs_copy_xendeck(const struct programs *g, uint32_t host)
{
	for (size_t i = 0; i < g->n; i++)
		if (g->hosts[i].host == host)
			return g->hosts[i].supply[PROGRAM_XENDECK].way ==
			    PROGRAM_COPY;
	return false;
}

/* --- Steps --- */

static void
add_build(struct task *t, const struct programs *g,
    const struct programs_host *x)
{
	struct task_step *s = task_step(t, TASK_PREPARE, TASKSTEP_HOST_SETUP,
	    "build xendeck's packages for %s in a throwaway root",
	    known_release(x)->name);

	s->host = x->host;
	STEP_PUT(&s->args,
	    .part =
		builds_xendeck(g, x) ? PROGRAMS_BUILD : PROGRAMS_BUILD_AGENT,
	    .file = g->source.path, .id = g->source_id);
}

static struct buf *
add_step(struct task *t, const struct programs_host *x, const char *part,
    const char *text, const char *object)
{
	struct task_step *s = task_step(t, TASK_PREPARE, TASKSTEP_HOST_SETUP,
	    "%s %.100s", text, object);

	s->host = x->host;
	STEP_PUT(&s->args, .part = part);
	return &s->args;
}

static void
add_program(struct task *t, const struct programs *g,
    const struct programs_host *x, enum program program)
{
	const struct program_supply *s = &x->supply[program];
	const char *name = programs_names[program];
	bool is_agent = program == PROGRAM_AGENT;

	switch (s->way) {
	case PROGRAM_LEAVE: break;
	case PROGRAM_PACKAGED:
		if (is_agent &&
		    server_has(&x->server, copy_kind[program], NULL))
			add_step(t, x, PROGRAMS_PLAIN_AGENT,
			    "replace the copy with a link to the package's",
			    name);
		break;
	case PROGRAM_COPY:
		if (is_agent)
			STEP_PUT(add_step(t, x, PROGRAMS_COPY_AGENT,
				     "install this machine's", name),
			    .file = g->own[program].path);
		break;
	case PROGRAM_GIVEN:
		STEP_PUT(add_step(t, x, PROGRAMS_INSTALL, "install",
			     str_base_name(g->packages[s->package].path)),
		    .name = name, .file = g->packages[s->package].path);
		break;
	case PROGRAM_BUILT:
		STEP_PUT(add_step(t, x, PROGRAMS_INSTALL,
			     "install the built package", name),
		    .name = name, .peer = name_of(t->conf, x->builder),
		    .id = g->source_id);
		break;
	}
}

void
programs_plan(struct plan *p, const struct programs *g, const struct conf *conf,
    const char *draft)
{
	size_t before = p->n;
	struct task t;

	if (g->n == 0)
		return;
	task_init(&t, p, conf, g->hosts->host);
	STEP_PUT(&t.args, .new_hosts = draft);
	for (size_t i = 0; i < g->n; i++)
		if (builds(g, &g->hosts[i]))
			add_build(&t, g, &g->hosts[i]);
	for (size_t i = 0; i < g->n; i++)
		for (enum program k = 0; k < PROGRAM_COUNT; k++)
			add_program(&t, g, &g->hosts[i], k);
	if (t.n == 0) {
		task_free(&t);
		return;
	}
	task_add(p, &t, "install xendeck's programs");
	plan_require(p, before);
}
