#ifndef TUI_CMD_TEMPLATE_DOWNLOAD_H
#define TUI_CMD_TEMPLATE_DOWNLOAD_H

#include "core/base/checksum.h"
#include "tui/cmd/vm/create_check.h"

/* A file or URL with its --checksum. */

/* clang-format off */
#define OPTION_CHECKSUM { "--checksum", "SUM", .file = FILE_TEXT, \
	.help = "the digits, a pasted line or a SUMS file; a URL needs it" }
/* clang-format on */

struct verb_download {
	char file[VERB_PATH_MAX];
	char name[OBS_NAME_MAX + 1]; /* without folders, or a URL's query */
	char checksum[sizeof "sha512:" + CHECKSUM_HEX]; /* or "" */
};

int verb_download_read(struct verb_download *out, const char *source,
    const struct verb_call *call, struct err *err);

#endif
