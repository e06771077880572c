/* "Act now" and "Today" name a step that changes something. The cases are all
 * kinds of alarm, all gaps, and all health items that the sources print. */
#include <glob.h>
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/alarms/urgency.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/dryrun.h"
#include "tests/lib/site.h"
#include "tests/lib/unit.h"

#define PAIR(settings)                                                         \
	"cluster c0 h0 h1" settings "\n"                                       \
	"h0,h1 vm db\n"
#define HA      " ; ha = \"hosts\"; on_host_down = \"auto\";"
#define RUNNING "h0 runs db\n"
#define GUARD   "notice guard -\n"
#define PACEMAKER(hosts)                                                       \
	hosts " fact crm|running|yes\n" hosts " fact crm|quorum|yes\n" hosts   \
	      " fact crm-status|cluster|ok~has~quorum\n"

static const char *const sites[] = {
	PAIR("") RUNNING,
	PAIR(""),
	PAIR("") RUNNING "h0 is down\n",
	PAIR("") RUNNING "h0,h1 is down\n",
	PAIR("") RUNNING "h1 is down\nnotice powered h1\n",
	PAIR("") "h1 is down\nnotice powered h1\n",
	PAIR(" ; on_host_down = \"auto\";") RUNNING GUARD,
	PAIR(" ; ha = \"pacemaker\";") RUNNING "h0 is down\n",
	PAIR(HA) RUNNING,
	PAIR(HA) RUNNING GUARD,
	PAIR(HA) RUNNING GUARD "h1 is kept\n",
	PAIR(HA) RUNNING "h0 is down\n",
	PAIR(HA) RUNNING "h0 is off\n",
	PAIR(HA) RUNNING "h0 is down\nnotice powered h0\n",
	PAIR(HA) RUNNING GUARD "h1 is silent\n",
};

static struct site s;
static struct alarms *a;

static void
open_site(const char *description)
{
	site_build(&s, description);
	a = alarms_new(&s.conf);
}

static void
close_site(void)
{
	alarms_free(a);
	site_free(&s);
}

static void
expect_step(const struct remedy *r, const char *what)
{
	char text[REMEDY_TEXT], command[REMEDY_TEXT];

	remedy_text(text, r, "xendeck ", s.model);
	remedy_command(command, r, s.model);
	if (!remedy_is_step(r->id) || text[0] == '\0' ||
	    globs_match("health ha?status status alarms", command))
		fail_msg("the step of %s is \"%s\"", what, text);
}

/* Whether its findings have a VM. Any other kind is tried with a host alone. */
static bool
is_about_vm(enum alarm_kind k)
{
	const struct remedy_info *r = &remedy_infos[alarm_infos[k].remedy];

	return str_begins(alarm_infos[k].name, "vm-") ||
	    strstr(r->words, "%Q") != NULL ||
	    (r->note != NULL && strstr(r->note, "%V") != NULL);
}

/* Returns whether the kind is urgent in this site. */
static bool
try_kind(enum alarm_kind k, uint32_t host)
{
	const struct vm *vm = is_about_vm(k) ? site_vm(&s, "db") : NULL;
	char name[8], item[] = "x";
	struct alarm x = { .kind = k,
		.state = ALARM_ACTIVE,
		.level = alarm_infos[k].level,
		.host = host,
		.vm = vm != NULL ? vm->id : MODEL_NONE,
		.name = name,
		.item = k == ALARM_SURGE ? item : NULL,
		.on = true };
	enum urgency u;
	struct remedy r;

	snprintf(name, sizeof name, "%s",
	    vm != NULL ? vm->name : model_host(s.model, host)->name);
	u = urgency_of(a, &x, s.model);
	if (u != URGENCY_ACT_NOW && u != URGENCY_TODAY &&
	    !remedy_is_step(alarm_infos[k].remedy))
		return false;
	/* Its finding may make it urgent, in a way that this site lacks. */
	x.is_urgent = u != URGENCY_STAND_BY;
	r = alarm_remedy(a, &x, s.model);
	u = urgency_of(a, &x, s.model);
	if (u == URGENCY_ACT_NOW || u == URGENCY_TODAY)
		expect_step(&r, alarm_infos[k].name);
	return u == URGENCY_ACT_NOW;
}

static void
each_urgent_kind_has_a_step(void **state)
{
	size_t urgent[ALARM_NKINDS] = { 0 };

	(void)state;
	for (size_t i = 0; i < sizeof sites / sizeof *sites; i++) {
		open_site(sites[i]);
		for (enum alarm_kind k = 0; k < ALARM_NKINDS; k++) {
			urgent[k] += try_kind(k, 0);
			urgent[k] += try_kind(k, 1);
		}
		close_site();
	}
	for (enum alarm_kind k = 0; k < ALARM_NKINDS; k++) {
		const struct alarm_info *row = &alarm_infos[k];

		assert_true(row->word != NULL && row->sentence != NULL &&
		    row->meaning != NULL && row->remedy != REMEDY_NONE);
		assert_int_equal(alarm_kind_named(row->name, strlen(row->name)),
		    k);
		if (urgent[k] == 0)
			assert_true(row->level == NOTE_WARNING &&
			    row->urgency == URGENT_BY_LEVEL &&
			    !row->may_follow);
	}
}

/* A gap without a remedy is routine work. If that stalls, it has its alarm's.
 */
static void
each_gap_has_a_step(void **state)
{
	(void)state;
	open_site(sites[0]);
	for (enum gap_kind k = GAP_NONE + 1; k < GAP_KINDS; k++) {
		struct remedy r = { gap_infos[k].remedy, site_vm(&s, "db"),
			model_host(s.model, 1), "x" };

		if (r.id == REMEDY_NONE)
			r.id = alarm_infos[ALARM_PROTECTION].remedy;
		expect_step(&r, gap_infos[k].name);
	}
	close_site();
}

/* --- Health items --- */

/* Reads the subject that begins there, with "x" for its variable part. */
static void
read_subject(char item[100], const char *at)
{
	bool is_quoted = *at == '"' || *at == '\'';
	size_t n = strcspn(at += is_quoted, "\"'\\%$\t");

	snprintf(item, 100, "%.*s%s", (int)n, at,
	    at[n] == '%' || at[n] == '$' ? "x" : "");
}

static size_t
try_line(const char *line)
{
	const char *printed = strstr(line, "health\\t");
	const char *row = strstr(line, "\trow ");
	char item[100];

	for (const char *at = line;
	     row == NULL && (at = strstr(at, " row ")) != NULL; at++)
		if (at > line && strchr("|) ", at[-1]) != NULL)
			row = at;
	if (line[strspn(line, " \t")] == '#' ||
	    (printed == NULL && row == NULL))
		return 0;
	read_subject(item,
	    printed != NULL ? printed + strlen("health\\t") :
			      row + strlen(" row "));
	if (printed == NULL && strchr("\"'", row[strlen(" row ")]) == NULL)
		item[strcspn(item, " ")] = '\0';
	if (str_same(item, "x"))
		return 0;
	FOR_EACH_HOST (h, s.model) {
		const struct health_item it =
		    healthitem_parse(s.model, h->id, item, "");
		const struct remedy r = healthitem_remedy(s.model, h, &it);

		if (it.kind == HEALTH_UNKNOWN)
			fail_msg("healthitem.c has no row for \"%s\"", item);
		expect_step(&r, item);
	}
	return 1;
}

static size_t
try_file(const char *path)
{
	FILE *f = fopen(path, "r");
	char line[1000];
	size_t n = 0;

	assert_non_null(f);
	while (fgets(line, sizeof line, f) != NULL)
		n += try_line(line);
	fclose(f);
	return n;
}

static void
each_health_item_has_a_step(void **state)
{
	glob_t g;

	(void)state;
	assert_int_equal(glob("backends/observe/*.sh", 0, NULL, &g), 0);
	assert_int_equal(glob("backends/ha/*.c", GLOB_APPEND, NULL, &g), 0);
	assert_int_equal(glob("backends/agent/*.c", GLOB_APPEND, NULL, &g), 0);
	for (size_t i = 0; i < sizeof sites / sizeof *sites; i++) {
		size_t n = 0;

		open_site(sites[i]);
		for (size_t k = 0; k < g.gl_pathc; k++)
			n += try_file(g.gl_pathv[k]);
		assert_true(n >= 30);
		close_site();
	}
	globfree(&g);
}

/* --- Some steps in full --- */

static const struct {
	const char *site, *alarm, *step;
} examples[] = {
	{ PAIR("") RUNNING "h0 fact health|smart~sda|critical~FAILED\n",
	    "health-critical", "xendeck maintenance h0 on" },
	{ PAIR("") "h0 vm db /dev/vg0/db,raw,xvda,rw\nwithout h1 vm\n" RUNNING
		   "h0 fact health|smart~sda|warning~worn\n",
	    "health-warning", "xendeck evacuate h0 --with-disks" },
	{ PAIR("") RUNNING
	    "h0 fact health|smart~sda|critical~FAILED\nh1 is kept\n",
	    "health-critical", "Back up the VMs of h0" },
	{ PAIR("") RUNNING "h1 fact health|smart~sda|critical~FAILED\n",
	    "health-critical", "Replace the disk sda of h1" },
	{ PAIR("") "h0 fact "
		   "health|thin~vg--0-pool|critical~data~9~%,~metadata~96~%\n",
	    "health-critical", "lvextend --poolmetadatasize +256M vg-0/pool" },
	{ PAIR("") "h0 fact "
		   "health|thin~vg0-pool|critical~data~96~%,~metadata~9~%\n",
	    "health-critical", "lvextend -l +50%FREE vg0/pool" },
	{ PAIR("") "h0 fact health|thin~vg0-pool|critical~Fail\n",
	    "health-critical", "lvconvert --repair vg0/pool" },
	{ PAIR("") "h0 fact health|raid~md0|critical~1~of~2~disks,~idle\n",
	    "health-critical", "Replace the failed disk of md0 on h0" },
	{ PAIR("") "h0 fact health|raid~md0|warning~1~of~2~disks,~rebuilding\n",
	    "health-warning", "xendeck health" },
	{ PAIR("") "h0 fact health|gadget~7|critical~melts\n",
	    "health-critical", "Repair gadget 7 on h0" },
	{ PAIR(HA) GUARD
		PACEMAKER("h0") "h0 fact crm-status|fencing|warning~off\n",
	    "health-warning", "xendeck ha enable" },
	{ PAIR("") PACEMAKER("h0") "h0 fact crm-status|fencing|warning~off\n",
	    "health-warning", "with crm or pcs on h0" },
	{ PAIR(HA), "ha-not-armed", "xendeck ha enable" },
	{ PAIR(HA) "h1 is off\n" PACEMAKER(
	      "h0") "h0 fact crm-status|maintenance-mode|warning~on\n",
	    "ha-not-armed", "crm_attribute --name maintenance-mode --delete" },
};

static bool
is_of_kind(const void *name, const struct alarm *x)
{
	return str_same(alarm_kind_name(x->kind), name);
}

static void
a_fault_names_its_cure(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof examples / sizeof *examples; i++) {
		const struct alarm *x;
		char text[REMEDY_TEXT];
		struct remedy r;

		open_site(examples[i].site);
		s.conf.alarms.min_duration_ms = 0;
		alarms_update(a, s.model, model_now(s.model),
		    model_wall_ms(s.model), &(struct mono){ INT64_MAX });
		x = alarms_worst(a, is_of_kind, examples[i].alarm);
		if (x == NULL)
			fail_msg("no alarm for \"%s\"", examples[i].step);
		r = alarm_remedy(a, x, s.model);
		if (strstr(remedy_text(text, &r, "xendeck ", s.model),
			examples[i].step) == NULL)
			fail_msg("\"%s\" lacks \"%s\"", text, examples[i].step);
		close_site();
	}
}

static int
refuse(const char *line, const struct model *m, struct err *err)
{
	(void)line;
	(void)m;
	return err_set(err, ERR_FAILED, "no room");
}

static void
a_refused_command_follows_a_task(void **state)
{
	char text[REMEDY_TEXT];

	(void)state;
	open_site(PAIR("") "h0,h1 vm db ; memory = 1024\nh0,h1 free 1M\n");
	dryrun_install(s.model, refuse);
	assert_string_equal(remedy_text(text,
				&(struct remedy){
				    REMEDY_START, .vm = site_vm(&s, "db") },
				"xendeck ", s.model),
	    "Stop or shrink other VMs, or add memory: no room. Then run: "
	    "xendeck start db");
	close_site();
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_urgent_kind_has_a_step),
		cmocka_unit_test(each_gap_has_a_step),
		cmocka_unit_test(each_health_item_has_a_step),
		cmocka_unit_test(a_fault_names_its_cure),
		cmocka_unit_test(a_refused_command_follows_a_task),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
