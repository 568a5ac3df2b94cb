import sys, threading, requests, socketio  # pip install "python-socketio[client]"
server, username, password, wanted = sys.argv[1:]
client, account = socketio.Client(), {"username": username, "password": password}
session, renewing = requests.post(f"{server}/v1/sessions", json=account).json(), threading.Lock()
def renew():  # An access token lasts 15 minutes, and a refresh token is for one use.
    with renewing:
        proof = {"refreshToken": session["refreshToken"]}
        session.update(requests.post(f"{server}/v1/sessions/refresh", json=proof).json())
        return {"token": session["accessToken"]}
get = lambda path: requests.get(server + path, headers={"Authorization": f"Bearer {session['accessToken']}"})
def ask(path):
    if (answer := get(path)).status_code == 401:
        renew()
        answer = get(path)
    answer.raise_for_status()
    return answer.json()
shown, showing = None, threading.Lock()
def show(_):
    global shown
    with showing:
        names = [item["name"] for item in ask(f"/v1/lists/{wanted}")["items"]]
        if names != shown:
            print(*(shown := names), flush=True)
client.on("ready", lambda _: client.emit("follow", [{"list": wanted}], callback=show))
client.on("change", show)
client.on("digest", show)  # It comes every 20 s, and makes up for a change that was lost.
client.connect(ask("/v1/endpoints")["live"].removesuffix("/v1/live"), auth=renew, wait_timeout=20)
client.wait()
