/* Compares CPU policies: words of 8 hexadecimal digits, each followed by a
 * colon, in the order of policy() in core/commands/probe.sh. */
#include "core/xen/cpupolicy.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

enum {
	VENDOR,
	LAST_BASIC_LEAF,
	LAST_EXTENDED_LEAF,
	LAST_SUBLEAF_OF_7,
	LEAF_1_ECX, /* from here on, each bit is a feature */
	LEAF_1_EDX,
	LEAF_7_EBX,
	LEAF_E1_ECX,
	LEAF_E1_EDX,
	WORDS = 23,
	DIGITS = 8,
};

/* Xen sets these for a guest whatever the maximum policy has. */
static const uint32_t ignored[WORDS] = {
	[LEAF_1_ECX] = 1U << 21,           /* X2APIC */
	[LEAF_1_EDX] = 1U << 28,           /* HTT */
	[LEAF_7_EBX] = 1U << 6 | 1U << 13, /* FDP_EXCP_ONLY, NO_FPU_SEL */
	[LEAF_E1_ECX] = 1U << 1,           /* CMP_LEGACY */
	[LEAF_E1_EDX] = 0x0183f3ff,        /* on AMD, copies of LEAF_1_EDX */
};

static bool
read_words(uint32_t out[WORDS], const char *text)
{
	for (int i = 0; i < WORDS; i++, text += DIGITS + 1) {
		if (strspn(text, "0123456789abcdef") != DIGITS ||
		    text[DIGITS] != ':')
			return false;
		out[i] = (uint32_t)strtoul(text, NULL, 16);
	}
	return *text == '\0';
}

enum cpupolicy_fit
cpupolicy_compare(const char *guest, const char *host)
{
	uint32_t wants[WORDS], has[WORDS];

	if (!read_words(wants, guest) || !read_words(has, host))
		return CPUPOLICY_UNKNOWN;
	if (wants[VENDOR] != has[VENDOR])
		return CPUPOLICY_LACKS;
	for (int i = LAST_BASIC_LEAF; i <= LAST_SUBLEAF_OF_7; i++)
		if (wants[i] > has[i])
			return CPUPOLICY_LACKS;
	for (int i = LEAF_1_ECX; i < WORDS; i++)
		if ((wants[i] & ~has[i] & ~ignored[i]) != 0)
			return CPUPOLICY_LACKS;
	return CPUPOLICY_FITS;
}
