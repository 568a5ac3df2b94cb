// What the services use of mimalloc: its options.
#ifndef LARDER_CMIMALLOC_SHIM_H
#define LARDER_CMIMALLOC_SHIM_H

#include <mimalloc.h>

#endif
