/* See site.h. Around each step, the fake hosts and the simulated ones take over
 * each other's changes. The __wrap functions are linked in by ld --wrap. */
#define _GNU_SOURCE /* memfd_create */
#include "tests/baddays/site.h"

#include <err.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <locale.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "backends/sim/sim.h"
#include "backends/sim/simdef.h"
#include "backends/sim/simproc.h"
#include "backends/sim/simstore.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/confstore.h"
#include "tests/baddays/image.h"
#include "tests/baddays/programs.h"
#include "tests/deaths/lockstep.h"
#include "tests/sweep/trial.h"
#include "tui/session/wiring.h"
#include "tui/term/statefile.h"

enum { COMMAND_MS = 3600 * 1000 };

#define DEFINITIONS "/etc/xen/*.cfg"
#define RECORDS     "/var/lib/xendeck-copies/*"

#define STORAGE                                                                \
	"pools = ( { name = \"local\"; type = \"thin\";\n"                     \
	"  location = \"vg0/thin\"; } );\n"                                    \
	"stores = (\n"                                                         \
	"  { name = \"on-alpha\";\n"                                           \
	"    location = \"ssh://root@alpha" CONFSTORE_FOLDER "\"; },\n"        \
	"  { name = \"on-beta\";\n"                                            \
	"    location = \"ssh://root@beta" CONFSTORE_FOLDER "\"; } );\n"

static const char settings[] = STORAGE
    "clusters = ( { name = \"c\"; hosts = (\n"
    "  { name = \"alpha\"; fence = ( { agent = \"fence_x\"; } ); },\n"
    "  { name = \"beta\"; fence = ( { agent = \"fence_x\"; } ); } ); } );\n"
    "simulator = {\n"
    "  hosts = ( { name = \"alpha\"; }, { name = \"beta\"; } );\n"
    "  vms = ( { name = \"db\"; host = \"alpha\"; memory = \"1 GiB\"; },\n"
    "    { name = \"web1\"; host = \"beta\"; memory = \"1 GiB\"; } ); };\n";

/* Of a rule, a step reads only its stores and its schedule. */
static const char step_settings[] =
    STORAGE "backups = ( { match = \"*\"; every = \"daily\"; hourly = true;"
	    "    stores = [ \"on-alpha\", \"on-beta\" ]; } );";

const char *const site_hosts[SITE_HOSTS] = { "alpha", "beta" };
const char *const site_vms[SITE_VMS] = { "db", "web1" };

static struct {
	struct conf conf;
	struct backend *sim;
	struct simworld *w;
	struct buf output;
} site;

struct backend *__wrap_sim_resume(const struct conf *conf,
    const struct event_sink *sink, struct mono now, int64_t wall_ms);
void __wrap_sandbox_keep(struct wiring *w);
int __wrap_simtask_run(struct simworld *w, uint32_t host, char *const *argv,
    bool again, struct buf *out);

/* The journal's machine keeps its power. */
int
fsync(int fd)
{
	(void)fd;
	return 0;
}

int
fdatasync(int fd)
{
	return fsync(fd);
}

struct backend *
__wrap_sim_resume(const struct conf *conf, const struct event_sink *sink,
    struct mono now, int64_t wall_ms)
{
	(void)conf;
	(void)now;
	(void)wall_ms;
	return sim_beside(site.sim, sink);
}

/* The hosts outlive each command without being saved. */
void
__wrap_sandbox_keep(struct wiring *w)
{
	(void)w;
}

/* --- Two halves of each host --- */

static bool
matches(const struct fake_file *f, const char *pattern)
{
	return fnmatch(pattern, f->path, 0) == 0;
}

static void
update_fake(uint32_t host)
{
	const struct simhost *h = &site.w->hosts[host];
	const char *name = site_hosts[host];

	memset(fake_host(name)->domains, 0, sizeof fake_host(name)->domains);
	for (const struct simdom *d = h->doms; d < h->doms + h->ndoms; d++)
		if (d->vm != SIM_NONE)
			fake_boot(name, d->name, (int)d->domid, "")->paused =
			    d->paused;
	FOR_EACH_FAKE (f, name)
		f->open = simhost_uses_disk(site.w, h, f->path);
	for (size_t i = 0; i < h->defs->n; i++) {
		const struct def *d = h->defs->v[i];

		if (!str_same(fake_text(name, d->path), d->text))
			fake_put_text(name, d->path, d->text);
	}
}

static void
update_simulated(uint32_t host)
{
	struct simhost *h = &site.w->hosts[host];
	const char *name = site_hosts[host];

	for (struct simdom *d = h->doms; d < h->doms + h->ndoms; d++)
		if (d->vm != SIM_NONE)
			d->paused = fake_domain(name, d->name)->paused;
	for (size_t i = h->defs->n; i-- > 0;)
		if (fake_find(name, h->defs->v[i]->path) == NULL)
			simdef_write(site.w, host, h->defs->v[i]->path, "", 0);
	FOR_EACH_FAKE (f, name) {
		if (matches(f, DEFINITIONS))
			simdef_write(site.w, host, f->path,
			    fake_text(name, f->path), (size_t)f->bytes);
		else if (matches(f, RECORDS))
			simstore_add(site.w, STORED_RECORD, host, f->path,
			    fake_text(name, f->path));
		else
			simstore_add_volume(site.w, host, f->path,
			    f->bytes / 1024);
	}
}

/* Only the simulator has the debts, as no step writes them. */
static void
update_simulator(void)
{
	size_t debts = 0;

	for (size_t i = 0; i < site.w->nstored; i++)
		if (site.w->stored[i].kind == STORED_RECORD &&
		    str_begins(site.w->stored[i].name, "debt/"))
			site.w->stored[debts++] = site.w->stored[i];
	site.w->nstored = debts;
	for (uint32_t host = 0; host < SITE_HOSTS; host++)
		update_simulated(host);
}

static void
update_fakes(void)
{
	for (uint32_t host = 0; host < SITE_HOSTS; host++)
		update_fake(host);
}

/* argv is the step's name and its arguments. */
int
__wrap_simtask_run(struct simworld *w, uint32_t host, char *const *argv,
    bool again, struct buf *out)
{
	struct buf body = BUF_INIT(BUF_UNLIMITED);
	int status;

	(void)w;
	(void)host;
	(void)again;
	for (char *const *word = argv + 1; *word != NULL; word++)
		buf_printf(&body, "%s\n", *word);
	update_fakes();
	lockstep_hold();
	status = sweep_run_step(argv[0], body.p);
	lockstep_release();
	setlocale(LC_CTYPE, "C"); /* the step's makes fnmatch slow */
	update_simulator();
	buf_puts(out, sweep_output());
	if (getenv("SWEEP_VERBOSE") != NULL)
		printf("%.*s", (int)trial->logged, trial->log);
	buf_free(&body);
	return status;
}

/* --- Commands --- */

static void
read_log(struct buf *out, off_t from)
{
	char block[4096];

	fflush(stdout);
	buf_clear(out);
	buf_puts(out, "");
	for (ssize_t n;
	     (n = pread(STDOUT_FILENO, block, sizeof block, from)) > 0;
	     from += n)
		buf_add(out, block, (size_t)n);
}

static off_t
log_size(void)
{
	fflush(stdout);
	return lseek(STDOUT_FILENO, 0, SEEK_END);
}

int
site_run(const char *line)
{
	const off_t from = log_size();
	const struct command_run *run = lockstep_command("%s", line);
	int status;

	if (!lockstep_await(&run->over, COMMAND_MS))
		errx(1, "%s does not end", line);
	status = run->status;
	read_log(&site.output, from);
	site_pass(1);
	update_fakes();
	return status;
}

const char *
site_output(void)
{
	return site.output.p;
}

void
site_show_log(int fd, size_t bytes)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	const size_t size = (size_t)log_size();

	read_log(&text, (off_t)(size > bytes ? size - bytes : 0));
	dprintf(fd, "%s", text.p);
	buf_free(&text);
}

void
site_pass(int64_t seconds)
{
	lockstep_skip(seconds * 1000);
}

static void
tick(void)
{
	site.sim->ops->postpoll(site.sim, NULL, loop_now(), loop_wall_ms());
}

/* --- Hosts and VMs --- */

void
site_cut_power(int host)
{
	site.sim->ops->control(site.sim, (uint32_t)host, CONTROL_SIM_DIE,
	    loop_now());
	snprintf(trial->down, sizeof trial->down, "%s", site_hosts[host]);
	update_fakes();
}

void
site_boot(int host)
{
	site.sim->ops->control(site.sim, (uint32_t)host, CONTROL_SIM_HEAL,
	    loop_now());
	trial->down[0] = '\0';
	site_pass(2 * SIM_BOOT_MS / 1000);
}

int
site_dead_host(void)
{
	FOR_EACH_SITE_HOST (host)
		if (str_same(trial->down, site_hosts[host]))
			return host;
	return SITE_NOWHERE;
}

int
site_host_of(int vm)
{
	FOR_EACH_SITE_HOST (host) {
		const struct fake_domain *d =
		    fake_domain(site_hosts[host], site_vms[vm]);

		if (d != NULL && !d->paused)
			return host;
	}
	return SITE_NOWHERE;
}

struct fake_file *
site_disk(int vm)
{
	const int host = site_host_of(vm);
	char path[FAKE_PATH];

	snprintf(path, sizeof path, SITE_POOL "%s", site_vms[vm]);
	return host != SITE_NOWHERE ? fake_find(site_hosts[host], path) : NULL;
}

struct fake_file *
site_replica(int vm, int host)
{
	char pattern[FAKE_PATH];

	snprintf(pattern, sizeof pattern, SITE_POOL "replica.*..%s",
	    site_vms[vm]);
	return fake_match(site_hosts[host], pattern);
}

/* The guides tell users to leave the volumes xd* alone. */
bool
site_is_copy(const struct fake_file *f, int vm)
{
	char pattern[FAKE_PATH];

	snprintf(pattern, sizeof pattern, "/dev/*[/.]%s", site_vms[vm]);
	return matches(f, pattern) && !matches(f, SITE_POOL "xd*");
}

/* --- The beginning --- */

void
site_open_log(void)
{
	const int log = memfd_create("log", MFD_CLOEXEC);

	if (log < 0 || fcntl(log, F_SETFL, O_APPEND) != 0 ||
	    dup2(log, STDOUT_FILENO) < 0 || dup2(log, STDERR_FILENO) < 0 ||
	    freopen("/dev/null", "r", stdin) == NULL)
		err(1, "cannot open the log");
	close(log);
	setvbuf(stdout, NULL, _IOLBF, 0);
	buf_init(&site.output, BUF_UNLIMITED);
}

static void
configure(void)
{
	char *path = wiring_sandbox_path("/" WIRING_SANDBOX_CONF, NULL);
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	buf_puts(&text, settings);
	conf_init(&site.conf);
	if (statefile_write(path, &text, NULL) != 0 ||
	    wiring_load_conf(&(struct conf_source){ .sandbox = true },
		&site.conf) != 0)
		errx(1, "cannot configure the hosts");
	buf_free(&text);
	x_free(path);
}

static void
ignore_event(void *arg, const struct event *e)
{
	(void)arg;
	(void)e;
}

static void
create_disks(void)
{
	for (const struct simvm *v = site.w->vms; v < site.w->vms + SITE_VMS;
	     v++) {
		if (v->ndisks != 1)
			errx(1, "%s has several disks", v->name);
		fake_scribble(fake_create(site_hosts[v->home], v->disks->target,
				  IMAGE_CHUNKS * FAKE_CHUNK),
		    0, IMAGE_CHUNKS);
	}
}

void
site_begin(void)
{
	static const struct sweep scenario = { .settings = step_settings,
		.fakes = programs_fakes,
		.set_up = programs_begin,
		.before_call = programs_admit };

	if (sweep_enter(NULL) != 0)
		err(1, "cannot create a folder");
	setenv("HOME", sweep_top(), 1);
	setenv("XDG_STATE_HOME", sweep_top(), 1);
	setenv("BORG_BASE_DIR", sweep_top(), 1);
	setenv("TZ", "UTC", 1);
	setenv("BORG_RSH", "ssh", 1); /* spares the choice of a cipher */
	setenv("XENDECK_CLOCK", "trial=0", 1);
	sweep_start(&scenario);
	lockstep_begin(tick);
	configure();
	site.sim = sim_new(&site.conf,
	    &(struct event_sink){ .emit = ignore_event }, loop_now());
	site.w = sim_world(site.sim);
	simprocs_of(site.sim);
	tick();
	create_disks();
	update_fakes();
	update_simulator();
	if (site_run("protect --all --store on-alpha,on-beta --yes") != 0)
		errx(1, "cannot protect the VMs");
}

void
site_end(void)
{
	sweep_leave(NULL);
}

void
site_save(void)
{
	trial_save_world();
}

void
site_resume(void)
{
	if (ftruncate(STDOUT_FILENO, 0) != 0)
		err(1, "cannot empty the log");
	trial_load_world();
	trial->down[0] = trial->failure[0] = '\0';
	lockstep_begin(tick);
}
