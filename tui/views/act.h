#ifndef TUI_ACT_H
#define TUI_ACT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/actions/action.h"
#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/planner/admission.h"
#include "tui/call/call.h"
#include "tui/call/way_out.h"
#include "tui/session/order_consent.h"
#include "tui/term/canvas.h"
#include "tui/widgets/lineedit.h"

/* An action on its way from a key to a job: what it is to be done to, its
 * argument while it is typed, the plan that is agreed to. The box shows all of
 * it, and nothing happens that was not shown in it first. */

enum act_stage {
	ACT_NONE,
	ACT_TYPE,    /* its argument is typed */
	ACT_HOST,    /* the host is chosen */
	ACT_ASKING,  /* hosts are asked what its plan depends on */
	ACT_LOOK,    /* what it takes from the cluster is looked at */
	ACT_ASK,     /* y does it */
	ACT_CONFIRM, /* a word must be typed */
	ACT_REFUSED, /* nothing can be done: why */
	ACT_WAITING, /* for the job that removes the cause of that */
};

struct act {
	enum act_stage stage;
	struct order order;
	struct verb_call call;      /* of the order, if its verb is set */
	char apart[400];            /* that these are not what the cursor is on,
	                             * a sentence; or "" */
	char save_hint[200];        /* restore: about the file that is typed */
	uint32_t row_host;          /* and where any other one is looked for */
	char *commands;             /* what would run, as text */
	enum admission_verdict shown; /* the order's, in the question */
	bool agreed;                /* ACT_LOOK: if nothing has changed */
	bool insist;                /* something has: it is asked in any case */
	bool yes;                   /* it was said beforehand */
	bool dry;                   /* what would run is all that is wanted */
	bool steps_toggled;         /* against what the box shows at first */
	bool verbose;               /* as exact commands, with their scripts */
	char error[512];            /* what is wrong with what was typed */
	char word[OBS_NAME_MAX + 1]; /* ACT_CONFIRM: that must be typed */
	int top;                    /* first line shown */
	uint32_t to;                /* ACT_HOST: the selected one */
	struct way_out way;         /* ACT_REFUSED: the remedy that is offered */
	struct act *then;           /* the refused one, if this is its remedy */
	uint64_t job;               /* ACT_WAITING: the remedy's */
};

struct frame;
struct planning;
struct ui;

/* Frees what it holds and closes the box. */
void act_close(struct act *x);

/* "Shut down web1", "Shut down 3 VMs". */
void act_title(char *out, size_t size, const struct act *x,
    const struct model *m);

/* Makes the plan anew from the model as it is; whether it can do anything. */
bool act_plan(struct act *x, const struct model *m,
    const struct probes *probes);

/* Forgets it again. */
void act_unplan(struct act *x);

/* The word that has to be typed before it is done; "": y is enough. */
void act_word(char out[ORDER_WORD], const struct act *x, const struct model *m);

/* ACT_TYPE: what the argument may be, a sentence. Empty where nothing is known. */
void act_hint(char *out, size_t size, const struct act *x,
    const struct model *m);

/* ACT_HOST: up and down among the hosts where it can go, what is known of the
 * probes' answers included; false: there is none. */
bool act_host_move(struct act *x, const struct model *m,
    const struct probes *probes, long by);
/* Whether the selected one can; why not. */
bool act_host_can(const struct act *x, const struct model *m,
    const struct probes *probes, char *why, size_t size);
/* Whether any could take it, were it shut down for that. */
bool act_host_can_cold(const struct act *x, const struct model *m,
    const struct probes *probes);
/* As text; returns the line of the selected one. */
struct doc;
int act_host_build(struct doc *d, const struct frame *f);

/* What an oath is about that hosts are dead. */
struct replan;
void act_oath_build(struct doc *d, const struct replan *r,
    const struct model *m);

void act_draw(struct canvas *c, struct rect r, const struct frame *f);
/* How many lines there are, and are seen, of what it shows there. */
int act_height(const struct frame *f, struct rect r, bool ascii, int *seen);

#endif
