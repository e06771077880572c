#ifndef BACKENDS_HASYNC_IMAGE_FOLDER_H
#define BACKENDS_HASYNC_IMAGE_FOLDER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/err.h"

/* A shelf is one machine's directory of templates, or of ISOs. Its images never
 * change. A deletion leaves a tombstone, the empty file ".deleted/LABEL", so
 * that a host which has missed it does not bring the image back. */

enum image_folder_kind {
	IMAGE_FOLDER_TEMPLATES,
	IMAGE_FOLDER_ISOS,
	IMAGE_FOLDER_KINDS
};

enum {
	IMAGE_FOLDER_NAME = 128,
	IMAGE_FOLDER_LABEL = 200,
	IMAGE_FOLDER_ITEMS_MAX = 100000
};

struct image_folder {
	enum image_folder_kind kind;
	const char *path;
};

/* An image or a tombstone. Its label is "NAME ID TIME". */
struct image_folder_item {
	char name[IMAGE_FOLDER_NAME];
	int64_t id;     /* unique for a template; an ISO's size */
	int64_t time_s; /* of the ISO's file, or of the deletion */
	int64_t bytes;  /* that an image takes; 0 while an ISO may still grow */
	bool deleted;
};

struct image_folder_list {
	struct image_folder_item *v; /* for x_free */
	size_t n, cap;
};

/* Returns out. */
const char *image_folder_label(char out[IMAGE_FOLDER_LABEL],
    const struct image_folder_item *x);
/* False if it is no label. The name is then safe in a path. */
bool image_folder_read_label(struct image_folder_item *x, const char *label);

/* Appends. A directory that is missing has nothing. */
int image_folder_list(struct image_folder_list *out,
    const struct image_folder *s, struct err *err);
/* False if the shelf has no such image. */
bool image_folder_find(struct image_folder_item *out,
    const struct image_folder *s, const char *name);

/* Whether the tombstone is for that image, and not for a later namesake. */
bool image_folder_buries(const struct image_folder *s,
    const struct image_folder_item *stone,
    const struct image_folder_item *image);
int image_folder_note_deletion(const struct image_folder *s,
    const struct image_folder_item *stone, struct err *err);
/* Takes another host's tombstone, and removes its image. */
int image_folder_bury(const struct image_folder *s,
    const struct image_folder_item *stone, struct err *err);

/* A hidden directory for the files of an image that arrives. */
struct image_folder_draft {
	char *path;
	int lock;
};

/* -1 unless so many bytes fit. Close the draft in any case. */
int image_folder_open_draft(struct image_folder_draft *d,
    const struct image_folder *s, int64_t bytes, struct err *err);
/* It replaces nothing, and checks that the shelf then has that image. */
int image_folder_publish(const struct image_folder_draft *d,
    const struct image_folder *s, const struct image_folder_item *image,
    struct err *err);
void image_folder_close_draft(struct image_folder_draft *d);

#endif
