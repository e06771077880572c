#ifndef BACKENDS_KVM_H
#define BACKENDS_KVM_H

#include "backends/step/taskrun.h"

/* Whether libguestfs must be told to emulate, because KVM is there but runs no
 * guest. It prints a warning then. */
bool kvm_is_broken(struct taskrun *t);

#endif
