/* The few calls that a socket needs before it can be used in the loop. */
#define _GNU_SOURCE /* accept4 */
#include "backends/os/tcp.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdbool.h>
#include <sys/socket.h>
#include <unistd.h>

enum { BACKLOG = 16 };

static int
new_socket(int family)
{
	return socket(family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
}

static int
give_up(int fd)
{
	int error = errno;

	if (fd >= 0)
		close(fd);
	errno = error;
	return -1;
}

/* What is typed goes at once. */
static void
be_quick(int fd)
{
	setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){ 1 }, sizeof(int));
}

int
tcp_connect(const char *address, int port)
{
	struct sockaddr_in6 six = { .sin6_family = AF_INET6,
		.sin6_port = htons((uint16_t)port) };
	struct sockaddr_in four = { .sin_family = AF_INET,
		.sin_port = htons((uint16_t)port) };
	bool is_four = inet_pton(AF_INET, address, &four.sin_addr) == 1;
	int fd, rc;

	if (!is_four && inet_pton(AF_INET6, address, &six.sin6_addr) != 1) {
		errno = EADDRNOTAVAIL;
		return -1;
	}
	fd = new_socket(is_four ? AF_INET : AF_INET6);
	if (fd < 0)
		return -1;
	be_quick(fd);
	rc = is_four ? connect(fd, (struct sockaddr *)&four, sizeof four) :
	    connect(fd, (struct sockaddr *)&six, sizeof six);
	return rc == 0 || errno == EINPROGRESS ? fd : give_up(fd);
}

int
tcp_listen(int port)
{
	struct sockaddr_in in = { .sin_family = AF_INET,
		.sin_port = htons((uint16_t)port) };
	int fd = new_socket(AF_INET);

	in.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	/* What is left of connections that are over is in nobody's way. */
	if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){ 1 },
	    sizeof(int)) != 0 || bind(fd, (struct sockaddr *)&in,
	    sizeof in) != 0 || listen(fd, BACKLOG) != 0)
		return give_up(fd);
	return fd;
}

int
tcp_port(int fd)
{
	struct sockaddr_in in = { 0 };
	socklen_t n = sizeof in;

	return getsockname(fd, (struct sockaddr *)&in, &n) == 0 ?
	    ntohs(in.sin_port) : -1;
}

int
tcp_accept(int fd)
{
	int there = accept4(fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);

	if (there >= 0)
		be_quick(there);
	return there;
}
