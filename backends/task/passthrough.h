#ifndef BACKENDS_PASSTHROUGH_H
#define BACKENDS_PASSTHROUGH_H

#include "backends/step/taskrun.h"

/* The step of pci_plan in core/hardware/pci.h. */
taskrun_step passthrough_step;

#endif
