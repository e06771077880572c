/* The state of the world, and what time does to it. */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/config/confread.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "tests/fence/trial.h"

enum { BOOT_MS = 20000, LEAVE_MS = 20000, POWEROFF_MS = 40000 };

struct world *world;
struct conf world_conf;
const char *const world_names[MACHINES] = { "alpha", "beta", "gamma",
	"stranger" };

static char *settings; /* the text of world_conf */

void
world_free(void)
{
	conf_free(&world_conf);
	x_free(settings);
	settings = NULL;
}

static void
put_host(struct buf *text, int host, const char *devices)
{
	buf_printf(text, "%s{ name = \"%s\"; address = \"192.0.2.%d\"; ",
	    host == ALPHA ? "" : ", ", world_names[host], host + 1);
	if (world->has_migration_network)
		buf_printf(text, "migration_address = \"10.0.0.%d\"; ",
		    host + 1);
	buf_printf(text, "fence = ( %s ); }", devices);
}

void
world_configure(const char *alpha, const char *beta, const char *gamma,
    const char *cluster)
{
	struct buf text = BUF_INIT(WORLD_TEXT);
	struct conf_errors errors;

	buf_printf(&text,
	    "clusters = ( { name = \"c\"; ha = \"hosts\"; %s hosts = ( ",
	    cluster);
	put_host(&text, ALPHA, alpha);
	put_host(&text, BETA, beta);
	if (gamma != NULL)
		put_host(&text, GAMMA, gamma);
	buf_puts(&text,
	    " ); }, { name = \"s\"; role = \"storage\"; "
	    "hosts = ( { name = \"store\"; } ); } );");
	if (!str_same(text.p, settings)) {
		world_free();
		settings = x_strdup(text.p);
		conf_init(&world_conf);
		conf_errors_init(&errors);
		if (confread_text("world", text.p, text.len, &world_conf,
			&errors) != 0) {
			conf_errors_put(&errors, &text);
			fail_msg("%s", text.p);
		}
		conf_errors_free(&errors);
		world_conf.hosts[ALPHA].is_self = true;
	}
	buf_free(&text);
}

void
world_write(const char *path, const char *text)
{
	FILE *f = fopen(path, "w");

	assert_non_null(f);
	fputs(text, f);
	fclose(f);
}

int64_t
world_wall_ms(void)
{
	return INT64_C(1800000000000) + world->ms;
}

void
world_date(const char *path, int64_t ms)
{
	int64_t wall_ms = world_wall_ms() - world->ms + ms;
	const struct timespec t = { wall_ms / 1000, wall_ms % 1000 * 1000000 };

	assert_int_equal(utimensat(AT_FDCWD, path, (struct timespec[]){ t, t },
			     0),
	    0);
}

void
world_reboot_alpha(void)
{
	char id[64];

	snprintf(id, sizeof id, "6f1c2a9e-0b7d-4c55-9d3e-%012d\n",
	    ++world->machines[ALPHA].boots);
	world_write("proc/sys/kernel/random/boot_id", id);
}

void
world_reset(void)
{
	*world = (struct world){ .has_quorum = true,
		.has_gateway = true,
		.has_neighbour = true,
		.token_ms = 12000,
		.dmesg = "[    0.000000] Linux version 6.1.0-28-amd64\n" };
	for (int i = 0; i < MACHINES; i++) {
		world->machines[i] = (struct machine){ true, true,
			.is_member = i != STRANGER, .pings = ~0U, .logins = ~0U,
			.self_test_ms = 60000, .kernel_ms = -3600000 };
		world->bmcs[i] = world->outlets[i] =
		    (struct device){ i, .order_ms = 1000 };
	}
	world_reboot_alpha();
}

/* --- Power --- */

void
world_power(int machine, bool is_on)
{
	struct machine *m = &world->machines[machine];

	if (is_on == m->is_on || (is_on && !m->has_mains))
		return;
	m->is_on = is_on;
	m->is_hung = false;
	m->poweroff_ms = 0;
	m->kernel_ms = world->ms + m->self_test_ms;
	m->boots += is_on;
}

bool
world_is_up(int machine)
{
	const struct machine *m = &world->machines[machine];

	return m->is_on && !m->is_hung && world->ms >= m->kernel_ms + BOOT_MS &&
	    (m->poweroff_ms == 0 || world->ms < m->poweroff_ms + LEAVE_MS);
}

void
world_at(int64_t ms, void (*happen)(void))
{
	size_t i = 0;

	while (world->events[i].happen != NULL)
		assert_in_range(++i, 0, WORLD_EVENTS - 1);
	world->events[i].ms = ms;
	world->events[i].happen = happen;
}

void
world_pass(int64_t ms)
{
	world->ms += ms;
	for (int i = 0; i < MACHINES; i++) {
		const struct machine *m = &world->machines[i];

		if (m->poweroff_ms != 0 && !m->hangs_in_poweroff &&
		    world->ms >= m->poweroff_ms + POWEROFF_MS)
			world_power(i, false);
	}
	for (size_t i = 0; i < WORLD_EVENTS && !trial_is_child; i++) {
		void (*happen)(void) = world->events[i].happen;

		if (happen != NULL && world->ms >= world->events[i].ms) {
			world->events[i].happen = NULL;
			happen();
		}
	}
}

/* --- Mirrors --- */

static void
log_change(const struct mirror *m, const char *change)
{
	size_t n = strlen(world->dmesg);

	snprintf(world->dmesg + n, WORLD_TEXT - n,
	    "[%5lld.%06zu] drbd %s: %s\n", 3600 + (long long)world->ms / 1000,
	    n, m->side.name, change);
}

void
world_connect(struct mirror *m)
{
	m->side.connected = true;
	m->side.frozen = false;
	log_change(m,
	    "Handshake successful: Agreed network protocol version 101");
}

void
world_lose_link(struct mirror *m)
{
	char change[256];

	m->side.connected = false;
	m->side.frozen = m->side.primary;
	snprintf(change, sizeof change,
	    "peer( %s -> Unknown ) conn( Connected -> NetworkFailure ) "
	    "pdsk( %s -> DUnknown ) ",
	    m->peer_is_primary ? "Primary" : "Secondary", m->peer_disk);
	log_change(m, change);
}

struct mirror *
world_add_mirror(const char *name, int peer)
{
	struct mirror *m = world->mirrors;
	char path[256], text[256];

	while (m->peer_disk != NULL)
		assert_true(++m < world->mirrors + WORLD_MIRRORS);
	*m = (struct mirror){ { .minor = 100 + (int)(m - world->mirrors),
				  .primary = true,
				  .up_to_date = true },
		peer, .peer_disk = "UpToDate" };
	snprintf(m->side.name, sizeof m->side.name, "%s", name);
	snprintf(path, sizeof path, "etc/drbd.d/xendeck-%s.res", name);
	snprintf(text, sizeof text,
	    "resource %s {\n\tfloating ipv4 192.0.2.1:7800;\n"
	    "\tfloating ipv4 192.0.2.%d:7800;\n}\n",
	    name, peer + 1);
	world_write(path, text);
	if (!world->has_drbd)
		world_write("proc/drbd",
		    "version: 8.4.11 (api:1/proto:86-101)\n");
	world->has_drbd = true;
	world_connect(m);
	return m;
}
