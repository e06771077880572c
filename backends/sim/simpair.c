/* Nothing fails here by itself. Corosync and Pacemaker are not simulated: the
 * console runs guard. */
#include "backends/sim/simpair.h"

#include "backends/config/confread.h"
#include "core/base/mem.h"
#include "core/storage/protect.h"

/* A BMC loses power with its host, so a pulled plug needs the PDU. */
/* clang-format off */
#define HOST(name, n) \
	"  { name = \"" name "\"; migration_address = \"10.9.0." n "\"; fence = (\n" \
	"    { agent = \"fence_ipmilan\"; options = [ \"ip=bmc" n ".example\" ]; },\n" \
	"    { agent = \"fence_apc\";\n" \
	"      options = [ \"ip=pdu.example\", \"plug=" n "\" ]; } ); }"
#define VM(name, host, gib, load) \
	"    { name = \"" name "\"; host = \"" host "\"; memory = \"" gib " GiB\";\n" \
	"      vcpus = 4; load = " load "; }"

static const char settings[] =
	"clusters = ( { name = \"berlin\"; on_host_down = \"auto\"; hosts = (\n"
	HOST("adler", "1") ",\n"
	HOST("falke", "2") " ); } );\n"
	"pools = ( { name = \"local\"; type = \"thin\"; location = \"vg0/thin\"; } );\n"
	"storage = { backup_store = \"ssh://borg@vault.example/srv/xen\"; };\n"
	"backups = ( { match = \"*\"; every = \"hourly\"; } );\n"
	"replicas = ( { match = \"*\"; to = [ \"adler\", \"falke\" ];\n"
	"  every = \"" PROTECT_EVERY "\"; max_loss = \"46 min\"; } );\n"
	"actions = ( { type = \"mail\"; to = \"admin@example.org\"; } );\n"
	"simulator = {\n"
	"  seed = 42;\n"
	"  hosts = (\n"
	"    { name = \"adler\"; memory = \"32 GiB\"; cpus = 12; },\n"
	"    { name = \"falke\"; memory = \"32 GiB\"; cpus = 12; } );\n"
	"  vms = (\n"
	VM("web1", "adler", "2", "44") ",\n"
	VM("db1", "adler", "4", "38") ",\n"
	VM("db2", "falke", "4", "20") ",\n"
	VM("mail", "falke", "2", "9") " );\n"
	"};\n";
/* clang-format on */

int
simpair_conf(struct conf *c)
{
	struct conf_errors errs;
	int rc;

	conf_errors_init(&errs);
	rc = confread_text("demo", settings, sizeof settings - 1, c, &errs);
	c->text = x_strdup(settings);
	c->simulated = c->sim.demo = c->sim.pair = true;
	conf_errors_free(&errs);
	return rc;
}
