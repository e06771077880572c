/* The files of the VMs, read by the agent and without one: both must say the
 * same, and only when something has changed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "backends/agent/deffiles.h"
#include "backends/agent/setupfacts.h"
#include "backends/wire/wire.h"
#include "core/base/mem.h"
#include "tests/lib/fakedom0.h"

struct fixture {
	struct fakedom0 d;
	struct deffiles *files;
	struct mono now;
};

static int
setup(void **state)
{
	struct fixture *f = x_calloc(1, sizeof *f);

	fakedom0_start(&f->d);
	f->d.speed = 8;
	f->files = deffiles_new(f->d.host.definitions);
	*state = f;
	return 0;
}

static int
teardown(void **state)
{
	struct fixture *f = *state;

	deffiles_free(f->files);
	unsetenv("XENDOM_CONFIG");
	fakedom0_stop(&f->d);
	x_free(f);
	return 0;
}

/* What the agent says now; NULL: nothing new. */
static const struct defs *
by_agent(struct fixture *f)
{
	struct wire_decoder *dec = wire_decoder_new();
	const struct wire_defs *w = wire_defs(dec);
	const struct defs *d = NULL;
	enum wire_type type;
	struct err err;
	struct buf line;

	buf_init(&line, WIRE_LINE_MAX);
	deffiles_with_setup(f->files, &(struct obs){ .ndoms = 0 });
	deffiles_with_health(f->files, "listed\tdrbd\tyes\n");
	if (deffiles_look(f->files, &line, f->now)) {
		assert_int_equal(wire_get(dec, line.p, line.len - 1, &type,
		    &err), 0);
		assert_int_equal(type, WIRE_DEFS);
		d = defs_read(NULL, w->files, w->n, w->note);
	}
	buf_free(&line);
	wire_decoder_free(dec);
	return d;
}

/* The shell's next ones. */
static void
by_shell(struct fixture *f)
{
	int was = f->d.ndefs;

	for (int i = 0; i < 20000 && f->d.ndefs == was; i++) {
		fakedom0_turn(&f->d);
		assert_false(f->d.failed);
	}
	assert_int_equal(f->d.ndefs, was + 1);
}

static void
same(struct fixture *f, size_t n)
{
	const struct defs *agent = by_agent(f), *shell;

	assert_non_null(agent);
	by_shell(f);
	shell = f->d.defs;
	assert_int_equal(agent->n, n);
	assert_int_equal(shell->n, n);
	assert_true(defs_equal(agent, shell));
	for (size_t i = 0; i < n; i++)
		assert_int_equal(agent->mtime_s[i], shell->mtime_s[i]);
	defs_unref(agent);
}

static void
test_both_say_the_same(void **state)
{
	struct fixture *f = *state;
	char link[200], target[200];
	const struct defs *none;

	fakedom0_file(&f->d, "etc/b.cfg", "name = 'b'\nmemory = 7\n");
	fakedom0_file(&f->d, "etc/no newline.cfg", "name = 'a' # \xe9\\n");
	fakedom0_file(&f->d, "etc/xl.conf", "name = 'x'\n");
	fakedom0_file(&f->d, "etc/empty.cfg", "");
	fakedom0_file(&f->d, "etc/b.cfg.1", "name = 'b'\nmemory = 1\n");
	fakedom0_file(&f->d, "etc/.hidden.cfg", "name = 'h'\n");
	fakedom0_file(&f->d, "elsewhere", "name = 'linked'\n");
	snprintf(target, sizeof target, "%s/elsewhere", f->d.dir);
	snprintf(link, sizeof link, "%s/linked.cfg", f->d.host.definitions);
	assert_int_equal(symlink(target, link), 0);
	snprintf(link, sizeof link, "%s/broken.cfg", f->d.host.definitions);
	assert_int_equal(symlink("/nowhere/at/all", link), 0);
	snprintf(link, sizeof link, "%s/dir.cfg", f->d.host.definitions);
	assert_int_equal(mkdir(link, 0700), 0);

	fakedom0_observe(&f->d, 1000);
	same(f, 3);
	assert_string_equal(f->d.defs->v[0]->text, "name = 'a' # \xe9\\n");
	assert_string_equal(f->d.defs->v[2]->name, "linked");
	assert_null(f->d.defs->note);
	none = by_agent(f); /* nothing has changed */
	assert_null(none);

	fakedom0_file(&f->d, "etc/b.cfg", "name = 'b'\nmemory = 77\n"
	    "disk = ['/dev/../dev/null,,xvda']\n");
	same(f, 3);
	assert_int_equal(f->d.defs->v[1]->mem_kb, 77 * 1024);
	assert_int_equal(unlink(target), 0);
	same(f, 2);
	assert_string_equal(hostsetup_get(&f->d.defs->setup, "real",
	    "/dev/../dev/null"), "/dev/null");
	fakedom0_file(&f->d, "etc/plain", "name = 'p'\nmemory = 1\n");
	same(f, 3);
}

static const char *
in_host(const struct fixture *f, const char *name)
{
	static char path[300];

	snprintf(path, sizeof path, "%s/%s", f->d.dir, name);
	return path;
}

static void
test_both_follow_autostart_links(void **state)
{
	struct fixture *f = *state;
	char *line = x_asprintf("XENDOMAINS_AUTO=%s\n", in_host(f, "auto"));

	fakedom0_file(&f->d, "xendomains", line);
	x_free(line);
	setenv("XENDOM_CONFIG", in_host(f, "xendomains"), 1);
	assert_int_equal(mkdir(in_host(f, "auto"), 0700), 0);
	assert_int_equal(mkdir(in_host(f, "auto.disabled"), 0700), 0);
	assert_int_equal(mkdir(in_host(f, "my guests"), 0700), 0);
	assert_int_equal(mkdir(in_host(f, "more"), 0700), 0);
	fakedom0_file(&f->d, "etc/a.cfg", "name = 'a'\n");
	fakedom0_file(&f->d, "my guests/b.cfg", "name = 'b'\n");
	fakedom0_file(&f->d, "more/c.cfg", "name = 'c'\n");
	fakedom0_file(&f->d, "auto/copy.cfg", "name = 'a'\n");
	assert_int_equal(symlink("etc", in_host(f, "alias")), 0);
	assert_int_equal(symlink("../alias/a.cfg", in_host(f, "auto/a")), 0);
	assert_int_equal(symlink("../my guests/b.cfg", in_host(f, "auto/b")), 0);
	assert_int_equal(symlink("copy.cfg", in_host(f, "auto/c")), 0);
	assert_int_equal(symlink("/no/where", in_host(f, "auto/d")), 0);
	assert_int_equal(symlink("../more/gone", in_host(f, "auto.disabled/e")), 0);

	fakedom0_observe(&f->d, 1000);
	same(f, 3);
	assert_non_null(hostsetup_get(&f->d.defs->setup, "boot-copy",
	    in_host(f, "auto/copy.cfg")));
}

static void
test_too_large(void **state)
{
	struct fixture *f = *state;
	char *text = x_malloc(DEFS_FILE_MAX + 2);

	memset(text, '#', DEFS_FILE_MAX + 1);
	memcpy(text, "name='a'\n", 9);
	text[DEFS_FILE_MAX + 1] = '\0';
	fakedom0_file(&f->d, "etc/big.cfg", text);
	text[DEFS_FILE_MAX] = '\0';
	fakedom0_file(&f->d, "etc/fits.cfg", text);
	fakedom0_observe(&f->d, 1000);
	same(f, 1);
	assert_non_null(strstr(f->d.defs->note,
	    "big.cfg: too large for a definition"));
	x_free(text);
}

static void
test_nothing_there(void **state)
{
	struct fixture *f = *state;

	rmdir(f->d.host.definitions);
	fakedom0_observe(&f->d, 1000);
	same(f, 0);
	assert_non_null(strstr(f->d.defs->note, f->d.host.definitions));
}

static bool
has_said_why(const struct fakedom0 *d)
{
	return strstr(d->note, "definitions cannot be read there: "
	    "stat: no such thing") != NULL;
}

/* A host that has no stat(1) costs its definitions, and nothing else. */
static void
test_no_stat(void **state)
{
	struct fixture *f = *state;

	fakedom0_tool(&f->d, "stat");
	fakedom0_file(&f->d, "stat.sh", "echo 'stat: no such thing' >&2\n"
	    "exit 1\n");
	fakedom0_file(&f->d, "etc/b.cfg", "name = 'b'\n");
	fakedom0_observe(&f->d, 1000);
	assert_true(fakedom0_until(&f->d, has_said_why));
	assert_false(f->d.failed);
	assert_int_equal(f->d.ndefs, 0);
}

static void
test_passwords(void **state)
{
	struct fixture *f = *state;
	const struct defs *d;

	fakedom0_file(&f->d, "etc/b.cfg", "name = 'b'\nvncpasswd='abc'\n");
	deffiles_blank(f->files);
	d = by_agent(f);
	assert_string_equal(d->v[0]->text, "name = 'b'\nvncpasswd=\"***\"\n");
	defs_unref(d);
}

static void
test_links(void **state)
{
	static const char *const dirs[] = { "", "/class", "/class/net",
		"/class/net/br1", "/class/net/br1/bridge", "/class/net/eth0",
		"/class/net/vif3.0" };
	struct fixture *f = *state;
	struct buf text;

	for (size_t i = 0; i < sizeof dirs / sizeof dirs[0]; i++) {
		char *path = x_asprintf("%s/sys%s", f->d.dir, dirs[i]);

		assert_int_equal(mkdir(path, 0700), 0);
		x_free(path);
	}
	fakedom0_file(&f->d, "sys/class/net/bonding_masters", "");
	buf_init(&text, HOSTSETUP_MAX);
	setupfacts_put(&text, &(struct sharegate){ 0 }, f->d.dir, "");
	assert_string_equal(strstr(text.p, "link"),
	    "link\tbr1\tbridge\nlink\teth0\tother\ncopies\tlisted\tyes\n");
	buf_free(&text);
}

static void
test_snapshots(void **state)
{
	struct fixture *f = *state;
	struct buf text;

	for (size_t i = 0; i < 2; i++) {
		char *path = x_asprintf("%s/dev%s", f->d.dir, i ? "/san" : "");

		assert_int_equal(mkdir(path, 0700), 0);
		x_free(path);
	}
	fakedom0_file(&f->d, "dev/san/snap.v1.2..shop", "");
	fakedom0_file(&f->d, "dev/san/snap.a\tb..shop", "");
	fakedom0_file(&f->d, "dev/san/xdtmp.1..shop", "");
	buf_init(&text, HOSTSETUP_MAX);
	setupfacts_put(&text, &(struct sharegate){ 0 }, f->d.dir, "");
	assert_string_equal(strstr(text.p, "snapshot"),
	    "snapshot\t/dev/san/shop\tsnap.v1.2..shop\ncopies\tlisted\tyes\n");
	buf_free(&text);
}

static void
test_needs(void **state)
{
	static const char *const dirs[] = { "proc", "var", "var/lib",
		"var/lib/xendeck-copies" };
	struct fixture *f = *state;
	struct buf text;

	for (size_t i = 0; i < sizeof dirs / sizeof dirs[0]; i++) {
		char *path = x_asprintf("%s/%s", f->d.dir, dirs[i]);

		mkdir(path, 0700);
		x_free(path);
	}
	fakedom0_file(&f->d, "proc/mounts", "//nas/cds /cds cifs ro 0 0\n");
	fakedom0_file(&f->d, "var/lib/xendeck-copies/db.public",
	    "copy\tneed\t/nonexistent/kernel\n");
	buf_init(&text, HOSTSETUP_MAX);
	setupfacts_put(&text, &(struct sharegate){ 0 }, f->d.dir, "?/dev/null\n?/cds/a.iso\n");
	assert_non_null(strstr(text.p, "file\t/dev/null\tyes\n"));
	assert_non_null(strstr(text.p, "file\t/nonexistent/kernel\tno\n"));
	assert_null(strstr(text.p, "a.iso"));
	buf_free(&text);
}

static void
test_vlan_script(void **state)
{
	static const char *const dirs[] = { "etc", "etc/xen",
		"etc/xen/scripts" };
	static const char script[] = "etc/xen/scripts/vif-xendeck-vlan";
	struct fixture *f = *state;
	struct buf text = BUF_INIT(HOSTSETUP_MAX);
	char *path;

	for (size_t i = 0; i < sizeof dirs / sizeof dirs[0]; i++) {
		path = x_asprintf("%s/%s", f->d.dir, dirs[i]);
		mkdir(path, 0700);
		x_free(path);
	}
	setupfacts_put(&text, &(struct sharegate){ 0 }, f->d.dir, "");
	assert_non_null(strstr(text.p, "script\tvlan\tno\n"));
	fakedom0_file(&f->d, script, "");
	path = x_asprintf("%s/%s", f->d.dir, script);
	assert_int_equal(chmod(path, 0700), 0);
	setupfacts_put(&text, &(struct sharegate){ 0 }, f->d.dir, "");
	assert_non_null(strstr(text.p, "script\tvlan\tyes\n"));
	x_free(path);
	buf_free(&text);
}

static char *
report_with_share(struct fixture *f, const char *state)
{
	const char *nas = in_host(f, "nas");
	char *health = x_asprintf("share-health\tshare %s\tcritical\n"
	    "share\t%s\t%s\n", nas, nas, state);
	struct buf line = BUF_INIT(WIRE_LINE_MAX);

	deffiles_with_setup(f->files, &(struct obs){ .ndoms = 0 });
	deffiles_with_health(f->files, health);
	assert_true(deffiles_look(f->files, &line, f->now));
	x_free(health);
	return line.p;
}

static void
test_agent_avoids_a_hung_share(void **state)
{
	struct fixture *f = *state;
	char *text = x_asprintf("XENDOMAINS_AUTO=%s\n", in_host(f, "auto"));

	fakedom0_file(&f->d, "xendomains", text);
	x_free(text);
	setenv("XENDOM_CONFIG", in_host(f, "xendomains"), 1);
	assert_int_equal(mkdir(in_host(f, "auto"), 0700), 0);
	assert_int_equal(mkdir(in_host(f, "nas"), 0700), 0);
	fakedom0_file(&f->d, "etc/a.cfg", "name = 'nearby'\n");
	fakedom0_file(&f->d, "nas/b.cfg", "name = 'faraway'\n");
	assert_int_equal(symlink("./nas", in_host(f, "way")), 0);
	assert_int_equal(symlink("../way/b.cfg", in_host(f, "etc/b.cfg")), 0);
	assert_int_equal(symlink("../nas/b.cfg", in_host(f, "auto/b.cfg")), 0);

	text = report_with_share(f, "hung");
	assert_non_null(strstr(text, "nearby"));
	assert_null(strstr(text, "faraway"));
	assert_non_null(strstr(text, "nas does not answer"));
	x_free(text);
	text = report_with_share(f, "read-only");
	assert_non_null(strstr(text, "faraway"));
	assert_null(strstr(text, "unread"));
	assert_true(deffiles_due(f->files).ns == MONO_NEVER.ns);
	x_free(text);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, setup, teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(test_both_say_the_same),
		TEST(test_both_follow_autostart_links),
		TEST(test_agent_avoids_a_hung_share),
		TEST(test_too_large),
		TEST(test_nothing_there),
		TEST(test_no_stat),
		TEST(test_passwords),
		TEST(test_snapshots),
		TEST(test_needs),
		TEST(test_links),
		TEST(test_vlan_script),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
