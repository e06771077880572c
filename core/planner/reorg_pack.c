/* The structs as they lie in memory, and behind them what they point to. */
#include "core/planner/reorg_pack.h"

#include <string.h>

#include "core/base/mem.h"

int
reorg_pack(struct buf *out, const struct reorg *r)
{
	buf_add(out, r, sizeof *r);
	buf_add(out, r->v, r->n * sizeof *r->v);
	buf_add(out, r->left, r->nleft * sizeof *r->left);
	for (size_t i = 0; i < r->n; i++)
		buf_add(out, r->v[i].after, r->v[i].nafter *
		    sizeof *r->v[i].after);
	return out->overflowed ? -1 : 0;
}

struct bytes_left {
	const char *p;
	size_t n;
};

/* A copy of the next count elements; NULL: there are not so many. */
static void *
take(struct bytes_left *b, size_t count, size_t size)
{
	void *v;

	if (count > b->n / size)
		return NULL;
	v = x_malloc(count * size + 1);
	if (count > 0)
		memcpy(v, b->p, count * size);
	b->p += count * size;
	b->n -= count * size;
	return v;
}

bool
reorg_unpack(struct reorg *r, const void *data, size_t n)
{
	struct bytes_left b = { data, n };
	struct reorg *head = take(&b, 1, sizeof *head);
	size_t got = 0;

	*r = (struct reorg){ .v = NULL };
	if (head == NULL)
		return false;
	*r = *head;
	x_free(head);
	r->v = take(&b, r->n, sizeof *r->v);
	r->left = r->v != NULL ? take(&b, r->nleft, sizeof *r->left) : NULL;
	while (r->left != NULL && got < r->n && (r->v[got].after = take(&b,
	    r->v[got].nafter, sizeof(uint32_t))) != NULL)
		got++;
	if (r->left != NULL && got == r->n && b.n == 0)
		return true;
	r->n = r->v != NULL ? got : 0;
	reorg_free(r);
	return false;
}
