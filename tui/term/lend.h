#ifndef TUI_LEND_H
#define TUI_LEND_H

/* Runs that program, found by PATH, and hands the terminal to it; turn is
 * called again and again meanwhile and must come back within a moment. Returns
 * its status as waitpid(2) has it; -1: there is no process for it. */
int lend_terminal(const char *const argv[], void (*turn)(void *arg),
    void *arg);

#endif
