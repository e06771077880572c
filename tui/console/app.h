#ifndef TUI_APP_H
#define TUI_APP_H

#include <stdbool.h>
#include <stdint.h>

#include "core/model/backend.h"
#include "core/base/buf.h"
#include "core/model/model.h"
#include "core/model/vmcommand.h"
#include "tui/call/noun.h"
#include "tui/session/editing.h"
#include "tui/term/canvas.h"
#include "tui/term/input.h"
#include "tui/views/keymap.h"
#include "tui/console/reader.h"
#include "tui/widgets/layout.h"
#include "tui/table/rows.h"
#include "tui/views/ui.h"
#include "tui/session/vmcon.h"
#include "tui/session/vmsaves.h"
#include "tui/session/vncview.h"
#include "tui/wall/wall.h"

/* The console without terminal, clock and backends: keys and time in, a canvas
 * and effects out. */

enum { APP_HISTORY_JOBS = 500 };

/* Where to in time. */
enum time_wish {
	WISH_NONE,
	WISH_PAUSE, WISH_NOW,
	WISH_STEP_BACK, WISH_STEP_ON,
	WISH_EVENT_BACK, WISH_EVENT_ON,
	WISH_SLOWER, WISH_FASTER, WISH_SPEED,
	WISH_GOTO, WISH_CANCEL,
};

/* What a key asks the outside for. */
struct effects {
	bool quit;
	bool suspend;
	bool repaint;  /* paint the whole terminal anew */
	bool control;  /* ask a backend: */
	uint32_t host;
	enum backend_control what;
	bool ask;      /* a backend, for a text of that host: */
	enum backend_ask ask_what;
	bool save;     /* what the user changed, for the next time */
	char theme[80]; /* change to the theme of that name; else empty */
	const char *copy; /* to the clipboard; in app->clip; or NULL */
	enum time_wish time; /* show another moment: */
	char when[64]; /* WISH_GOTO */
	int speed;     /* WISH_SPEED, per cent */
	const struct plan *plan; /* to be carried out; the app's, or NULL */
	bool edit;     /* what app.editing says, in an editor */
	bool write;    /* what was made of it there, */
	bool discard;  /* or forget it */
	const struct vmcommand *lend; /* the terminal to that; or NULL */
	bool login;    /* or to a shell on that host */
	const struct verb *report; /* run it, as app.report says; or NULL */
	uint64_t cancel; /* the job of that id; 0: none */
	bool cancel_all;
	uint64_t pause;  /* the job of that id; 0: none */
	bool paused;     /* or to resume it */
	uint64_t go_on;  /* that job waits for no VM any longer; 0: none */
	struct inventory_want inventory; /* read it, if it has parts */
	bool history;    /* ask the journal, for app.past_filter */
	bool probe;      /* ask hosts what ui.act depends on */
	bool supposed;   /* ui.supposed has changed */
	bool solve;      /* work ui.planning out, for app_plan_came */
	bool ask_moves;  /* ask hosts what its moves depend on */
	bool maintain;   /* that host is kept empty, or not any more: */
	bool empty;
	const char *why; /* or NULL; the app's */
};

/* A host whose maintenance is being noted in the journal: the steps follow then. */
struct app_maintaining {
	bool waits;
	struct plan plan;
	char why[200];
};

/* What is meant by a VM's id in whichever model is shown. */
struct app_ident {
	bool set;
	uint32_t cluster;
	struct uuid uuid;
	char name[OBS_NAME_MAX + 1];
	uint32_t host; /* of a mark */
};

struct app {
	const struct model *model;
	const struct noun *const *nouns; /* the program's commands */
	struct alarms *alarms; /* the owner's, who updates them; or NULL */
	const struct alarms *present_alarms; /* while the past is shown; or NULL */
	size_t popups_shown;
	uint64_t alarms_told;  /* the newest one that was announced */
	const struct jobs *jobs; /* or NULL */
	struct vmpast past;      /* before them */
	const struct otherjobs *others; /* guard's and other consoles'; or NULL */
	const struct earlier *earlier; /* jobs and alarms; or NULL */
	const struct probes *probes; /* or NULL */
	const struct prospects *prospects; /* of hosts' deaths; or NULL */
	size_t probing;        /* so many questions are on their way */
	uint32_t looks;        /* at what ui.act takes: the last is for ACT_LOOK */
	const char *no_work;   /* why nothing can be done; NULL: it can */
	struct verb_call past_call;       /* the last one of `history`, */
	struct ledger_filter past_filter; /* and what it asks for */
	struct editing_want editing;
	struct plan acted;     /* fx.plan, until the next key */
	struct vmcommand lent; /* fx.lend */
	char report[LINEEDIT_MAX + 40]; /* the last one's command line */
	bool report_wraps; /* as its entry says */
	struct app_maintaining maintaining;
	const char *title;
	bool demo, read_only, ascii;
	int w, h;
	struct ui ui;
	struct effects fx;
	struct rows rows;
	struct keymap keys;
	char *clip;              /* what was copied last; or NULL */
	struct words history;    /* of the command line */
	size_t history_ran;      /* lines of this run, at its end */
	bool mouse;              /* is wanted */
	char installing[OBS_NAME_MAX + 1]; /* its job has begun; or "" */
	bool awaiting;           /* and no key was pressed since */
	bool clicked;            /* the selection was, and no key since */
	struct mono double_until; /* a click on the key bar is a second one */
	uint64_t generation;     /* of the model when rows were last made or */
	uint64_t shape;          /* summed, and when they were last made */
	bool doubled;            /* a VM may have had rows at several hosts */
	struct mono counted;     /* when the menu of filters was, and of what */
	uint64_t counted_generation;
	struct mono now;
	int64_t wall_ms;
	struct vmcon vmcon;
	struct vncviews vncs;    /* VMs' screens that are open */
	bool vmcon_alone;        /* leaving it is leaving the program */
	const char *operator;    /* who sits here; NULL: nobody is told */
	struct reader reader;
	struct wall wall;        /* while VIEW_WALL is open */
	struct app_ident keep[UI_LAYERS]; /* of the selection and the views */
	struct app_ident *astray; /* marked VMs that this model does not have */
	size_t nastray, astray_cap;
	bool lost;               /* the selected VM is not in this model, and */
	struct row_id instead;   /* this was selected in its place */
};

void app_init(struct app *a, const struct model *m,
    const struct noun *const *nouns);
void app_free(struct app *a);
void app_resize(struct app *a, int w, int h);

/* Time passes, the model may have changed: rows follow it. Before a key only as
 * far as they must, so that it meets what is on the screen. */
void app_ready(struct app *a, struct mono now, int64_t wall_ms);
void app_tick(struct app *a, struct mono now, int64_t wall_ms);

/* Shows another model of the same configuration; the one before must still be
 * valid. */
void app_rebind(struct app *a, const struct model *to, struct alarms *alarms);

/* Handles one key. What it asks the outside for is in a->fx until the next. */
void app_key(struct app *a, uint32_t key);

/* What fx.ask wanted cannot be had. */
void app_ask_refused(struct app *a);

/* The same for the mouse. */
void app_mouse(struct app *a, struct mouse m);

/* Comes to the console of that VM, or says why not. */
void app_vmconsole(struct app *a, uint32_t vm);

/* What has become of VMs' screens; whether there was anything to tell. The model
 * is the one of now. */
bool app_vnc_turn(struct app *a, const struct model *m);

/* And for what was pasted. */
void app_paste(struct app *a, const struct paste *p);

void app_draw(const struct app *a, struct canvas *c);

/* An answer to the operator, for some seconds. */
void app_say(struct app *a, enum style style, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

/* What was made of a definition: told says it, and the operator what becomes of it.
 * can: it can be written. */
void app_edited(struct app *a, uint32_t vm, const struct buf *told, bool can);

/* What the journal answered; and what jobs have to say. */
struct ledger_job;
void app_history_came(struct app *a, const struct ledger_job *v, size_t n,
    const char *error);
/* What fx.solve wanted, taken over; NULL: it could not be had. */
void app_plan_came(struct app *a, const struct reorg *r);
/* What ui.act takes from the cluster, which ACT_LOOK waits for. */
void app_admission_came(struct app *a, const struct admission *found);
/* What fx.maintain wanted has been noted, or error says why not. The steps are in
 * fx.plan then. */
void app_maintained(struct app *a, const char *error);
/* After app.probing has changed; whether anything came of it. Then, and after
 * app_plan_came, fx.solve and fx.ask_moves may be set without a key. */
bool app_plan_follow(struct app *a);
/* Whether the box of an action has gone on for the same reason. */
bool app_action_follow(struct app *a);
void app_job_told(struct app *a, enum note_level level, const char *text);

/* Announces what is new and wrong; whether there was anything. */
bool app_alarm_news(struct app *a);

/* For app_*.c. */
struct frame app_frame(const struct app *a);
/* Offers the screen of a new VM whose installer this job has started. */
void app_offer_installer(struct app *a, const struct job *job);
void app_select(struct app *a, size_t row);
void app_remake(struct app *a); /* rows as the ui now wants them */
void app_settle(struct app *a); /* finds the selection in rows just made */
struct layout app_layout(const struct app *a);
void app_filter_facts(struct app *a); /* marks and alarms, for the filter */
void app_filters_follow(struct app *a); /* counts in the menu of filters */
void app_plan_watch(struct app *a); /* whether it still fits how things are */
void app_vmconsole_resize(struct app *a);
void app_vmconsole_follow(struct app *a); /* whose keys are, now */
void app_marks_follow(struct app *a); /* VMs that are gone lose theirs */
bool app_home_top(const struct app *a); /* no view over home */

#endif
