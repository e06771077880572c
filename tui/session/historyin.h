#ifndef XENDECK_HISTORYIN_H
#define XENDECK_HISTORYIN_H

#include "core/alarms/alarm.h"
#include "tui/session/wiring.h"

/* Reads the history: check results, pop-ups, and what other machines share. */

struct historyin {
	struct model *model;
	struct alarms *alarms;
	bool acks_only; /* for guard, which wrote the rest itself */
	struct wiring *wiring;
	struct backend *local, *remote; /* or NULL */
	char *file;
};

/* Follows it from now on. Set the first four members and zero the rest. */
void historyin_open(struct historyin *s);
void historyin_close(struct historyin *s);

/* The SQLite file, to be freed; NULL if there is no place for it. */
char *historyin_file(const struct conf *conf);
/* The same of the database for reports: PostgreSQL, if it is configured. */
char *historyin_place(const struct conf *conf);
/* Passes on the latest spans of one database, and blocks meanwhile. */
int historyin_read_from(const char *place, const struct span_sink *to,
    struct err *err);
/* Passes on all alarms and slow times of the SQLite file, by kind, subject,
 * name and time. */
int historyin_read_alarms(const struct conf *conf, const struct span_sink *to,
    struct err *err);
/* Fills the model once, for a command. Errors become the services' trouble. */
void historyin_read(struct model *m);

#endif
