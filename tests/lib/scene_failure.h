#ifndef TESTS_LIB_SCENE_FAILURE_H
#define TESTS_LIB_SCENE_FAILURE_H

#include "core/model/notice.h"
#include "tests/lib/scene.h"

/* A failover of beta by a guard elsewhere: the scene has only its notices, and
 * the hosts' reports. */

enum { SCENE_SURVIVORS = 0xf & ~(1 << BETA) };

void scene_notice(struct scene *s, enum notice_kind kind, const char *name,
    const char *text);
/* beta dies, and is fenced. */
void scene_fail(struct scene *s);
/* One of its VMs starts on gamma, from a replica of ten minutes ago. */
void scene_restart(struct scene *s, const char *name);
void scene_restart_all(struct scene *s);
/* The incident, and all alarms. */
void scene_acknowledge(struct scene *s);

#endif
