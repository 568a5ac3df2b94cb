"""See "Short and full rounds" in Tests/README.md."""

import os

IS_FULL = os.environ.get("LARDER_TEST_FULL") == "yes"
