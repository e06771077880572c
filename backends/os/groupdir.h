#ifndef BACKENDS_GROUPDIR_H
#define BACKENDS_GROUPDIR_H

#include <stdbool.h>

/* A directory is shared if it is setgid and its group may write to it, as with
 * mode 2770. What xendeck puts there belongs to that group too; anywhere else
 * it is private. */

bool groupdir_is_shared(const char *directory);

/* mkdir(2), with mode 2770 in a shared directory and 0700 in any other. */
int groupdir_make(const char *path);
/* mkdir(2) anywhere, for the group of the shared directory `like`. */
int groupdir_make_like(const char *path, const char *like);
/* Gives the file to the group of the directory that `path` is in, if that is
 * shared. */
void groupdir_share_file(int fd, const char *path);

/* If the directory is shared, gives its group the entry `name`, or with NULL
 * every entry that does not begin with a dot. It shares and enters
 * subdirectories for `depth` levels, but skips those that are shared already.
 * It follows no link, and leaves what this user may not change. */
void groupdir_share(const char *directory, const char *name, int depth);

/* The only hidden name that groupdir_share does not skip. */
#define GROUPDIR_OWN ".xendeck"

#endif
