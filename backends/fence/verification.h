#ifndef BACKENDS_FENCE_VERIFICATION_H
#define BACKENDS_FENCE_VERIFICATION_H

/* In the environment of the one cut that a suspect device may still make. */
#define VERIFICATION_RUNS "XENDECK_FENCE_VERIFY"

#endif
