#ifndef TESTS_BADDAYS_ADVICE_H
#define TESTS_BADDAYS_ADVICE_H

/* Runs the commands that `status` and `doctor` recommend, and checks that each
 * VM's newest good state outlives them. */
void advice_follow(void);

#endif
