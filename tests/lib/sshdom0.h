#ifndef TESTS_LIB_SSHDOM0_H
#define TESTS_LIB_SSHDOM0_H

#include "core/model/backend.h"
#include "tests/lib/sshcase.h"

/* This machine as a dom0 behind a real connection, for the whole console's ends
 * of it: false tools are first in PATH, here and for who logs in. */

/* A VM's, for the tools to tell. */
#define SSHDOM0_UUID "11111111-2222-3333-4444-555555555555"

struct sshdom0 {
	struct sshcase keys;
	struct sshd server;
	char *dir; /* of the tools, and what they keep */
};

/* With an agent that tells of no VM. */
void sshdom0_make(struct sshdom0 *d);
void sshdom0_remove(struct sshdom0 *d);
/* Another server of the same machine, with more lines in its configuration. */
void sshdom0_server(const struct sshdom0 *d, struct sshd *s, const char *name,
    const char *config);

/* DIR/NAME; what is in bin/ can be run. */
void sshdom0_write(const struct sshdom0 *d, const char *name, const char *fmt,
    ...) __attribute__((format(printf, 3, 4)));

/* A configuration of that host alone, alpha, by that transport and server. */
void sshdom0_conf(struct conf *conf, const struct sshdom0 *d,
    const struct sshd *server, enum transport_kind kind);
/* Connected to all of its hosts. Events may be NULL. */
struct backend *sshdom0_connect(const struct conf *conf,
    const struct event_sink *events);
bool sshdom0_is_up(struct backend *b, uint32_t host);
/* Waits so long for something to do, and does it. */
void sshdom0_turn(struct backend *b, int ms);

#endif
