#ifndef BACKENDS_HASYNC_IMAGE_LINK_H
#define BACKENDS_HASYNC_IMAGE_LINK_H

#include "backends/hasync/file_stream.h"
#include "backends/hasync/image_folder.h"

/* Requests to a shelf of another host, where `xendeck ha-node images` answers.
 * They block. After ERR_REFUSED the stream is still good; after any other
 * error it is not. */

/* Chooses the shelf for the other requests. The path "" means the templates
 * beside that host's journal. */
int image_link_list(struct image_folder_list *out, struct file_stream *s,
    const struct image_folder *theirs, struct err *err);
/* Each takes an image or a tombstone. */
int image_link_put(struct file_stream *s, const struct image_folder *own,
    const struct image_folder_item *x, struct err *err);
int image_link_get(struct file_stream *s, const struct image_folder *own,
    const struct image_folder_item *x, struct err *err);

/* The other end, on standard input and output. */
int image_link_serve(const char *templates, struct err *err);

#endif
