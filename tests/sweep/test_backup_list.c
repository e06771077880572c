/* Listings and the catalog: which backup a restore gets. A store that fails is
 * reported, and never looks empty. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "backends/step/files.h"
#include "core/storage/backup.h"
#include "core/storage/backup_period.h"
#include "tests/sweep/backups.h"

#define MORE(...) (&(struct stepargs){ __VA_ARGS__ })
#define LIST(what, ...)                                                        \
	SWEEP_STEP(LIST, "alpha", .list.clusters = "c", .list.backups = what,  \
	    __VA_ARGS__)
#define LIST_ALL()   LIST("index", .vm = NULL)
#define CHOOSE(name) LIST("manifest", .vm = name)
#define RENAME(repository, name)                                               \
	BACKUPS_STEP(CATALOG,                                                  \
	    .backup.renamed = ONE_ITEM(path_pair, repository, name))
#define TWO_STORES                                                             \
	"storage = { backup_store = \"%s/near\"; }; stores = ( { name = "      \
	"\"far\"; location = \"ssh://borg@vault:22/./far\"; encrypt = "        \
	"\"no\"; } );"
#define FOLDERS(lines) "banner\nxendeck-begin\n" lines "xendeck-end\n"

static bool
is_listed(int number)
{
	return sweep_said(guest_text("\tbackup\tc\tdb\t%s",
	    backups_id(number)));
}

static bool
is_chosen(int number)
{
	return sweep_said(guest_text("\tchosen\tc\tdb\t%s",
	    backups_id(number)));
}

static bool
has_error(void)
{
	return sweep_said("\terror\t");
}

static void
lose_cache(void)
{
	assert_int_equal(files_remove_tree("state/backup-cache", NULL), 0);
}

static void
mark_damaged(int number)
{
	backups_write_file(guest_text(BACKUPS_CACHE "/%s.verified",
			       backups_id(number)),
	    "FAILED 2027-01-04\n");
}

/* --- Sweeps --- */

static void
set_up_server(void)
{
	backups_set_up();
	backups_add();
	backups_add();
	backups_answer("ssh *", 0, FOLDERS("db/config\ndb/index.4\n"), "");
	lose_cache();
}

static bool
list_for_a_new_cluster(void)
{
	return LIST("all", .vm = NULL);
}

static void
check_listing(bool done)
{
	EXPECT(!done || is_chosen(1) || has_error() ||
		sweep_struck() == SWEEP_LIE,
	    "a backup is left out in silence");
	EXPECT(!is_chosen(0), "the older backup is chosen");
	backups_expect_no_blame();
}

static void
test_listing(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .settings = BACKUPS_REMOTE,
	    .fakes = backups_fakes,
	    .set_up = set_up_server,
	    .run = list_for_a_new_cluster,
	    .check = check_listing });
}

/* --- The choice --- */

static void
test_restores_pass_over_damage(void **state)
{
	char period[BACKUP_PERIOD_TEXT];

	(void)state;
	backups_start(NULL, 4);
	mark_damaged(3);
	mark_damaged(1);
	assert_true(CHOOSE("db") && is_chosen(2));
	BACKUPS_SAID(guest_text("\tsum\txvda\t%s", backups_sum(2)));
	assert_true(LIST("manifest", .vm = "db", .backup.id = backups_id(3)));
	assert_true(is_chosen(3));
	backup_period_text(period, backup_id_ms(backups_id(1)));
	assert_true(LIST("manifest", .vm = "db", .backup.id = period));
	assert_true(is_chosen(0));

	backups_archive(2, "manifest")->is_rotten = true;
	BACKUPS_DONE(CHOOSE("db"), "cannot read backup");
	assert_true(backups_is_marked(2));
	mark_damaged(0);
	BACKUPS_DONE(LIST("all", .vm = NULL), "db has no intact backup");
	assert_false(sweep_said("\tchosen"));
}

static void
test_the_newest_of_two_stores(void **state)
{
	(void)state;
	backups_start(guest_text(TWO_STORES, sweep_top()), 1);
	sweep_pass(60000);
	assert_true(backups_make(BACKUPS_STREAM, MORE(.backup.store = "far")));
	BACKUPS_DONE(CHOOSE("db"), "\tfar\t\n\tformat");
	assert_true(LIST("manifest", .vm = "db", .list.only_store = "main"));
	assert_true(is_chosen(0));
	assert_true(LIST("manifest", .vm = "db", .list.only_store = "none"));
	assert_true(has_error() && !sweep_said("\tchosen"));

	backups_answer("ssh -* -p 22 borg@vault *'./far/c'*", SWEEP_UNREACHABLE,
	    "", "ssh: No route to host\n");
	BACKUPS_DONE(CHOOSE("db"),
	    "store far: the backup store is unreachable");
	assert_true(is_chosen(0));
	backups_forget_answers();
	backups_add();
	assert_true(CHOOSE("db") && is_chosen(1));
}

#define SETTLED .list.repositories = ONE_ITEM(listed_repository, "c", "db")

/* Its login allows only borg, and so shows no repository. */
static void
test_one_vm_opens_only_its_own(void **state)
{
	(void)state;
	backups_start(BACKUPS_REMOTE, 1);
	assert_true(backups_make(BACKUPS_STREAM, MORE(.vm = "web")));
	backups_watch("borg *");
	assert_true(LIST("index", .vm = "db", SETTLED) && is_listed(0));
	assert_int_equal(backups_seen(), 1);

	/* Without the hosts, the catalog shows whether it was renamed. */
	backups_watch("borg */c/web*");
	assert_true(LIST("index", .vm = "db") && is_listed(0));
	assert_true(CHOOSE("db") && is_chosen(0));
	assert_int_equal(backups_seen(), 0);
	assert_true(LIST("index", .vm = "w*"));
	assert_int_equal(backups_seen(), 1);

	assert_true(RENAME("db", "mail"));
	backups_add();
	assert_true(RENAME("db", "mail"));
	stored_delete(backups_repository(), guest_text("%s.*", backups_id(1)));
	assert_true(CHOOSE("mail") && is_chosen(0));

	lose_cache();
	backups_watch("borg *");
	assert_true(LIST("manifest", .vm = "mail", SETTLED) && is_chosen(0));
	assert_int_equal(backups_seen(), 2);
}

static void
test_a_near_copy_spares_the_server(void **state)
{
#define NAMED(what) LIST(what, .vm = "db", .backup.id = backups_id(0), SETTLED)
	(void)state;
	backups_start(guest_text(TWO_STORES, sweep_top()), 1);
	sweep_pass(60000);
	assert_true(backups_make(BACKUPS_STREAM, MORE(.backup.store = "far")));
	backups_watch("*vault*");
	assert_true(NAMED("manifest") && is_chosen(0));
	assert_int_equal(backups_seen(), 0);

	/* backup keep marks the copies in all stores. */
	assert_true(NAMED("copies") && is_chosen(0));
	assert_int_not_equal(backups_seen(), 0);

	backups_watch("*vault*");
	mark_damaged(0);
	assert_true(NAMED("manifest"));
	assert_int_not_equal(backups_seen(), 0);
}

/* --- The cache --- */

static void
test_the_cache_counts_only_while_it_is_true(void **state)
{
	(void)state;
	backups_start(NULL, 2);
	assert_true(LIST_ALL());
	backups_watch("borg * list */db ");
	assert_true(LIST_ALL() && is_listed(1));
	assert_int_equal(backups_seen(), 0);

	stored_delete(backups_repository(), guest_text("%s.*", backups_id(1)));
	assert_true(LIST_ALL() && is_listed(0) && !is_listed(1));

	backups_repository()->is_locked = true;
	assert_true(LIST("index", .vm = "db") && is_listed(0) && !has_error());
	lose_cache();
	BACKUPS_DONE(LIST("index", .vm = "db"), "the repository is locked");
	backups_repository()->is_locked = false;

	assert_true(LIST_ALL());
	stored_delete(backups_repository(), "*");
	BACKUPS_DONE(LIST_ALL(), "\truined\tc\tdb\t");
	backups_answer("borg * list */db ", 2, "",
	    BACKUPS_LOG("ERROR", "NoManifestError", "no manifest"));
	BACKUPS_DONE(LIST_ALL(), "\truined\tc\tdb\t");
	assert_true(has_error());
}

/* Another machine has made a backup since this one has listed them. */
static void
test_a_renamed_vm_gets_its_newest_backup(void **state)
{
	(void)state;
	backups_start(NULL, 2);
	assert_true(RENAME("db", "mail"));
	backups_write_file(BACKUPS_CACHE "/index",
	    guest_text("%s 1 crash\n", backups_id(0)));
	assert_true(CHOOSE("mail") && is_chosen(1));
}

static void
test_a_job_records_the_state(void **state)
{
	(void)state;
	backups_start(NULL, 3);
	backups_watch("borg * list */db ");
	assert_true(LIST_ALL() && is_listed(2));
	assert_int_equal(backups_seen(), 0);
	BACKUPS_SAID("\tnewest\tc\tdb\t");

	assert_true(BACKUPS_STEP(PRUNE, .vm = "db",
	    .backup.keep = BACKUPS_KEEP(2)));
	backups_watch("borg * list */db ");
	assert_true(LIST_ALL() && is_listed(1) && !is_listed(0));
	assert_int_equal(backups_seen(), 0);

	/* A slower listing replaces the index with what it has seen. */
	backups_write_file(BACKUPS_CACHE "/index",
	    guest_text("%s 1 crash\n", backups_id(0)));
	assert_true(LIST_ALL() && is_listed(2) && !is_listed(0));
}

/* The server shows the state only before the job's last listing. */
static void
test_a_later_writer_is_not_missed(void **state)
{
	(void)state;
	backups_start(BACKUPS_REMOTE, 1);
	backups_answer("ssh *", 0, FOLDERS("db/config\ndb/index.4\n"), "");
	backups_add();
	backups_watch("borg * list */db ");
	assert_true(LIST_ALL() && is_listed(1));
	assert_int_equal(backups_seen(), 0);

	stored_delete(backups_repository(), guest_text("%s.*", backups_id(1)));
	backups_answer("ssh *", 0, FOLDERS("db/config\ndb/index.8\n"), "");
	assert_true(LIST_ALL() && is_listed(0) && !is_listed(1));
}

static void
test_only_new_comments_are_asked_for(void **state)
{
	struct stored_archive *mark;

	(void)state;
	backups_start(BACKUPS_REMOTE, 3);
	backups_watch("borg *{comment} */db *");
	backups_add();
	assert_true(BACKUPS_STEP(PRUNE, .vm = "db",
	    .backup.keep = BACKUPS_KEEP(3)));
	assert_true(LIST_ALL() && is_listed(3) && !is_listed(0));
	assert_int_equal(backups_seen(), 0);

	/* Another machine replaces a mark under the same name. */
	assert_true(BACKUPS_STEP(PIN, .vm = "db", .backup.id = backups_id(1),
	    .backup.note = "old"));
	BACKUPS_DONE(LIST_ALL(), "kept\told\t");
	mark = backups_archive(1, "keep");
	strcpy(mark->comment, "new");
	mark->id += 1000;
	backups_watch("borg *{comment} */db --last=2 ");
	BACKUPS_DONE(LIST_ALL(), "kept\tnew\t");
	assert_int_equal(backups_seen(), 1);

	/* A writer comes between the two listings. */
	strcpy(mark->comment, "newer");
	mark->id += 1000;
	backups_answer("borg *--last=*", 0, "{\"archives\": []}", "");
	BACKUPS_DONE(LIST_ALL(), "kept\tnewer\t");

	mark->id += 1000;
	backups_answer("borg *--last=*", 2, "",
	    BACKUPS_LOG("ERROR", "", "lost"));
	BACKUPS_DONE(LIST_ALL(), "\terror\tborg: lost");
	backups_forget_answers();

	backups_write_file(BACKUPS_CACHE "/comments", "garbage\n\n1");
	BACKUPS_DONE(LIST_ALL(), "kept\tnewer\t");
	assert_true(is_listed(3));
}

static void
test_a_store_that_is_gone(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	assert_true(LIST("stores", .vm = NULL) && !has_error());
	assert_int_equal(rename("state/backups", "unmounted"), 0);
	BACKUPS_DONE(LIST("stores", .vm = NULL), "which has had some");
	BACKUPS_DONE(LIST_ALL(), "has vanished");
	BACKUPS_SAID("\tnewest\tc\tdb\tmain\t-1\n");
	assert_false(is_listed(0));
	BACKUPS_REFUSED(RENAME("db", "mail"), "updates its records");
	assert_false(backups_has_file("state/backups"));

	assert_int_equal(mkdir("state/backups", 0700), 0);
	backups_write_file("state/backups/c", "");
	BACKUPS_DONE(LIST("stores", .vm = NULL), "Not a directory");
}

static void
test_logins_to_a_server(void **state)
{
	(void)state;
	backups_start(BACKUPS_REMOTE, 1);
	assert_true(LIST("stores", .vm = NULL) && !has_error());
	lose_cache();
	assert_true(LIST_ALL() && is_listed(0) && !has_error());

	/* Only a folder that has a repository counts, and no hidden one. */
	setenv("BORG_RSH", "ssh -i 'a b' \"c\\\"d\" e\\ f", 1);
	backups_answer("ssh -i a b c\"d e f -o *ForwardAgent=no * vault *", 0,
	    FOLDERS("web/config\n.old/config\n/config\nnotes\nx/other\n"), "");
	backups_watch("borg * list *store/c/[!d]*");
	assert_true(LIST("index", .vm = "web"));
	assert_int_equal(backups_seen(), 1);

	backups_answer("ssh *", 2, "", "ls: cannot open: Permission denied\n");
	BACKUPS_DONE(LIST_ALL(), "cannot read the backup store");
	BACKUPS_DONE(LIST("stores", .vm = NULL), "Permission denied");

	backups_forget_answers();
	lose_cache();
	backups_answer("borg *", 2, "", BACKUPS_LOG("ERROR", "", "refused"));
	BACKUPS_DONE(LIST_ALL(), "\terror\tborg: refused");
	BACKUPS_DONE(LIST("stores", .vm = NULL), "\terror\tborg: refused");
}

/* --- Names --- */

static void
test_a_new_name_leads_to_the_backups(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	assert_true(RENAME("db", "mail"));
	lose_cache();
	assert_true(CHOOSE("mail") && is_chosen(0));

	/* A backup that was planned earlier does not take the name back. */
	assert_true(backups_make(BACKUPS_STREAM, MORE(.backup.planned_ms = 1)));
	assert_true(CHOOSE("mail") && is_chosen(1));

	/* Another VM has taken the old name. */
	sweep_pass(60000);
	assert_true(backups_make(BACKUPS_STREAM,
	    MORE(.backup.repository = "db..2",
		.backup.planned_ms = (int64_t)clock_wall_s() * 1000)));
	assert_true(LIST("manifest", .vm = "db"));
	BACKUPS_SAID("\tchosen\tc\tdb..2\t");
	assert_true(LIST("manifest", .vm = "mail",
	    .list.repositories = ONE_ITEM(listed_repository, "c", "db")));
	assert_true(is_chosen(1));
}

static void
test_a_rename_outlasts_the_absence_of_the_store(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	stored_repository("*/.xendeck")->is_locked = true;
	BACKUPS_REFUSED(RENAME("db", "mail"), "updates its records");
	assert_true(CHOOSE("mail") && is_chosen(0));
	BACKUPS_DONE(backups_make(BACKUPS_STREAM, MORE(.vm = "web")),
	    "restore --all may miss VMs");

	stored_repository("*/.xendeck")->is_locked = false;
	assert_true(backups_make(BACKUPS_STREAM, MORE(.vm = "web")));
	lose_cache();
	assert_true(CHOOSE("mail") && is_chosen(0));
}

static void
test_deleted_vms(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	assert_true(BACKUPS_STEP(CATALOG,
	    .backup.deleted_vms = ONE_TEXT("db")));
	BACKUPS_DONE(LIST("all", .vm = NULL), "\tmain\tdeleted\n");
	assert_true(BACKUPS_STEP(CATALOG,
	    .backup.undeleted_vms = ONE_TEXT("db")));
	BACKUPS_DONE(LIST("all", .vm = NULL), "\tmain\t\n");

	/* Its name belongs to the VM that has it now. */
	assert_true(backups_make(BACKUPS_STREAM, MORE(.vm = "web")));
	assert_true(BACKUPS_STEP(CATALOG, .backup.repository = "web",
	    .backup.deleted_vms = ONE_TEXT("db..0"),
	    .backup.renamed = ONE_ITEM(path_pair, "web", "db")));
	BACKUPS_DONE(LIST("all", .vm = NULL), "\tdb..1\tmain");
	BACKUPS_SAID("\tmain\tdeleted\n");
}

static void
test_the_settings(void **state)
{
#define GET(name)                                                              \
	SWEEP_STEP(GET_SETTINGS, "alpha", .cluster = name, .file = "old.conf")
	(void)state;
	backups_start(NULL, 1);
	BACKUPS_REFUSED(GET("other"), "has no settings of a cluster called");
	stored_repository("*/.xendeck")->is_locked = true;
	BACKUPS_REFUSED(GET("c"), "is locked");
	assert_false(backups_has_file("old.conf"));

	/* The next backup replaces a catalog that is lost. */
	stored_repository("*/.xendeck")->path[0] = '\0';
	assert_int_equal(files_remove_tree("state/backups/c/.xendeck", NULL),
	    0);
	backups_add();
	assert_true(GET("c"));
	BACKUPS_REFUSED(GET("c"), "exists already");
}

/* --- Space --- */

static void
test_a_server_reports_its_space(void **state)
{
	(void)state;
	backups_start(BACKUPS_REMOTE, 1);
	setenv("XENDECK_STORE_PERCENT", "90", 1);
	backups_answer("ssh *xendeck-space*", 0,
	    "xendeck-space\ntitles\n/dev/a 1 95000000 5000000 95% /\n", "");
	backups_add();
	BACKUPS_SAID("xendeck-store: - 95 5000000");
	assert_false(sweep_said("ample"));

	/* A failure to measure it must not end the warning. */
	backups_answer("ssh *xendeck-space*", 0, "xendeck-space\nnonsense\n",
	    "");
	backups_add();
	assert_false(sweep_said("xendeck-store"));

	backups_answer("ssh *xendeck-size*", 0,
	    "xendeck-size\ntitles\nnas:/b 1 30 70 30% /b\n", "");
	BACKUPS_DONE(SWEEP_STEP(LIST, "alpha", .list.store_sizes = true),
	    "\tstore\tmain\t100\t70\n");

	/* The sum of a du that has failed lacks some folders. */
	backups_answer("ssh *xendeck-size*", 0,
	    "xendeck-size\ntitles\nnas:/b 1 30 70 30% /b\n20\t/b/\n", "");
	BACKUPS_DONE(SWEEP_STEP(LIST, "alpha", .list.store_sizes = true,
			 .list.store_content = true),
	    "\tstore\tmain\t100\t70\n");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_listing),
		cmocka_unit_test(test_restores_pass_over_damage),
		cmocka_unit_test(test_the_newest_of_two_stores),
		cmocka_unit_test(test_one_vm_opens_only_its_own),
		cmocka_unit_test(test_a_near_copy_spares_the_server),
		cmocka_unit_test(test_the_cache_counts_only_while_it_is_true),
		cmocka_unit_test(test_a_renamed_vm_gets_its_newest_backup),
		cmocka_unit_test(test_a_job_records_the_state),
		cmocka_unit_test(test_a_later_writer_is_not_missed),
		cmocka_unit_test(test_only_new_comments_are_asked_for),
		cmocka_unit_test(test_a_store_that_is_gone),
		cmocka_unit_test(test_logins_to_a_server),
		cmocka_unit_test(test_a_new_name_leads_to_the_backups),
		cmocka_unit_test(
		    test_a_rename_outlasts_the_absence_of_the_store),
		cmocka_unit_test(test_deleted_vms),
		cmocka_unit_test(test_the_settings),
		cmocka_unit_test(test_a_server_reports_its_space),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}
