#include <stddef.h>

/// The contents of HTTP/openapi.json.
const unsigned char *larder_openapi_bytes(void);
size_t larder_openapi_count(void);
