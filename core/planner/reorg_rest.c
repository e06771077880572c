/* Who is not where the goal wants it when all of a plan is done. What it leaves where
 * it was is as much its outcome as what it moves: a host that is taken for empty is
 * switched off. */
#include <stdio.h>

#include "core/base/mem.h"
#include "core/planner/reorg.h"
#include "core/base/words.h"

/* Where each VM is in the end, FLEET_NONE: nowhere; to be freed. */
static uint32_t *
find_ends(const struct reorg *r, const struct fleet *f,
    const struct reorg_want *want)
{
	uint32_t *at = x_calloc(f->nvms + 1, sizeof *at);

	for (size_t i = 0; i < f->nvms; i++)
		at[i] = want->goal == REORG_DOWN &&
		    f->vms[i].at != FLEET_NONE &&
		    reorg_names_host(want, f->vms[i].at) ? FLEET_NONE :
		    f->vms[i].at;
	for (size_t i = 0; i < r->n; i++)
		at[r->v[i].vm] = r->v[i].to;
	return at;
}

/* "web1, web2, web3 and 4 more stay on cs1", behind what is in out already. */
static void
put_names(struct buf *out, const struct fleet *f, const uint32_t *vms, size_t n,
    const char *one, const char *many, const char *host)
{
	struct words_list names = { 0 };

	if (n == 0)
		return;
	for (size_t i = 0; i < n; i++)
		words_list_add(&names, f->vms[vms[i]].name);
	buf_puts(out, out->len > 0 ? "; " : "");
	words_put(out, &names);
	buf_printf(out, " %s%s", n == 1 ? one : many, host);
}

/* What another job takes off the host may still fail to arrive. */
static void
put_stayers(struct buf *out, const struct fleet *f, uint32_t host,
    const uint32_t *at, bool leaving, uint32_t *vms)
{
	size_t n = 0;

	for (uint32_t i = 0; i < f->nvms; i++)
		if (at[i] == host && f->vms[i].leaving == leaving)
			vms[n++] = i;
	if (leaving)
		put_names(out, f, vms, n, "is still leaving ",
		    "are still leaving ", f->hosts[host].name);
	else
		put_names(out, f, vms, n, "stays on ", "stay on ",
		    f->hosts[host].name);
}

/* Of those that are left, who runs in the end and who does not. */
static void
put_left(struct buf *out, const struct reorg *r, const struct fleet *f,
    const uint32_t *at, bool run, uint32_t *vms)
{
	size_t n = 0;

	for (size_t i = 0; i < r->nleft; i++)
		if ((at[r->left[i].vm] != FLEET_NONE) == run)
			vms[n++] = r->left[i].vm;
	if (run)
		put_names(out, f, vms, n, "is not at home", "are not at home",
		    "");
	else
		put_names(out, f, vms, n, "does not run", "do not run", "");
}

bool
reorg_rest(char *out, size_t size, const struct reorg *r, const struct fleet *f,
    const struct reorg_want *want)
{
	uint32_t *at = find_ends(r, f, want);
	uint32_t *vms = x_calloc(f->nvms + 1, sizeof *vms);
	struct buf text = BUF_INIT(1 << 20);
	bool any;

	for (size_t i = 0; want->goal == REORG_EVACUATE && i < want->nhosts;
	     i++) {
		put_stayers(&text, f, want->hosts[i], at, false, vms);
		put_stayers(&text, f, want->hosts[i], at, true, vms);
	}
	put_left(&text, r, f, at, false, vms);
	if (want->goal == REORG_RETURN)
		put_left(&text, r, f, at, true, vms);
	any = text.len > 0;
	snprintf(out, size, "%s", any ? text.p : "");
	buf_free(&text);
	x_free(vms);
	x_free(at);
	return any;
}
