/* Earlier versions gave a job no purpose and a result no fields. These are
 * their sentences, which must not follow a change in today's wording. */
#include "core/jobs/released.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"

unsigned
released_purpose(const char *title)
{
	if (str_begins(title, "scheduled backups"))
		return REQUEST_FOR_BACKUPS;
	if (str_begins(title, "scheduled restore test of"))
		return REQUEST_FOR_TEST;
	return str_begins(title, "scheduled restore test") ?
	    REQUEST_FOR_TEST_CLEANUP :
	    0;
}

/* An empty field gets the line from that phrase on, less `skip` bytes. */
static void
fill(char **field, const char *words, const char *phrase, size_t skip)
{
	const char *at = words != NULL ? strstr(words, phrase) : NULL;

	if (*field == NULL && at != NULL)
		*field = x_strndup(at + skip, strcspn(at + skip, "\n"));
}

/* A failure comes first, as it quotes the guest. */
void
released_result(struct job_step *s)
{
	const size_t lead = strlen("the test ");

	fill(&s->verdict, s->words, "the test failed: ", lead);
	fill(&s->verdict, s->words, "the test passed: ", lead);
	fill(&s->verdict, s->words, "the test started: ", lead);
	fill(&s->warning, s->words, "restore --all may miss VMs", 0);
}
