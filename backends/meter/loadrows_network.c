/* A sample's links, and the traffic of its domains. */
#include <stdio.h>

#include "backends/meter/lines.h"
#include "backends/meter/loadrows.h"
#include "core/base/str.h"

/* Of a bridge on a VLAN on a bond, and one to spare. */
enum { DEPTH_MAX = 4 };

static const struct counted_nic *
find_nic(const struct loadrows *r, const char *name)
{
	const struct counters *c = r->counters;

	return lines_find(name, c->nics, c->nnics, sizeof *c->nics);
}

static void
add_links(const struct loadrows *r)
{
	struct obs_load *load = r->load;
	const char *last = NULL;

	load->links = arena_array(r->a, r->layout->of[DEVFACT_SPEED].n,
	    sizeof *load->links);
	FOR_EACH_DEVFACT (f, r->layout, DEVFACT_SPEED) {
		const struct counted_nic *nic = find_nic(r, f->name);
		int64_t mbit;

		/* A card with two ports lists each of them twice. */
		if (nic == NULL || str_same(f->name, last) ||
		    devfacts_value(r->layout, DEVFACT_VIF, f->name) != NULL)
			continue;
		if (!lines_number(f->value, &mbit) || mbit > INT32_MAX)
			mbit = OBS_UNKNOWN;
		load->links[load->nlinks++] = (struct obs_load_link){ f->name,
			(int32_t)mbit, nic->grown[NIC_RX_BYTES] / 1024,
			nic->grown[NIC_TX_BYTES] / 1024 };
		last = f->name;
	}
}

static double
fullness(const struct obs_load_link *l)
{
	if (l == NULL)
		return -1;
	return l->speed_mbit <= 0 ?
	    0 :
	    (double)(l->rx_kb > l->tx_kb ? l->rx_kb : l->tx_kb) / l->speed_mbit;
}

static const struct obs_load_link *
fuller(const struct obs_load_link *a, const struct obs_load_link *b)
{
	return fullness(b) > fullness(a) ? b : a;
}

/* Returns, for each NIC, the fullest link that it is or lies on. */
static const struct obs_load_link **
find_uplinks(const struct loadrows *r)
{
	const struct counted_nic *nics = r->counters->nics;
	const struct obs_load_link **uplinks =
	    arena_array(r->a, r->counters->nnics, sizeof *uplinks);

	for (size_t i = 0; i < r->load->nlinks; i++)
		uplinks[find_nic(r, r->load->links[i].name) - nics] =
		    &r->load->links[i];
	for (int depth = 0; depth < DEPTH_MAX; depth++)
		FOR_EACH_DEVFACT (f, r->layout, DEVFACT_PORT) {
			const struct counted_nic *up = find_nic(r, f->name);
			const struct counted_nic *low = find_nic(r, f->value);

			if (up != NULL && low != NULL)
				uplinks[up - nics] = fuller(uplinks[up - nics],
				    uplinks[low - nics]);
		}
	return uplinks;
}

/* The row of the domain that has that vif, or NULL. */
static struct obs_load_dom *
row_of(const struct loadrows *r, const char *vif)
{
	const char *backend = devfacts_value(r->layout, DEVFACT_VIF, vif);
	const struct obs_dom *dom =
	    backend != NULL ? loadrows_domain(r, backend) : NULL;

	return dom != NULL ? &r->load->doms[dom - r->o->doms] : NULL;
}

static int64_t
sum(int64_t so_far, int64_t more)
{
	return so_far < INT64_MAX / 2 ? obs_sum(so_far, more) : so_far;
}

static void
add_traffic(struct obs_load_dom *row, const struct counted_nic *nic)
{
	if (row == NULL || nic == NULL)
		return;
	row->packets = sum(row->packets, nic->grown[NIC_PACKETS]);
	row->drops = sum(row->drops, nic->grown[NIC_DROPS]);
	row->net_kb = sum(row->net_kb,
	    (nic->grown[NIC_RX_BYTES] + nic->grown[NIC_TX_BYTES]) / 1024);
}

/* An emulated card has its traffic on a tap beside the vif. The guest uses only
 * one of the two, and the other drops all that it gets. */
static const struct counted_nic *
used_end(const struct loadrows *r, const char *vif)
{
	const struct counted_nic *nic = find_nic(r, vif), *tap;
	char name[OBS_NAME_MAX + 1];

	snprintf(name, sizeof name, "%.200s-emu", vif);
	tap = find_nic(r, name);
	if (nic == NULL || tap == NULL)
		return nic;
	return tap->grown[NIC_PACKETS] > nic->grown[NIC_PACKETS] ? tap : nic;
}

void
loadrows_add_network(const struct loadrows *r)
{
	const struct obs_load_link **uplinks, **chosen;

	add_links(r);
	uplinks = find_uplinks(r);
	chosen = arena_array(r->a, r->load->ndoms, sizeof *chosen);
	FOR_EACH_DEVFACT (f, r->layout, DEVFACT_VIF)
		add_traffic(row_of(r, f->name), used_end(r, f->name));
	FOR_EACH_DEVFACT (f, r->layout, DEVFACT_PORT) {
		const struct counted_nic *bridge = find_nic(r, f->name);
		struct obs_load_dom *row = row_of(r, f->value);
		const struct obs_load_link **link;

		if (bridge == NULL || row == NULL)
			continue;
		link = &chosen[row - r->load->doms];
		*link = fuller(*link, uplinks[bridge - r->counters->nics]);
		row->link = *link != NULL ? (*link)->name : NULL;
	}
}
