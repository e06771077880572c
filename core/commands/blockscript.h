#ifndef CORE_BLOCKSCRIPT_H
#define CORE_BLOCKSCRIPT_H

/* Returns shell code that defines install_block_drbd of blockscript.sh. The
 * caller frees it. */
char *blockscript_installer(void);

#endif
