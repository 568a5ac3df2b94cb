"""What gives and ends access. Each action returns what it did, or None if it does not apply now."""

from collections.abc import Callable

from model import ROLES, Account, Link, Reader, rank
from world import World

# Reading as everybody at every step is most of the cost, so a seed has only so many readers.
READERS_MAX = 10


def _has_room(world: World) -> bool:
    return len(world.readers) < READERS_MAX


def _outsiders(world: World) -> list[Account]:
    return [account for account in world.accounts if not account.role]


def _members(world: World) -> list[Account]:
    """Those with an account and the named guests, without the first owner."""
    guests = [each.account for each in world.readers if each.kind == "guest" and each.is_named]
    return [account for account in world.accounts[1:] + guests if account.role]


def invite(world: World) -> str | None:
    if not (outsiders := _outsiders(world)):
        return None
    account = world.random.choice(outsiders)
    role = world.random.choice(ROLES)
    account.invitation = world.as_owner("POST", "/invitations", {"role": role})["token"]
    path = f"/invitations/{account.invitation}"
    world.client.call(world.session_of(account).token, "POST", path)
    account.role = role
    account.came_by = None
    return f"{account.name} accepts an invitation as {role}"


def _draw_link(world: World) -> Link:
    """An open one, which is made if need be."""
    links = [link for link in world.links if not link.closed]
    if links and world.random.random() < 0.5:
        return world.random.choice(links)
    role = world.random.choice(("viewer", "editor"))
    made = world.as_owner("POST", "/links", {"role": role})
    hidden = world.written - world.content.texts() - world.content.photos()
    link = Link(made["id"], made["token"], role, frozenset(world.written), frozenset(hidden))
    world.links.append(link)
    return link


def join_by_link(world: World) -> str | None:
    if not (outsiders := _outsiders(world)):
        return None
    account = world.random.choice(outsiders)
    link = _draw_link(world)
    world.client.call(world.session_of(account).token, "POST", "/links/join", {"token": link.token})
    account.role = link.role
    account.came_by = link
    return f"{account.name} joins by link {world.links.index(link)} as {link.role}"


def enter_as_guest(world: World) -> str | None:
    if not _has_room(world):
        return None
    link = _draw_link(world)
    is_named = world.random.random() < 0.7
    name = f"guest-{len(world.readers)}"
    body = {"token": link.token, "name": name if is_named else None}
    session = world.client.call(None, "POST", "/guests", body)
    account = Account(name, session["user"]["id"], "", role=link.role, came_by=link)
    tokens = session["accessToken"], session["refreshToken"]
    world.add_reader(Reader("guest", account, *tokens, is_named=is_named))
    how = "with" if is_named else "without"
    return f"{name} enters by link {world.links.index(link)} as {link.role}, {how} a name"


def _close_links(world: World, account: Account, cause: str) -> None:
    """Those that would give the person their role back."""
    for link in world.links:
        if not link.closed and rank(link.role) > rank(account.role):
            link.closed = f"is older than {cause}"


def remove_member(world: World) -> str | None:
    if not (members := _members(world)):
        return None
    account = world.random.choice(members)
    world.as_owner("DELETE", f"/members/{account.id}")
    account.exclude("was removed")
    _close_links(world, account, "a removal")
    if account.invitation:
        path = f"/invitations/{account.invitation}"
        world.check_kept_out(account, path, None, "a removed member's invitation admits them")
    return f"{account.name} is removed"


def leave(world: World) -> str | None:
    if not (members := [account for account in world.accounts[1:] if account.role]):
        return None
    account = world.random.choice(members)
    world.ask(world.session_of(account), "DELETE", f"/members/{account.id}").json()
    was_owner = account.role == "owner"
    account.exclude("has left")
    if was_owner:
        _close_links(world, account, "an owner's leaving")
    return f"{account.name} leaves"


def change_role(world: World) -> str | None:
    if not (members := _members(world)):
        return None
    account = world.random.choice(members)
    roles = ROLES if account in world.accounts else ROLES[:2]
    role = world.random.choice([role for role in roles if role != account.role])
    world.as_owner("PUT", f"/members/{account.id}", {"role": role})
    is_demotion = rank(role) < rank(account.role)
    account.role = role
    if is_demotion:
        _close_links(world, account, "a demotion")
    return f"{account.name} becomes {role}"


def revoke_link(world: World) -> str | None:
    if not (links := [link for link in world.links if not link.is_revoked]):
        return None
    link = world.random.choice(links)
    world.as_owner("DELETE", f"/links/{link.id}")
    world.end_link(link, "was revoked")
    return f"link {world.links.index(link)} is revoked"


def _draw_account(world: World) -> Account:
    """Mostly a member, because the others have nothing to lose."""
    weights = [4 if account.role else 1 for account in world.accounts]
    return world.random.choices(world.accounts, weights)[0]


def log_in(world: World) -> str | None:
    if not _has_room(world):
        return None
    account = _draw_account(world)
    world.add_session(account, world.log_in(account, account.password).json())
    return f"{account.name} logs in"


def log_out(world: World) -> str | None:
    sessions = [each for each in world.readers[1:] if each.kind == "session" and not each.denial()]
    if not sessions:
        return None
    session = world.random.choice(sessions)
    world.client.call(session.token, "DELETE", "/sessions")
    world.end(session, "was logged out")
    return f"{session.account.name} logs out"


def make_token(world: World) -> str | None:
    if not _has_room(world):
        return None
    session = world.session_of(_draw_account(world))
    scope = world.random.choice(("all lists", "all lists", "this list", "another list"))
    is_read_only = world.random.random() < 0.3
    body = {"name": scope, "readOnly": is_read_only, "lists": None}
    if scope == "this list" and session.account.role:
        body["lists"] = [world.list_id]
    if scope == "another list":
        body["lists"] = [world.client.call(session.token, "POST", "/lists", {"name": "own"})["id"]]
    made = world.client.call(session.token, "POST", "/tokens", body)
    is_for_list = scope != "another list"
    world.add_reader(
        Reader("token", session.account, made["token"], made["id"], is_for_list, is_read_only)
    )
    return f"{session.account.name} makes a token for {scope}, read-only: {is_read_only}"


def _tokens(world: World) -> list[Reader]:
    return [reader for reader in world.readers if reader.kind == "token" and not reader.ended]


def revoke_token(world: World) -> str | None:
    if not (tokens := _tokens(world)):
        return None
    token = world.random.choice(tokens)
    world.client.call(world.session_of(token.account).token, "DELETE", f"/tokens/{token.handle}")
    world.end(token, "was revoked")
    return f"{token} is revoked"


def change_password(world: World) -> str | None:
    account = world.random.choice([token.account for token in _tokens(world)] or world.accounts)
    session = world.session_of(account)
    own = [token for token in _tokens(world) if token.account is account]
    kept = [token for token in own if world.random.random() < 0.3]
    password = f"another battery of step {world.step}"
    body: dict[str, object] = {"password": account.password, "newPassword": password}
    if kept:
        body["keepTokens"] = [token.handle for token in kept]
    world.client.call(session.token, "PUT", "/password", body)
    account.old_passwords.append(account.password)
    account.passwords_to_try.append(account.password)
    account.password = password
    for reader in world.readers:
        if reader.account is account and reader not in (session, *kept):
            world.end(reader, "is older than its password")
    return f"{account.name} changes their password, and keeps {len(kept)} of {len(own)} tokens"


Action = Callable[[World], str | None]
GRANTS: dict[Action, int] = {
    invite: 3,
    join_by_link: 3,
    enter_as_guest: 4,
    log_in: 1,
    make_token: 3,
}
ENDINGS: dict[Action, int] = {
    remove_member: 5,
    leave: 1,
    change_role: 2,
    revoke_link: 2,
    log_out: 3,
    revoke_token: 2,
    change_password: 3,
}


def draw(world: World, actions: dict[Action, int]) -> None:
    """Does one of those that apply, if any does."""
    left = dict(actions)
    while left:
        (action,) = world.random.choices(list(left), list(left.values()))
        if done := action(world):
            world.tell(done)
            return
        del left[action]
