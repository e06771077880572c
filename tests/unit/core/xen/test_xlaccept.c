/* The faults that `xl -N create` lets pass, and their harmless neighbours. */
#include "core/xen/xlaccept.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "core/xen/defread.h"

static const struct {
	const char *line, *fault;
} cases[] = {
	{ "memory = '2G'", "line 2: memory is not a valid number" },
	{ "memory = [ 512 ]", "memory is not a valid number" },
	{ "memory = ''", "memory is not a valid number" },
	{ "memory = '2G'; maxmem = '4G'", "memory is not a valid number" },
	{ "memory = '2G'; maxmem = 4096", NULL },
	{ "memory = '512'; maxmem = '4G'", NULL },
	{ "memory = ' 0x200'", NULL },
	{ "vcpus = 'two'; localtime = 'no'", NULL },
	{ "disk = '/dev/a,raw,xvda,rw'", "disk is not a list" },
	{ "disk = ''", NULL },
	{ "disk = [ '/dev/a,,xvda', '/dev/b,,xvda' ]", "two disks are xvda" },
	{ "disk = [ '/dev/a,,xvda', '/dev/b,,51712' ]", "two disks are" },
	{ "disk = [ '/dev/a,,xvda1', '/dev/b,,xvda2', '/dev/c,,hda' ]", NULL },
	{ "disk = [ '/dev/a,raw,disk2,rw' ]", "disk2 is not a virtual device" },
	{ "disk = [ '/dev/a,,d1p2', '/dev/b,,7', '/dev/c,,0x301' ]", NULL },
	{ "disk = [ 'phy:/dev/a,ioemu:hda,w', ',hdc:cdrom,r' ]", NULL },
	{ "disk = [ 'file:/a.img,hda:disk,w', 'tap:aio:/b, sda1, w' ]", NULL },
	{ "vif = [ '', 'vifname=sixteen-letters.' ]", "vifname is longer" },
	{ "vif = [ 'vifname=fifteen-letters' ]", NULL },
	{ "vif = [ 'script=vif-own,vifname=sixteen-letters.' ]", NULL },
	{ "vif = [ 'type=netfront, bridge=xenbr0' ]", NULL },
};

static void
test_faults(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct arena a = { NULL };
		char text[200];
		struct def d;

		snprintf(text, sizeof text, "name = 'a'\n%s\n", cases[i].line);
		assert_true(def_read(&d, &a, text, strlen(text)));
		if ((d.fault == NULL) != (cases[i].fault == NULL) ||
		    (d.fault != NULL &&
			strstr(d.fault, cases[i].fault) == NULL))
			fail_msg("%s: %s", cases[i].line,
			    d.fault != NULL ? d.fault : "no fault");
		arena_free(&a);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(test_faults) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
