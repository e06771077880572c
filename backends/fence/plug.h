#ifndef BACKENDS_FENCE_PLUG_H
#define BACKENDS_FENCE_PLUG_H

#include <json.h>
#include <stdbool.h>
#include <stdint.h>

#include "backends/fence/plug_digest.h"
#include "backends/step/digest.h"
#include "core/base/buf.h"
#include "core/base/err.h"

/* A smart plug's local HTTP or HTTPS interface. No error quotes the password,
 * or any text of the plug's. */

enum { PLUG_ONLY_OUTLET = -1, PLUG_MAC = sizeof "AABBCCDDEEFF" };

struct plug {
	const char *address; /* as in a URL, with any port */
	const char *user, *password;
	int outlet;          /* as the plug numbers them */
	int64_t patience_ms; /* a silent or busy plug is asked again so long */
	const char *pinned;  /* the MAC address that it must have; or NULL */
	const char *key; /* its pinned TLS key; NULL: it speaks plain HTTP */
	/* Runs curl with that configuration: plug_run_curl, except in tests.
	 * Returns its exit code, or -1. Unless that is 0, err has the cause. */
	int (*send)(struct buf *out, const char *request, struct err *err);

	struct plug_digest digest;
	int last_status; /* of HTTP; 0 if it has not answered */
	bool has_other_key;
	char seen_key[DIGEST_PIN]; /* from plug_read_key */
	bool forgets_state;     /* it stays off after its own loss of power */
	json_object *answers;   /* owns every answer */
	json_object *status;    /* from the last read */
	char mac[PLUG_MAC];     /* likewise */
	double watts;           /* likewise, if it is off; 0 without a meter */
	const char *power_word; /* a Tasmota's word for that state */
	int outlets;            /* how many a Tasmota has */
};

/* One firmware. Each function returns -1 if it has no valid answer. */
struct plug_kind {
	/* 1 if the plug has this firmware, else 0. It sends no password. */
	int (*detect)(struct plug *p, struct err *err);
	/* 1 if the outlet was ordered on, else 0. It sets p->mac and p->watts,
	 * and comes before the others. */
	int (*read)(struct plug *p, struct err *err);
	/* Fails if a setting could switch the outlet, and names that. */
	int (*check)(struct plug *p, struct err *err);
	/* Only a later read shows whether it has obeyed. */
	int (*set)(struct plug *p, bool on, struct err *err);
	const char *remember; /* how to end forgets_state */
};

extern const struct plug_kind plug_shelly, plug_tasmota;

struct plug_answer {
	int status;        /* of HTTP */
	json_object *json; /* NULL unless the body is a JSON object */
};

enum plug_login { PLUG_NO_LOGIN, PLUG_DIGEST, PLUG_LOGIN_IN_QUERY };

int plug_run_curl(struct buf *out, const char *request, struct err *err);
/* -1 only if the plug does not answer, stays busy, redirects, or has another
 * key. */
int plug_get(struct plug_answer *a, struct plug *p, const char *path,
    enum plug_login login, struct err *err);
/* Sets p->seen_key to the key that the address shows over HTTPS, if it does. */
bool plug_read_key(struct plug *p);
bool plug_is_redirect(int status);
void plug_free(struct plug *p);

/* That member, if the object has it with that type; else NULL. */
json_object *plug_member(json_object *o, const char *key, json_type type);
/* The same for a string. */
const char *plug_text(json_object *o, const char *key);

/* Adds a meter's reading to p->watts. NULL stands for no meter. False if the
 * reading is not a number. */
bool plug_add_load(struct plug *p, json_object *reading);

/* Whether the text, or NULL, is a MAC address. out gets it without colons, in
 * upper case. */
bool plug_parse_mac(char out[PLUG_MAC], const char *text);

/* Sets p->outlet, if the plug has that outlet. It has n, from the first. */
int plug_choose_outlet(struct plug *p, int first, int n, struct err *err);

/* These set an error, and return -1. */
int plug_refuses_login(const struct plug *p, struct err *err);
int plug_is_garbled(const char *request, struct err *err);
int plug_is_unsafe(const char *setting, const char *cure, struct err *err);

#endif
