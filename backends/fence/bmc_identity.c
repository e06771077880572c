/* Finds out which machine a BMC belongs to: by the GUID that it reports, or by
 * the address that a host reads from its own BMC. Many report a GUID that is
 * not their host's UUID, so only a match with another host is a fault. */
#include "backends/fence/bmc_identity.h"

#include <inttypes.h>
#include <stdio.h>

#include "backends/fence/cut_record.h"
#include "backends/fence/peer_files.h"
#include "backends/fence/peer_probe.h"
#include "backends/hosts/servercall.h"
#include "backends/journal/local_state.h"
#include "backends/os/argvcopy.h"
#include "backends/step/files.h"
#include "core/base/str.h"
#include "core/ha/bmcguid.h"
#include "core/validate/conf_fence.h"

/* The names of fence_ipmilan, by their default interface. */
#define LAN_AGENTS     "*fence_ipmilan *fence_idrac *fence_imm"
#define LANPLUS_AGENTS "*fence_ipmilanplus *fence_ilo[345]"

/* --- The records: a hash of the devices, and a result --- */

enum { RECORD = 32 };

static const char *
format_record(char out[RECORD], const struct conf_host *h, int result)
{
	snprintf(out, RECORD, "%016" PRIx64 " %d\n", deviceowner_hash(h),
	    result);
	return out;
}

/* Returns a result up to the highest; 0 if these devices have none, and -1 if
 * the record cannot be read. */
static int
read_result(enum peer_file which, const struct conf_host *h, int highest)
{
	struct buf stored = BUF_INIT(RECORD);
	char text[RECORD];
	int result =
	    peer_files_read(&stored, which, h, NULL) == 0 ? highest : -1;

	while (result > 0 &&
	    !str_same(stored.p, format_record(text, h, result)))
		result--;
	buf_free(&stored);
	return result;
}

static int
write_result(enum peer_file which, const struct conf_host *h, int result,
    struct err *err)
{
	char path[PATH_MAX], text[RECORD];

	format_record(text, h, result);
	if (peer_files_path(path, which, h, err) != 0)
		return -1;
	return files_write(path, text, strlen(text), err);
}

/* An unreadable record may be that of a foreign BMC. */
static enum deviceowner
read_record(const struct conf_host *h)
{
	int result = read_result(PEER_DEVICE, h, DEVICE_FOREIGN);

	return result < 0 ? DEVICE_SUSPECT : (enum deviceowner)result;
}

enum deviceswitching
bmc_identity_recall_switching(const struct conf_host *h)
{
	int result = read_result(PEER_SWITCHING, h, SWITCHING_FAILS);

	return result < 0 ? SWITCHING_UNTRIED : (enum deviceswitching)result;
}

int
bmc_identity_record_switching(const struct conf_host *h,
    enum deviceswitching switching, struct err *err)
{
	return write_result(PEER_SWITCHING, h, (int)switching, err);
}

enum deviceowner
bmc_identity_recall(const struct conf_host *h)
{
	enum deviceowner owner = read_record(h);

	return owner < DEVICE_VERIFIED && cut_record_is_fatal(h) ?
	    DEVICE_SUSPECT :
	    owner;
}

int
bmc_identity_record(const struct conf_host *h, enum deviceowner owner,
    struct err *err)
{
	if (write_result(PEER_DEVICE, h, (int)owner, err) != 0)
		return -1;
	if (owner == DEVICE_VERIFIED)
		cut_record_end(h, NULL);
	else
		cut_record_reserve(h);
	return 0;
}

/* If that fails, bmc_identity_learn asks again. An unreadable record stays. */
static void
record(const struct conf_host *h, enum deviceowner owner)
{
	if (owner != DEVICE_SUSPECT)
		bmc_identity_record(h, owner, NULL);
}

/* --- Asking --- */

static bool
speaks_ipmi(const struct conf_fence *f)
{
	char word[GLOBS_WORD];

	return globs_match(LAN_AGENTS " " LANPLUS_AGENTS, f->agent) &&
	    f->password_file != NULL &&
	    conf_fence_option(word, f, CONF_FENCE_ADDRESS) != NULL;
}

/* Get System GUID: IPMI 2.0, section 22.14. */
static char **
guid_command(const struct conf_fence *f)
{
	static const struct {
		const char *patterns, *flag;
	} options[] = {
		{ CONF_FENCE_ADDRESS, "-H" },
		{ "ipport=*", "-p" },
		{ CONF_FENCE_USER, "-U" },
		{ "auth=*", "-A" },
		{ "cipher=*", "-C" },
		{ "privlvl=*", "-L" },
		{ "target=*", "-t" },
	};
	char word[GLOBS_WORD];
	const char *value = conf_fence_option(word, f, "lanplus=*");
	bool plus = value != NULL ? globs_match("1 yes on true", value) :
				    globs_match(LANPLUS_AGENTS, f->agent);
	char **argv = argvcopy_new(TOOL_ARGV("ipmitool", "-I",
	    plus ? "lanplus" : "lan", "-f", f->password_file));

	for (size_t i = 0; i < sizeof options / sizeof *options; i++) {
		value = conf_fence_option(word, f, options[i].patterns);
		if (value != NULL)
			argv = argvcopy_add(argvcopy_add(argv, options[i].flag),
			    value);
	}
	argv = argvcopy_add(argv, "raw");
	argv = argvcopy_add(argv, "0x06");
	return argvcopy_add(argv, "0x37");
}

/* Each list has an answer by host, and is NULL until it is needed. */
struct machines {
	const struct conf *conf;
	const char **uuids, **bmc_addresses;
	struct arena mem;
};

/* Two hosts may have the same answer, so a lost one voids them all. */
static const char **
ask_hosts(struct machines *m, const char *operation)
{
	const char **v = arena_array(&m->mem, m->conf->nhosts, sizeof *v);
	bool lost = false;

	for (uint32_t i = 0; i < m->conf->nhosts; i++) {
		struct err err = { 0 };
		const char *answer =
		    servercall_with(&m->mem, HOSTEXEC_AT(m->conf, i),
			TOOL_ARGV(operation), NULL, 0, &err);

		v[i] = answer != NULL ? answer : "";
		lost |= err.kind == ERR_UNREACHABLE;
	}
	for (uint32_t i = 0; lost && i < m->conf->nhosts; i++)
		v[i] = "";
	return v;
}

/* Both return the number of hosts if the owner is unknown. */

static size_t
owner_by_guid(struct machines *m, const struct conf_fence *f)
{
	struct buf guid = BUF_INIT(TOOL_CAUSE);
	size_t owner = m->conf->nhosts;
	char **argv;

	if (!speaks_ipmi(f))
		return owner;
	argv = guid_command(f);
	if (tool_run((const char *const *)argv, NULL, &guid, f->timeout_ms,
		NULL) == 0 &&
	    guid.len > 0) {
		if (m->uuids == NULL)
			m->uuids = ask_hosts(m, "ha_uuid");
		owner = bmcguid_owner(guid.p, m->uuids, m->conf->nhosts);
	}
	argvcopy_free(argv);
	buf_free(&guid);
	return owner;
}

/* With a plug or a target, one address serves several machines. */
static size_t
owner_by_address(struct machines *m, const struct conf_fence *f)
{
	size_t n = m->conf->nhosts, owner = n, matches = 0;
	char word[GLOBS_WORD];
	const char *address;

	if (conf_fence_option(word, f, "plug=* port=* target=*") != NULL ||
	    (address = conf_fence_option(word, f, CONF_FENCE_ADDRESS)) == NULL)
		return n;
	address =
	    servercall_with(&m->mem, HOSTEXEC_AT(m->conf, conf_self(m->conf)),
		TOOL_ARGV("ha_resolve", address), NULL, 0, &(struct err){ 0 });
	if (address == NULL || address[0] == '\0')
		return n;
	if (m->bmc_addresses == NULL)
		m->bmc_addresses = ask_hosts(m, "ha_bmc_address");
	for (size_t i = 0; i < n; i++)
		if (strcmp(m->bmc_addresses[i], address) == 0) {
			owner = i;
			matches++;
		}
	return matches == 1 ? owner : n;
}

/* Sets err for DEVICE_FOREIGN. */
static enum deviceowner
ask_devices(struct machines *m, uint32_t host, struct err *err)
{
	const struct conf_host *h = &m->conf->hosts[host];
	enum deviceowner known;
	bool all = true;

	for (size_t i = 0; i < h->nfences; i++) {
		size_t owner = owner_by_guid(m, &h->fences[i]);

		if (owner == m->conf->nhosts)
			owner = owner_by_address(m, &h->fences[i]);
		if (owner != host && owner < m->conf->nhosts) {
			err_set(err, ERR_REFUSED,
			    "the fence device of %s is the BMC of %s. Correct "
			    "the addresses in their \"fence\" settings",
			    h->name, m->conf->hosts[owner].name);
			return DEVICE_FOREIGN;
		}
		all &= owner == host;
	}
	if (all)
		return DEVICE_VERIFIED;
	/* Without an answer, what is known stands. */
	known = read_record(h);
	if (known == DEVICE_FOREIGN)
		err_set(err, ERR_REFUSED,
		    "the fence device of %s was the BMC of another host when "
		    "it last answered. Correct its address",
		    h->name);
	return known > DEVICE_UNVERIFIED ? known : DEVICE_UNVERIFIED;
}

static bool
is_fenceable_peer(const struct conf *conf, uint32_t host)
{
	const struct conf_host *h = &conf->hosts[host];

	return !h->is_self && !conf_is_server(conf, host) && h->nfences > 0;
}

void
bmc_identity_note_off(const struct conf_host *h, bool was_on)
{
	char text[RECORD];

	if (was_on)
		peer_files_put(PEER_SWITCHING, h,
		    format_record(text, h, SWITCHING_WORKS));
	if (bmc_identity_recall(h) <= DEVICE_UNVERIFIED)
		record(h, DEVICE_WAS_OFF);
}

/* Any outlet reports off after a cut. Only the right one boots the host. */
static bool
has_booted_host(const struct conf *conf, uint32_t host)
{
	struct local_state s;

	return bmc_identity_recall(&conf->hosts[host]) == DEVICE_WAS_OFF &&
	    local_state_init(&s, NULL) == 0 &&
	    peer_probe_notes(conf, s.journal, host).powered;
}

void
bmc_identity_learn(const struct conf *conf)
{
	struct machines m = { .conf = conf };

	for (uint32_t i = 0; i < conf->nhosts; i++) {
		const struct conf_host *h = &conf->hosts[i];

		cut_record_review(conf, i);
		if (!is_fenceable_peer(conf, i) ||
		    bmc_identity_recall(h) == DEVICE_VERIFIED)
			continue;
		if (has_booted_host(conf, i)) {
			bmc_identity_record_switching(h, SWITCHING_WORKS, NULL);
			record(h, DEVICE_VERIFIED);
		} else {
			record(h, ask_devices(&m, i, NULL));
		}
	}
	arena_free(&m.mem);
}

int
bmc_identity_verify(const struct conf *conf, struct err *err)
{
	struct machines m = { .conf = conf };
	struct buf unverified = BUF_INIT(BUF_UNLIMITED);
	enum deviceowner owner = DEVICE_UNASKED;
	const char *untried = NULL;

	for (uint32_t i = 0; owner != DEVICE_FOREIGN && i < conf->nhosts; i++) {
		const struct conf_host *h = &conf->hosts[i];

		if (!is_fenceable_peer(conf, i))
			continue;
		owner = ask_devices(&m, i, err);
		record(h, owner);
		if (owner == DEVICE_UNVERIFIED || owner == DEVICE_SUSPECT)
			buf_printf(&unverified, "%s%s",
			    unverified.len > 0 ? ", " : "", h->name);
		if (bmc_identity_recall_switching(h) != SWITCHING_WORKS)
			untried = h->name;
	}
	if (owner != DEVICE_FOREIGN && unverified.len > 0)
		printf("the fence device of %s is unverified, and could switch "
		       "another machine. To verify it, see xendeck help fence "
		       "verify\n",
		    unverified.p);
	else if (owner == DEVICE_VERIFIED && untried != NULL)
		printf("each fence device belongs to its host. To test that it "
		       "can switch, run xendeck fence verify %s\n",
		    untried);
	else if (owner == DEVICE_VERIFIED)
		puts("each fence device belongs to its host, and has switched "
		     "it");
	buf_free(&unverified);
	arena_free(&m.mem);
	return owner == DEVICE_FOREIGN ? -1 : 0;
}
