/* PCI addresses: [DOMAIN:]BUS:DEVICE.FUNCTION, in hexadecimal. */
#include "core/xen/pcispec.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Takes a number and that character off the text; -1 if they are not there. */
static long
take(const char **text, char end)
{
	size_t n = strspn(*text, "0123456789abcdefABCDEF");
	long value = strtol(*text, NULL, 16);

	if (n == 0 || n > 4 || (*text)[n] != end)
		return -1;
	*text += n + 1;
	return value;
}

bool
pcispec_read(char out[PCISPEC_ADDRESS], const char *spec)
{
	const char *named = strstr(spec, "bdf=");
	const char *s = named != NULL ? named + strlen("bdf=") : spec;
	long domain = take(&s, ':');
	long bus = take(&s, ':');
	long device = take(&s, '.');

	if (bus < 0) {
		bus = domain;
		domain = 0;
	}
	if (bus < 0 || bus > 0xff || device < 0 || device > 0x1f ||
	    strspn(s, "01234567*") != 1 || strchr("@,", s[1]) == NULL)
		return false;
	snprintf(out, PCISPEC_ADDRESS, "%04x:%02x:%02x.%c",
	    (unsigned)domain & 0xffff, (unsigned)bus, (unsigned)device, *s);
	return true;
}
