#ifndef CORE_SSHOPTS_H
#define CORE_SSHOPTS_H

/* The options of every ssh that xendeck runs, as parts of a command line. Of
 * two values for an option, ssh takes the first. */

#define SSHOPTS_BATCH      " -o BatchMode=yes"
#define SSHOPTS_CONNECT(s) " -o ConnectTimeout=" #s
#define SSHOPTS_ALIVE(s, count)                                                \
	" -o ServerAliveInterval=" #s " -o ServerAliveCountMax=" #count

/* How long the other end may be silent: for work, for an observer, between two
 * hosts, and while a host is fenced. */
#define SSHOPTS_PATIENT   SSHOPTS_BATCH SSHOPTS_CONNECT(30) SSHOPTS_ALIVE(10, 6)
#define SSHOPTS_WATCH     SSHOPTS_BATCH SSHOPTS_CONNECT(10) SSHOPTS_ALIVE(3, 3)
#define SSHOPTS_MIGRATE   SSHOPTS_BATCH SSHOPTS_ALIVE(5, 6)
#define SSHOPTS_PEER      SSHOPTS_MIGRATE SSHOPTS_CONNECT(30)
#define SSHOPTS_PEER_TEST SSHOPTS_BATCH SSHOPTS_CONNECT(45) SSHOPTS_UNSHARED
#define SSHOPTS_BRISK     SSHOPTS_ALIVE(1, 7)
#define SSHOPTS_URGENT    SSHOPTS_BRISK SSHOPTS_CONNECT(8)

/* Only the command, whatever ssh_config says, and no banner. */
#define SSHOPTS_COMMAND_ONLY                                                   \
	" -o ClearAllForwardings=yes"                                          \
	" -o ForwardAgent=no -o ForwardX11=no -o RequestTTY=no"                \
	" -o RemoteCommand=none -o LogLevel=ERROR"
#define SSHOPTS_PLAIN     " -o StrictHostKeyChecking=yes" SSHOPTS_COMMAND_ONLY
#define SSHOPTS_KEEP_KEYS " -o UpdateHostKeys=no"

/* OpenSSH's default ciphers, with AES-GCM first. "^" would need OpenSSH 8.1. */
#define SSHOPTS_AES                                                            \
	" -o Ciphers=aes128-gcm@openssh.com,aes256-gcm@openssh.com,"           \
	"chacha20-poly1305@openssh.com,aes128-ctr,aes192-ctr,aes256-ctr"

#define SSHOPTS_UNSHARED " -o ControlPath=none"
/* It becomes the master of a login that outlives it, unless there is one. */
#define SSHOPTS_SHARED                                                         \
	" -o ControlMaster=auto -o ControlPersist=150" SSHOPTS_ALIVE(10, 6)
/* It uses that login if there is one, and else makes its own. */
#define SSHOPTS_JOIN " -o ControlMaster=no"
/* A shared login between two hosts, from one round to the next at 5 minutes.
 * The rest of the socket's name follows. */
#define SSHOPTS_ROUNDS                                                         \
	" -o ControlMaster=auto -o ControlPersist=400"                         \
	" -o ControlPath=/run/xendeck-peer."
/* The transport's master, and its clients, which have no other way. */
#define SSHOPTS_MASTER                                                         \
	SSHOPTS_WATCH SSHOPTS_PLAIN SSHOPTS_KEEP_KEYS                          \
	    " -o ConnectionAttempts=1 -o ControlPersist=no"                    \
	    " -o PermitLocalCommand=no -o EscapeChar=none"
#define SSHOPTS_CLIENT                                                         \
	" -o ControlMaster=no -o ProxyCommand=false -o LogLevel=ERROR"         \
	" -o EscapeChar=none" SSHOPTS_BATCH

/* It stores the host's key, and does not log in. */
#define SSHOPTS_FETCH_KEY                                                      \
	SSHOPTS_BATCH SSHOPTS_UNSHARED SSHOPTS_KEEP_KEYS                       \
	    " -o StrictHostKeyChecking=accept-new -o HashKnownHosts=no"        \
	    " -o GlobalKnownHostsFile=/dev/null"                               \
	    " -o PreferredAuthentications=none" SSHOPTS_CONNECT(10)

#endif
