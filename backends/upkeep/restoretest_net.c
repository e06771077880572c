/* A guest's netmask is unknown, so it is asked from the nearest address, which
 * is in any subnet that has room for a second machine. */
#include "backends/upkeep/restoretest_net.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <string.h>

#include "backends/os/argvcopy.h"
#include "backends/pool/hostcall.h"
#include "core/base/globs.h"
#include "core/base/quote.h"

static bool
is_v6(const char *address)
{
	return strchr(address, ':') != NULL;
}

/* In its canonical form; or NULL. */
static const char *
numeric(struct taskrun *t, const char *text, bool resolve)
{
	const struct addrinfo hints = { .ai_flags =
					    resolve ? 0 : AI_NUMERICHOST };
	char out[INET6_ADDRSTRLEN];
	struct addrinfo *found;
	int rc;

	text = arena_strndup(&t->mem, text, strcspn(text, "/ "));
	if (text[0] == '\0' || getaddrinfo(text, NULL, &hints, &found) != 0)
		return NULL;
	rc = getnameinfo(found->ai_addr, found->ai_addrlen, out, sizeof out,
	    NULL, 0, NI_NUMERICHOST);
	freeaddrinfo(found);
	if (rc != 0 ||
	    globs_match("0.* 127.* 22[4-9].* 2[3-5]?.* ::* ff??:* *%*", out))
		return NULL;
	return arena_strdup(&t->mem, out);
}

static bool
is_guests(const struct restoretest_net *net, const char *address)
{
	for (size_t i = 0; i < net->n; i++)
		if (strcmp(net->guest[i], address) == 0)
			return true;
	return false;
}

const char *
restoretest_net_add(struct restoretest_net *net, const char *text, bool resolve)
{
	const char *address = numeric(net->t, text, resolve);

	if (address == NULL || is_guests(net, address))
		return address;
	if (net->n == RESTORETEST_ADDRESSES ||
	    strncmp(address, "fe80:", 5) == 0)
		return NULL;
	return net->guest[net->n++] = address;
}

void
restoretest_net_init(struct restoretest_net *net, struct taskrun *t)
{
	char word[GLOBS_WORD];

	*net = (struct restoretest_net){ .t = t };
	for (size_t i = 0; i < t->args.test.ips.n; i++)
		for (const char *list = t->args.test.ips.v[i];
		     globs_word(&list, word);)
			restoretest_net_add(net, word, false);
}

/* With a prefix length. Of each four addresses, the outer two may be a subnet's
 * own and its broadcast. */
static const char *
neighbour_of(const struct restoretest_net *net, const char *address)
{
	int family = is_v6(address) ? AF_INET6 : AF_INET;
	uint8_t bytes[16] = { 0 }, *last = &bytes[is_v6(address) ? 15 : 3], own;
	char out[INET6_ADDRSTRLEN] = "";

	inet_pton(family, address, bytes);
	own = *last;
	for (unsigned flip = 1; flip <= UINT8_MAX; flip++) {
		*last = (uint8_t)(own ^ flip);
		inet_ntop(family, bytes, out, sizeof out);
		if (*last % 4 != 0 && *last % 4 != 3 && !is_guests(net, out))
			break;
	}
	return taskrun_text(net->t, "%s/%d", out, is_v6(address) ? 64 : 24);
}

/* `second` may be NULL. */
static const char *
call(struct taskrun *t, const char *operation, const char *first,
    const char *second, struct err *err)
{
	return hostcall(t, t->args.host,
	    TOOL_ARGV(operation, t->args.test.vm, first, second), err);
}

/* The list is as netspec_gateways writes it. */
static int
add_gateways(struct restoretest_net *net, struct err *err)
{
	char *list = arena_strdup(&net->t->mem, net->t->args.test.gateways);
	const char *word;

	while ((word = strtok_r(list, ", ", &list)) != NULL) {
		const char *sign = strchr(word, '=');
		const char *address =
		    numeric(net->t, sign != NULL ? sign + 1 : word, false);

		if (address != NULL && !is_guests(net, address) &&
		    call(net->t, "test_address", address, NULL, err) == NULL)
			return -1;
	}
	return 0;
}

int
restoretest_net_configure(struct restoretest_net *net, struct err *err)
{
	const char *leased = NULL, *answer = "";

	for (size_t i = 0; i < net->n; i++) {
		if (call(net->t, "test_address",
			neighbour_of(net, net->guest[i]), net->guest[i],
			err) == NULL)
			return -1;
		if (leased == NULL && !is_v6(net->guest[i]))
			leased = net->guest[i];
	}
	if (leased != NULL &&
	    (answer = call(net->t, "test_dhcp", leased, NULL, err)) == NULL)
		return -1;
	net->lacks_dhcp = strcmp(answer, "missing") == 0;
	return add_gateways(net, err);
}

/* ssh expands each % of the option. Only the last is meant: the port. It
 * skips the lines before the guest's version, and so the opening mark. */
const char *
restoretest_net_proxy(struct restoretest_net *net, const char *address,
    struct err *err)
{
	static const char relay[] =
	    "exec 3<>\"/dev/tcp/$0/$1\" || exit; cat <&3 & cat >&3; kill %1";
	struct taskrun *t = net->t;
	char **argv = hostexec_argv(HOSTEXEC_OF(t, t->args.host),
	    TOOL_ARGV("ip", "netns", "exec", t->args.test.vm, "bash", "-c",
		relay, address, "%p"),
	    err);
	struct buf line;
	char *option, *end;

	if (argv == NULL)
		return NULL;
	buf_init(&line, SIZE_MAX / 4);
	buf_puts(&line, "-oProxyCommand=");
	quote_argv(&line, (const char *const *)argv);
	end = option = arena_alloc(&t->mem, 2 * line.len + 1);
	for (const char *s = line.p; *s != '\0'; s++) {
		*end++ = *s;
		if (*s == '%' && strchr(s + 1, '%') != NULL)
			*end++ = '%';
	}
	*end = '\0';
	buf_free(&line);
	argvcopy_free(argv);
	return option;
}
