#ifndef BACKENDS_RESERVE_H
#define BACKENDS_RESERVE_H

#include <stdbool.h>

/* Space that is kept in FOLDER/.xendeck-reserve, and freed bit by bit when that
 * file system is full. Only root may be able to write to the folder. */

enum reserve_state {
	RESERVE_WHOLE,
	RESERVE_PARTIAL, /* there is too little space for all of it */
	RESERVE_IN_USE,  /* the disk is full, but root can still write */
	RESERVE_SPENT,   /* but for the half that waits for an emergency */
};

/* Frees or takes back what is due. Call it at least every second. */
enum reserve_state reserve_adjust(const char *folder, bool emergency);

/* Whether root can write next to nothing there. */
bool reserve_is_needed(const char *folder);

/* Whether its file system takes no writes, however much space it has. */
bool reserve_is_read_only(const char *folder);

#endif
