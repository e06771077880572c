/* The plans of create, import, clone and template, on a fixed inventory. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/create/create.h"
#include "core/planner/admission.h"
#include "core/pools/vmdisk.h"
#include "core/safety/safety.h"
#include "core/xen/defread.h"
#include "core/xen/windows.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"
#include "tui/call/call.h"

extern const struct verb verb_create, verb_import, verb_clone, verb_set,
    verb_template_add, verb_template_delete, verb_volume_resize;

enum { GIB = 1 << 20, WORDS = 40 };

#define SHARED(host)                                                           \
	host "\tpool\tlvm\tsan\t104857600\t78643200\tid1\tsanlock\n" host      \
	     "\tvolume\t/dev/san/web1-root\t1048576\n" host                    \
	     "\tvolume\t/dev/san/web1-swap\t1048576\n" host                    \
	     "\tvolume\t/dev/san/web1-seed\t4096\n" host "\tlisted\n"
#define STORAGE                                                                \
	SHARED("h0")                                                           \
	SHARED("h1")                                                           \
	"h0\tpool\tthin\tssd/thin\t104857600\t78643200\tid2\t\n"               \
	"h0\tpool\tlvm\tvg0\t104857600\t1048576\tid3\t\n"                      \
	"h1\tpool\tlvm\tvg0\t104857600\t78643200\tid4\t\n"                     \
	"\ttemplate\tcloud\t2097152\tcloud-init\tpvh\t\t0000000a\n"            \
	"\ttemplate\tplain\t2097152\tdebian\tpvh\t1048576\t0000000b\n"         \
	"\ttemplate\tasis\t2097152\tnone\thvm\t\t0000000f\n"                   \
	"\ttemplate\tgaps\t2097152\tdebian\tpvh\t1024 1024\t0000000c\tacd\n"   \
	"\tlisted\n"
#define KEYS "tests/fuzz/corpus/authkeys/team"
#define COPY "h0\tvolume\t/dev/ssd/xdtpl.0000000a..cloud\t2097152\tthin\n"

static struct world w;
static struct verb_result result;
static struct err err;
static struct buf all; /* every step's name and body */

static void
list(const char *more)
{
	char *text = x_asprintf("%s%s", more, STORAGE);

	inventory_read(w.model, text, strlen(text));
	x_free(text);
}

static void
send_all(void)
{
	world_send(&w, 0);
	world_send(&w, 1);
	world_pass(&w, 100);
}

/* h0 has most free memory. */
static int
setup(void **state)
{
	(void)state;
	world_init(&w, 1, 2);
	for (uint32_t i = 0; i < 2; i++)
		w.obs[i].host.free_kb = (int64_t)(8 - i * 4) * GIB;
	send_all();
	list("");
	buf_init(&all, TASK_MAX);
	plan_init(&result.plan);
	return 0;
}

static int
teardown(void **state)
{
	(void)state;
	plan_free(&result.plan);
	buf_free(&all);
	world_free(&w);
	return 0;
}

static int
plan(const struct verb *v, const char *line)
{
	char *copy = x_strdup(line), *argv[WORDS], *rest = NULL;
	struct verb_call call;
	int n = 0, rc;

	for (char *s = strtok_r(copy, " ", &rest); s != NULL;
	     s = strtok_r(NULL, " ", &rest))
		argv[n++] = s;
	plan_free(&result.plan);
	if ((rc = verb_call_read(&call, v, n, argv, &err)) == 0)
		rc = verb_call_plan(&result, &call, w.model, &err);
	buf_clear(&all);
	for (size_t i = 0; rc == 0 && i < result.plan.n; i++) {
		const struct request *r = &result.plan.steps[i].req;

		buf_printf(&all, "[%s on h%u]\n%s\n",
		    r->op == REQ_TASK      ? r->arg2 :
			r->op == REQ_START ? "start" :
					     "other",
		    r->host, r->body != NULL ? r->body : "");
	}
	verb_call_free(&call);
	x_free(copy);
	return rc;
}

static void
plans(const struct verb *v, const char *line)
{
	if (plan(v, line) != 0)
		fail_msg("%s: %s", line, err.msg);
}

static void
has(const char *text, const char *part)
{
	if (strstr(text, part) == NULL)
		fail_msg("missing \"%s\" in:\n%s", part, text);
}

static void
lacks(const char *text, const char *part)
{
	if (strstr(text, part) != NULL)
		fail_msg("unexpected \"%s\" in:\n%s", part, text);
}

static void
refuses(const struct verb *v, const char *line, const char *why)
{
	assert_int_equal(plan(v, line), -1);
	has(err.msg, why);
}

static void
define(const char *text)
{
	for (uint32_t i = 0; i < 2; i++) {
		struct def_file *f = &w.defs[i].v[0];

		if (w.defs[i].n == 0)
			world_def(&w, i, "web1");
		x_free((char *)(uintptr_t)f->text);
		f->text = x_strdup(text);
		f->len = strlen(text);
	}
	send_all();
}

static void
takes_several_disks_and_nics(void **state)
{
	(void)state;
	plans(&verb_create,
	    "-t plain new --pool san -f 4G,5G,6G -s 1G --bridge a "
	    "--bridge "
	    "b --mac 00-16-3E-00-00-01 -i 192.0.2.5/24 -i 2001:db8::5/64 -i "
	    "2=10.0.0.5/8 --max-memory 2G --max-vcpus 2");
	has(result.preview,
	    "\"/dev/san/new-root,raw,xvda,rw\", "
	    "\"/dev/san/new-xvdb,raw,xvdb,rw\", "
	    "\"/dev/san/new-swap,raw,xvdc,rw\", "
	    "\"/dev/san/new-xvdd,raw,xvdd,rw\", "
	    "\"/dev/san/new-xvde,raw,xvde,rw\" ]");
	has(result.preview,
	    "\"mac=00:16:3e:00:00:01,bridge=a,ip=192.0.2.5 2001:db8::5,"
	    "script=vif-bridge-filtered\"");
	has(result.preview,
	    "bridge=b,ip=10.0.0.5,script=vif-bridge-filtered\"");
	has(result.preview, "maxmem = 2048\nvcpus = 1\nmaxvcpus = 2\n");
	has(all.p, "swap=xvdc\n");
	has(all.p, "source=plain\nkind=template\ndisk=1\n");
	plans(&verb_create, "--iso /a.iso new --pool san -f ,1G,2G");
	has(result.preview, "new-xvdd,raw,xvdd,rw\", \"vdev=hdc,");
	assert_true(windows_is_possible(strstr(result.preview, "name = ")));
	plans(&verb_create, "-t plain --setup none --type hvm --no-start new");
	assert_false(windows_is_possible(strstr(result.preview, "name = ")));
	plans(&verb_create, "-t asis --no-start new");
	assert_true(windows_is_possible(strstr(result.preview, "name = ")));
	plans(&verb_create, "--iso /FreeBSD-15.iso new --pool san");
	assert_false(windows_is_possible(strstr(result.preview, "name = ")));
}

static void
drops_no_option(void **state)
{
	static const char *const cases[][2] = {
		{ "--setup none --dns 192.0.2.1", "--dns: cannot be applied" },
		{ "--setup windows --ssh-key " KEYS, "--ssh-key: cannot" },
		{ "--ssh-key " KEYS " --ssh-key none", "is given twice" },
		{ "-f 9G -f 4G", "--disk is given twice" },
		{ "-i 2=10.0.0.5/8", "has no NIC 2" },
		{ "-r 2G --max-memory 1G", "--max-memory: expected at least" },
		{ "-c 2 --max-vcpus 1", "--max-vcpus: expected at least" },
		{ "-f 2,5G", "--disk: '2' is not a size" },
		{ "--mac 01:00:5e:00:00:01", "multicast" },
		{ "--mac 02:00:00:00:00:01,02:00:00:00:00:01", "two NICs" },
	};
	char line[200];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		snprintf(line, sizeof line, "-t cloud new %s", cases[i][0]);
		refuses(&verb_create, line, cases[i][1]);
	}
	plans(&verb_create, "-t cloud new --setup none -i 192.0.2.5/24");
	has(result.warning, "only recorded in the definition");
	has(result.warning, "host keys of template cloud were removed");
	plans(&verb_create, "-t plain new --setup cloud-init");
	has(result.warning, "Unless it runs cloud-init");
}

static void
list_source(const struct sourceinfo *s)
{
	struct buf lines;

	buf_init(&lines, TASK_MAX);
	sourceinfo_put(&lines, s);
	list(lines.p);
	buf_free(&lines);
}

static void
import_follows_the_source(void **state)
{
	struct sourceinfo s = { .kind = SOURCE_EXPORT,
		.mem_kb = (int64_t)2 * GIB,
		.vcpus = 2,
		.disk_kb = { GIB, GIB + 1 },
		.ndisks = 2,
		.type = "hvm",
		.types = "hvm",
		.why = "its kernel has no PVH",
		.system = "linux" };

	(void)state;
	sourceinfo_add_nic(&s, "00:50:56:00:00:01", "LAN");
	sourceinfo_add_nic(&s, "00:50:56:00:00:02", "DMZ");
	list_source(&s);
	refuses(&verb_import, "README old --pool san", "\"LAN\" and \"DMZ\"");
	refuses(&verb_import, "README old --pool san --bridge a", "for each");
	plans(&verb_import, "README old --pool san --bridge a,b");
	has(result.preview, "type = \"hvm\"\nmemory = 2048\nvcpus = 2\n");
	has(result.preview, "\"mac=00:50:56:00:00:02,");
	has(all.p, "old-xvdb\nformat=raw\nkb=1049600\n");
	plans(&verb_import,
	    "README old --pool san --bridge a,b --mac new --type pvh");
	lacks(result.preview, "00:50:56");
	has(result.warning, "not boot as pvh, but as hvm: its kernel has no");
	refuses(&verb_import, "README old -f 512M", "at least 1024M");
	s.uneditable = "its root is encrypted";
	list_source(&s);
	refuses(&verb_import, "README old --dns 192.0.2.1", "is encrypted");
	s.unbootable = "it needs UEFI";
	list_source(&s);
	refuses(&verb_import, "README old", "it needs UEFI");
	s.only_uefi = true;
	list_source(&s);
	refuses(&verb_import, "README old", "Add --firmware");
	s.unbootable = "its initrd lacks a driver";
	s.only_uefi = false;
	s.lacks_driver = true;
	list_source(&s);
	refuses(&verb_import, "README old --type hvm", "add --setup none");
	plans(&verb_import, "README old --pool san --bridge a,b --setup none");
}

static void
import_keeps_the_letters(void **state)
{
	struct sourceinfo s = { .kind = SOURCE_EXPORT,
		.disk_kb = { GIB, GIB, GIB },
		.disk_letter = "ace",
		.ndisks = 3 };

	(void)state;
	list_source(&s);
	plans(&verb_import, "README old --pool san -s 1G --setup cloud-init");
	has(result.preview, "old-xvdc,raw,xvdc,rw");
	has(result.preview, "old-xvde,raw,xvde,rw");
	has(result.preview, "old-swap,raw,xvdb,rw");
	has(result.preview, "old-seed,raw,xvdf,ro");
	has(all.p, "vdevs=xvda xvdc xvde\n");
	lacks(result.warning, "becomes");
	strcpy(s.disk_letter, "eca");
	list_source(&s);
	plans(&verb_import, "README old --pool san");
	has(all.p, "vdevs=xvda xvdc xvde\n");
	has(result.warning, "xvde becomes xvda");
	has(result.warning, "xvda becomes xvde");
	plans(&verb_create, "-t plain new --pool san");
	has(all.p, "vdevs=xvda xvdb\n");
	plans(&verb_create, "-t gaps new --pool san");
	has(all.p, "vdevs=xvda xvdc xvdd\n");
}

static void
template_is_kept_in_a_thin_pool(void **state)
{
	(void)state;
	plans(&verb_create, "-t cloud new --pool ssd/thin -f 100G");
	has(all.p, "template=cloud\ntemplate_id=0000000a\n");
	has(all.p, "to=/dev/ssd/xdtpl.0000000a..cloud\n");
	list(COPY);
	plans(&verb_create, "-t cloud new --pool ssd/thin -f 100G");
	has(all.p,
	    "kb=2097152\nfrom_path=/dev/ssd/xdtpl.0000000a..cloud\n"
	    "grow_kb=104857600\n");
	lacks(all.p, "template=");
	lacks(all.p, "kind=template");
	refuses(&verb_volume_resize, "xdtpl.0000000a..cloud +1G",
	    "is a template's copy");
	plans(&verb_create, "-t cloud new --pool ssd/thin --setup debian");
	has(all.p, "[patch on h0]");
	plans(&verb_create, "-t cloud new --pool san");
	lacks(all.p, "xdtpl");
	plans(&verb_template_delete, "cloud");
	has(all.p, "[remove on h0]\npath=/dev/ssd/xdtpl.0000000a..cloud\n");
	plans(&verb_template_delete, "plain");
	lacks(all.p, "xdtpl");
}

static void
planner_chooses_the_host(void **state)
{
	struct conf_group *g = x_calloc(1, sizeof *g);

	(void)state;
	plans(&verb_create, "-t cloud new --pool san");
	has(all.p, "[start on h0]");
	plans(&verb_create, "-t cloud new --pool vg0");
	has(all.p, "[start on h1]");
	*g = (struct conf_group){ .name = x_strdup("g"),
		.vms = x_strdup("db*"),
		.keep = KEEP_APART };
	w.conf.groups = g;
	w.conf.ngroups = 1;
	world_dom(&w, 0, 1, 1, "db1");
	send_all();
	plans(&verb_create, "-t cloud db2 --pool san");
	has(all.p, "[start on h1]");
	g->hard = true;
	plans(&verb_create, "-t cloud db2 --pool san --on h0");
	has(result.warning, "keeps db2 apart from db1");
}

static void
new_vm_counts_for_admission(void **state)
{
	struct admission a;

	(void)state;
	w.conf.clusters[0].tolerate_failures = 1;
	plans(&verb_create, "-t cloud new --pool san -r 2G");
	admission_look(&a, &result.plan, w.model);
	assert_int_equal(a.verdict, ADMISSION_FINE);
	plans(&verb_create, "-t cloud new --pool san -r 6G");
	admission_look(&a, &result.plan, w.model);
	assert_int_equal(a.verdict, ADMISSION_BREAKS);
}

#define WEB1                                                                   \
	"name = 'web1'\nmemory = 512\nmaxmem = 512\nvncdisplay = 3\n"          \
	"serial = 'file:/var/log/web1'\npci = [ '01:00.0' ]\n"                 \
	"xendeck_gateway = '192.0.2.1'\nxendeck_dns = '192.0.2.53'\n"          \
	"vif = [ 'mac=00:16:3e:00:00:01, ip=192.0.2.5 192.0.2.6, "             \
	"vifname=web1.0,model=e1000', 'bridge=dmz,vifname=uplink' ]\n"         \
	"disk = [ '/dev/san/web1-root,raw,xvda,rw', "                          \
	"'/dev/san/web1-swap,raw,xvdb,rw'"

static void
plain_file_of_an_encrypted_disk_is_a_risk(void **state)
{
	static const char encrypted[] = STORAGE "h0\tencrypted\t/dev/san\n"
						"h1\tencrypted\t/dev/san\n";

	(void)state;
	define(WEB1 " ]\n");
	plans(&verb_template_add, "new --vm web1");
	assert_int_equal(risks_open(&result.plan.risks), 0);
	inventory_read(w.model, encrypted, strlen(encrypted));
	plans(&verb_template_add, "new --vm web1");
	assert_int_equal(risks_open(&result.plan.risks),
	    RISK_BIT(RISK_PLAINTEXT));
	plans(&verb_clone, "web1 web2");
	assert_int_equal(risks_open(&result.plan.risks),
	    RISK_BIT(RISK_PLAINTEXT));
	plans(&verb_clone, "web1 web2 --keep-identity --no-start");
	assert_int_equal(risks_open(&result.plan.risks), 0);
}

static void
template_skips_no_data_unasked(void **state)
{
	(void)state;
	list("h0\tvolume\t/dev/san/web1-var\t1048576\n"
	     "h1\tvolume\t/dev/san/web1-var\t1048576\n");
	define(WEB1 ", '/dev/san/web1-var,raw,xvdc,rw' ]\n");
	refuses(&verb_template_add, "new --vm web1", "web1 also has disk xvdc");
	refuses(&verb_template_add, "new --vm web1 --all-disks --root-only",
	    "--root-only");
	plans(&verb_template_add, "new --vm web1 --all-disks");
	has(all.p, "web1-var");
	has(all.p, " xvdc\n");
	lacks(result.warning, "xvdc becomes");
	plans(&verb_template_add, "new --vm web1 --root-only");
	assert_null(strstr(all.p, "web1-var"));
}

static void
clone_gets_no_folder_of_its_original(void **state)
{
	(void)state;
	define(WEB1 " ]\np9 = [ 'tag=www,path=/srv/www' ]\n"
		    "usbdevice = [ 'tablet', 'host:1.2' ]\n"
		    "serial = [ 'null', 'file:/srv/www/log' ]\n"
		    "device_model_args = [ '-drive', 'file=/srv/www/disk' ]\n");
	plans(&verb_clone, "web1 web2");
	lacks(result.preview, "host:1.2");
	has(result.preview, "'null', \"pty\"");
	has(result.preview, "usbdevice = \"tablet\"");
	lacks(result.preview, "/srv/www");
	has(result.warning, "does not get the setting \"p9\"");
}

static void
address_is_checked_again_before_the_write(void **state)
{
	const struct step *s;

	(void)state;
	plans(&verb_create, "-t cloud new --pool san -i 192.0.2.6/24");
	for (s = result.plan.steps; s->req.op != REQ_DEF_WRITE; s++)
		;
	assert_int_equal(safety_check(w.model, &s->req, MONO_ZERO, &err), 0);
	define(WEB1 " ]\n");
	assert_int_equal(safety_check(w.model, &s->req, MONO_ZERO, &err), -1);
	has(err.msg, "192.0.2.6 has become the address of web1");
}

static void
clone_is_a_new_machine(void **state)
{
	(void)state;
	define(WEB1 ", '/dev/san/web1-seed,raw,xvde,ro' ]\n");
	refuses(&verb_clone, "web1 web2 -i 192.0.2.6/24", "address of web1");
	plans(&verb_clone, "web1 web2 -i 192.0.2.7/24 -r 1G");
	has(all.p, "gateway=1=192.0.2.1\n");
	has(all.p, "dns=192.0.2.53\n");
	has(all.p, "swap=xvdb\n");
	has(all.p, "[identity on h0]");
	has(result.preview,
	    ",model=e1000,vifname=web2.0,ip=192.0.2.7,"
	    "script=vif-bridge-filtered\", \"mac=");
	has(result.preview, ",bridge=dmz,script=vif-bridge-filtered\" ]");
	has(result.preview, "memory = 1024\nserial = \"pty\"\n");
	lacks(result.preview, "00:16:3e:00:00:01");
	lacks(result.preview, "01:00.0");
	plans(&verb_clone, "web1 web2 -i 198.51.100.7/24");
	lacks(all.p, "192.0.2.1");
	has(result.warning, "no IPv4 gateway is known");
	define(WEB1 " ]\n");
	plans(&verb_clone, "web1 web2");
	lacks(all.p, "optional=");
	lacks(result.preview, "xendeck_twin_of");
	plans(&verb_clone, "web1 web2 --no-start");
	has(all.p, "-root\nformat=raw\nsetup=clone\n");
	lacks(all.p, "optional="); /* no later start would ask */
	plans(&verb_clone, "web1 web2 --keep-identity");
	lacks(all.p, "[identity");
	refuses(&verb_clone, "web1 web2 --keep-identity -i dhcp", "--address");
}

static void
windows_clone_stays_stopped(void **state)
{
	(void)state;
	define(WEB1 " ]\ntype = 'hvm'\nviridian = 1\n");
	plans(&verb_clone, "web1 web2");
	lacks(all.p, "[start");
	has(result.preview, "xendeck_twin_of = \"web1\"");
	plans(&verb_clone, "web1 web2 --keep-identity");
	has(all.p, "[start");
}

static void
lower_memory_lowers_an_equal_maximum(void **state)
{
	(void)state;
	define(WEB1 " ]\ntype = 'hvm'\n");
	plans(&verb_clone, "web1 web2 -r 256M");
	lacks(result.preview, "maxmem");
	define("name = 'web1'\ntype = 'hvm'\nmemory = 512\nmaxmem = 512\n");
	plans(&verb_set, "web1 -r 384M");
	has(result.preview, "maxmem = 384");
	plans(&verb_set, "web1 -r 384M --max-memory 512M");
	has(result.preview, "maxmem = 512");
	define("name = 'web1'\nmemory = 512\nmaxmem = 512\n");
	plans(&verb_set, "web1 -r 384M");
	has(result.preview, "maxmem = 512");
}

static void
plain_import_of_an_encrypted_machine_is_a_risk(void **state)
{
	struct sourceinfo s = { .kind = SOURCE_TREE };

	(void)state;
	list_source(&s);
	plans(&verb_import, "ssh://old old -f 1G --no-start");
	assert_int_equal(risks_open(&result.plan.risks), 0);
	sourceinfo_add_note(&s, CREATE_ENCRYPTED ": /.");
	list_source(&s);
	plans(&verb_import, "ssh://old old -f 1G --no-start --no-encrypt");
	assert_non_null(result.plan.risks.why[RISK_PLAINTEXT]);
}

static bool
is_twin(const struct verb *v, const char *line)
{
	plans(v, line);
	return result.plan.risks.why[RISK_TWIN] != NULL;
}

static void
start_with_the_identity_of_a_source_is_a_risk(void **state)
{
	struct sourceinfo s = { .kind = SOURCE_EXPORT,
		.disk_kb = { GIB },
		.ndisks = 1,
		.system = "linux" };

	(void)state;
	assert_false(is_twin(&verb_create, "-t cloud new"));
	assert_true(is_twin(&verb_create, "-t cloud new --setup none"));
	sourceinfo_add_nic(&s, "00:50:56:00:00:01", "LAN");
	list_source(&s);
	assert_true(is_twin(&verb_import, "README old"));
	assert_true(is_twin(&verb_import, "README old --mac new"));
	assert_true(is_twin(&verb_import, "README old -i 192.0.2.9/24"));
	assert_false(is_twin(&verb_import,
	    "README old -i 192.0.2.9/24 --mac new"));
	lacks(all.p, "optional=");
	plans(&verb_import,
	    "README old -i 192.0.2.9/24 --mac new --keep-identity --no-start");
	has(all.p, "optional=yes");
	has(result.preview, "xendeck_twin_of");
	assert_false(is_twin(&verb_import, "README old --no-start"));
	has(result.preview, "xendeck_twin_of = \"(its source)\"");
	s.nnics = 0;
	s.fresh = s.cloud_init = true;
	list_source(&s);
	assert_false(is_twin(&verb_import, "README old"));
	plans(&verb_import, "README old --no-start");
	lacks(result.preview, "xendeck_twin_of");
}

static void
unencrypted_scratch_copy_is_a_risk(void **state)
{
	struct sourceinfo s = { .kind = SOURCE_TREE };

	(void)state;
	sourceinfo_add_note(&s, "The scratch copy is not encrypted: /var.");
	list_source(&s);
	plans(&verb_import, "ssh://old old -f 1G --no-start");
	has(result.plan.risks.why[RISK_PLAINTEXT], "scratch copy");
}

static void
running_vm_is_cloned_from_snapshots(void **state)
{
	(void)state;
	world_dom(&w, 1, 7, 1, "web1");
	define(WEB1 " ]\n");
	plans(&verb_clone, "web1 web2 --on h0");
	has(all.p, "[snapshot_vm on h1]");
	has(all.p, "domid=7\npause=yes\n");
	has(all.p, "from_path=/dev/san/xdtmp.");
	lacks(all.p, "from_path=/dev/san/web1");
	has(all.p, "[snapshot_check on h1]");
	has(all.p, "[start on h0]");
	assert_false(result.harmless);
	lacks(all.p, "optional=");
	refuses(&verb_clone, "web1 web2 --keep-identity", "add --no-start");
	define(WEB1 ", '/dev/san/web1-seed,raw,hdc,ro,cdrom' ]\n");
	refuses(&verb_clone, "web1 web2", "add --no-start");
	refuses(&verb_clone, "web1 web2 --no-start -i 192.0.2.7/24",
	    "--address: cannot");
	refuses(&verb_clone, "web1 web2 --no-start --dns 192.0.2.1",
	    "--dns: cannot");
	plans(&verb_clone, "web1 web2 --no-start");
	has(result.warning, "keeps the host name");
}

static void
root_disk_is_found(void **state)
{
	static const char *const cases[][2] = {
		{ "disk = ['/a,,xvda1,w', '/b,,xvda2,w']\nroot = '/dev/xvda2 "
		  "ro'",
		    "/b" },
		{ "disk = ['/a,,xvda,w', '/b,,xvdb,w']\nextra = 'ro "
		  "root=/dev/xvdb1'",
		    "/b" },
		{ "disk = ['/a-swap,,xvda1,w', '/a-disk,,xvda2,w']",
		    "/a-disk" },
		{ "disk = ['/cd,,hda,r', '/b,,hdc,w', '/a,,hdb,w']", "/a" },
	};
	struct arena a = { NULL };
	char text[200];
	struct def d;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		snprintf(text, sizeof text, "name = 'a'\n%s\n", cases[i][0]);
		assert_true(def_read(&d, &a, text, strlen(text)));
		assert_string_equal(vmdisk_root(&d)->target, cases[i][1]);
	}
	arena_free(&a);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(takes_several_disks_and_nics),
		TEST(drops_no_option),
		TEST(import_follows_the_source),
		TEST(import_keeps_the_letters),
		TEST(template_is_kept_in_a_thin_pool),
		TEST(planner_chooses_the_host),
		TEST(new_vm_counts_for_admission),
		TEST(plain_file_of_an_encrypted_disk_is_a_risk),
		TEST(template_skips_no_data_unasked),
		TEST(clone_gets_no_folder_of_its_original),
		TEST(address_is_checked_again_before_the_write),
		TEST(clone_is_a_new_machine),
		TEST(windows_clone_stays_stopped),
		TEST(lower_memory_lowers_an_equal_maximum),
		TEST(start_with_the_identity_of_a_source_is_a_risk),
		TEST(unencrypted_scratch_copy_is_a_risk),
		TEST(plain_import_of_an_encrypted_machine_is_a_risk),
		TEST(running_vm_is_cloned_from_snapshots),
		cmocka_unit_test(root_disk_is_found),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
