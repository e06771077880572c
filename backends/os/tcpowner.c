/* See tcpowner.h. Who asks for a connection by `ssh -L` from elsewhere comes as
 * the user whom sshd let in. */
#include "backends/os/tcpowner.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>


bool
tcpowner_find(const char *line, uint32_t from, uint16_t from_port, uint32_t to,
    uint16_t to_port, uid_t *uid)
{
	unsigned a, a_port, b, b_port, owner;
	unsigned long inode;

	if (sscanf(line, " %*[0-9]: %8X:%4X %8X:%4X %*2X %*8X:%*8X %*2X:%*8X "
	    "%*8X %10u %*d %20lu", &a, &a_port, &b, &b_port, &owner, &inode) !=
	    6 || inode == 0 || a != from || b != to ||
	    a_port != ntohs(from_port) || b_port != ntohs(to_port))
		return false;
	*uid = owner;
	return true;
}

int
tcpowner_of(int fd, uid_t *uid)
{
	struct sockaddr_in here = { 0 }, there = { 0 };
	socklen_t n = sizeof here, m = sizeof there;
	char line[512];
	bool found = false;
	FILE *f;

	if (getsockname(fd, (struct sockaddr *)&here, &n) != 0 ||
	    getpeername(fd, (struct sockaddr *)&there, &m) != 0)
		return 0;
	f = fopen("/proc/net/tcp", "re");
	if (f == NULL)
		return -1;
	while (!found && fgets(line, sizeof line, f) != NULL)
		found = tcpowner_find(line, there.sin_addr.s_addr,
		    there.sin_port, here.sin_addr.s_addr, here.sin_port, uid);
	fclose(f);
	return found;
}

/* By what the login left (proc(5)), which su and sudo do not change. */
static uid_t
login_uid(void)
{
	unsigned uid = (unsigned)-1;
	FILE *f = fopen("/proc/self/loginuid", "re");

	if (f != NULL) {
		if (fscanf(f, "%10u", &uid) != 1)
			uid = (unsigned)-1;
		fclose(f);
	}
	return uid;
}

bool
tcpowner_is_us(uid_t uid)
{
	return uid == getuid() || uid == 0 ||
	    (getuid() == 0 && uid == login_uid() && uid != (uid_t)-1);
}
