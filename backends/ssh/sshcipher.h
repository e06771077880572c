#ifndef BACKENDS_SSHCIPHER_H
#define BACKENDS_SSHCIPHER_H

/* Returns SSHOPTS_AES if this machine's CPU has AES instructions, and the user
 * has chosen no cipher; else "". config: the file of ssh -F, or NULL. */
const char *sshcipher_options(const char *config);

#endif
