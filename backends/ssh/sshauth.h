#ifndef BACKENDS_SSHAUTH_H
#define BACKENDS_SSHAUTH_H

#include <libssh2.h>
#include <stdbool.h>

#include "backends/ssh/resolve.h"
#include "backends/ssh/sshlink.h"
#include "backends/os/transport.h"
#include "core/base/err.h"

/* Proves to the host who we are, with keys only: the configured file first,
 * then in ssh's order. */
struct sshauth;

/* All arguments are borrowed for its life. Never NULL. */
struct sshauth *sshauth_new(const struct sshlink *link,
    const struct resolved *r, const char *host, struct mono now);
void sshauth_free(struct sshauth *a);

/* Nothing the host says is of interest until ssh-agent has signed. */
bool sshauth_waits(const struct sshauth *a);
void sshauth_prepoll(struct sshauth *a, struct pollset *ps,
    struct mono *deadline);
void sshauth_postpoll(struct sshauth *a, const struct pollset *ps,
    struct mono now);
/* It needs no connection. 1: sshauth_step may follow; 0: ssh-agent has not
 * answered; -1: the keys call for ssh. */
int sshauth_check_keys(struct sshauth *a, struct err *err);
/* 1 accepted, 0 not yet, -1: *fault and why. */
int sshauth_step(struct sshauth *a, LIBSSH2_SESSION *session, struct mono now,
    enum link_fault *fault, struct err *err);

#endif
