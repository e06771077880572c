/* A NOTICE_REPLICA holds the source's name in its first line. Its age is that
 * of the replica. */
#include "core/model/replication.h"

#include <stdio.h>
#include <string.h>

#include "core/base/units.h"
#include "core/base/window.h"
#include "core/model/current.h"
#include "core/model/hostoff.h"
#include "core/model/mentions.h"

void
replication_name(char out[NOTICE_KEY], const char *host, const char *vm)
{
	snprintf(out, NOTICE_KEY, "%s/%s", host, vm);
}

const struct notice *
replication_notice(const struct model *m, enum notice_kind kind,
    const struct vm *vm, uint32_t host)
{
	char name[NOTICE_KEY];

	if (host >= model_nhosts(m) || notice_next(m, kind, NULL) == NULL)
		return NULL;
	replication_name(name, model_host(m, host)->name, vm->name);
	return notice_find(m, kind, vm->cluster, name);
}

/* The host that the notice's first line names. */
static uint32_t
host_in(const struct model *m, const struct notice *n)
{
	char name[NOTICE_KEY];
	uint32_t host;

	if (n == NULL)
		return MODEL_NONE;
	snprintf(name, sizeof name, "%.*s", (int)strcspn(n->text, "\n"),
	    n->text);
	host = conf_find_host(model_conf(m), name);
	return host != CONF_NO_HOST ? host : MODEL_NONE;
}

static bool
find_noted(struct replica *r, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const struct notice *n =
	    replication_notice(m, NOTICE_REPLICA, vm, host);
	const char *newline = n != NULL ? strchr(n->text, '\n') : NULL;

	if (newline == NULL)
		return false;
	*r = (struct replica){ host, host_in(m, n), notice_at_ms(n), NULL,
		newline + 1 };
	return r->source != MODEL_NONE;
}

bool
replication_find(struct replica *r, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const struct hostcopy *c = copyindex_on(m, vm, host), *top;

	if (c != NULL && c->r.role != COPYRECORD_REPLICA &&
	    c->r.role != COPYRECORD_PROMOTING)
		return false;
	if (c == NULL || c->r.mark[0] == '\0')
		return find_noted(r, m, vm, host);
	top = current_newest(m, vm);
	*r = (struct replica){ host, current_holder(m, vm), c->r.ms, c, "" };
	return r->source != MODEL_NONE && r->source != host &&
	    lineage_follows(&top->r.lineage, &c->r.lineage) &&
	    current_check_split(m, vm, NULL) == 0;
}

/* A mark's TIME is later than all before it, whatever the clock says. */
bool
replication_is_newer(const struct replica *a, const struct replica *b)
{
	const struct copyrecord *x, *y;

	if (a->record == NULL || b->record == NULL)
		return a->ms > b->ms;
	x = &a->record->r;
	y = &b->record->r;
	if (x->lineage.generation != y->lineage.generation)
		return x->lineage.generation > y->lineage.generation;
	return strcmp(x->mark, y->mark) > 0;
}

bool
replication_newest(struct replica *r, const struct model *m,
    const struct vm *vm)
{
	const struct hostfilter known = mentions_of_vm(m, vm);
	struct replica other;
	bool found = false;

	FOR_EACH_HOST_IN (h, &known, m)
		if (h->cluster == vm->cluster && h->health == HOST_LIVE &&
		    replication_find(&other, m, vm, h->id) &&
		    (!found || replication_is_newer(&other, r))) {
			*r = other;
			found = true;
		}
	return found;
}

uint32_t
replication_noted_successor(const struct model *m, const struct vm *vm,
    uint32_t host)
{
	return host_in(m, replication_notice(m, NOTICE_OUTDATED, vm, host));
}

/* Whether the journal's last going back is later than the replica. One
 * journal's times are of one clock, but a record's may be of another. */
static bool
lacks_noted_rewind(const struct model *m, const struct vm *vm,
    const struct replica *r, const struct notice *rewound)
{
	const struct notice *round =
	    replication_notice(m, NOTICE_REPLICATED, vm, r->host);

	return rewound != NULL && notice_at_ms(rewound) > r->ms &&
	    notice_since_ms(m, notice_at_ms(rewound)) != INT64_MAX &&
	    (round == NULL || notice_at_ms(round) < notice_at_ms(rewound));
}

/* Any of three witnesses will do: the replica's record, the current copy's, and
 * the journal. A host that was away has missed the first. */
struct rejection
replication_rejection(const struct model *m, const struct vm *vm,
    const struct replica *r)
{
	const struct notice *rewound =
	    notice_find(m, NOTICE_REWOUND, vm->cluster, vm->name);
	const struct hostcopy *top = current_newest(m, vm);
	struct copyrecord own = { .rejected = "", .rejected_for = "" };

	if (lacks_noted_rewind(m, vm, r, rewound)) {
		const struct notice *point =
		    notice_find(m, NOTICE_REWOUND_TO, vm->cluster, vm->name);

		return (struct rejection){ rewound->text,
			point != NULL ? point->text : "" };
	}
	if (r->record != NULL)
		own = r->record->r;
	if (r->record != NULL && top != NULL &&
	    top->r.role == COPYRECORD_CURRENT)
		copyrecord_heed_rewinds(&own, &top->r);
	return (struct rejection){
		own.rejected[0] != '\0' ? own.rejected : NULL, own.rejected_for
	};
}

int
replication_check_accepted(const struct model *m, const struct vm *vm,
    const struct replica *r, struct err *err)
{
	const char *cause = replication_rejection(m, vm, r).cause;

	if (cause == NULL)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "a start from its replica on %.64s would undo its %.16s",
	    model_host(m, r->host)->name, cause);
}

/* An unreachable host may go on writing until it is proven off. */
int64_t
replication_loss_ms(const struct model *m, const struct replica *r)
{
	const struct host *source = model_host(m, r->source);
	int64_t end_ms =
	    source->health != HOST_LIVE ? notice_fenced_ms(m, source) : 0;

	if (end_ms == 0)
		end_ms = hostoff_proven_ms(m, source);
	return end_ms >= r->ms ? end_ms - r->ms : notice_since_ms(m, r->ms);
}

void
replication_put_time(char out[REPLICATION_TEXT], const struct model *m,
    const struct replica *r)
{
	char minute[WINDOW_TEXT];

	windows_moment(minute, r->ms, r->ms, model_conf(m)->reader_ahead_s);
	snprintf(out, REPLICATION_TEXT, "its replica of %s:%02d", minute,
	    (int)(r->ms / 1000 % 60));
}

void
replication_put_age(char out[REPLICATION_TEXT], const struct model *m,
    const struct replica *r)
{
	int64_t ms = replication_loss_ms(m, r);
	char age[UNITS_TEXT];
	size_t n;

	replication_put_time(out, m, r);
	n = strlen(out);
	if (ms == INT64_MAX)
		snprintf(out + n, REPLICATION_TEXT - n, ", of unknown age");
	else
		snprintf(out + n, REPLICATION_TEXT - n, ", %s old",
		    units_text_age(age, ms));
}
