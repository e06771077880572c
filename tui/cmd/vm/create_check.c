/* Checks the options of a new VM. What no guest can run with is refused. What
 * is only unusual gets a warning.
 */
#include "tui/cmd/vm/create_check.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/actions/sizing.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/suggest.h"
#include "core/pools/vmdisk.h"
#include "tui/call/choices.h"
#include "tui/call/file_operands.h"
#include "tui/session/hopfiles.h"

int
verb_create_source(char out[VERB_PATH_MAX], const char *path, const char *what,
    struct err *err)
{
	char *file = hopfiles_path(path, false);
	struct stat st;

	if (file == NULL)
		file = verb_files_expand(path);
	snprintf(out, VERB_PATH_MAX, "%s", file);
	x_free(file);
	if (strncmp(path, "ssh://", 6) == 0 ||
	    strncmp(path, "debootstrap:", 12) == 0)
		return 0;
	if (stat(out, &st) != 0 || access(out, R_OK) != 0)
		return err_set(err, ERR_FAILED, "%s: cannot read %.300s: %s",
		    what, out, strerror(errno));
	if (S_ISDIR(st.st_mode) && !str_same(what, VERB_IMAGE))
		return err_set(err, ERR_FAILED, "%s: %.300s is a directory",
		    what, out);
	return 0;
}

void
verb_create_warn_name(struct verb_result *out, const struct newvm *n,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);

	for (uint32_t i = 0; i < conf->nclusters; i++)
		if (i != n->cluster && vmdisk_existing(m, i, n->name) != NULL)
			verb_warn(out,
			    "Warning: cluster %s has a VM called %s too. "
			    "Commands "
			    "will need the name %s/%s.",
			    conf->clusters[i].name, n->name,
			    conf->clusters[n->cluster].name, n->name);
}

/* Whether the host has the bridge is checked when the job runs. */
static void
warn_bridge(struct verb_result *out, const struct newvm *n, const char *bridge,
    const struct model *m)
{
	struct field_offer known = { .n = 0 };
	struct suggest near;
	char hint[128];

	offer_bridges_in(&known, n->cluster, n->host, m);
	suggest_start(&near, bridge);
	for (size_t i = 0; i < known.n; i++) {
		if (strcmp(known.choices[i].value, bridge) == 0)
			return;
		suggest_offer(&near, known.choices[i].value);
	}
	verb_warn(out, "Warning: no VM of cluster %s uses the bridge %s%s",
	    model_conf(m)->clusters[n->cluster].name, bridge,
	    near.best != NULL ? suggest_text(&near, hint, sizeof hint) : ".");
}

void
verb_create_warn_gateways(struct verb_result *out, const struct netspec *net)
{
	for (const struct netspec_nic *nic = net->nics;
	     nic < net->nics + net->nnics; nic++)
		for (int i = 0; i < nic->naddresses; i++) {
			enum netspec_family f =
			    netspec_family(nic->addresses[i]);

			if (netspec_is_far(nic, f))
				verb_warn(out,
				    "Warning: the gateway %s is outside %s.",
				    nic->gateways[f], nic->addresses[i]);
		}
}

int
verb_create_check(struct verb_result *out, const struct newvm *n,
    const struct model *m, struct err *err)
{
	struct buf doubts;
	int rc = 0;

	buf_init(&doubts, sizeof out->warning);
	if (n->mem_kb > 0 &&
	    sizing_memory(&doubts, m, n->cluster, n->mem_kb, err) != 0)
		rc = err_prefix(err, "--memory");
	else if (n->maxmem_kb > 0 &&
	    sizing_memory(NULL, m, n->cluster, n->maxmem_kb, err) != 0)
		rc = err_prefix(err, "--max-memory");
	else if (sizing_vcpus(&doubts, m, n->cluster, n->vcpus, err) != 0)
		rc = err_prefix(err, "--vcpus");
	else if (sizing_vcpus(NULL, m, n->cluster, n->vcpus_max, err) != 0)
		rc = err_prefix(err, "--max-vcpus");
	if (doubts.len > 0)
		verb_warn(out, "%.*s", (int)doubts.len - 1, doubts.p);
	buf_free(&doubts);
	for (int i = 0; i < n->nnics; i++)
		if (n->nics[i].bridge != NULL)
			warn_bridge(out, n, n->nics[i].bridge, m);
	return rc;
}
