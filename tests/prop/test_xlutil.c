/* Whatever Xen's libxlutil accepts, our parsers must read the same way. */
#include <libxl.h>
#include <libxlutil.h>
#include <stdio.h>
#include <string.h>

#include "core/base/buf.h"
#include "core/base/prng.h"
#include "core/xen/defread.h"
#include "core/xen/diskspec.h"
#include "core/xen/xlcfg.h"
#include "tests/lib/unit.h"

#define PICK(v) (v)[next() % (sizeof(v) / sizeof((v)[0]))]

static FILE *quiet;

static uint64_t
next(void)
{
	static uint64_t count;

	return prng_hash(1, count++);
}

static void
same(const char *input, const char *ours, const char *theirs)
{
	ours = ours != NULL ? ours : "";
	theirs = theirs != NULL ? theirs : "";
	if (strcmp(ours, theirs) != 0)
		fail_msg("%s: '%s', but xl reads '%s'", input, ours, theirs);
}

/* Returns whether xl accepts it. */
static bool
compare_disk(const char *spec)
{
	XLU_Config *cfg = xlu_cfg_init(quiet, "test");
	struct arena a = { NULL };
	libxl_device_disk theirs;
	struct obs_disk ours;
	bool valid;

	libxl_device_disk_init(&theirs);
	valid = xlu_disk_parse(cfg, 1, &spec, &theirs) == 0;
	if (valid) {
		diskspec_read(&ours, &a, spec);
		same(spec, ours.target, theirs.pdev_path);
		same(spec, ours.vdev, theirs.vdev);
		same(spec, ours.script, theirs.script);
		if (theirs.format != LIBXL_DISK_FORMAT_EMPTY)
			same(spec, ours.format,
			    theirs.format == LIBXL_DISK_FORMAT_VHD ?
				"vpc" :
				libxl_disk_format_to_string(theirs.format));
		same(spec, ours.readonly ? "r" : "w",
		    theirs.readwrite ? "w" : "r");
	}
	libxl_device_disk_dispose(&theirs);
	xlu_cfg_destroy(cfg);
	arena_free(&a);
	return valid;
}

static void
disks(void **state)
{
	static const char *const known[] = { "phy:/dev/vg0/a,ioemu:hda,w",
		",hdc:cdrom,r", "/dev/vg0/b,format=raw,xvde,rw",
		"/dev/vg0/c,raw,vdev=xvdf,ro", "vdev=xvdg,target=/dev/vg0/d," };
	static const char *const words[] = { "", "/dev/vg/a", "/srv/a b",
		"phy:/dev/a", "file://a", "tap:aio:/a", "tap:qcow2:/a",
		"drbd:r0", "nbd:h 1", "raw", "qcow2", "xvda", "xvda",
		"ioemu:hda", "hdc:cdrom", "hda:disk", "r", "w", "ro", "rw",
		"cdrom", "devtype=cdrom", "devtype=disk", "format=raw",
		"vdev=xvdb", "access=r", "access=w", "script=block-x",
		"backendtype=phy", "specification=xen", "no-discard",
		"target=/a", "target=iqn=a:b", "vhd", "format=qed", "qcow:/a" };
	static const char *const commas[] = { ",", ",", ", " };
	unsigned valid = 0;
	struct buf b;

	(void)state;
	for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
		assert_true(compare_disk(known[i]));
	buf_init(&b, 1000);
	for (int i = 0; i < 40000; i++) {
		buf_clear(&b);
		for (uint64_t n = 1 + next() % 5; n > 0; n--) {
			buf_puts(&b, PICK(words));
			buf_puts(&b, PICK(commas));
		}
		buf_puts(&b, PICK(words));
		valid += compare_disk(b.p);
	}
	buf_free(&b);
	assert_true(valid > 2000);
}

static void
compare_setting(const char *text, const struct xlcfg *ours, XLU_Config *theirs,
    const char *key)
{
	const struct xlcfg_setting *s = xlcfg_find(ours, key);
	const char *value = NULL;
	XLU_ConfigList *list;
	int n;

	xlu_cfg_get_string(theirs, key, &value, 1);
	same(text, xlcfg_string(ours, key), value);
	if (xlu_cfg_get_list(theirs, key, &list, &n, 1) != 0)
		return;
	assert_non_null(s);
	assert_int_equal(s->n, n);
	for (int i = 0; i < n; i++)
		same(text, s->v[i], xlu_cfg_get_listitem(list, i));
}

static void
files(void **state)
{
	static const char *const keys[] = { "name", "disk", "a.b_1" };
	static const char *const signs[] = { "=", " = ", "\t=  " };
	static const char *const values[] = { "1", "0x1f", "010", "''", "'a#b'",
		"\"a;b\"", "\"it's\"", "'a\\\\b'", "[]", "[ 'a' ]",
		"['a',\"b,c\",]", "[\n'a', # 'b',\n 'c'\n]", "[ 1, 2 ]" };
	static const char *const ends[] = { "\n", ";", " # name = 'x'\n",
		";\n\n" };
	struct arena a = { NULL };
	struct xlcfg ours;
	struct buf b;

	(void)state;
	buf_init(&b, 1000);
	for (int i = 0; i < 5000; i++) {
		XLU_Config *theirs = xlu_cfg_init(stderr, "test");

		buf_clear(&b);
		for (uint64_t n = 1 + next() % 5; n > 0; n--) {
			buf_puts(&b, PICK(keys));
			buf_puts(&b, PICK(signs));
			buf_puts(&b, PICK(values));
			buf_puts(&b, PICK(ends));
		}
		assert_int_equal(xlu_cfg_readdata(theirs, b.p, (int)b.len), 0);
		xlcfg_read(&ours, &a, b.p, b.len);
		same(b.p, ours.error, NULL);
		for (size_t k = 0; k < sizeof keys / sizeof keys[0]; k++)
			compare_setting(b.p, &ours, theirs, keys[k]);
		xlu_cfg_destroy(theirs);
		arena_free(&a);
	}
	buf_free(&b);
}

/* Each text has at most one fault, and ends with a line feed. */
static void
faults(void **state)
{
	static const char *const tokens[] = { "extra", "=", "=", "'a'", "1",
		"[", "]", ",", "\n", ";", "+=", "# c\n", "\r", "'", "-1", "X",
		"1.5", "\\\n", "\"a\\\"b\"", "(", "" };
	static const char *const good[] = { "a", "=", "1", "\n", "b", "=", "[",
		"'x'", ",", "\n", "[", "2", "]", ",", "]", ";", "c", "=",
		"'y'" };
	const size_t n = sizeof good / sizeof good[0];
	struct buf b = BUF_INIT(1000);
	struct arena a = { NULL };

	(void)state;
	for (size_t i = 0; i < 2 * n * (sizeof tokens / sizeof tokens[0]);
	     i++) {
		XLU_Config *theirs = xlu_cfg_init(quiet, "test");
		const bool replaces = i % 2 == 0;
		struct def d;

		buf_clear(&b);
		buf_puts(&b, "name = 'n'\n");
		for (size_t k = 0; k < n; k++)
			buf_printf(&b, "%s %s ",
			    k == i / 2 % n ? tokens[i / 2 / n] : "",
			    k == i / 2 % n && replaces ? "" : good[k]);
		buf_puts(&b, "\n");
		assert_true(def_read(&d, &a, b.p, b.len));
		if ((d.fault != NULL) !=
		    (xlu_cfg_readdata(theirs, b.p, (int)b.len) != 0))
			fail_msg("xl disagrees about: %s", b.p);
		xlu_cfg_destroy(theirs);
		arena_free(&a);
	}
	buf_free(&b);
}

/* libxlutil does not free the values that it has read before a syntax error. */
const char *__lsan_default_suppressions(void);

const char *
__lsan_default_suppressions(void)
{
	return "leak:libxlutil.so\n";
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(disks),
		cmocka_unit_test(files),
		cmocka_unit_test(faults),
	};

	quiet = fopen("/dev/null", "w");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
