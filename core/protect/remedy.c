/* A remedy in words. */
#include "core/protect/remedy.h"

#include <stdio.h>
#include <string.h>

#include "core/base/quote.h"
#include "core/model/notice.h"
#include "core/protect/phrase.h"

/* Each word of the pattern stays one word, whatever its value holds. */
static void
put_words(struct buf *out, const char *pattern, const struct phrase *p)
{
	while (*pattern != '\0') {
		struct buf word = BUF_INIT(BUF_UNLIMITED);
		size_t len = strcspn(pattern, " ");

		phrase_put(&word, pattern, len, p);
		buf_puts(out, out->len > 0 ? " " : "");
		quote_argv(out,
		    (const char *const[]){ word.len > 0 ? word.p : "", NULL });
		buf_free(&word);
		pattern += len + (pattern[len] == ' ');
	}
}

/* A start takes a new proof, which only the operator has for these hosts. */
static void
put_confirmed(struct buf *out, const struct model *m, uint32_t cluster)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster &&
		    notice_is_down_as(m, h, NOTICE_CONFIRMED))
			put_words(out, "--confirm-down %H",
			    &(struct phrase){ m, .host = h });
}

/* Half a command could do something else, so one that is too long is none. */
static const char *
line_of(char out[REMEDY_TEXT], const char *words, const struct remedy *r,
    const struct model *m)
{
	const struct remedy_info *info = &remedy_infos[r->id];
	const struct phrase p = { m, r->vm, r->host, .item = r->item };
	struct buf line = BUF_INIT(REMEDY_TEXT / 2);

	put_words(&line, words, &p);
	if (info->names_cluster && model_conf(m)->nclusters > 1)
		put_words(&line, "--cluster %C", &p);
	if (info->confirms_down)
		put_confirmed(&line, m, r->vm->cluster);
	snprintf(out, REMEDY_TEXT, "%s",
	    line.len > 0 && !line.overflowed ? line.p : "");
	buf_free(&line);
	return out;
}

const char *
remedy_command(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m)
{
	return line_of(out, remedy_infos[r->id].words, r, m);
}

const char *
remedy_form(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m)
{
	const struct remedy_info *info = &remedy_infos[r->id];

	return line_of(out, info->form != NULL ? info->form : info->words, r,
	    m);
}

const char *
remedy_note(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m)
{
	const char *note = remedy_infos[r->id].note;
	const struct phrase p = { m, r->vm, r->host, .item = r->item };

	return phrase_text(out, REMEDY_TEXT, note != NULL ? note : "", &p);
}

const char *
remedy_text(char out[REMEDY_TEXT], const struct remedy *r, const char *prompt,
    const struct model *m)
{
	char command[REMEDY_TEXT], note[REMEDY_TEXT];

	remedy_command(command, r, m);
	remedy_note(note, r, m);
	if (command[0] == '\0')
		snprintf(out, REMEDY_TEXT, "%s", note);
	else if (note[0] == '\0')
		snprintf(out, REMEDY_TEXT, "%.20s%.600s", prompt, command);
	else if (remedy_infos[r->id].kind == REMEDY_IS_MANUAL)
		snprintf(out, REMEDY_TEXT, "%.500s. Run %.20s%.600s", note,
		    prompt, command);
	else
		snprintf(out, REMEDY_TEXT, "%.20s%.600s (%.500s)", prompt,
		    command, note);
	return out;
}

const char *
remedy_sentence(char out[REMEDY_TEXT], const struct remedy *r,
    const char *prompt, const struct model *m)
{
	const struct remedy_info *info = &remedy_infos[r->id];
	bool begins_with_task =
	    info->kind == REMEDY_IS_MANUAL && info->note != NULL;
	char lead[32];

	snprintf(lead, sizeof lead, "%s%s", begins_with_task ? "" : "Run ",
	    prompt);
	return remedy_text(out, r, lead, m);
}

const char *
remedy_kind_name(const struct remedy *r)
{
	return remedy_kinds[remedy_infos[r->id].kind];
}
