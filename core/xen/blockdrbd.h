#ifndef CORE_BLOCKDRBD_H
#define CORE_BLOCKDRBD_H

/* The hotplug script of a disk on DRBD. core/commands/blockscript.h installs
 * one where drbd-utils has not. */
#define BLOCK_DRBD "/etc/xen/scripts/block-drbd"

#endif
