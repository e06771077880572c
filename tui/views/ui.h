#ifndef TUI_UI_H
#define TUI_UI_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/mono.h"
#include "core/model/model.h"
#include "tui/session/planning.h"
#include "tui/table/colset.h"
#include "tui/table/filter.h"
#include "tui/table/marks.h"
#include "tui/table/saved.h"
#include "tui/term/style.h"
#include "tui/views/act.h"
#include "tui/views/forecast.h"
#include "tui/views/liststate.h"
#include "tui/views/palette.h"
#include "tui/views/sheet.h"
#include "tui/views/statsview.h"
#include "tui/widgets/lineedit.h"

/* All that the console remembers besides the model, as plain data: what is
 * folded, sorted, filtered, selected and open. Everything is named by ids, so
 * that it keeps its meaning while rows come and go. */

enum row_kind {
	ROW_CLUSTER,
	ROW_HOST,
	ROW_DOM0,
	ROW_VM,
	ROW_DORMANT, /* in front of dormant VMs, which fold by themselves */
	ROW_SERVICE, /* under its VM or host; the id is the service's */
};

struct row_id {
	enum row_kind kind;
	uint32_t id;   /* of the cluster, the host (dom0: its host), the VM;
	                * dormant: index in dormant_folded */
	uint32_t host; /* VM: where this row shows it, or MODEL_NONE */
};

enum view_id {
	VIEW_HOME, VIEW_DETAIL, VIEW_HELP, VIEW_OUTPUT, VIEW_ALARMS,
	VIEW_XENLOG, VIEW_VMCONSOLE, VIEW_JOBS, VIEW_JOB, VIEW_PLAN, VIEW_STATS,
	VIEW_LIST, VIEW_FORM, VIEW_FORECAST, VIEW_WALL,
	VIEW_COUNT
};

struct layer {
	enum view_id view;
	struct row_id about; /* of details */
	enum view_id about_view; /* of help: where it was called */
	int top;             /* first line shown */
	int left;            /* columns to the left of it, of tables */
	bool more;           /* what is behind a key is shown too */
	bool no_graphs;      /* of details: home has them beside it */
	struct liststate list; /* a text has only its search there */
};

enum menu_kind { MENU_NONE, MENU_SORT, MENU_FAULT, MENU_SILENCE, MENU_COLUMNS,
	MENU_FILTERS, MENU_COPY, MENU_LEAVE, MENU_GOALS,
	MENU_PLACES, MENU_CANCEL, MENU_CANCEL_WORD, MENU_ACK_ALL, MENU_ACK_HOLD,
	MENU_ACK_DISKS, MENU_EDITED };

/* Whether a pane of the home screen is wanted; auto: when there is room. */
enum pane_wish { PANE_AUTO, PANE_ON, PANE_OFF };

/* Which moment is shown, when it is not now. */
enum time_mode { TIME_NOW, TIME_PAST, TIME_REPLAY };

struct ui_time {
	enum time_mode mode;   /* NOW: nothing below counts, but seeking */
	struct mono at;
	int64_t wall_ms;
	bool paused, at_end;
	int speed;             /* per cent */
	int seeking;           /* per cent of the way there, or -1 */
	int64_t behind_ms;     /* PAST: how long ago */
	int64_t pos_ms, len_ms; /* REPLAY */
	bool searched;         /* REPLAY: len_ms is known for good */
	bool dated;            /* of another day than today */
	unsigned news;         /* PAST: alarms since, of now */
};

/* What the layout of home depends on. The app keeps it up to date. */
struct home_facts {
	int hosts;
	int rows;      /* of the tree as it is, */
	int open_rows; /* and at least, without folded hosts or a filter */
	int story;     /* lines about an incident or a running plan */
	int incident_h; /* or the least height of the tile that tells it */
	int name_w;    /* the longest name of a host or VM */
	bool tiles;    /* the hosts' meters are above or beside the tree */
	bool side;     /* they are beside it */
	bool side_due; /* see struct layout */
	bool events;   /* their pane is shown */
	bool journal;  /* the model knows what is protected */
	bool roomy;    /* stopped VMs need no group to fold into */
};

enum { UI_LAYERS = 8, UI_FILTER_MAX = QUERY_TEXT_MAX + 1 };

struct ui {
	struct layer layer[UI_LAYERS]; /* [0] is home */
	size_t nlayers;

	struct row_id sel;
	bool sel_set;    /* else the first row */
	size_t sel_row;  /* where it was when rows were last made */
	int top;         /* home's first row shown */

	bool *cluster_folded, *host_folded; /* by id */
	/* Dormant VMs: by host, then of no host by cluster, then of the list. */
	bool *dormant_folded;
	bool grouped;    /* the operator wants those groups on any screen */
	uint32_t pinned; /* stays outside its group when it stops; MODEL_NONE */
	struct home_facts home;
	bool flat;       /* VMs alone instead of the tree */
	size_t sort;     /* column */
	bool invert;     /* against the column's own direction */

	struct colset columns;  /* chosen ones */
	struct colset columns_default;
	int column_page;        /* of those that have no room together */

	enum pane_wish details_pane, events_pane;

	char filter_text[UI_FILTER_MAX];
	struct filter filter;
	size_t clusters;   /* how many the configuration has */
	bool addresses;    /* a VM has had one, so that column is worth its room */
	bool replicas;     /* likewise */
	bool waits;        /* likewise, since a VM on the screen has waited, */
	struct mono waits_until; /* until then */
	struct row_id anchor; /* selected when the filter's typing began */
	char searched[UI_FILTER_MAX]; /* the last filter, for n and N */
	struct saved saved;
	struct marks marks;
	uint32_t kept;   /* selected VM that no longer matches; MODEL_NONE */
	bool filter_typing;
	bool filter_is_old; /* in the line: the next letter replaces it */
	bool searching;  /* that line is the search of the topmost view */
	bool command_typing;
	struct lineedit line;      /* of what is being typed */

	char *output, *output_title; /* what a command told; or NULL */
	bool output_wraps;           /* its lines are sentences */
	int64_t output_wall_ms;      /* when it did */
	uint64_t output_alarm;       /* that it explains; or 0 */

	enum menu_kind menu;
	size_t menu_at;
	char menu_typed[32]; /* of MENU_SORT and MENU_CANCEL_WORD */
	uint32_t menu_host; /* that the menu is about, of faults and goals */
	uint32_t menu_cluster; /* of goals and places */
	uint64_t menu_alarm; /* that is to be silenced; or the newest of
	                      * those to be acknowledged */
	uint64_t menu_job;   /* that is to be cancelled */
	uint32_t menu_vm;    /* whose definition was edited, or place is chosen */
	bool menu_jobs;      /* MENU_LEAVE: jobs are under way, else only VMs'
	                      * screens are open */
	bool menu_writes;    /* and can be written */

	struct act act;  /* an action on its way */
	struct palette palette; /* above the command line */
	char whom[OBS_NAME_MAX + 40]; /* the row that it was opened on */
	char help_search[80]; /* words that the help's lines must have */

	struct supposed supposed; /* for plans and prospects */
	struct planning planning; /* a reorganisation that is looked at */

	int screen_h; /* lists unfold by it */
	struct forecast forecast;
	struct statsview stats;
	struct sheet_list list;
	struct sheet_form form;

	bool leaving;       /* as soon as no job is under way; */
	int64_t leaving_ms; /* wished for then, by the wall clock */

	struct mono asked; /* when a host was asked for its log, last */
	bool ask_refused;  /* the backend would not */

	char msg[256];   /* answer to the last key */
	enum style msg_style;
	struct mono msg_until;
	bool msg_is_news; /* of a job, and no answer */

	char guide[160]; /* the demo's next step, on a line of its own; or "" */

	bool guest_keys; /* a VM's console is open, and keys are the VM's */

	bool reader;     /* words for a screen reader: tui/console/reader.h */

	struct ui_time time;
};

struct alarms;
struct earlier;
struct jobs;
struct otherjobs;
struct probes;
struct prospects;
struct rows;
struct keymap;
struct vmcon;
struct vncviews;

/* All that drawing reads. */
struct frame {
	const struct model *model;
	const struct ui *ui;
	const struct rows *rows;
	const struct keymap *keys;
	const struct noun *const *nouns;
	const struct alarms *alarms; /* or NULL */
	const struct incidents *incidents; /* of now, also in the past; or NULL */
	const struct vmcon *vmcon;
	const struct vncviews *vncs; /* that are open now; or NULL */
	const struct jobs *jobs;     /* or NULL */
	const struct otherjobs *others; /* guard's and other consoles'; or NULL */
	const struct earlier *earlier; /* jobs and alarms; or NULL */
	const struct probes *probes; /* what hosts were asked; or NULL */
	const struct prospects *prospects; /* or NULL */
	struct mono now;
	int64_t wall_ms;
	const char *title; /* or NULL */
	bool demo, read_only;
};

#endif
