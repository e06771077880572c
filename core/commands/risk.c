/* The kinds of risk, and the set of them that a plan carries. */
#include "core/commands/risk.h"

#include <string.h>

#include "core/base/format.h"
#include "core/base/mem.h"

const struct risk_info risk_infos[RISK_KINDS] = {
	[RISK_LOSS] = { "overwrite", .option = "--overwrite" },
	[RISK_FOREIGN] = { "foreign", .instead = "name that backup by its ID" },
	[RISK_UNVERIFIED] = { "unverified", .option = "--unverified" },
	[RISK_PLAINTEXT] = { "unencrypted", .option = "--no-encrypt" },
	[RISK_EXPOSED] = { "exposed", .option = "--shared-link" },
	[RISK_REJECTED] = { "rejected", .option = "--rejected" },
	[RISK_CONTROLLER] = { "controller", .option = "--old-controller" },
	[RISK_TWICE] = { "twice", .option = "--second-copy" },
	[RISK_TWIN] = { "identity", .option = "--keep-identity" },
	[RISK_STALE] = { "stale", .option = "--stale" },
	[RISK_UNWRITTEN] = { "unwritten", .option = "--lose-unwritten" },
};

static void
append(char **lines, const char *more)
{
	char *earlier = *lines;

	if (earlier != NULL && strstr(earlier, more) != NULL)
		return;
	*lines = x_asprintf("%s%s", earlier != NULL ? earlier : "", more);
	x_free(earlier);
}

void
risks_add(struct risks *r, enum risk kind, const char *fmt, ...)
{
	char text[400], line[sizeof text + 1];

	FORMAT_ARGS(text, fmt);
	snprintf(line, sizeof line, "%s\n", text);
	append(&r->why[kind], line);
}

void
risks_merge(struct risks *to, const struct risks *from)
{
	for (enum risk kind = 0; kind < RISK_KINDS; kind++)
		if (from->why[kind] != NULL)
			append(&to->why[kind], from->why[kind]);
}

void
risks_free(struct risks *r)
{
	for (enum risk kind = 0; kind < RISK_KINDS; kind++)
		x_free(r->why[kind]);
	*r = (struct risks){ .allowed = 0 };
}

unsigned
risks_open(const struct risks *r)
{
	unsigned declared = 0;

	for (enum risk kind = 0; kind < RISK_KINDS; kind++)
		if (r->why[kind] != NULL)
			declared |= RISK_BIT(kind);
	return declared & ~r->allowed;
}
