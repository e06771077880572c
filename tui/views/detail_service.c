/* The details of a service. */
#include "core/model/services.h"
#include "tui/term/text.h"
#include "tui/views/view.h"
#include "tui/widgets/doc.h"

void
detail_service(struct doc *d, const struct frame *f, uint32_t id)
{
	const struct services *all = services_of(f->model);
	const struct service *s = id < all->n ? all->by_id[id] : NULL;
	char when[TEXT_MAX];

	if (s == NULL)
		return;
	doc_factf(d, "Check", "%s of %s", s->check->name, s->subject);
	doc_fact(d, "Group", STYLE_NORMAL, s->check->group);
	doc_fact(d, "State",
	    service_fails(s->state) ? STYLE_WARN : STYLE_NORMAL,
	    service_word(f->model, s));
	text_date(when, s->since_ms);
	doc_fact(d, "Since", STYLE_NORMAL, when);
	text_date(when, s->seen_ms);
	doc_fact(d, "Last result", STYLE_NORMAL, when);
	doc_fact(d, "Output", STYLE_NORMAL, s->output);
	doc_fact(d, "Performance", STYLE_NORMAL,
	    s->perfdata[0] != '\0' ? s->perfdata : NULL);
}
