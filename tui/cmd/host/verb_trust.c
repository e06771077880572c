/* trust: shows the key that a host offers and stores it once somebody has said
 * yes. Only a key that nobody contradicts can be stored: one that changed has
 * to be removed by hand first. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "tui/cli/verb.h"
#include "tui/term/jsonout.h"
#include "tui/session/wiring.h"

static bool
says_yes(FILE *out)
{
	char answer[256];

	fputs("Type yes to trust it: ", out);
	fflush(out);
	return fgets(answer, sizeof answer, stdin) != NULL &&
	    strcmp(answer, "yes\n") == 0;
}

static int
offer(FILE *out, const char *host, const struct key_offer *key, bool yes)
{
	struct err err = { 0 };

	fprintf(out, "%s shows the %s key\n    %s\n"
	    "Compare it with what the host itself prints:\n"
	    "    ssh-keygen -lf /etc/ssh/ssh_host_%s_key.pub\n",
	    host, key->type, key->fingerprint,
	    strncmp(key->type, "ssh-", 4) == 0 ? key->type + 4 :
	    strncmp(key->type, "ecdsa", 5) == 0 ? "ecdsa" : "*");
	if (!yes && !says_yes(out)) {
		fprintf(stderr, "xendeck: %s: its key was not stored\n", host);
		return ERR_REFUSED;
	}
	if (key_store(key, &err) != 0)
		return verb_fail(&err);
	fprintf(out, "%s: stored in %s\n", host, key->file);
	return 0;
}

static int
trust(const struct conf_host *host, bool yes, bool json)
{
	FILE *out = json ? stderr : stdout;
	struct err err = { 0 };
	struct key_offer key;
	int rc = ERR_NONE;

	switch (key_fetch(&key, host, &err)) {
	case KEY_FAILED:
		rc = verb_fail(&err);
		break;
	case KEY_KNOWN:
		fprintf(out, "%s: its %s key %s is already trusted\n", host->name,
		    key.type, key.fingerprint);
		break;
	case KEY_NEW:
		rc = offer(out, host->name, &key, yes);
		break;
	}
	if (json) {
		jsonout_open("host", host->name);
		jsonout_member("type", key.type);
		jsonout_member("fingerprint", key.fingerprint);
		jsonout_bool("trusted", rc == 0);
		jsonout_close();
	}
	key_free(&key);
	return rc;
}

static bool
can_ask(void)
{
	return isatty(STDIN_FILENO) && isatty(STDERR_FILENO);
}

/* The login that follows reports any failure. */
void
verb_trust_offer(const struct conf_host *host)
{
	struct key_offer key;
	struct err err;

	if (!can_ask() || host->transport == TRANSPORT_LOCAL)
		return;
	fprintf(stderr, "Connecting to %s...\n", host->name);
	if (key_fetch(&key, host, &err) == KEY_NEW)
		offer(stderr, host->name, &key, false);
	key_free(&key);
}

void
verb_trust_unknown(const struct verb_ctx *ctx)
{
	struct conf conf;

	if (!can_ask())
		return;
	conf_init(&conf);
	verb_conf(ctx, &conf);
	for (size_t i = 0; i < conf.nhosts; i++)
		verb_trust_offer(&conf.hosts[i]);
	conf_free(&conf);
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	bool json = verb_call_flag(call, "--json");
	bool yes = verb_call_flag(call, "--yes");
	struct conf conf;
	char hint[128];
	uint32_t host;
	int rc;

	if (ctx->demo)
		return verb_usage(call->verb, "simulated hosts have no keys");
	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc != 0)
		goto out;
	host = conf_find_host(&conf, call->args.v[0]);
	if (host == CONF_NO_HOST) {
		fprintf(stderr, "xendeck: the configuration has no host '%s'%s\n",
		    call->args.v[0], conf_suggest_host(&conf, call->args.v[0], hint,
		    sizeof hint));
		rc = ERR_FAILED;
	} else {
		rc = trust(&conf.hosts[host], yes, json);
	}
out:
	conf_free(&conf);
	return rc;
}

const struct verb verb_trust = {
	.name = "trust",
	.title = "Trust a host's SSH key",
	.operands = { OPERAND_HOST },
	.options = OPTIONS(OPTION_YES, OPTION_JSON),
	.help = "verify and store a host's SSH key",
	.callings = "ssh key, fingerprint, host key",
	.examples = "trust adler",
	.run = run,
	.subjects = FOR_HOST,
	.rare = true,
	.spawn = SPAWN_TERMINAL,
	.is_local = true,
	.hosts = HOSTS_UNTRUSTED,
};
