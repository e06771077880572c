/* The installer of our hotplug script for DRBD disks. drbd-utils shipped such a
 * script until 9.30. Ours has its name, which definitions, backups and running
 * domains already use. */
#include "core/commands/blockscript.h"

#include "core/base/buf.h"
#include "core/base/mem.h"
#include "core/base/quote.h"

extern const char block_drbd_sh[], blockscript_sh[];

char *
blockscript_installer(void)
{
	struct buf quoted = BUF_INIT(BUF_UNLIMITED);
	char *text;

	quote_argv(&quoted, (const char *const[]){ block_drbd_sh, NULL });
	text = x_asprintf("block_drbd=%s\n%s", quoted.p, blockscript_sh);
	buf_free(&quoted);
	return text;
}
