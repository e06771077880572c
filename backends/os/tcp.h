#ifndef BACKENDS_TCP_H
#define BACKENDS_TCP_H

/* TCP on this machine: sockets that never block and no child inherits. -1: errno
 * tells why there is none. */

/* Begins to connect to an IP address; once it can be written to, SO_ERROR tells
 * what came of it. */
int tcp_connect(const char *address, int port);

/* Listens on 127.0.0.1 alone; port 0: any that is free. */
int tcp_listen(int port);
int tcp_port(int fd); /* its own */

/* The next who connected; -1 with EAGAIN: nobody. */
int tcp_accept(int fd);

#endif
