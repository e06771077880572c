/* A guest for the sweeps, which knows every state that its disks have had. */
#include "tests/sweep/guest.h"

#include <stdlib.h>
#include <string.h>

enum { ROOT_CHUNKS = 12, DATA_CHUNKS = 6, STATES = 1024, TEXTS = 512 };

const char *const guest_disks[GUEST_DISKS] = { "root", "data" };

static struct history {
	int n;
	struct state {
		int64_t bytes[GUEST_DISKS];
		uint64_t digests[GUEST_DISKS];
	} states[STATES];
} * history;

/* Each text is kept once, so the trials need no more than the first. */
const char *
guest_text(const char *fmt, ...)
{
	static struct arena mem;
	static const char *texts[TEXTS];
	static size_t n;
	char text[4096];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	for (size_t i = 0; i < TEXTS && texts[i] != NULL; i++)
		if (strcmp(texts[i], text) == 0)
			return texts[i];
	return texts[n++ % TEXTS] = arena_strdup(&mem, text);
}

const char *
guest_path(const char *host, size_t disk)
{
	return guest_text("/dev/%s/%s", host, guest_disks[disk]);
}

struct fake_file *
guest_disk(const char *host, size_t disk)
{
	FOR_EACH_FAKE (f, host) {
		const char *dot = strrchr(f->path, '.');

		if (f->open && dot != NULL &&
		    strcmp(dot + 1, guest_disks[disk]) == 0)
			return f;
	}
	return fake_find(host, guest_path(host, disk));
}

const char *
guest_definition(const char *host)
{
	return guest_text("name = \"db\"\nuuid = \"" GUEST_UUID "\"\n"
			  "memory = 128\n"
			  "disk = [ '%s,raw,xvda,rw', '%s,raw,xvdb,rw' ]\n",
	    guest_path(host, 0), guest_path(host, 1));
}

void
guest_create(const char *host)
{
	history = sweep_shared(sizeof *history);
	fake_put_text(host, GUEST_DEFINITION, guest_definition(host));
	fake_scribble(fake_create(host, guest_path(host, 0),
			  ROOT_CHUNKS * FAKE_CHUNK),
	    0, 4);
	fake_scribble(fake_create(host, guest_path(host, 1),
			  DATA_CHUNKS * FAKE_CHUNK),
	    4, 2);
	guest_note_state(host);
}

static const char *
disks_on(const char *host)
{
	return guest_text("/dev/%s/[rd][oa][ot][ta]", host);
}

void
guest_start(const char *host)
{
	fake_boot(host, "db", GUEST_DOMID, disks_on(host));
}

void
guest_stop(const char *host)
{
	fake_halt(host, "db", disks_on(host));
}

const char *
guest_host(void)
{
	for (size_t i = 0; i < FAKE_HOSTS; i++) {
		const struct fake_domain *d =
		    fake_domain(fake->hosts[i].name, "db");

		if (d != NULL && !d->paused)
			return fake->hosts[i].name;
	}
	return NULL;
}

void
guest_note_state(const char *host)
{
	struct state *s = &history->states[++history->n];

	if (history->n == STATES)
		abort();
	for (size_t i = 0; i < GUEST_DISKS; i++) {
		s->bytes[i] = guest_disk(host, i)->bytes;
		s->digests[i] = fake_digest(guest_disk(host, i));
	}
}

void
guest_write(const char *host)
{
	for (size_t i = 0; i < GUEST_DISKS; i++)
		fake_scribble(guest_disk(host, i), history->n % 2, 1);
	guest_note_state(host);
}

void
guest_keep_writing(const struct sweep_call *c)
{
	(void)c;
	if (guest_host() != NULL)
		guest_write(guest_host());
}

int
guest_newest_state(void)
{
	return history->n;
}

static bool
has_state(const struct fake_file *f, const struct state *s, size_t disk)
{
	return f != NULL && f->bytes >= s->bytes[disk] &&
	    fake_hash(f, 0, s->bytes[disk]) == s->digests[disk];
}

int
guest_state_of(const char *host, const char *prefix)
{
	const struct fake_file *f[GUEST_DISKS];
	int n = history->n;

	for (size_t i = 0; i < GUEST_DISKS; i++)
		f[i] = fake_match(host,
		    guest_text("/dev/%s/%s%s", host, prefix, guest_disks[i]));
	while (n > 0 &&
	    !(has_state(f[0], &history->states[n], 0) &&
		has_state(f[1], &history->states[n], 1)))
		n--;
	return n;
}
