#ifndef BACKENDS_HASHELF_LINK_H
#define BACKENDS_HASHELF_LINK_H

#include "backends/hasync/image_folder.h"
#include "backends/hasync/file_stream.h"

/* Requests to a shelf of another host, where `xendeck ha-node images` answers.
 * They block. After ERR_REFUSED the stream is still good; after any other
 * error it is not. */

/* Chooses the shelf for the other requests. The path "" means the templates
 * beside that host's journal. */
int hashelf_link_list(struct hashelf_list *out, struct hastream *s,
    const struct hashelf *theirs, struct err *err);
/* Each takes an image or a tombstone. */
int hashelf_link_put(struct hastream *s, const struct hashelf *own,
    const struct hashelf_item *x, struct err *err);
int hashelf_link_get(struct hastream *s, const struct hashelf *own,
    const struct hashelf_item *x, struct err *err);

/* The other end, on standard input and output. */
int hashelf_link_serve(const char *templates, struct err *err);

#endif
