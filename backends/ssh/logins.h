#ifndef BACKENDS_LOGINS_H
#define BACKENDS_LOGINS_H

#include "backends/os/transport.h"

/* Opens an SSH transport that logs in again whenever sshd's MaxSessions leaves
 * no session for a command. ops is transport_libssh2 or transport_openssh.
 * With a directory, the first login is that of transport_open_shared. The host
 * must outlive the transport. */
struct transport *logins_open(const struct transport_ops *ops,
    const struct conf_host *host, const char *directory,
    const struct transport_cb *cb, void *arg, struct mono now);

#endif
