#ifndef TESTS_DEATHS_KINDS_H
#define TESTS_DEATHS_KINDS_H

#include "tests/deaths/lockstep.h"
#include "tests/deaths/pair.h"

/* The kinds of job that touch a VM. In a command, VM stands for its name. */
struct kind {
	const char *name, *command;
	unsigned storages; /* a bit for each enum storage */
	const char *before;
	bool rewinds;
	const char *undoes; /* that command, which follows `before` */
	bool has_save;      /* a start would lose the saved memory */
	bool flees;         /* it goes to the first backup, past a second one */
};

/* The last one has no name. */
extern const struct kind kinds[];

/* Starts such a command, with --yes. */
const struct command_run *kind_command(const char *command);
/* Starts the job, and lets the guest find the data that it is to bring. */
const struct command_run *kind_start(const struct kind *k);

#endif
