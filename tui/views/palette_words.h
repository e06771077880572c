#ifndef TUI_VIEWS_PALETTE_WORDS_H
#define TUI_VIEWS_PALETTE_WORDS_H

/* The palette's words beyond those of the commands' entries. Each table ends
 * with NULL. */

/* Words that mean the same wherever they stand, with blanks. */
extern const char *const palette_same_words[];
/* Words that people also write as two. */
extern const char *const palette_compounds[];
/* Words that no other word stands for, as they have a second meaning. */
extern const char *const palette_homonyms[];
extern const char *const palette_fillers[];

/* A field of a command's form that people look for by itself. */
struct palette_field {
	const char *command, *option;
	const char *title, *callings;
};

extern const struct palette_field palette_fields[];

/* A screen, or something else that only a key does. */
struct palette_key {
	const char *binding, *title, *callings;
};

extern const struct palette_key palette_keys[];

#endif
