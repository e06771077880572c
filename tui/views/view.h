#ifndef TUI_VIEW_H
#define TUI_VIEW_H

#include "core/planner/advice.h"
#include "tui/term/canvas.h"
#include "tui/widgets/doc.h"
#include "tui/views/keymap.h"
#include "tui/widgets/layout.h"
#include "tui/views/ui.h"

/* One entry per view. Home draws itself; the others hand out rows or text that
 * the generic code shows, searches and scrolls. All are pure functions of the
 * frame. */
struct view {
	const char *name;
	enum context ctx;
	void (*draw)(struct canvas *c, const struct layout *l,
	    const struct frame *f);
	void (*build)(struct doc *d, const struct frame *f,
	    const struct layer *l);
	void (*title)(char *out, size_t size, const struct frame *f,
	    const struct layer *l);
	bool long_text; /* build goes by doc_init_part's rule */
	/* Of a list: see listview.h. Each row has an id. */
	void (*rows)(struct listing *out, const struct frame *f);
	void (*explain)(struct doc *d, const struct frame *f, uint64_t id);
	/* Whether the cursor on this first row moves to a newer one; or NULL. */
	bool (*follows_newest)(uint64_t id);
};

extern const struct view *const views[VIEW_COUNT];

extern const struct view view_home;
extern const struct view view_detail;
extern const struct view view_help;
extern const struct view view_output;
extern const struct view view_alarms;
extern const struct view view_xenlog;
extern const struct view view_vmconsole;
extern const struct view view_jobs;
extern const struct view view_job;
extern const struct view view_plan;
extern const struct view view_stats;
extern const struct view view_list, view_form, view_forecast;

/* Where keys go now. */
enum context ui_context(const struct ui *ui);

/* Lines of a view that is text, in so many columns. */
int view_height(const struct frame *f, const struct layer *l, int width,
    bool ascii);

/* The topmost view. */
void view_draw(struct canvas *c, const struct layout *l,
    const struct frame *f);

/* The whole screen: header, view, status line, key bar, menu. */
void screen_draw(struct canvas *c, const struct frame *f);

/* A VM's console has all of it. */
void vmconsole_draw(struct canvas *c, const struct frame *f);

/* Parts of it. */
void header_draw(struct canvas *c, struct rect r, const struct frame *f);
/* The command line in the place of the status line, and what Tab offers over
 * the view above it. */
void cmdline_draw(struct canvas *c, struct rect r, const struct frame *f);
/* The box that Tab's candidates are in; its height is 0 without any. */
struct rect cmdline_found_box(const struct ui *ui, struct rect r,
    size_t *first);
void cmdline_draw_found(struct canvas *c, struct rect r,
    const struct frame *f);
void status_draw(struct canvas *c, struct rect r, const struct frame *f);
void keybar_draw(struct canvas *c, struct rect r, const struct frame *f);
/* The key that is shown in that cell, or KEYC_NONE. */
uint32_t keybar_at(struct rect r, const struct frame *f, int x, int y);

/* The lines that home needs for an incident or a running plan; or 0. */
int home_story_height(const struct frame *f, int w, int h);
void home_story_draw(struct canvas *c, struct rect r, const struct frame *f);

/* The panes of the home screen that have room. */
void panes_draw(struct canvas *c, const struct layout *l,
    const struct frame *f);

enum style log_level_style(enum note_level level);
/* Two columns, such as "!!". */
const char *log_level_mark(enum note_level level);
/* An entry of the log on one line. */
void log_draw_line(struct canvas *c, struct rect r, const struct frame *f,
    const struct log_entry *e);

/* What must be seen on any screen: alarms, conflicts and crashes, the worst
 * first.
 * Returns how many. */
enum { HEADER_TROUBLES = 7 };
struct header_trouble {
	char text[40];
	enum style style;
};
size_t header_troubles(struct header_trouble t[HEADER_TROUBLES],
    const struct frame *f);

/* How wide what a command told is; 0 of sentences, which are wrapped. */
int output_columns(const struct ui *ui);

/* Details, split in two files. */
void detail_cluster(struct doc *d, const struct frame *f, uint32_t cluster);
void detail_service(struct doc *d, const struct frame *f, uint32_t id);
void detail_dormant(struct doc *d, const struct frame *f,
    struct row_id group);
void detail_jobs(struct doc *d, const struct frame *f, const struct vm *vm);
void detail_devices(struct doc *d, const struct obs_dom *o);
void detail_topology(struct doc *d, const struct obs_host *o);

/* What is wrong with a row, and what to do: one sentence. False when nothing
 * is. */
bool trouble_sentence(const struct frame *f, struct row_id id, char *out,
    size_t size);

/* tui/views/advise.c: what is suggested for a host, if anything, and not under way yet;
 * as a sentence with the key that leads there; and the first such of all hosts. */
bool advise(struct advice *a, const struct model *m,
    const struct alarms *alarms, const struct jobs *jobs, uint32_t host);
bool advise_sentence(const struct frame *f, uint32_t host, char *out,
    size_t size);
bool advise_any(const struct frame *f, char *out, size_t size);
/* What the Failover key would plan: a failover, else a failback. */
bool advise_offer(struct advice *a, const struct model *m,
    const struct jobs *jobs);
/* Without such a plan, the host that it would power on; or NULL. */
const struct host *advise_power_on(const struct model *m);
/* Its sentence, where that host's own connection error would hide it. */
bool advise_offer_sentence(const struct frame *f, const struct log_entry *fresh,
    char *out, size_t size);

#endif
