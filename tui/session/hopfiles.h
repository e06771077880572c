#ifndef TUI_HOPFILES_H
#define TUI_HOPFILES_H

#include "tui/session/hop.h"

/* The files of a forwarded command: see backends/state_sync/forward_transfer.h.
 * `typed` is a name as the command has it, and `path` is that file on this
 * machine. */

/* --- Where it was typed --- */

struct hopfiles;

enum hopfiles_content {
	HOPFILES_TEXT,
	HOPFILES_IMAGE, /* with the files that it names */
	HOPFILES_NAME,  /* an empty file in its place */
};

enum hopfiles_result { HOPFILES_NEW, HOPFILES_REPLACE, HOPFILES_TREE };

/* words: the command that runs hopfiles_serve. NULL and why, which is ERR_USAGE
 * if the host's xendeck is too old. Progress goes to standard error. */
struct hopfiles *
hopfiles_open(const struct hop *h, const char *const *words, struct err *err);
/* Both take NULL, whose folder is "". */
void hopfiles_close(struct hopfiles *f, bool is_connected);
const char *hopfiles_folder(const struct hopfiles *f);

/* 1 if that path means an equal image on the host, with the files that it
 * names; else 0, or -1. */
int hopfiles_compare(struct hopfiles *f, const char *path, struct err *err);
int hopfiles_send(struct hopfiles *f, const char *typed, const char *path,
    enum hopfiles_content content, struct err *err);
/* A command has at most one result, which is expected after all inputs. */
int hopfiles_expect(struct hopfiles *f, const char *typed, struct err *err);
/* It arrives whole or not at all. 1: the command has not written it. */
int hopfiles_fetch(struct hopfiles *f, const char *path,
    enum hopfiles_result kind, struct err *err);

/* --- Where it runs --- */

/* The environment variable with the folder. An older caller does not set it. */
#define HOPFILES_FOLDER "XENDECK_FILES"

int hopfiles_serve(struct err *err);
/* Notes that the user of this process and its children sits elsewhere. */
int hopfiles_arrive(const char *host, struct err *err);
/* This host's name after that; else NULL. */
const char *hopfiles_host(void);
/* Ends that, once all names mean files on this host. */
void hopfiles_settle(void);
/* The path that stands for the user's file or directory, to be freed; or NULL.
 */
char *hopfiles_path(const char *typed, bool is_directory);

#endif
