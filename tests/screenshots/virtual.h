#ifndef TESTS_VIRTUAL_H
#define TESTS_VIRTUAL_H

/* Starts the virtual clock, for this process and the children that it forks. */
void virtual_start(void);

#endif
