/* Each option of protect and store add changes what then happens, or the
 * command says that it cannot. The options come from the command table. */
#include <inttypes.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/conf_print.h"
#include "core/config/confkey.h"
#include "core/config/confrenew.h"
#include "core/doctor/status.h"
#include "core/pools/replicate.h"
#include "core/protect/replicaduty.h"
#include "core/storage/backup.h"
#include "tests/lib/site.h"
#include "tests/lib/unit.h"
#include "tui/call/remedycall.h"
#include "tui/cli/nouns.h"
#include "tui/cli/verb.h"
#include "tui/session/settings.h"

#define POOLS                                                                  \
	"h0,h1 pool lvm vg0 500G 100G\nh0,h1 pool thin vg0/thin 100G 60G\n"    \
	"h1 pool thin vg1/fast 100G 50G\n"
#define DB                                                                     \
	POOLS "h0 vm db /dev/vg0/db,raw,xvda,w /dev/vg0/data,raw,xvdb,w\n"     \
	      "h0 runs db\n"
#define THIN_DB DB "h0 volume /dev/vg0/db 1G\nh0 volume /dev/vg0/data 1G\n"
#define THICK_DB                                                               \
	DB "h0 volume /dev/vg0/db 1G thin=\nh0 volume /dev/vg0/data 1G "       \
	   "thin=\n"
#define STORES(own)                                                            \
	"conf stores = ( { name = \"vault\"; location = \"/v\"; " own " }, "   \
	"{ name = \"spare\"; location = \"/s\"; } );\n"
#define RULE(more)                                                             \
	"conf backups = ( { match = \"*\"; at = \"02:30\"; " more " } );\n"
#define IN_VAULT "stores = [ \"vault\" ]; "
#define HA                                                                     \
	"cluster c0 h0 h1 ; ha = \"hosts\";\n"                                 \
	"h0,h1 conf fence = ( { agent = \"fence_dummy\"; } );\n"
#define REPLICATED                                                             \
	"conf replicas = ( { match = \"*\"; to = [ \"h0\", \"h1\" ]; } );\n"   \
	"h1 volume /dev/vg0/replica.db..db 1G\n"                               \
	"h1 volume /dev/vg0/replica.db..data 1G\n"                             \
	"h0 record db current generation=1~0000000a peer=h1|this-boot\n"       \
	"h1 record db replica generation=1~0000000a source=h0 label=db "       \
	"disk=/dev/vg0/db disk=/dev/vg0/data\n"
#define MIRRORED                                                               \
	POOLS "h0,h1 mirror db 1G\n"                                           \
	      "h0,h1 vm db script=block-drbd,db,raw,xvda,w\n"                  \
	      "h0,h1 side db Secondary UpToDate Connected ours fenced "        \
	      "peer-disk:UpToDate\n"

static const char *const sites[] = {
	THIN_DB STORES(""),
	THICK_DB STORES("") RULE(""),
	THIN_DB STORES("") RULE(IN_VAULT),
	THIN_DB STORES("") RULE(IN_VAULT) REPLICATED,
	THIN_DB STORES("") HA,
	THIN_DB STORES("") HA "h0,h1 volume /dev/vg0/xendeck-backups 9G\n",
	MIRRORED STORES("") HA RULE(""),
	THIN_DB STORES("at = \"05:00\"; keep_last = 9; keep_hourly = 9; "
		       "keep_daily = 9; keep_weekly = 9; keep_monthly = 9;")
	    RULE(IN_VAULT) "conf storage = { backup_passphrase_file = \"/p\"; "
			   "};",
};

/* None of these is in force at a site. "none" stands for no change with
 * --backup and --replica, so it is tried only elsewhere. */
static const struct {
	const char *options, *values;
} samples[] = {
	{ "--keep-*", "1 40 none" },
	{ "--backup", "weekly" },
	{ "--at", "04:00 none" },
	{ "--mode", "stop" },
	{ "--store", "spare none" },
	{ "--exclude", "xvdb xvdz none" },
	{ "--test", "weekly none" },
	{ "--every", "2d none" },
	{ "--max-loss", "30d none" },
	{ "--pool", "vg1/fast none" },
	{ "--priority", "2 none" },
	{ "--size", "3G" },
	{ "--location", "/elsewhere" },
	{ "--replica", "auto" },
};

/* How a preview says that an option changes nothing, unless it names it. */
static const struct {
	const char *options, *words;
} admissions[] = {
	{ "--keep-*", "no effect in the store vault, which keeps" },
	{ "--backup --at", "no effect in the store vault, which has its own" },
	{ "--replica --every --max-loss --pool", "needs no replica" },
	{ "--replica --pool", "which is mirrored already" },
	{ "--pool", "counts only for a new replica" },
	{ "--exclude", "Leave out no disk" },
	{ "--location --every --at --keep-*",
	    "No scheduled backup goes there" },
};

struct outcome {
	bool is_refused;
	struct buf said, future;
};

/* --- What happens under some settings --- */

static void
note_now(struct site *s, enum notice_kind kind, const char *store)
{
	char name[NOTICE_KEY];
	const struct notice n = notice_now(s->model, kind, 0,
	    backupstate_name(name, store, "db"), "");

	notice_apply(s->model, &n);
}

/* Appends the next hours in which a backup or a test is due. */
static void
put_schedule(struct buf *out, struct site *s, const struct vm *vm)
{
	enum { HOUR_MS = 3600000, HOURS = 9 * 24 };
	struct mono next = MONO_NEVER;

	for (int hour = 0; hour < HOURS; hour++) {
		const struct confstore_list due = backup_due(vm, s->model);

		for (size_t i = 0; i < due.n; i++) {
			buf_printf(out, "%d %s\n", hour, due.v[i]);
			note_now(s, NOTICE_BACKUP, due.v[i]);
		}
		if (backup_test_is_due(vm, s->model)) {
			buf_printf(out, "%d test\n", hour);
			note_now(s, NOTICE_VERDICT, CONFSTORE_MAIN);
		}
		model_tick(s->model, model_now(s->model),
		    model_wall_ms(s->model) + HOUR_MS, &next);
	}
}

static void
put_steps(struct buf *out, const struct plan *p)
{
	for (size_t i = 0; i < p->n; i++)
		if (p->steps[i].req.op == REQ_TASK)
			buf_printf(out, "%s\n%s", p->steps[i].req.arg,
			    p->steps[i].req.body);
	if (p->password != NULL)
		buf_puts(out, "a new passphrase\n");
}

static void
put_future(struct buf *out, struct site *s)
{
	const struct vm *vm = site_vm(s, "db");
	const struct conf_replica *replica =
	    conf_find_replica(&s->conf, 0, "db");
	struct plan p;

	plan_init(&p);
	if (backupstate_rule(s->model, vm).every_ms > 0)
		backup_plan_scheduled(&p, vm, (struct backup_how){ 0 },
		    s->model, NULL);
	if (replicaduty_wants(s->model, vm, 1)) {
		replicate_plan(&p, &(struct replicate){ vm, .to = 1 }, s->model,
		    NULL);
		buf_printf(out, "rounds %" PRId64 " %" PRId64 "\n",
		    replica->every_ms, replica->max_loss_ms);
	}
	put_steps(out, &p);
	plan_free(&p);
	if (vm->conf != NULL && vm->conf->priority == 2)
		buf_puts(out, "priority 2\n");
	buf_printf(out, "encrypt %d\n", confstore_encrypts(&s->conf, "vault"));
	put_schedule(out, s, vm);
}

/* --- Commands --- */

/* Its settings are then those that a command edits. */
static void
open_site(struct site *s, const char *description)
{
	site_build(s, description);
	s->conf.text = conf_print_text(&s->conf);
}

/* Takes the plan's settings over, as guard does. `old` gets the former ones. */
static void
save_settings(struct conf *old, struct site *s, const struct plan *p)
{
	const char *changes = "";

	for (size_t i = 0; i < p->n; i++)
		if (p->steps[i].req.op == REQ_CONFIGURE)
			changes = p->steps[i].req.body;
	conf_init(old);
	assert_int_equal(settings_draft(old, &s->conf, changes, NULL), 0);
	confrenew(&s->conf, old, false);
	model_reconfigure(s->model);
}

/* Returns -1 if the command is refused. */
static int
plan_command(struct verb_result *r, struct site *s, const char *command,
    struct err *err)
{
	struct verb_call call;
	int rc;

	if (remedycall_read(&call, nouns, command, err) != 0)
		fail_msg("%s: %s", command, err->msg);
	rc = verb_call_plan(r, &call, s->model, err);
	verb_call_free(&call);
	if (rc == 0)
		assert_false(r->incomplete);
	else
		plan_init(&r->plan);
	return rc;
}

static bool
is_admitted(const char *said, const char *option, const char *value)
{
	char *named = x_asprintf("%s has no effect", option);
	char *with_value = x_asprintf("%s %s has no effect", option, value);
	bool is =
	    strstr(said, named) != NULL || strstr(said, with_value) != NULL;

	for (size_t i = 0; i < sizeof admissions / sizeof *admissions; i++)
		is |= globs_match(admissions[i].options, option) &&
		    strstr(said, admissions[i].words) != NULL;
	x_free(named);
	x_free(with_value);
	return is;
}

static struct outcome
outcome_of(const char *lines, const char *command)
{
	struct outcome o = { .said = BUF_INIT(BUF_UNLIMITED),
		.future = BUF_INIT(BUF_UNLIMITED) };
	struct verb_result r;
	struct site s;
	struct conf old;
	struct err err;

	buf_puts(&o.future, "");
	open_site(&s, lines);
	o.is_refused = plan_command(&r, &s, command, &err) != 0;
	buf_printf(&o.said, "%s\n%s", r.preview, r.warning);
	put_steps(&o.future, &r.plan);
	save_settings(&old, &s, &r.plan);
	put_future(&o.future, &s);
	plan_free(&r.plan);
	site_free(&s);
	conf_free(&old);
	return o;
}

/* Returns whether the option changes what happens. */
static bool
check_option(size_t site, const char *base, const struct outcome *without,
    const char *option, const char *value)
{
	char *command = x_asprintf("%s %s %s", base, option, value);
	struct outcome with = outcome_of(sites[site], command);
	bool changes =
	    !with.is_refused && !str_same(with.future.p, without->future.p);

	if (!changes && !with.is_refused &&
	    !is_admitted(with.said.p, option, value))
		fail_msg("at site %zu, nothing comes of: %s\n%s", site, command,
		    with.said.p);
	buf_free(&with.said);
	buf_free(&with.future);
	x_free(command);
	return changes;
}

static const char *
samples_of(const struct verb_option *o)
{
	if (o->value == NULL)
		return "";
	for (size_t i = 0; i < sizeof samples / sizeof *samples; i++)
		if (globs_match(samples[i].options, o->name))
			return samples[i].values;
	fail_msg("%s needs a row in samples", o->name);
	return NULL;
}

/* Returns whether one of its values changes what happens. */
static bool
check_values(size_t site, const char *base, const struct outcome *without,
    const struct verb_option *o)
{
	const char *values = samples_of(o);
	char value[GLOBS_WORD];
	bool changes = false;

	if (o->value == NULL)
		return check_option(site, base, without, o->name, "");
	while (globs_word(&values, value))
		changes |= check_option(site, base, without, o->name, value);
	return changes;
}

/* Adds each option to each of those command lines, which end with NULL. The
 * options in `aside` choose a command or its subject, are its default, or
 * accept a risk. */
static void
check_command(const char *name, const char *aside, const char *const *bases)
{
	const struct verb *v = noun_command(nouns, name);
	uint64_t effective = 0;

	for (size_t site = 0; site < sizeof sites / sizeof *sites; site++)
		for (const char *const *base = bases; *base != NULL; base++) {
			struct outcome without = outcome_of(sites[site], *base);

			for (size_t i = 0; v->options[i].name != NULL; i++)
				if (!globs_match(aside, v->options[i].name) &&
				    strstr(*base, v->options[i].name) == NULL &&
				    check_values(site, *base, &without,
					&v->options[i]))
					effective |= UINT64_C(1) << i;
			buf_free(&without.said);
			buf_free(&without.future);
		}
	for (size_t i = 0; v->options[i].name != NULL; i++)
		if ((effective & UINT64_C(1) << i) == 0 &&
		    !globs_match(aside, v->options[i].name))
			fail_msg("%s %s never has an effect", v->name,
			    v->options[i].name);
}

static void
test_protect(void **state)
{
	(void)state;
	check_command("protect",
	    "--no-encrypt --all --shared-link --second-copy",
	    (const char *[]){ "protect db --priority 3",
		"protect db --replica h1", "protect db --mirror", NULL });
}

static void
test_protect_all(void **state)
{
	(void)state;
	check_command("protect --all",
	    "--all --cluster --replica --second-copy",
	    (const char *[]){ "protect --all",
		"protect --all --backup none --replica none", NULL });
}

static void
test_config_store(void **state)
{
	(void)state;
	check_command("store add", "",
	    (const char *[]){ "store add vault", NULL });
}

/* --- Patterns, and the way back --- */

/* To be freed. Only a VM that exists has volumes to exclude. */
static char *
rules_of(const struct conf *conf, const char *vm)
{
	static const enum conf_section_id sections[] = { CONF_VM, CONF_BACKUP,
		CONF_REPLICA };
	struct buf out = BUF_INIT(BUF_UNLIMITED);
	char value[CONF_PRINT_VALUE];

	buf_puts(&out, "");
	for (size_t i = 0; i < sizeof sections / sizeof *sections; i++) {
		struct confkey k;
		const void *rule = confkey_rule(&k, conf, sections[i], 0, vm);

		for (const struct conf_setting *s =
			 conf_sections[sections[i]].settings;
		     rule != NULL && s->name != NULL; s++)
			if (!globs_match("match inherit exclude to", s->name))
				buf_printf(&out, "%s=%s\n", s->name,
				    conf_print_value(value, s, rule));
	}
	return out.p;
}

/* The rules of that VM after the commands; NULL if one is refused. */
static char *
rules_after(const char *lines, const char *const commands[2], const char *vm)
{
	struct verb_result r;
	struct conf after;
	struct site s;
	struct err err;
	char *rules = NULL;
	int rc = 0;

	open_site(&s, lines);
	for (size_t i = 0; rc == 0 && i < 2 && commands[i] != NULL; i++) {
		rc = plan_command(&r, &s, commands[i], &err);
		save_settings(&after, &s, &r.plan);
		plan_free(&r.plan);
		conf_free(&after);
		x_free(s.conf.text);
		s.conf.text = conf_print_text(&s.conf);
	}
	if (rc == 0)
		rules = rules_of(&s.conf, vm);
	site_free(&s);
	return rules;
}

/* Returns whether the command is accepted there. */
static bool
check_pattern(const char *lines, const char *option, const char *value)
{
	char *one = x_asprintf("protect db %s %s", option, value);
	char *all = x_asprintf("protect d* %s %s", option, value);
	char *own = rules_after(lines, (const char *[]){ one, NULL }, "db");
	char *now = rules_after(lines, (const char *[]){ all, NULL }, "db");
	char *later = rules_after(lines, (const char *[]){ all, NULL }, "d2");
	bool is_accepted = own != NULL;

	if (is_accepted && (!str_same(own, now) || !str_same(own, later)))
		fail_msg("%s at:\n%s\nown:\n%s\nnow:\n%s\nlater:\n%s", all,
		    lines, own, now, later);
	x_free(one);
	x_free(all);
	x_free(own);
	x_free(now);
	x_free(later);
	return is_accepted;
}

static void
test_a_pattern_covers_future_vms(void **state)
{
	(void)state;
	for (const struct verb_option *o =
		 noun_command(nouns, "protect")->options;
	     o->name != NULL; o++) {
		const char *values = samples_of(o);
		char value[GLOBS_WORD];

		if (!globs_word(&values, value))
			continue;
		check_pattern(THIN_DB STORES(""), o->name, value);
		assert_true(check_pattern(THIN_DB STORES("") RULE("")
					      REPLICATED,
		    o->name, value));
	}
}

static void
test_protect_undoes_unprotect(void **state)
{
	static const char lines[] = THIN_DB STORES("")
	    RULE("every = \"weekly\"; test_every = \"weekly\";") REPLICATED;
	char *before = rules_after(lines, (const char *[]){ NULL, NULL }, "db");
	char *after = rules_after(lines,
	    (const char *[]){ "unprotect db", "protect db" }, "db");

	(void)state;
	assert_non_null(after);
	assert_string_equal(after, before);
	x_free(before);
	x_free(after);
}

/* --- Retention --- */

#define KEEPS(last, hourly, daily, weekly, monthly)                            \
	"\nretention=--keep-last=" #last " --keep-hourly=" #hourly             \
	" --keep-daily=" #daily " --keep-weekly=" #weekly                      \
	" --keep-monthly=" #monthly
#define BY_COUNT " --keep-within=0H\n"
#define LONG                                                                   \
	"keep_last = 5; keep_hourly = 48; keep_daily = 14; keep_weekly = 8; "  \
	"keep_monthly = 24; "
#define SHORT                                                                  \
	"keep_last = 1; keep_hourly = 0; keep_daily = 0; keep_weekly = 0; "    \
	"keep_monthly = 0; "

static void
test_what_a_store_keeps(void **state)
{
	static const char *const rows[][3] = {
		{ "the defaults", STORES("") RULE(""),
		    KEEPS(3, 0, 7, 4, 6) "\n" },
		{ "no rule", STORES(""), KEEPS(3, 0, 7, 4, 6) "\n" },
		{ "a longer rule", STORES("") RULE(LONG),
		    KEEPS(5, 48, 14, 8, 24) "\n" },
		{ "a shorter rule, which 0.4.0 ignored", STORES("") RULE(SHORT),
		    KEEPS(3, 0, 7, 4, 6) "\n" },
		{ "the same in an hourly store",
		    STORES("every = \"hourly\";") RULE(SHORT),
		    KEEPS(3, 24, 7, 4, 6) " --keep-within=24H\n" },
		{ "a shorter store", STORES(SHORT) RULE(LONG),
		    KEEPS(1, 0, 0, 0, 0) BY_COUNT },
		{ "a longer store", STORES(LONG) RULE(SHORT),
		    KEEPS(5, 48, 14, 8, 24) BY_COUNT },
		{ "a store that sets a default",
		    STORES("keep_monthly = 6;") RULE(LONG),
		    KEEPS(5, 48, 14, 8, 6) "\n" },
		{ "a rule that inherits through another heir",
		    STORES("") "conf backups = ( "
			       "{ match = \"db\"; inherit = true; }, "
			       "{ match = \"d*\"; inherit = true; "
			       "keep_daily = 9; }, "
			       "{ match = \"*\"; " LONG " } );",
		    KEEPS(5, 48, 9, 8, 24) "\n" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct conf old;
		struct site s;
		struct plan p;

		/* The settings are printed, as for a step's process. */
		open_site(&s, rows[i][1]);
		plan_init(&p);
		save_settings(&old, &s, &p);
		backup_prune(&p, (struct backup_set){ 0, "db", "db", "vault" },
		    s.model);
		if (strstr(p.steps->req.body, rows[i][2]) == NULL)
			fail_msg("%s: %s", rows[i][0], p.steps->req.body);
		plan_free(&p);
		site_free(&s);
		conf_free(&old);
	}
}

/* The advised command must give the rule's number its effect. */
static void
test_an_ignored_retention_has_a_way_on(void **state)
{
	static const char *const rows[][3] = {
		{ THIN_DB STORES("") RULE(IN_VAULT),
		    "protect db --keep-last 1 --keep-daily 2",
		    "store set vault --keep-last 1 --keep-daily 2" },
		{ THIN_DB STORES("keep_monthly = 3;") RULE(IN_VAULT),
		    "config set backup.db.keep_monthly 24",
		    "store set vault --keep-monthly 24" },
		{ THIN_DB STORES("") RULE(IN_VAULT "keep_monthly = 24;"),
		    "store add vault --keep-monthly 3",
		    "store set vault --keep-monthly 24" },
		{ THIN_DB STORES("keep_monthly = 3;")
			RULE("keep_monthly = 24;"),
		    "protect db --store vault",
		    "store set vault --keep-monthly 24" },
		{ THIN_DB STORES("at = \"05:00\";") RULE(IN_VAULT),
		    "protect db --backup hourly",
		    "store set vault --every '' --at ''" },
		{ THIN_DB STORES("at = \"05:00\";") RULE(""),
		    "protect db --backup hourly --store main,vault", NULL },
		{ THIN_DB STORES("") RULE(IN_VAULT),
		    "protect db --keep-monthly 24", NULL },
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		const char *advice = rows[i][2];
		struct verb_result r;
		struct site s;
		struct err err;

		open_site(&s, rows[i][0]);
		if (plan_command(&r, &s, rows[i][1], &err) != 0)
			fail_msg("%s: %s", rows[i][1], err.msg);
		if (advice != NULL ? strstr(r.warning, advice) == NULL :
				     strstr(r.warning, "no effect") != NULL)
			fail_msg("%s: %s", rows[i][1], r.warning);
		plan_free(&r.plan);
		if (advice != NULL && plan_command(&r, &s, advice, &err) != 0)
			fail_msg("%s: %s", advice, err.msg);
		if (advice != NULL)
			plan_free(&r.plan);
		site_free(&s);
	}
}

#define HOST_STORES                                                            \
	"conf stores = ( { name = \"on-h0\"; location = \"/a\"; }, "           \
	"{ name = \"on-h1\"; location = \"/b\"; } );\n"

static void
test_a_pair_has_no_store_main(void **state)
{
	static const char *const refused[] = {
		"protect db --store main,on-h0,on-h1",
		"protect --all --store main,on-h0,on-h1", "store recipe main"
	};
	struct verb_result r;
	struct site s;
	struct err err;

	(void)state;
	open_site(&s,
	    THIN_DB HOST_STORES HA RULE("stores = [ \"on-h0\", \"on-h1\" ];"));
	for (size_t i = 0; i < sizeof refused / sizeof *refused; i++) {
		assert_int_equal(plan_command(&r, &s, refused[i], &err), -1);
		assert_non_null(strstr(err.msg, "there is no store"));
	}
	assert_int_equal(plan_command(&r, &s, "store add usb --location /usb",
			     &err),
	    0);
	assert_non_null(strstr(r.preview, "--store "));
	assert_string_equal(strstr(r.preview, "--store "),
	    "--store on-h0,on-h1,usb");
	plan_free(&r.plan);
	site_free(&s);
}

/* Returns how many lines of status advise that. */
static size_t
count_advice(const struct site *s, const char *command)
{
	struct status status = { .m = s->model, .has_journal = true };
	size_t n = 0;

	status_judge(&status);
	for (size_t i = 0; i < status.n; i++)
		n += strstr(status.v[i].next, command) != NULL;
	status_free(&status);
	return n;
}

/* The backup in main is from before ha enable. */
static void
test_status_advises_no_recipe_for_the_old_folder(void **state)
{
	struct site s;

	(void)state;
	open_site(&s,
	    THIN_DB HOST_STORES HA RULE("stores = [ \"on-h0\", \"on-h1\" ];"));
	note_now(&s, NOTICE_BACKUP, CONFSTORE_MAIN);
	assert_int_equal(count_advice(&s, "store recipe"), 0);
	note_now(&s, NOTICE_BACKUP, "on-h1");
	assert_int_equal(count_advice(&s, "store recipe on-h1"), 1);
	site_free(&s);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_protect),
		cmocka_unit_test(test_protect_all),
		cmocka_unit_test(test_config_store),
		cmocka_unit_test(test_a_pattern_covers_future_vms),
		cmocka_unit_test(test_protect_undoes_unprotect),
		cmocka_unit_test(test_a_pair_has_no_store_main),
		cmocka_unit_test(
		    test_status_advises_no_recipe_for_the_old_folder),
		cmocka_unit_test(test_what_a_store_keeps),
		cmocka_unit_test(test_an_ignored_retention_has_a_way_on),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
