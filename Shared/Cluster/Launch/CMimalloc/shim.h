// What the services use of mimalloc: its options.
#ifndef LARDER_CMIMALLOC_SHIM_H
#define LARDER_CMIMALLOC_SHIM_H

#include <mimalloc.h>

// The option has another name from version 2.1.2 on.
static inline void larder_set_purge_delay(long milliseconds) {
#if MI_MALLOC_VERSION >= 212
    mi_option_set(mi_option_purge_delay, milliseconds);
#else
    mi_option_set(mi_option_decommit_delay, milliseconds);
#endif
}

#endif
