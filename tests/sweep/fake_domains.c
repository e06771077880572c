/* The fake hosts' domains and definitions. */
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "tests/sweep/fake.h"

struct fake_domain *
fake_domain(const char *host, const char *name)
{
	struct fake_domain *all = fake_host(host)->domains;

	for (size_t i = 0; i < FAKE_DOMAINS; i++)
		if (strcmp(all[i].name, name) == 0)
			return &all[i];
	return NULL;
}

static void
set_open(const char *host, const char *disks, bool open)
{
	FOR_EACH_FAKE (f, host)
		if (fnmatch(disks, f->path, 0) == 0)
			f->open = open;
}

struct fake_domain *
fake_boot(const char *host, const char *name, int id, const char *disks)
{
	struct fake_domain *d = fake_domain(host, "");

	*d = (struct fake_domain){ .id = id };
	snprintf(d->name, sizeof d->name, "%s", name);
	set_open(host, disks, true);
	return d;
}

void
fake_halt(const char *host, const char *name, const char *disks)
{
	fake_domain(host, name)->name[0] = '\0';
	set_open(host, disks, false);
}

static int
domain(const struct sweep_call *c)
{
	const struct fake_domain *d = fake_domain(c->host, c->words[1]);

	if (d == NULL)
		return fputs("absent\n", c->out) < 0;
	return fprintf(c->out, "%d %s\n", d->id,
		   d->paused ? "--p---" : "-b----") < 0;
}

static int
resume(const struct sweep_call *c)
{
	struct fake_domain *d = fake_domain(c->host, c->words[1]);

	if (d != NULL && d->id == strtol(c->words[2], NULL, 10))
		d->paused = false;
	return domain(c);
}

/* pause or destroy DOMID */
static int
xl(const struct sweep_call *c)
{
	struct fake_domain *all = fake_host(c->host)->domains;

	for (struct fake_domain *d = all; d < all + FAKE_DOMAINS; d++) {
		if (d->name[0] == '\0' ||
		    d->id != strtol(c->words[1], NULL, 10))
			continue;
		d->paused = true;
		if (strcmp(c->words[0], "destroy") == 0)
			d->name[0] = '\0';
		return 0;
	}
	return fake_die(c, "%s is an invalid domain identifier", c->words[1]);
}

static int
xl_accepts(const struct sweep_call *c)
{
	if (strstr(c->words[1], "rejected") != NULL)
		fputs("failed to parse config\n", c->out);
	return 0;
}

static int
cat(const struct sweep_call *c)
{
	const char *text = fake_text(c->host, c->words[1]);

	if (text == NULL)
		return fake_die(c, "cat: %s: No such file or directory",
		    c->words[1]);
	return fputs(text, c->out) < 0;
}

/* PATH BYTES MODE */
static int
define(const struct sweep_call *c)
{
	char text[4096] = "";

	if (fread(text, 1, sizeof text - 1, c->in) !=
	    strtoul(c->words[2], NULL, 10))
		return fake_die(c, "the definition arrived incomplete");
	fake_put_text(c->host, c->words[1], text);
	return cat(c);
}

/* PATH ASIDE */
static int
retire(const struct sweep_call *c)
{
	struct fake_file *f = fake_find(c->host, c->words[1]);

	if (f != NULL && fake_find(c->host, c->words[2]) == NULL)
		fake_rename(f, c->words[2]);
	return 0;
}

const struct sweep_fake fake_domain_ops[] = {
	{ "cat", cat },
	{ "define", define },
	{ "destroy", xl },
	{ "domain", domain },
	{ "domain_alone", domain },
	{ "pause", xl },
	{ "resume", resume },
	{ "retire", retire },
	{ "xl_accepts", xl_accepts },
	{ NULL, NULL },
};
