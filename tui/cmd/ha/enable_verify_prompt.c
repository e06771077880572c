/* The questions at the end of ha enable. Each answer runs an ordinary command,
 * on guard's host. */
#include "tui/cmd/ha/enable_verify_prompt.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "tui/cli/forward.h"
#include "tui/session/hanode.h"

static bool
agrees(const char *question, bool by_default)
{
	char line[80];

	fprintf(stderr, "%s [%s] ", question, by_default ? "Y/n" : "y/N");
	if (fgets(line, sizeof line, stdin) == NULL)
		return false;
	return line[0] == '\n' ? by_default : line[0] == 'y' || line[0] == 'Y';
}

static int
run_here(const struct verb *v, struct verb_ctx ctx, const struct words *line,
    int argc, char **argv)
{
	(void)line;
	return verb_dispatch(v, &ctx, argc, argv);
}

/* The words begin with the two of the command's name, and end with NULL. */
static int
run(const struct verb_ctx *ctx, const struct verb *v, const char *const *words)
{
	struct words line = { 0 };
	int rc;

	while (*words != NULL)
		words_append(&line, *words++);
	rc = forward_command(v, *ctx, &line, (int)line.n - 1, line.v + 1,
	    run_here);
	words_free(&line);
	return rc;
}

static bool
verify_all(const struct verb_ctx *ctx, const struct words *hosts)
{
	fputc('\n', stderr);
	for (size_t i = 0; i < hosts->n; i++)
		fprintf(stderr, "The fence device of %s is unverified.\n",
		    hosts->v[i]);
	if (!agrees("A wrong device would cut the healthy host in a failover.\n"
		    "Verify now? Each host is shut down once, after a preview.",
		true))
		return false;
	for (size_t i = 0; i < hosts->n; i++)
		if (run(ctx, &verb_fence_verify,
			(const char *const[]){
			    "fence", "verify", hosts->v[i], NULL }) != 0)
			return false;
	return true;
}

static int
choose_policy(const struct verb_ctx *ctx, const struct conf_cluster *c)
{
	char *key = x_asprintf("cluster.%s.fence_verified_only", c->name);
	bool may_cut =
	    agrees("To verify a device later, use xendeck fence verify HOST.\n"
		   "Until then, may it cut the power by itself? If not, a host "
		   "that still\n"
		   "has power fails over only when you confirm that it is off.",
		false);
	int rc = 0;

	if (may_cut == c->fence_verified_only)
		rc = run(ctx, &verb_config_set,
		    (const char *const[]){ "config", "set", key,
			may_cut ? "false" : "true", "--yes", NULL });
	x_free(key);
	return rc;
}

int
enable_verify_prompt(const struct verb_ctx *ctx)
{
	struct words hosts = { 0 };
	struct err err = { 0 };
	struct conf conf;
	int rc;

	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc == 0 && conf_ha_cluster(&conf) != CONF_NO_CLUSTER) {
		if (hanode_list_unverified(&hosts, &conf, &err) != 0)
			rc = verb_fail(&err);
		else if (hosts.n > 0 && !verify_all(ctx, &hosts))
			rc = choose_policy(ctx,
			    &conf.clusters[conf_ha_cluster(&conf)]);
	}
	words_free(&hosts);
	conf_free(&conf);
	return rc;
}
