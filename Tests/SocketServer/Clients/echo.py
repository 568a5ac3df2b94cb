"""echo.py PORT TRANSPORTS: talks to the echo server with python-socketio, prints what comes back in JSON."""

import json
import queue
import sys

import socketio

told = queue.Queue()
client = socketio.Client(reconnection=False)
client.on("auth", lambda auth: told.put(auth))
client.on("message-back", lambda *content: told.put(content))
client.connect(f"http://127.0.0.1:{sys.argv[1]}", auth={"token": "é"}, transports=sys.argv[2].split(","), wait_timeout=20)
back = [told.get(timeout=20)]
client.emit("message", (1.5, "€", {"3": [True]}, b"\x01\x02"))
back.append(told.get(timeout=20))
back.append(client.call("message-with-ack", (1, b"\x03", None), timeout=20))
print(json.dumps([client.transport(), *back], default=list, ensure_ascii=False, separators=(",", ":")))
# The client may stop writing before it has sent its farewell, and would wait for its poll then.
client.eio.disconnect(abort=True)
