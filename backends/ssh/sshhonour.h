#ifndef BACKENDS_SSHHONOUR_H
#define BACKENDS_SSHHONOUR_H

/* What libssh2 offers. CTR and plain HMAC is the best that 1.10 has: no CBC, no
 * SHA-1. Diffie-Hellman's groups take it long enough to be felt at the
 * keyboard. */
#define SSHHONOUR_KEX                                                          \
	"curve25519-sha256,curve25519-sha256@libssh.org,"                      \
	"ecdh-sha2-nistp256,ecdh-sha2-nistp384,ecdh-sha2-nistp521"
#define SSHHONOUR_CIPHERS "aes256-ctr,aes128-ctr"
#define SSHHONOUR_MACS    "hmac-sha2-256,hmac-sha2-512"

enum sshhonour {
	SSHHONOUR_FULLY,
	SSHHONOUR_SKIPS, /* where it is forced, it does without */
	SSHHONOUR_NOT,
};

/* How the libssh2 transport treats a line of `ssh -G`. */
enum sshhonour sshhonour_setting(const char *name, const char *value);

#endif
