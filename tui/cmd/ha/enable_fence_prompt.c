/* Asks at the terminal for the hosts' fence devices, for ha enable and host
 * add. The hosts test the answers. */
#include "tui/cmd/ha/enable_fence_prompt.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/confedit.h"
#include "core/ha/mains.h"
#include "core/validate/conf_fence.h"
#include "tui/session/hanode.h"
#include "tui/session/settings.h"
#include "tui/term/password.h"

enum { ANSWER = 256 };

/* An empty answer keeps what is in out. */
static int
ask(char out[ANSWER], const char *question, struct err *err)
{
	char line[ANSWER];

	fprintf(stderr, out[0] != '\0' ? "%s [%s]: " : "%s%s: ", question, out);
	if (fgets(line, sizeof line, stdin) == NULL ||
	    strchr(line, '\n') == NULL || strchr(line, '\t') != NULL)
		return err_set(err, ERR_USAGE,
		    "%s: expected a line of at most %d bytes, without tabs",
		    question, ANSWER - 2);
	if (line[0] != '\n')
		snprintf(out, ANSWER, "%.*s", (int)strcspn(line, "\n"), line);
	return 0;
}

static int
ask_word(char out[ANSWER], const char *question, struct err *err)
{
	if (ask(out, question, err) != 0)
		return -1;
	if (out[0] == '\0' || strpbrk(out, " ,") != NULL)
		return err_set(err, ERR_USAGE,
		    "%s: expected one word; xendeck fence add takes other "
		    "devices",
		    question);
	return 0;
}

/* The next host is offered the same. */
struct device {
	char agent[ANSWER], user[ANSWER];
};

/* Expands the short answers. */
static int
ask_agent(char out[ANSWER], const char *host, struct err *err)
{
	const char *agent;

	fprintf(stderr,
	    "Which device switches the power of %s? Answer one of:\n"
	    "  ipmi       a BMC with IPMI over LAN switched on "
	    "(fence_ipmilan)\n"
	    "  redfish    a BMC over HTTPS, such as a recent iDRAC or iLO "
	    "(fence_redfish)\n"
	    "  plug       a smart plug: a Shelly, or one with Tasmota "
	    "(fence_plug)\n"
	    "  fence_...  another fence agent, such as fence_apc for a PDU\n"
	    "  none       you confirm each failover of %s yourself\n",
	    host, host);
	if (ask_word(out, "Agent", err) != 0)
		return -1;
	agent = conf_fence_agent(out);
	if (agent != out)
		snprintf(out, ANSWER, "%s", agent);
	return mains_check_agent(out, err);
}

/* Sets the option that accepts any certificate, if the user agrees. */
static int
ask_certificate(const char **option, struct err *err)
{
	char answer[ANSWER] = "no";

	fputs("A BMC's factory certificate cannot be verified. If you accept "
	      "any certificate,\n"
	      "a machine that poses as the BMC can get its password and fake "
	      "its answers.\n",
	    stderr);
	if (ask(answer, "Accept any certificate (yes or no)", err) != 0)
		return -1;
	if (strcasecmp(answer, "yes") == 0 || strcasecmp(answer, "y") == 0)
		*option = " ssl_insecure=1";
	else if (strcasecmp(answer, "no") != 0 && strcasecmp(answer, "n") != 0)
		return err_set(err, ERR_USAGE,
		    "Accept any certificate: expected yes or no");
	return 0;
}

static int
ask_device(struct device *d, struct buf *changes, const char *entry,
    struct err *err)
{
	char address[ANSWER] = "", more[ANSWER] = "", *options;
	const char *certificate = "";

	if (ask_word(address, "Address", err) != 0 ||
	    ask_word(d->user, "User", err) != 0)
		return -1;
	if (strcmp(d->agent, "fence_ipmilan") == 0)
		strcpy(more, "lanplus=1");
	if (ask(more, "All other options, with spaces between, such as plug=3",
		err) != 0)
		return -1;
	if (strcmp(d->agent, "fence_redfish") == 0 &&
	    strstr(more, "ssl") == NULL &&
	    ask_certificate(&certificate, err) != 0)
		return -1;
	options = x_asprintf("ip=%s username=%s %s%s", address, d->user, more,
	    certificate);
	confedit_add(changes, entry, "agent", d->agent);
	confedit_add(changes, entry, "options", options);
	x_free(options);
	return 0;
}

static void
add_password(struct askfences *a, struct buf *changes, const char *entry,
    const char *password)
{
	char *file =
	    settings_password_file(a->conf, "fence", a->seed + a->files.n);

	confedit_add(changes, entry, "password_file", file);
	words_add(&a->files, file);
	words_add(&a->passwords, password);
	x_free(file);
}

static int
add_pinned_plug(struct buf *changes, const char *entry, const char *address,
    const char *password, struct err *err)
{
	struct buf options = BUF_INIT(BUF_UNLIMITED);
	int rc;

	buf_printf(&options, "ip=%s ", address);
	if ((rc = hanode_identify_plug(&options, address, password, err)) ==
	    0) {
		options.p[strcspn(options.p, "\n")] = '\0';
		confedit_add(changes, entry, "options", options.p);
	} else {
		fputs("This machine must reach the plug once, to read its MAC "
		      "address. If only the hosts can, run this on one.\n",
		    stderr);
	}
	buf_free(&options);
	return rc;
}

/* A plug comes from the factory without a password. */
static int
ask_plug(struct askfences *a, struct buf *changes, const char *entry,
    const char *address, struct err *err)
{
	char password[ANSWER];

	confedit_add(changes, entry, "agent", CONF_FENCE_PLUG);
	if (password_read(password, sizeof password, err) == 0)
		add_password(a, changes, entry, password);
	else if (password[0] != '\0' || feof(stdin))
		return -1;
	else
		fprintf(stderr,
		    "Without a password, any machine that reaches %s can cut "
		    "the power.\n",
		    address);
	return add_pinned_plug(changes, entry, address, password, err);
}

static int
ask_plugs(struct askfences *a, struct buf *changes, const char *host,
    struct err *err)
{
	char answer[ANSWER] = "", address[GLOBS_WORD], entry[CONFKEY_TEXT];
	const char *rest = answer;
	int n = 0;

	fputs("Two power supplies need two plugs: give both addresses, with a "
	      "space between.\n",
	    stderr);
	if (ask(answer, "Address", err) != 0)
		return -1;
	if (answer[strspn(answer, " ")] == '\0' || strchr(answer, ',') != NULL)
		return err_set(err, ERR_USAGE,
		    "Address: expected one for each plug, with spaces between");
	while (globs_word(&rest, address)) {
		if (strchr(answer, ' ') != NULL)
			fprintf(stderr, "The plug %s:\n", address);
		snprintf(entry, sizeof entry, "fence.%s/%d", host, ++n);
		if (ask_plug(a, changes, entry, address, err) != 0)
			return -1;
	}
	return 0;
}

static int
ask_host(struct askfences *a, struct device *d, struct buf *changes,
    const char *host, struct err *err)
{
	char entry[CONFKEY_TEXT], password[ANSWER];

	if (ask_agent(d->agent, host, err) != 0)
		return -1;
	if (str_same(d->agent, "none")) {
		a->has_none = true;
		return 0;
	}
	if (str_same(d->agent, CONF_FENCE_PLUG))
		return ask_plugs(a, changes, host, err);
	snprintf(entry, sizeof entry, "fence.%s/1", host);
	if (ask_device(d, changes, entry, err) != 0 ||
	    password_read(password, sizeof password, err) != 0)
		return -1;
	add_password(a, changes, entry, password);
	return 0;
}

int
askfences_ask(struct askfences *a, struct buf *changes, const struct hastack *h,
    uint64_t seed, struct err *err)
{
	struct device d = { "fence_ipmilan", "" };

	a->conf = h->conf;
	a->seed = seed;
	for (size_t i = 0; i < h->n; i++) {
		const char *name = hastack_host(h, i)->name;

		if (hastack_host(h, i)->nfences > 0 ||
		    (a->known != NULL &&
			conf_find_host(a->known, name) != CONF_NO_HOST))
			continue;
		if (ask_host(a, &d, changes, name, err) != 0)
			return -1;
	}
	return 0;
}

int
askfences_store(const struct askfences *a, const struct conf *conf,
    struct err *err)
{
	for (size_t i = 0; i < a->files.n; i++)
		if (settings_begin(&(struct plan){ .password =
						       a->passwords.v[i],
				       .password_file = a->files.v[i] },
			conf, err) != 0)
			return -1;
	return 0;
}

void
askfences_free(struct askfences *a, bool keep)
{
	for (size_t i = 0; !keep && i < a->files.n; i++)
		unlink(a->files.v[i]);
	words_free(&a->files);
	words_free(&a->passwords);
}
