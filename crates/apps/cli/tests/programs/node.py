#!/usr/bin/env python3
"""A small Raft node for Maelstrom's protocol. Usage: node.py [MISTAKE or VARIANT ...]"""
import json, os, random, select, sys, time

MISTAKES = {
    "cuts-log": "cuts its log after prev_log_index on every AppendEntries",
    "votes-for-any-log": "does not compare the logs before it votes",
    "longer-log-wins": "compares only the lengths of the logs",
    "forgets-vote": "forgets its vote whenever a leader writes to it",
    "counts-old-votes": "counts votes that it was given in an earlier term",
    "commits-old-term": "commits entries of earlier terms by counting (Figure 8)",
    "match-is-own-length": "sets matchIndex to the length of its own log when a response arrives",
    "local-read": "answers reads from its own store as long as it believes that it leads",
    "obeys-old-leader": "accepts AppendEntries of an earlier term",
    "heartbeat-unchecked": "does not compare the previous entry if there are no entries",
    "timer-runs-on": "does not restart its timer when a leader writes to it",
    "silent-winner": "waits for a long time before its first heartbeat",
    "hides-term": "calls the term in a request for votes `epoch`",
    "never-leads": "does not count its votes",
    "never-commits": "does not raise its commit index",
}
VARIANTS = {  # These are correct. A checker must not complain about them.
    "no-op": "a new leader appends an empty entry",
    "pre-vote": "asks for pre-votes first, and stays leader while it is cut off",
    "shuffled-output": "writes its messages late and out of order, as threads do",
    "overloaded": "is often paused, also after its timer has run out and before it notices that",
    "slow": "election timeouts of 2 to 4 seconds, as many programs have",
    "renamed": "uses other names for messages and fields",
    "from-0": "gives its first entry the index 0",
    "from-2": "gives its first entry the index 2",
    "tuples": "sends each entry as a list",
    "unpaired": "does not write in_reply_to between nodes",
    "old-term": "answers with the term that it had before the request",
}
NAMES = {"append_entries": "AppendEntriesRPC", "append_entries_res": "AppendEntriesResponse", "prev_log_index": "preLogIdx",
         "prev_log_term": "preLogTerm", "last_log_index": "LastIndex", "last_log_term": "LastTerm", "entries": "logs",
         "leader_commit": "commitIndex", "success": "sucess", "vote_granted": "granted"}
ON = set(sys.argv[1:])
if ON - set(MISTAKES) - set(VARIANTS):
    sys.exit("\n".join(f"{name:22}{text}" for name, text in (MISTAKES | VARIANTS).items()))
TIMEOUT = 2.0 if "slow" in ON else 0.3
SHIFT = ("from-2" in ON) - ("from-0" in ON)


def translate(body, is_sent):
    """Turns a message between nodes into the chosen dialect, or back."""
    names = (NAMES if "renamed" in ON else {}) | ({"in_reply_to": "about"} if "unpaired" in ON else {})
    if "hides-term" in ON and body["type"] == "request_vote":
        names |= {"term": "epoch"}
    if not is_sent:
        names = {new: old for old, new in names.items()}
    rename = lambda body: {names.get(name, name): value for name, value in body.items()} | {"type": names.get(body["type"], body["type"])}
    body = dict(body) if is_sent else rename(body)
    for name in {"prev_log_index", "last_log_index", "leader_commit"} & set(body):
        body[name] += SHIFT if is_sent else -SHIFT
    if "tuples" in ON and "entries" in body:
        pack, unpack = lambda e: [e.get("request"), e["term"]], lambda e: {"request": e[0], "term": e[1]}
        body["entries"] = list(map(pack if is_sent else unpack, body["entries"]))
    return rename(body) if is_sent else body


class Node:
    def __init__(self):
        self.me, self.peers, self.role, self.leader = None, [], "follower", None
        self.term, self.vote, self.log = 0, None, [{"term": 0}]
        self.commit = self.applied = self.ids = 0
        self.store, self.calls, self.outbox = {}, {}, []
        self.deadline = float("inf")

    def send(self, dest, body, call=False):
        if call:
            self.ids += 1
            body = self.calls[self.ids] = body | {"msg_id": self.ids}
        if dest in self.peers:
            body = translate(body, True)
        delay = random.random() * 0.03 if "shuffled-output" in ON else 0
        self.outbox.append((time.monotonic() + delay, json.dumps({"src": self.me, "dest": dest, "body": body})))

    def reply(self, to, kind, **body):
        if "old-term" in ON and (body.get("success") or body.get("vote_granted")):
            body["term"] = self.term_before
        self.send(to["src"], {"type": kind, "in_reply_to": to["body"]["msg_id"], **body})

    def wait(self):
        self.deadline = time.monotonic() + TIMEOUT * (1 + random.random())

    def is_majority(self, count):
        return 2 * count > len(self.peers) + 1

    def on_timer(self):
        if self.role == "leader":
            return self.replicate()
        if "pre-vote" not in ON:
            return self.start_election()
        self.role = "pre-candidate"
        self.ask("pre_vote", self.term + 1)

    def start_election(self):
        self.role, self.term, self.vote, self.votes, self.leader = "candidate", self.term + 1, self.me, {self.me}, None
        self.ask("request_vote", self.term)

    def ask(self, kind, term):
        self.wait()
        for peer in self.peers:
            self.send(peer, {"type": kind, "term": term, "candidate_id": self.me,
                             "last_log_index": len(self.log) - 1, "last_log_term": self.log[-1]["term"]}, True)

    def replicate(self, peers=None):
        for peer in peers or self.peers:
            prev = self.next[peer] - 1
            self.send(peer, {"type": "append_entries", "term": self.term, "leader_id": self.me, "prev_log_index": prev,
                             "prev_log_term": self.log[prev]["term"], "entries": self.log[prev + 1:prev + 65],
                             "leader_commit": self.commit}, True)
        if not peers:
            self.deadline = time.monotonic() + TIMEOUT / 4

    def on_message(self, message):
        if message["src"] in self.peers:
            message["body"] = translate(message["body"], False)
        body, self.term_before = message["body"], self.term
        if body.get("term", 0) > self.term and body["type"] != "pre_vote":
            if self.role == "leader":
                self.wait()
            self.role, self.term, self.vote, self.leader = "follower", body["term"], None, None
        getattr(self, "on_" + body["type"])(message, body)
        while self.applied < min(self.commit, len(self.log) - 1):
            self.applied += 1
            if request := self.log[self.applied].get("request"):
                self.apply(request, answer=self.role == "leader")

    def on_init(self, message, body):
        self.me, self.peers = body["node_id"], [node for node in body["node_ids"] if node != body["node_id"]]
        self.wait()
        self.reply(message, "init_ok")

    def is_up_to_date(self, body):
        return (body["last_log_term"], body["last_log_index"]) >= (self.log[-1]["term"], len(self.log) - 1)

    def on_pre_vote(self, message, body):
        granted = body["term"] > self.term and self.is_up_to_date(body)
        self.reply(message, "pre_vote_res", term=self.term, vote_granted=granted)

    def on_pre_vote_res(self, message, body):
        current = self.calls.pop(body["in_reply_to"])["term"] == self.term + 1
        if self.role == "pre-candidate" and current and body["vote_granted"]:
            self.start_election()

    def on_request_vote(self, message, body):
        fit = self.is_up_to_date(body)
        if "longer-log-wins" in ON:
            fit = body["last_log_index"] >= len(self.log) - 1
        fit |= "votes-for-any-log" in ON
        granted = body["term"] == self.term and self.vote in (None, message["src"]) and fit
        if granted:
            self.vote = message["src"]
            self.wait()
        self.reply(message, "request_vote_res", term=self.term, vote_granted=granted)

    def on_request_vote_res(self, message, body):
        current = self.calls.pop(body["in_reply_to"])["term"] == self.term or "counts-old-votes" in ON
        if self.role == "candidate" and current and body["vote_granted"] and "never-leads" not in ON:
            self.votes.add(message["src"])
            if self.is_majority(len(self.votes)):
                self.role = "leader"
                self.next, self.match = dict.fromkeys(self.peers, len(self.log)), dict.fromkeys(self.peers, 0)
                if "no-op" in ON:
                    self.log.append({"term": self.term})
                if "silent-winner" in ON:
                    self.deadline = time.monotonic() + 4 * TIMEOUT
                else:
                    self.replicate()

    def on_append_entries(self, message, body):
        prev, entries = body["prev_log_index"], body["entries"]
        if body["term"] < self.term and "obeys-old-leader" not in ON:
            return self.reply(message, "append_entries_res", term=self.term, success=False, length=len(self.log))
        self.role, self.leader = "follower", message["src"]
        if "timer-runs-on" not in ON:
            self.wait()
        if "forgets-vote" in ON:
            self.vote = None
        fits = prev < len(self.log) and self.log[prev]["term"] == body["prev_log_term"]
        fits |= "heartbeat-unchecked" in ON and not entries
        if fits:
            if "cuts-log" in ON:
                del self.log[prev + 1:]
            for index, entry in enumerate(entries, prev + 1):
                if index == len(self.log) or self.log[index]["term"] != entry["term"]:
                    self.log[index:] = [entry]
            self.commit = max(self.commit, min(body["leader_commit"], prev + len(entries)))
        self.reply(message, "append_entries_res", term=self.term, success=fits, length=len(self.log))

    def on_append_entries_res(self, message, body):
        asked, peer = self.calls.pop(body["in_reply_to"]), message["src"]
        if self.role != "leader" or asked["term"] != self.term:
            return
        if not body["success"]:
            if asked["prev_log_index"] == self.next[peer] - 1:
                self.next[peer] = max(1, min(self.next[peer] - 4, body["length"]))
                self.replicate([peer])
            return
        match = len(self.log) - 1 if "match-is-own-length" in ON else asked["prev_log_index"] + len(asked["entries"])
        self.match[peer] = max(self.match[peer], match)
        self.next[peer] = self.match[peer] + 1
        for index in range(self.commit + 1, len(self.log)):
            own = self.log[index]["term"] == self.term or "commits-old-term" in ON
            if own and "never-commits" not in ON and self.is_majority(1 + sum(match >= index for match in self.match.values())):
                self.commit = index

    def on_client(self, message, body):
        if self.role != "leader":
            self.reply(message, "error", code=11, text="not the leader")
        elif body["type"] == "read" and "local-read" in ON:
            self.apply(message, answer=True)
        else:
            self.log.append({"term": self.term, "request": message})
            self.replicate()

    on_read = on_write = on_cas = on_client

    def apply(self, request, answer):
        body = request["body"]
        kind, key = body["type"], body["key"]
        if kind != "write" and key not in self.store:
            kind, fields = "error", {"code": 20}
        elif kind == "cas" and self.store[key] != body["from"]:
            kind, fields = "error", {"code": 22}
        elif kind == "read":
            kind, fields = "read_ok", {"value": self.store[key]}
        else:
            self.store[key] = body["to" if kind == "cas" else "value"]
            kind, fields = kind + "_ok", {}
        if answer:
            self.reply(request, kind, **fields)


def pause():
    if "overloaded" in ON and random.random() < 0.03:
        time.sleep(random.random() * 3 * TIMEOUT)


node, rest = Node(), b""
while True:
    pause()
    was_due = "overloaded" in ON and node.role == "follower" and time.monotonic() >= node.deadline
    due = min([node.deadline, time.monotonic() + 1] + [at for at, _ in node.outbox])
    if select.select([0], [], [], max(0, due - time.monotonic()))[0]:
        *lines, rest = (rest + (os.read(0, 1 << 16) or sys.exit())).split(b"\n")
        for line in lines:
            node.on_message(json.loads(line))
    if was_due or time.monotonic() >= node.deadline:
        node.on_timer()
    pause()
    now = time.monotonic()
    sys.stdout.write("".join(line + "\n" for at, line in node.outbox if at <= now))
    sys.stdout.flush()
    node.outbox = [item for item in node.outbox if item[0] > now]
