#ifndef CORE_NOTICEKIND_H
#define CORE_NOTICEKIND_H

#include "core/model/notice.h"

/* What a notice's name is. */
enum noticekind_subject {
	ABOUT_CLUSTER, /* "" */
	ABOUT_HOST,
	ABOUT_VM,
	ABOUT_COPY,    /* "HOST/VM" */
	ABOUT_FILE,    /* "HOST\tVM" */
	ABOUT_BACKUPS, /* of a VM in one store: backupstate_name() */
	ABOUT_OTHER,   /* see enum notice_kind */
};

/* What becomes of a notice when its VM is renamed or deleted. */
enum noticekind_bond {
	KEEPS_NAME,
	FOLLOWS_VM,   /* it moves to the new name */
	ENDS_WITH_VM, /* that too, and a deletion withdraws it */
};

struct noticekind {
	const char *name;
	enum noticekind_subject subject;
	int64_t life_ms; /* 0: its writer chooses */
	enum noticekind_bond bond;
	bool verbatim; /* its text is lines of any length, and is not cleaned */
	/* Machines with another journal get it. So it may raise an alarm, but
	 * must neither permit nor forbid an action. */
	bool shared;
	bool decision; /* see decision.h */
};

extern const struct noticekind noticekinds[NOTICE_KINDS];

/* The life of the notice with that journal key; 0 for any other key. */
int64_t noticekind_life_ms(const char *key);

#endif
