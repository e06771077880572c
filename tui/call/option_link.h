#ifndef TUI_CALL_OPTION_LINK_H
#define TUI_CALL_OPTION_LINK_H

/* The option of each command that can put the first volume into a DRBD pool,
 * or the first guest on its link: see core/pools/drbdlink.h. */
#define OPTION_SHARED_LINK                                                     \
	{                                                                      \
		"--shared-link",                                               \
		    .help =                                                    \
			"let a DRBD or iSCSI pool share a bridge with guests"  \
	}

#endif
