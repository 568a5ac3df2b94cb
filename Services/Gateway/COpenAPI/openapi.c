// SwiftPM's embedInCode would write the file as an array literal, which Swift compiles very slowly.
#include "openapi.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char document[] = {
#embed "../HTTP/openapi.json"
};

const unsigned char *larder_openapi_bytes(void) { return document; }
size_t larder_openapi_count(void) { return sizeof document; }
