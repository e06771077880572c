#ifndef BACKENDS_TCPOWNER_H
#define BACKENDS_TCPOWNER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

/* Whose program is at the other end of a connection within this machine: a port
 * of the loopback is open to everybody who is logged in here. */

/* Of an accepted IPv4 connection: 1, or 0: nobody's any more; -1: this machine
 * does not tell. */
int tcpowner_of(int fd, uid_t *uid);

/* Whether it is this user, root, or who became root to run this program. */
bool tcpowner_is_us(uid_t uid);

/* The user in the line of /proc/net/tcp (proc(5)) that has these two ends, if a
 * program still holds it: else it is shown as root's, whoever's it was. Addresses
 * and ports in network order. */
bool tcpowner_find(const char *line, uint32_t from, uint16_t from_port,
    uint32_t to, uint16_t to_port, uid_t *uid);

#endif
