#ifndef XENDECK_SPANPIPE_H
#define XENDECK_SPANPIPE_H

#include "core/base/span.h"
#include "core/config/conf.h"
#include "core/model/backend.h"

/* A child process that does the blocking work on a history database and
 * exchanges spans with the poll loop. It is restarted if it dies. */

struct spanpipe_job {
	void (*run)(const struct spanpipe_job *job, int fd); /* in the child */
	const struct conf *conf;
	const char *place; /* of the database; borrowed */
	int linger_ms;     /* time to finish its work at the end */
};

struct backend *
spanpipe_new(const struct spanpipe_job *job, const struct span_sink *sink);
void spanpipe_put(struct backend *b, const struct span *s);
/* The child's current error, or NULL. */
const char *spanpipe_trouble(const struct backend *b);

/* For the child: reports an error, or with "" its end. */
void spanpipe_report(int fd, const char *trouble);
/* For a child that reads no spans: waits. False: the parent is closing. */
bool spanpipe_rest(int fd, int ms);

/* The job that follows a database, read-only. */
void spanpipe_follow(const struct spanpipe_job *job, int fd);

#endif
