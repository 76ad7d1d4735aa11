"""A household that uses Daybook 2.0, and the steps with which it finishes syncing in any version."""

import json
import shlex
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "version3"))
START = "2026-03-20T12:00:00+01:00"
SCALE = HERE.parent / "scale.csv"
TRACKERS = ["Weight", "Waist", "Spending", "Walk", "Notes", "Scale"]


def entries(sandbox, device):
    return sandbox.cli(device, "list --all")["entries"]


def entry_id(sandbox, device, word):
    """Returns the id of the entry that `@NOTE` or `@NOTE:DATE` names. Returns any other `word` unchanged."""
    if not word.startswith("@"):
        return word
    note, _, day = word[1:].partition(":")
    return next(entry["clientEntryId"] for entry in entries(sandbox, device)
                if entry.get("note") == note and entry.get("date", entry.get("recordedAt")).startswith(day))


def run(sandbox, device, lines):
    """Runs each line on `device`, and returns the last result. See entry_id() for the words with `@`."""
    result = None
    for line in lines.strip().splitlines():
        words = [entry_id(sandbox, device, word) for word in shlex.split(line)]
        result = sandbox.cli(device, shlex.join(words), statuses=(0, 3, 4) if words[0] == "sync" else (0,))
    return result


def post(sandbox, target, token, key, body, account=None):
    headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": key, "Content-Type": "application/json"}
    return sandbox.send("POST", target, headers | ({"Daybook-Account": account} if account else {}), json.dumps(body))


def send_reading(sandbox, state, key, value):
    return post(sandbox, "/v1/readings", state["sensor"], key,
                {"tracker": "weight", "value": value, "note": key, "recordedAt": "2026-03-10T07:00:00+01:00"})


def send_from_phone(sandbox, state, note, number, tracker=None):
    body = {"id": f"0b0e7c0a-5d0f-4c53-9a43-3f2f4e6a7b{number}", "tracker": tracker or state["trackerKey"], "note": note,
            "recordedAt": f"2026-03-11T08:{number - 50}:00+01:00",
            "values": [{"field": state["fieldKey"], "number": number, "unit": "kg", "scale": 0}]}
    return post(sandbox, "/v1/phone/entries", state["phone"], note, body, state["accountId"])


def use_version2(sandbox, database):
    """Fills the server and the folders `laptop` and `desktop`. Returns the secrets of the sensor and the phone."""
    account = f"--keep-session-in-file --server http://{sandbox.address} --username"
    run(sandbox, "lost", f"sign-up {account} bob\n add 91 --tracker Private --note only-on-server\n sync")
    run(sandbox, "laptop", f"""
        sign-up {account} ana
        tracker add Weight --field Weight:kg:1 --goal 70,2026-01-01 --target ..81
        tracker add Waist --field Waist:cm
        tracker add Expenses --kind amount --field Amount:€:2
        tracker add Walk --template habit
        tracker add Notes
        add 80 --tracker Weight --at 2026-03-01 --note weight
        add 33 --tracker Waist --at 2026-03-01 --note corrected-unit
        add 1 --tracker Walk --at 2026-03-02 --note walk
        tracker skip Walk 2026-03-04
        recurring add Expenses 900 --on 1 --from 2026-01-01 --note Rent --yes
        recurring add Expenses 20 --on 25 --from 2026-03-01 --note Phone
        import {SCALE} --tracker Scale --dates day-first --accept""")
    notes = "edited deleted conflict deleted-here deleted-there stale stale-deleted both-edited lost-update revised"
    for note in notes.split():
        run(sandbox, "laptop", f"add 1 --tracker Notes --at 2026-03-05 --note {note}")
    run(sandbox, "laptop", "sync\n delete @imported-deleted\n edit @revised --value 2\n sync")

    session = sandbox.send("POST", "/v1/sessions", {"Content-Type": "application/json"},
                           json.dumps({"username": "ana", "password": "a long password"}))["body"]
    trackers = {tracker["name"]: tracker for tracker in run(sandbox, "laptop", "tracker list")["trackers"]}
    weight = trackers["Weight"]
    state = {"accountId": session["account"]["accountId"], "session": session["accessToken"],
             "trackerKey": weight["key"], "fieldKey": weight["fields"][0]["key"], "otherKey": trackers["Waist"]["key"],
             "sensor": run(sandbox, "laptop", "token create Scale --scope add")["token"]}
    code = post(sandbox, "/v1/pairings", state["session"], "pairing",
                {"name": "Phone", "grants": [f"tracker:{weight['key']}"]}, state["accountId"])["body"]["code"]
    state["phone"] = sandbox.send("POST", "/v1/phone/session", {"Content-Type": "application/json"},
                                  json.dumps({"code": code, "nonce": "0b0e7c0a-5d0f-4c53-9a43-000000000000"}))["body"]["token"]
    assert send_reading(sandbox, state, "sensor", 79)["status"] == 201
    assert send_from_phone(sandbox, state, "phone-sent", 78)["status"] == 201

    # The desktop causes three conflicts, and misses the later changes of the laptop.
    run(sandbox, "desktop", f"""
        sign-in {account} ana
        sync
        edit @conflict --value 3
        edit @deleted-here --value 3
        delete @deleted-there
        sync
        edit @both-edited --label Desk
        edit @Rent:2026-03 --value 910
        add 3 --tracker Notes --at 2026-03-06 --note desktop-added
        add 4 --tracker Fresh --at 2026-03-06 --note new-category
        tracker edit Expenses --color '#123456'
        tracker skip Walk 2026-03-09""")
    run(sandbox, "laptop", """
        edit @conflict --value 2
        delete @deleted-here
        edit @deleted-there --value 2
        edit @stale --value 2
        delete @stale-deleted
        delete @Rent:2026-02
        tracker edit Weight --goal '' --field Weight:lb
        tracker edit Waist --field Waist:in --correct-unit
        tracker rename Expenses Spending
        sync
        edit @lost-update --value 2
        add 2 --tracker Notes --at 2026-03-06 --note lost-create
        sync --fault lose-reply --timeout 2
        edit @edited --value 2
        edit @both-edited --value 2
        delete @deleted
        add 2 --tracker Notes --at 2026-03-06 --note added""")
    sandbox.run(sandbox.programs / "daybook-server", "webhook", "add", "http://127.0.0.1:9/hook", "--username", "bob",
                "--allow-private-webhooks", "--database", database)
    return state


def finish(sandbox, state, devices):
    """Lets the sensor and the phone retry, syncs `devices` in this order, and keeps the laptop's side of each conflict."""
    statuses = [send_reading(sandbox, state, "sensor", 79)["status"], send_reading(sandbox, state, "later", 77)["status"],
                send_from_phone(sandbox, state, "phone-queued", 76)["status"]]
    assert max(statuses) < 300, statuses
    send_from_phone(sandbox, state, "phone-sent", 78)
    for device in devices:
        run(sandbox, device, "sync")
    conflicts = {device: sorted(entry["note"] for entry in run(sandbox, device, "list --show conflicts")["entries"])
                 for device in devices}
    run(sandbox, "laptop", "resolve --all --keep mine\n sync\n tracker edit Weight --field Weight:kg")
    for device in ["laptop", "desktop"]:
        sandbox.cli(device, "sync")
    return conflicts


def figures(sandbox, device):
    return {name: sandbox.cli(device, f"stats {name} --from 2026-01-01 --to 2026-03-31 --by month") for name in TRACKERS}
