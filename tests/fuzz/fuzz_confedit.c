/* Any bytes as changes, and after a blank line as the configuration for them.
 */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/config/confedit.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *changes = x_strndup((const char *)data, n);
	char *text = strstr(changes, "\n\n");
	struct confdoc d = { .files = NULL };
	struct err err = { 0 };
	struct buf lines;
	int64_t kb_s;

	if (units_parse_rate(&kb_s, changes) == 0 && kb_s < 0)
		abort();
	if (text != NULL)
		*text++ = '\0';
	confdoc_add_file(&d, "main", text != NULL ? text : "");
	confdoc_add_file(&d, "included", "{ name = \"i\"; } # one\n");
	buf_init(&lines, 64 << 20);
	if (confedit_apply(&d, changes, &err) != 0 && err.kind == ERR_NONE)
		abort();
	confedit_put_difference(&lines, &d);
	if (lines.len == 0 && strcmp(d.files->before, d.files->text) != 0)
		abort();
	buf_free(&lines);
	confdoc_free(&d);
	x_free(changes);
	return 0;
}
