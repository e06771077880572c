#ifndef TUI_APP_CMD_H
#define TUI_APP_CMD_H

#include "tui/console/app.h"
#include "tui/views/copy.h"

/* Shared by the files that make up what keys do; for nobody else. */

struct layer *app_layer(struct app *a); /* the topmost */
/* The selected row; NULL when there is none. */
const struct row *app_selected(const struct app *a);
void app_sort_by(struct app *a, size_t column);
/* Into the line that is being typed: a character, and the other CMD_EDIT_*. */
void app_type(struct app *a, uint32_t key);
void app_edit(struct app *a, enum command cmd);
void app_found_choose(struct app *a, size_t i); /* of what Tab found */
void app_filter_set(struct app *a, const char *text);
void app_filter_choose(struct app *a, size_t at); /* of the menu */
void app_filter_named(struct app *a, const char *text); /* or a query */
void app_filter_save(struct app *a, const char *name);
void app_filter_clear(struct app *a); /* and ends its typing */
/* Opens the command line with that text. */
void app_command_line(struct app *a, const char *text);
void app_line_close(struct app *a); /* whatever is being typed in it */

/* Opens a view over the present one, or has that show another thing. */
void app_push(struct app *a, enum view_id view, struct row_id about);
void app_home(struct app *a); /* closes all of them, and menus */
/* Selects the row on the home screen and sees to it that it has one. */
void app_reveal(struct app *a, struct row_id id);
enum { APP_OUTPUT_MAX = 1 << 22 }; /* bytes */
void app_output(struct app *a, const char *title, const struct buf *text,
    bool wraps);

/* Does what the binding does; on the home screen if it is for that alone. */
void app_act(struct app *a, const struct binding *b);
/* The host that the row is or is on, or MODEL_NONE. */
uint32_t app_host_of(const struct app *a, struct row_id id);
void app_xenlog(struct app *a, uint32_t host); /* MODEL_NONE: says so */

/* To the clipboard, from the selected row. */
void app_copy(struct app *a, enum copy_what what);

/* What the menu before leaving offers. */
void app_leave_choose(struct app *a, size_t i);
/* Takes a reorganisation over, and shows its plan. False: why not is said. */
bool app_plan_open(struct app *a, struct planning *read);
/* The same for a host's maintenance, or the end of that. */
void app_maintain(struct app *a, struct planning *p);
/* It was agreed to: notes the plan's mark, then hands its steps over. Takes the
 * plan over. */
void app_maintain_agreed(struct app *a, struct plan *p);
/* On the `:` line the host may be the selected one, and a reason may follow. */
void app_maintenance_supply(struct app *a, struct verb_call *call);
void app_maintenance_show(struct app *a, uint32_t host);
void app_maintenance_toggle(struct app *a, uint32_t host);
/* The host that the selected row or the view is about; or MODEL_NONE. */
uint32_t app_host_meant(struct app *a);
/* That the selected row or the view is about; else the first. */
uint32_t app_cluster(struct app *a);
/* Supposes one thing more, as core/planner/suppose.h reads it; "" ends all of it. */
void app_suppose(struct app *a, const char *what);
void app_plan_move(struct app *a, long rows);
void app_plan_click(struct app *a, int line);
/* Whether the key is for a question that has not come yet, and so for nobody. */
bool app_plan_holds_key(struct app *a, uint32_t key);
void app_goal_choose(struct app *a, size_t i); /* of its menus */
void app_place_choose(struct app *a, size_t i);
void app_silence(struct app *a, size_t choice);
/* Selects the row, whatever is folded or filtered; false: there is none. */
bool app_show_row(struct app *a, struct row_id id);

/* Whether it is the guest's, and went there; b is what it is bound to. */
bool app_vmconsole_key(struct app *a, const struct binding *b, uint32_t key);
bool app_vmconsole_mouse(struct app *a, struct mouse m);
bool app_vmconsole_paste(struct app *a, const struct paste *p);
void app_edited_choose(struct app *a, size_t i); /* of its menu */
void app_cancel_choose(struct app *a, size_t i); /* likewise */
/* Whether the key is part of the word that cancels a failover. */
bool app_cancel_word_key(struct app *a, uint32_t key);
void app_job_cancel(struct app *a, const char *args);

/* The VM that is selected, or that the view is about; MODEL_NONE. */
uint32_t app_vm_meant(struct app *a);
/* "COMMAND [VM]", of the configuration's; and one of them for the VM at
 * hand. */
void app_lend(struct app *a, const char *args);
void app_lend_choose(struct app *a, size_t i);
/* That VM if its console or screen (what) can be had now; else says why not, and
 * NULL. are_any: whether anybody could have one here. */
const struct vm *app_vm_at_hand(struct app *a, uint32_t id, const char *what,
    bool are_any);
/* Opens that VM's screen, or closes it. */
void app_vnc(struct app *a, uint32_t vm);

void app_run(struct app *a, enum command cmd);
/* Up or down, in whatever is in front. */
void app_move(struct app *a, long by);
/* Time: what was typed; a seek that is under way. */
void app_goto(struct app *a, const char *text);
void app_speed(struct app *a, const char *text);
bool app_seek_cancel(struct app *a); /* false: none is */

void cmd_accept(struct app *a);
void cmd_act_choose(struct app *a);
void cmd_act_dry(struct app *a);
void cmd_act_carry(struct app *a);
void cmd_act_cold(struct app *a);
void cmd_act_swear(struct app *a);
void cmd_act_yes(struct app *a);
void cmd_def(struct app *a);
void cmd_edit_def(struct app *a);
void app_edit_def(struct app *a, const char *args);
void app_history(struct app *a, const char *args);
size_t app_history_complete(const struct app *a, const char *args, size_t n,
    struct words *out);
void cmd_history(struct app *a);
void cmd_jobs(struct app *a);
void cmd_plan(struct app *a);
void cmd_failover(struct app *a);
void cmd_plan_anew(struct app *a);
void cmd_plan_disks(struct app *a);
void cmd_suppose(struct app *a);
void cmd_plan_earlier(struct app *a);
void cmd_plan_elsewhere(struct app *a);
void cmd_plan_later(struct app *a);
void cmd_plan_leave_out(struct app *a);
void cmd_plan_without(struct app *a);
void cmd_plan_run(struct app *a);
void cmd_job_cancel(struct app *a);
void cmd_job_go_on(struct app *a);
void cmd_job_pause(struct app *a);
void cmd_job_open(struct app *a);
void cmd_vm_actions(struct app *a);
void cmd_vm_kill(struct app *a);
void cmd_vm_migrate(struct app *a);
void cmd_vm_pause(struct app *a);
void cmd_vm_reboot(struct app *a);
void cmd_vm_shutdown(struct app *a);
void cmd_vm_start(struct app *a);
void cmd_back(struct app *a);
void cmd_close(struct app *a);
void cmd_command(struct app *a);
void cmd_column_left(struct app *a);
void cmd_column_narrower(struct app *a);
void cmd_column_right(struct app *a);
void cmd_column_toggle(struct app *a);
void cmd_column_wider(struct app *a);
void cmd_columns(struct app *a);
void cmd_columns_reset(struct app *a);
void cmd_copy(struct app *a);
void cmd_copy_menu(struct app *a);
void cmd_details_pane(struct app *a);
void cmd_dormant(struct app *a);
void cmd_alarm_open(struct app *a);
void cmd_alarm_ack(struct app *a);
void cmd_alarm_ack_all(struct app *a);
void app_ack_all_choose(struct app *a, size_t choice);
void app_ack_hold_choose(struct app *a, size_t choice);
/* Whether an alarm's details are shown, and have used the key. */
bool app_alarm_details_key(struct app *a, uint32_t key);
void app_host_shell(struct app *a, uint32_t host);
void cmd_alarm_go(struct app *a);
void cmd_alarm_silence(struct app *a);
void cmd_down(struct app *a);
void cmd_events_pane(struct app *a);
void cmd_event_back(struct app *a);
void cmd_event_on(struct app *a);
void cmd_faster(struct app *a);
void cmd_filter(struct app *a);
void cmd_filters(struct app *a);
void cmd_first(struct app *a);
void cmd_fold(struct app *a);
void cmd_fold_all(struct app *a);
void cmd_goto(struct app *a);
void cmd_hit_next(struct app *a);
void cmd_hit_prev(struct app *a);
void cmd_invert(struct app *a);
void cmd_last(struct app *a);
void cmd_left(struct app *a);
void cmd_mark(struct app *a);
void cmd_mark_invert(struct app *a);
void cmd_more_columns(struct app *a);
void cmd_now(struct app *a);
void cmd_page_down(struct app *a);
void cmd_page_up(struct app *a);
void cmd_pause(struct app *a);
void cmd_quit(struct app *a);
void cmd_right(struct app *a);
void cmd_side_left(struct app *a);
void cmd_side_right(struct app *a);
void cmd_slower(struct app *a);
void cmd_sort_menu(struct app *a);
void cmd_sort_next(struct app *a);
void cmd_sort_prev(struct app *a);
void cmd_step_back(struct app *a);
void cmd_step_on(struct app *a);
void cmd_tree(struct app *a);
void cmd_trouble_next(struct app *a);
void cmd_trouble_prev(struct app *a);
void cmd_vmconsole(struct app *a);
void cmd_vnc(struct app *a);
void cmd_vmconsole_back(struct app *a);
void cmd_vmconsole_leave(struct app *a);
void cmd_vmconsole_log(struct app *a);
void cmd_vmconsole_on(struct app *a);
void cmd_vmconsole_retry(struct app *a);
void cmd_vmconsole_size(struct app *a);
void cmd_unfold(struct app *a);
void cmd_unfold_all(struct app *a);
void cmd_unmark_all(struct app *a);
void cmd_up(struct app *a);

#endif
