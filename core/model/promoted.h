#ifndef CORE_PROMOTED_H
#define CORE_PROMOTED_H

/* Begins the text of a NOTICE_PROMOTED for disks that a move has brought, with
 * every write. The name of their old host follows. */
#define PROMOTED_BY_MOVE "moved:"

#endif
