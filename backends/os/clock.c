/* Reads the clocks, and $XENDECK_CLOCK. */
#include "backends/os/clock.h"

#include <stdlib.h>
#include <string.h>

#include "backends/os/testenv.h"

#define WORDS "XENDECK_CLOCK"

enum { MS_NS = 1000000, SECOND_MS = 1000, FACTOR_MAX = 1000 };

static int64_t
read_ns(clockid_t id)
{
	struct timespec t;

	clock_gettime(id, &t);
	return (int64_t)t.tv_sec * SECOND_MS * MS_NS + t.tv_nsec;
}

struct mono
clock_now(void)
{
	return (struct mono){ read_ns(CLOCK_MONOTONIC) };
}

struct mono
clock_since_boot(void)
{
#ifdef CLOCK_BOOTTIME
	return (struct mono){ read_ns(CLOCK_BOOTTIME) };
#else
	return clock_now();
#endif
}

int64_t
clock_wall_ms(void)
{
	return read_ns(CLOCK_REALTIME) / MS_NS;
}

time_t
clock_wall_s(void)
{
	return (time_t)(clock_wall_ms() / SECOND_MS);
}

/* The number after the last such key, as in "stretch=5 speed=50 stretch=1".
 * -1 if there is none from 0 to `most`. */
static int64_t
number_of(const char *text, const char *key, int64_t most)
{
	int64_t number = -1;

	while (text != NULL && (text = strstr(text, key)) != NULL) {
		text += strlen(key);
		number = strtoll(text, NULL, 10);
	}
	return number >= 0 && number <= most ? number : -1;
}

static int64_t
checks_number_of(const char *key, int64_t most)
{
	return number_of(testenv_get(WORDS), key, most);
}

int
clock_simulator_speed(void)
{
	int64_t speed = number_of(getenv(WORDS), "speed=", FACTOR_MAX);

	return speed > 1 ? (int)speed : 1;
}

int64_t
clock_demo_s(void)
{
	int64_t seconds = number_of(getenv(WORDS), "demo=", UINT32_MAX);

	return seconds > 0 ? seconds : 0;
}

int64_t
clock_limit(int64_t usual)
{
	int64_t stretch = checks_number_of("stretch=", FACTOR_MAX);

	return stretch > 1 ? usual * stretch : usual;
}

int64_t
clock_trial_ms(int64_t usual_ms)
{
	int64_t seconds = checks_number_of("trial=", INT32_MAX);

	return seconds >= 0 ? seconds * SECOND_MS : usual_ms;
}

bool
clock_stores_reports(void)
{
	return checks_number_of("reports=", 1) != 0;
}
