/* The --json output of commands that act. */
#include "tui/cli/jobjson.h"

#include <stdio.h>

#include "tui/term/jsonout.h"

void
jobjson_print(const struct job *job, const struct conf *conf, bool dry)
{
	printf("{ \"state\": \"%s\"",
	    dry ? "planned" : job_state_name(job->state));
	jsonout_member("title", job->title);
	jsonout_member("outcome", job->outcome);
	printf(", \"steps\": [");
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];
		const struct request *r = &s->plan.req;
		char text[400];

		request_text(text, sizeof text, r);
		printf("%s\n  { \"op\": \"%s\"", i > 0 ? "," : "",
		    request_op_name(r->op));
		jsonout_member("host", conf->hosts[r->host].name);
		jsonout_member("vm", r->name);
		jsonout_member("what", text);
		jsonout_member("state",
		    dry ? "planned" : step_state_name(s->state));
		jsonout_member("outcome", s->outcome);
		printf(" }");
	}
	printf("] }");
}
