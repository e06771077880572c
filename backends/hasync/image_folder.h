#ifndef BACKENDS_HASHELF_H
#define BACKENDS_HASHELF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/err.h"

/* A shelf is one machine's directory of templates, or of ISOs. Its images never
 * change. A deletion leaves a tombstone, the empty file ".deleted/LABEL", so
 * that a host which has missed it does not bring the image back. */

enum hashelf_kind { HASHELF_TEMPLATES, HASHELF_ISOS, HASHELF_KINDS };

enum { HASHELF_NAME = 128, HASHELF_LABEL = 200, HASHELF_ITEMS_MAX = 100000 };

struct hashelf {
	enum hashelf_kind kind;
	const char *path;
};

/* An image or a tombstone. Its label is "NAME ID TIME". */
struct hashelf_item {
	char name[HASHELF_NAME];
	int64_t id;     /* unique for a template; an ISO's size */
	int64_t time_s; /* of the ISO's file, or of the deletion */
	int64_t bytes;  /* that an image takes; 0 while an ISO may still grow */
	bool deleted;
};

struct hashelf_list {
	struct hashelf_item *v; /* for x_free */
	size_t n, cap;
};

/* Returns out. */
const char *
hashelf_label(char out[HASHELF_LABEL], const struct hashelf_item *x);
/* False if it is no label. The name is then safe in a path. */
bool hashelf_read_label(struct hashelf_item *x, const char *label);

/* Appends. A directory that is missing has nothing. */
int hashelf_list(struct hashelf_list *out, const struct hashelf *s,
    struct err *err);
/* False if the shelf has no such image. */
bool hashelf_find(struct hashelf_item *out, const struct hashelf *s,
    const char *name);

/* Whether the tombstone is for that image, and not for a later namesake. */
bool hashelf_buries(const struct hashelf *s, const struct hashelf_item *stone,
    const struct hashelf_item *image);
int hashelf_note_deletion(const struct hashelf *s,
    const struct hashelf_item *stone, struct err *err);
/* Takes another host's tombstone, and removes its image. */
int hashelf_bury(const struct hashelf *s, const struct hashelf_item *stone,
    struct err *err);

/* A hidden directory for the files of an image that arrives. */
struct hashelf_draft {
	char *path;
	int lock;
};

/* -1 unless so many bytes fit. Close the draft in any case. */
int hashelf_open_draft(struct hashelf_draft *d, const struct hashelf *s,
    int64_t bytes, struct err *err);
/* It replaces nothing, and checks that the shelf then has that image. */
int hashelf_publish(const struct hashelf_draft *d, const struct hashelf *s,
    const struct hashelf_item *image, struct err *err);
void hashelf_close_draft(struct hashelf_draft *d);

#endif
