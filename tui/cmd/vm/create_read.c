/* Parses the options of create, import and clone. An option that takes a list
 * may be repeated, or have commas. The items of
 * --bridge, --vlan and --mac belong to the NICs in their order. */
#include "tui/cmd/vm/create_read.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "tui/cmd/vm/create_check.h"
#include "tui/cmd/vm/firmware_option.h"
#include "tui/session/userfiles.h"

enum { VCPUS_MAX = 512, VLAN_MAX = 4094, PRIORITY_MAX = 9 };

/* Cuts the next item off the list, without blanks around it. After the last
 * one, *list is NULL. */
static char *
next_item(char **list)
{
	char *item = *list + strspn(*list, " ");
	char *end = item + strcspn(item, ",");

	*list = *end == ',' ? end + 1 : NULL;
	while (end > item && end[-1] == ' ')
		end--;
	*end = '\0';
	return item;
}

static int
read_bridge(struct newvm_nic *nic, char *text, struct err *err)
{
	nic->bridge = text;
	return pool_check_name(text, NULL) == 0 ?
	    0 :
	    err_set(err, ERR_USAGE, "'%.60s' is not a bridge name", text);
}

static int
read_network_name(struct newvm_nic *nic, char *text, struct err *err)
{
	nic->network_name = text;
	return strpbrk(text, "/:") == NULL ?
	    0 :
	    err_set(err, ERR_USAGE,
		"expected a network's name; an address goes into --address");
}

static int
read_vlan(struct newvm_nic *nic, char *text, struct err *err)
{
	char *end;
	long n = strtol(text, &end, 10);

	if (strcasecmp(text, "none") == 0)
		return 0;
	if (*end != '\0' || n < 1 || n > VLAN_MAX)
		return err_set(err, ERR_USAGE,
		    "expected none or a number from 1 to %d, not '%.40s'",
		    VLAN_MAX, text);
	nic->vlan = (int)n;
	return 0;
}

/* Windows writes them with dashes. An odd first byte is a multicast group's. */
static int
read_mac(struct newvm_nic *nic, char *text, struct err *err)
{
	struct netspec one = { .nnics = 0 };

	if (strcasecmp(text, "new") == 0)
		return 0;
	for (char *dash = text; (dash = strchr(dash, '-')) != NULL;)
		*dash = ':';
	nic->mac = text;
	if (netspec_set_nics(&one, &nic->mac, 1, err) != 0)
		return -1;
	return strtol(text, NULL, 16) % 2 == 0 ?
	    0 :
	    err_set(err, ERR_USAGE, "%s is a multicast address", text);
}

/* An empty item leaves that NIC's default, unless it is the last. */
static int
read_nics(struct newvm *n, char *list,
    int (*read)(struct newvm_nic *, char *, struct err *), struct err *err)
{
	for (int i = 0; list != NULL; i++) {
		char *item = next_item(&list);

		if (*item == '\0' && list == NULL)
			return i > 0 ? 0 :
				       err_set(err, ERR_USAGE, "missing value");
		if (i == NETSPEC_NICS)
			return err_set(err, ERR_USAGE,
			    "a new VM has at most %d NICs", NETSPEC_NICS);
		if (*item != '\0' && read(&n->nics[i], item, err) != 0)
			return -1;
		if (n->nnics <= i)
			n->nnics = i + 1;
	}
	return 0;
}

static int
read_network(struct newvm *n, struct arena *a, const struct verb_call *call,
    struct err *err)
{
	static const struct {
		const char *option;
		int (*read)(struct newvm_nic *, char *, struct err *);
	} lists[] = { { "--bridge", read_bridge }, { "--vlan", read_vlan },
		{ "--mac", read_mac }, { "--network", read_network_name } };

	for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
		if (read_nics(n,
			arena_strdup(a,
			    verb_call_option(call, lists[i].option)),
			lists[i].read, err) != 0)
			return err_prefix(err, "%s", lists[i].option);
	if (verb_call_flag(call, "--network"))
		n->gateways = verb_call_option(call, "--gateway");
	return netspec_read(&n->net, verb_call_option(call, "--address"),
	    n->gateways == NULL ? verb_call_option(call, "--gateway") : NULL,
	    verb_call_option(call, "--dns"), err);
}

/* A second file would not be added to the first, but replace it. */
static int
read_file(const char **out, struct arena *a, const struct verb_call *call,
    const char *option, struct err *err)
{
	const char *typed = verb_call_option(call, option);
	char path[VERB_PATH_MAX];

	if (typed == NULL)
		return 0;
	if (strcmp(option, "--ssh-key") == 0 && strcmp(typed, "none") == 0)
		return 0;
	if (verb_create_source(path, typed, option, err) != 0)
		return -1;
	*out = arena_strdup(a, path);
	return 0;
}

static int
read_sizes(struct newvm *n, const struct verb_call *call, struct err *err)
{
	if (verb_read_size(&n->mem_kb, "--memory",
		verb_call_option(call, "--memory"), true, err) != 0 ||
	    verb_read_size(&n->maxmem_kb, "--max-memory",
		verb_call_option(call, "--max-memory"), true, err) != 0 ||
	    verb_call_number(&n->vcpus, call, "--vcpus", VCPUS_MAX, err) != 0 ||
	    verb_call_number(&n->vcpus_max, call, "--max-vcpus", VCPUS_MAX,
		err) != 0)
		return -1;
	return verb_call_number(&n->priority, call, "--priority", PRIORITY_MAX,
	    err);
}

int
verb_create_read_vm(struct newvm *n, struct arena *a, uint32_t cluster,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	const char *named = verb_call_option(call, "--cluster");

	*n = (struct newvm){
		.name = call->args.v[call->args.n - 1],
		.description = verb_call_option(call, "--description"),
		.pool_name = verb_call_option(call, "--pool"),
		.cluster = cluster,
		.start = !verb_call_flag(call, "--no-start"),
		.seed = call->seed,
	};
	if (read_sizes(n, call, err) != 0 ||
	    read_network(n, a, call, err) != 0 ||
	    read_file(&n->key_file, a, call, "--ssh-key", err) != 0 ||
	    read_file(&n->user_data, a, call, "--user-data", err) != 0 ||
	    verb_call_place(&n->cluster, &n->host, call, m, err) != 0)
		return -1;
	if (n->key_file != NULL && userfiles_check_keys(n->key_file, err) != 0)
		return err_prefix(err, "--ssh-key");
	if (n->user_data != NULL &&
	    userfiles_check_user_data(n->user_data, err) != 0)
		return err_prefix(err, "--user-data");
	if (!conf_about(model_conf(m), named, n->cluster))
		return err_set(err, ERR_USAGE, "--on: %s is not in cluster %s",
		    model_host(m, n->host)->name, named);
	return 0;
}

/* The root's size, which may be left empty, and then those of empty disks. */
static int
read_disks(struct create *c, char *list, struct err *err)
{
	for (size_t i = 0; list != NULL; i++) {
		const char *item = next_item(&list);

		if (*item == '\0' && (i == 0) == (list != NULL))
			continue;
		if (c->nblank == CREATE_DISKS)
			return err_set(err, ERR_USAGE,
			    "--disk: expected at most %d empty disks",
			    CREATE_DISKS);
		if (verb_read_size(i == 0 ? &c->root_kb :
					    &c->blank_kb[c->nblank++],
			"--disk", item, false, err) != 0)
			return -1;
	}
	return 0;
}

int
verb_create_read(struct create *c, struct arena *a, const char *image,
    const struct verb_call *call, struct err *err)
{
	char path[VERB_PATH_MAX];

	*c = (struct create){ .template = verb_call_option(call, "--template"),
		.iso = verb_call_option(call, "--iso"),
		.kernel = verb_call_option(call, "--kernel"),
		.ramdisk = verb_call_option(call, "--ramdisk"),
		.extra = verb_call_option(call, "--extra"),
		.new_macs = verb_call_flag(call, "--mac"),
		.keep_identity = verb_call_flag(call, "--keep-identity") };
	if ((c->template != NULL) + (image != NULL) + (c->iso != NULL) != 1)
		return err_set(err, ERR_USAGE,
		    "expected one source: --template, --clone, --image or "
		    "--iso. To boot an existing VM, use start");
	if (read_disks(c, arena_strdup(a, verb_call_option(call, "--disk")),
		err) != 0 ||
	    verb_read_size(&c->swap_kb, "--swap",
		verb_call_option(call, "--swap"), false, err) != 0 ||
	    firmware_option_read(&c->firmware, a, call, err) != 0 ||
	    verb_call_choice(&c->type, call, "--type", CREATE_TYPES, err) !=
		0 ||
	    verb_call_choice(&c->setup, call, "--setup", CREATE_SETUPS, err) !=
		0)
		return -1;
	if (image == NULL)
		return 0;
	if (verb_create_source(path, image, VERB_IMAGE, err) != 0)
		return -1;
	c->image = arena_strdup(a, path);
	return 0;
}
