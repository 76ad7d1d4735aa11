#!/usr/bin/env python3
"""A backend for the core protocol in resources/docs/core-protocol.md. Read run_once() first.

It listens only on the loopback interface, has neither TLS nor rate limits, and creates demo accounts with a public password.
"""

import argparse
import contextlib
import hashlib
import hmac
import http.server
import json
import re
import secrets
import sqlite3
import sys
import time
import urllib.parse
import uuid
from typing import NamedTuple

SCHEMA = """
PRAGMA journal_mode = DELETE; -- In WAL mode, two writers can lose commits before SQLite 3.51.3.
CREATE TABLE IF NOT EXISTS records (
    account TEXT, collection TEXT, id TEXT, version INTEGER NOT NULL,
    fields TEXT,                    -- JSON; NULL in a tombstone
    change_number INTEGER NOT NULL, -- the position in the account's feed
    PRIMARY KEY (account, collection, id));
CREATE INDEX IF NOT EXISTS feed ON records (account, change_number);
CREATE TABLE IF NOT EXISTS operations (
    account TEXT, key TEXT,
    fingerprint TEXT,               -- NULL if the key is canceled
    status INTEGER, version INTEGER, body TEXT, -- the stored response
    PRIMARY KEY (account, key));
CREATE TABLE IF NOT EXISTS accounts (id TEXT PRIMARY KEY, username TEXT UNIQUE, salt BLOB, password_hash BLOB);
CREATE TABLE IF NOT EXISTS sessions (
    refresh_hash TEXT PRIMARY KEY, access_hash TEXT UNIQUE, account TEXT, expires_at REAL);
"""
UUID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
RECORD_PATH = re.compile(f"/v1/collections/([a-z][a-z0-9_]{{0,31}})/records(?:/({UUID}))?")
MAX_PAGE_CHANGES = 50  # This many of the largest records stay below the client's limits for a response.
TOKEN_SECONDS = 3600
DEMO_USERNAMES = ("alice", "carol")
DEMO_PASSWORD = "password"


class Response(NamedTuple):
    status: int
    body: str = ""
    version: int = 0  # The version of the record. A success sends it as the ETag.
    is_replay: bool = False


class Problem(Exception):
    """An error response. Raising it rolls back the transaction, so the key stays unused."""

    def __init__(self, status, code, detail, **members):
        self.response = Response(status, to_json({"code": code, "detail": detail, **members}))


class Json(str):
    """JSON text that to_json() copies unchanged. Numbers use it, because a float would round them."""


def to_json(value):
    if isinstance(value, dict):
        return "{" + ",".join(f"{to_json(name)}:{to_json(value[name])}" for name in sorted(value)) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(to_json, value)) + "]"
    return value if isinstance(value, Json) else json.dumps(value, ensure_ascii=False)


def parse_object(body):
    try:
        # int() raises ValueError for NaN and Infinity, and encode() for an unpaired surrogate.
        value = json.loads(body.decode(), parse_int=Json, parse_float=Json, parse_constant=int)
        to_json(value).encode()
    except (ValueError, RecursionError):
        raise Problem(400, "MALFORMED_JSON", "The body must be JSON in UTF-8.") from None
    require(isinstance(value, dict), "The body must be an object.")
    return value


def require(condition, detail):
    if not condition:
        raise Problem(422, "VALIDATION_FAILED", detail)


def matches(pattern, value):
    return type(value) is str and re.fullmatch(pattern, value)


def sha256(data):
    return hashlib.sha256(data).hexdigest()


# Operations. The request handler runs each of these functions in one transaction.


def run_once(db, account, key, method, collection, record_id, if_match, body):
    """Executes an operation, or replays the stored response if the account has already used the key.

    The key, the fingerprint and the response are committed together with the change. After a crash, the
    database therefore has all of them or none, and a retry is safe in both cases.
    """
    record_id, fields = parse_operation(method, record_id, body)
    # The fingerprint covers the request as sent, so it does not depend on how the fields are normalized.
    fingerprint = sha256(f"{method} {collection} {record_id} ".encode() + body)
    stored = find_operation(db, account, key)
    if stored and stored["fingerprint"] != fingerprint:
        raise Problem(409, "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD", "The key is already used or canceled.")
    if stored:  # This precedes the version check, because the retry of a success has a stale version.
        return Response(stored["status"], stored["body"], stored["version"], is_replay=True)

    response = execute(db, account, method, collection, record_id, if_match, fields)
    db.execute("INSERT INTO operations (account, key, fingerprint, status, version, body) VALUES (?, ?, ?, ?, ?, ?)",
               (account, key, fingerprint, response.status, response.version, response.body))
    return response


def find_operation(db, account, key):
    require(matches(".{1,255}", key), "The request needs an Idempotency-Key of up to 255 characters.")
    return db.execute("SELECT * FROM operations WHERE account = ? AND key = ?", (account, key)).fetchone()


def parse_operation(method, record_id, body):
    """Validates the body. Returns the record id, and the fields to store as JSON, or None for a deletion."""
    if method == "DELETE":
        return record_id, None
    request = parse_object(body)
    record_id, fields = record_id or request.get("id"), request.get("fields")
    require(request.get("schemaVersion") == Json("2"), "The schemaVersion must be 2.")
    require(matches(UUID, record_id), "The id must be a UUID in lowercase.")
    require(isinstance(fields, dict), "The fields must be an object.")
    require(all(matches("[A-Za-z][A-Za-z0-9_]{0,63}", name) for name in fields), "A field has an invalid name.")
    # An application validates and normalizes its fields here.
    text = to_json(fields)
    require(count_values(fields) <= 300 and len(text.encode()) <= 16384, "The fields exceed 16 KiB or 300 values.")
    return record_id, text


def count_values(value, depth=1):
    if not isinstance(value, (dict, list)):
        return 1
    require(depth <= 8 and (isinstance(value, list) or len(value) <= 64), "The fields exceed 8 levels or 64 members.")
    return 1 + sum(count_values(child, depth + 1) for child in (value.values() if isinstance(value, dict) else value))


def execute(db, account, method, collection, record_id, if_match, fields):
    """Changes the record if its state allows it. Returns a rejection instead of raising it, so that it is stored."""
    row = db.execute("SELECT * FROM records WHERE account = ? AND collection = ? AND id = ?",
                     (account, collection, record_id)).fetchone()

    def reject(status, code, detail):
        return Problem(status, code, detail, current=to_record(row)).response

    if row:
        is_current = method != "POST" and if_match == f'"{row["version"]}"'
        if row["fields"] is None and not (method == "PUT" and is_current):  # Such a PUT restores the record.
            return reject(410, "ENTRY_DELETED", "The record is deleted.")
        if method == "POST" and row["fields"] == fields:
            return Response(200, to_json(to_record(row)), row["version"])
        if method == "POST":
            return reject(409, "CLIENT_ENTRY_ID_TAKEN", "The record exists with other fields.")
        if not is_current:
            return reject(412, "VERSION_CONFLICT", "The record has another version.")
    elif method != "POST":
        return Problem(404, "ENTRY_NOT_FOUND", "The record does not exist.").response

    version = row["version"] + 1 if row else 1
    # The transaction holds the write lock until it commits, so the change numbers are in commit order.
    (number,) = db.execute("SELECT ifnull(max(change_number), 0) + 1 FROM records WHERE account = ?",
                           (account,)).fetchone()
    db.execute("REPLACE INTO records VALUES (?, ?, ?, ?, ?, ?)",
               (account, collection, record_id, version, fields, number))
    if method == "DELETE":
        return Response(204, "", version)
    record = {"id": record_id, "version": version, "fields": Json(fields)}
    return Response(201 if method == "POST" else 200, to_json(record), version)


def to_record(row):
    content = {"deleted": True} if row["fields"] is None else {"fields": Json(row["fields"])}
    return {"id": row["id"], "version": row["version"], **content}


def cancel(db, account, key):
    """Returns the receipt of an executed operation. Otherwise, ensures that a delayed request is never executed."""
    stored = find_operation(db, account, key)
    if not stored:
        db.execute("INSERT INTO operations (account, key) VALUES (?, ?)", (account, key))
    if not stored or stored["fingerprint"] is None:
        return Problem(404, "OPERATION_UNKNOWN", "The operation was not executed.").response
    return Response(200, to_json({"status": stored["status"], "version": stored["version"]}))


def read_changes(db, account, query):
    """Returns a page of the feed. A cursor consists of a change number and the names of the collections."""
    names = sorted(set(query.get("collections", "").split(",")))
    number, _, cursor_names = query.get("cursor", "0").partition(":")
    if not matches("[0-9]{1,18}", number):
        raise Problem(400, "INVALID_CURSOR", "The cursor must be the nextCursor of a page.")
    if cursor_names != ",".join(names):  # The client needs the earlier records of a new collection.
        number = 0
    limit = min(max(query_number(query, "limit", MAX_PAGE_CHANGES), 1), MAX_PAGE_CHANGES)
    rows = db.execute("SELECT * FROM records WHERE account = ? AND change_number > ?"
                      " AND collection IN (SELECT value FROM json_each(?)) ORDER BY change_number LIMIT ?",
                      (account, int(number), to_json(names), limit + 1)).fetchall()
    page = rows[:limit]
    return {"changes": [{"collection": row["collection"], **to_record(row)} for row in page],
            "nextCursor": f"{page[-1]['change_number'] if page else number}:{','.join(names)}",
            "hasMore": len(rows) > limit}


def query_number(query, name, default):
    require(matches("[0-9]{1,9}", query.get(name, "0")), f"The parameter {name} must be a whole number.")
    return int(query.get(name, default))


# Password sessions. They are optional: a backend with its own sign-in keeps only its own account_of_token().


def account_of_token(db, token):
    row = db.execute("SELECT account FROM sessions WHERE access_hash = ? AND expires_at > ?",
                     (sha256(token.encode()), time.time())).fetchone()
    if not row:
        raise Problem(401, "UNAUTHENTICATED", "The access token is unknown or has expired.")
    return row["account"]


def check_password(db, request):
    """Returns the account that has the username, or None, and whether the password is correct."""
    username, password = request.get("username"), request.get("password")
    require(matches(r"\S{1,64}", username), "The username must have 1 to 64 characters, and no spaces.")
    require(type(password) is str, "The password is missing.")
    row = db.execute("SELECT * FROM accounts WHERE username = ?", (username,)).fetchone()
    return row, bool(row) and hmac.compare_digest(row["password_hash"], hash_password(password, row["salt"]))


def hash_password(password, salt):
    return hashlib.scrypt(password.encode(), salt=salt, n=2**14, r=8, p=1)


def sign_up(db, request):
    row, is_correct = check_password(db, request)
    if row and not is_correct:  # With the correct password, the request is a retry.
        raise Problem(409, "USERNAME_TAKEN", "The username is already taken.")
    account, salt = row["id"] if row else str(uuid.uuid4()), secrets.token_bytes(16)
    if not row:
        require(len(request["password"]) >= 8, "The password must have at least 8 characters.")
        db.execute("INSERT INTO accounts VALUES (?, ?, ?, ?)",
                   (account, request["username"], salt, hash_password(request["password"], salt)))
    return Response(200 if row else 201, to_json({"accountId": account, "username": request["username"]}))


def create_demo_accounts(db):
    """Returns the usernames that have the demo password. An existing account keeps its own password."""
    usernames = []
    for username in DEMO_USERNAMES:
        with contextlib.suppress(Problem), db:
            sign_up(db, {"username": username, "password": DEMO_PASSWORD})
            usernames.append(username)
    return usernames


def sign_in(db, request):
    row, is_correct = check_password(db, request)
    if not is_correct:
        raise Problem(401, "INVALID_CREDENTIALS", "The username or password is incorrect.")
    return issue_access_token(db, row, secrets.token_hex(32))


def refresh(db, request):
    """Replaces the access token. The refresh token stays valid, so a lost response does not end the session."""
    token = str(request.get("refreshToken"))
    row = db.execute("SELECT id, username FROM sessions JOIN accounts ON id = account WHERE refresh_hash = ?",
                     (sha256(token.encode()),)).fetchone()
    if not row:
        raise Problem(401, "UNAUTHENTICATED", "The session has ended.")
    return issue_access_token(db, row, token)


def issue_access_token(db, account_row, refresh_token):
    token = secrets.token_hex(32)
    db.execute("REPLACE INTO sessions VALUES (?, ?, ?, ?)",
               (sha256(refresh_token.encode()), sha256(token.encode()), account_row["id"], time.time() + TOKEN_SECONDS))
    return Response(200, to_json({
        "accessToken": token, "tokenType": "Bearer", "expiresIn": TOKEN_SECONDS, "refreshToken": refresh_token,
        "account": {"accountId": account_row["id"], "username": account_row["username"]}}))


def sign_out(db, token):
    account_of_token(db, token)
    db.execute("DELETE FROM sessions WHERE access_hash = ?", (sha256(token.encode()),))
    return Response(204)


SESSION_ROUTES = {"/v1/accounts": sign_up, "/v1/sessions": sign_in, "/v1/sessions/refresh": refresh}


# HTTP


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self):
        """Serves one connection on its own thread, with its own database connection."""
        with contextlib.closing(sqlite3.connect(self.server.database, timeout=10)) as self.db:
            self.db.row_factory = sqlite3.Row
            self.db.execute("PRAGMA synchronous = EXTRA")  # A commit survives a power failure.
            with contextlib.suppress(ConnectionError):  # The client retries if it misses the response.
                super().handle()

    def respond(self):
        try:
            body = self.read_body()
            with self.db:  # Commits before the response is sent, or rolls back after an exception.
                if self.command != "GET":  # The write lock makes a concurrent duplicate wait for the commit.
                    self.db.execute("BEGIN IMMEDIATE")
                response = self.route(body)
        except Problem as problem:
            response = problem.response
        except sqlite3.Error as error:
            response = Problem(503, "STORAGE_UNAVAILABLE", f"The database failed: {error}").response
        content = response.body.encode()
        self.send_response(response.status)
        self.send_header("Cache-Control", "no-store")
        if response.status != 204:
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", len(content))
        if response.version and response.status < 300:
            self.send_header("ETag", f'"{response.version}"')
        if response.is_replay:
            self.send_header("Idempotent-Replayed", "true")
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_POST = do_PUT = do_DELETE = respond

    def end_headers(self):
        self.send_header("Daybook-Protocol", "3")
        super().end_headers()

    def read_body(self):
        length = self.headers.get("Content-Length", "0")
        if not matches("[0-9]{1,6}", length) or "Transfer-Encoding" in self.headers:
            self.close_connection = True
            raise Problem(400, "MALFORMED_REQUEST", "The body must have a Content-Length below 1,000,000.")
        return self.rfile.read(int(length))

    def route(self, body):
        db, method, key = self.db, self.command, self.headers["Idempotency-Key"]
        path, _, query_text = self.path.partition("?")
        token = self.headers.get("Authorization", "").removeprefix("Bearer ")
        if method == "POST" and path in SESSION_ROUTES:
            return SESSION_ROUTES[path](db, parse_object(body))
        if (method, path) == ("DELETE", "/v1/sessions/current"):
            return sign_out(db, token)

        account = account_of_token(db, token)
        if self.headers["Daybook-Account"] != account:
            raise Problem(403, "ACCOUNT_MISMATCH", "Daybook-Account must name the account of the token.")
        if (match := RECORD_PATH.fullmatch(path)) and method in (("PUT", "DELETE") if match[2] else ("POST",)):
            return run_once(db, account, key, method, match[1], match[2], self.headers["If-Match"], body)
        if (method, path) == ("DELETE", "/v1/receipts"):
            return cancel(db, account, key)
        if (method, path) == ("GET", "/v1/changes"):
            query = dict(urllib.parse.parse_qsl(query_text))
            deadline = time.monotonic() + min(query_number(query, "wait", 0), 30)  # The optional long poll
            while not (page := read_changes(db, account, query))["changes"] and time.monotonic() < deadline:
                time.sleep(0.2)
            return Response(200, to_json(page))
        raise Problem(404, "NOT_FOUND", "The server has no such route.")


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 128  # The default of 5 delays concurrent connections.


def main():
    parser = argparse.ArgumentParser(description="A backend for the core protocol of DaybookSync.")
    parser.add_argument("database", metavar="DATABASE", help="the SQLite file, which is created if necessary")
    parser.add_argument("--port", type=int, default=8640, metavar="N", help="default: 8640; 0 picks a free port")
    arguments = parser.parse_args()
    try:
        with contextlib.closing(sqlite3.connect(arguments.database)) as db:
            db.row_factory = sqlite3.Row
            db.executescript(SCHEMA)
            usernames = create_demo_accounts(db)
        server = Server(("127.0.0.1", arguments.port), Handler)
    except (sqlite3.Error, OSError, OverflowError) as error:
        sys.exit(f"Cannot serve {arguments.database} on port {arguments.port}: {error}")
    server.database = arguments.database
    lines = [f"Listening on http://127.0.0.1:{server.server_port}\n"]
    lines += [f'Demo account: username "{username}", password "{DEMO_PASSWORD}"\n' for username in usernames]
    print("".join(lines), end="", flush=True)
    with contextlib.suppress(KeyboardInterrupt):
        server.serve_forever()


if __name__ == "__main__":
    main()
