#!/usr/bin/env python3
"""Stops, kills and starts the nodes of simulated clusters, and checks `rejoin logs` against what really happened.

No bound may be false, whichever logs it gets, wherever they begin and end, and even if one clock is off. From all
logs, it must also find most of each outage that began with a stop. Each seed also plays two stories that chance
seldom brings about. Give one seed to keep its logs in the current folder."""
import datetime
import json
import os
import random
import subprocess
import sys
import tempfile

EPOCH = datetime.datetime(2026, 1, 1, tzinfo=datetime.timezone.utc)
# Nodes that are stopped together go down within this time.
SLACK_S = 1
# rejoin allows for clocks that differ by 5 s.
MISSED_S = 7


class Node:
    def __init__(self, name, is_eligible):
        self.name, self.is_eligible = name, is_eligible
        self.is_up = self.is_cut_off = self.is_retired = self.follows = self.was_killed = False
        self.accepted, self.voters, self.members = (0, 0), [], []
        self.lines = []

    def __str__(self):
        return "{%s}{id-%s}{process}{192.0.2.1}{192.0.2.1:9300}{%s}" % (
            self.name, self.name, "dm" if self.is_eligible else "d")


def listed(nodes):
    return ", ".join(map(str, nodes))


class Cluster:
    def __init__(self, seed, sizes=(1, 2, 3, 3, 3, 4, 5)):
        self.random = random.Random(seed)
        n_eligible = self.random.choice(sizes)
        self.nodes = [Node("n%d" % i, i < n_eligible) for i in range(n_eligible + self.random.randrange(3))]
        self.now = self.term = self.version = 0
        self.master, self.members, self.voters = None, [], self.nodes[:1]
        self.outages = []  # Each is a dictionary with since, until, term and was_killed.
        for node in self.nodes:
            self.start(node)
        self.wait(5)

    def say(self, node, logger, message):
        node.lines.append((self.now, "[INFO ][o.e.%s] [%s] %s" % (logger, node.name, message)))

    def say_state(self, node, changes):
        self.say(node, "c.s.ClusterApplierService",
                 "%s, term: %d, version: %d, reason: x" % (", ".join(changes), self.term, self.version))

    def is_quorum(self, nodes):
        return 2 * sum(voter in nodes for voter in self.voters) > len(self.voters)

    def commit(self, members):
        self.version += 1
        self.members = members
        for node in members:
            changes = [] if node.follows else ["master node changed {previous [], current [%s]}" % self.master]
            for word, these, those in (("removed", node.members, members), ("added", members, node.members)):
                if any(each not in those for each in these):
                    changes.append("%s {%s}" % (word, listed(each for each in these if each not in those)))
            if changes:
                self.say_state(node, changes)
            node.follows, node.members, node.voters = True, members, self.voters
            node.accepted = (self.term, self.version)

    def reconfigure(self):
        """Chooses the voters as the servers do: an odd number, and three if there were as many."""
        kept = [voter for voter in self.voters if not voter.is_retired]
        live = [node for node in self.members if node.is_eligible and not node.is_retired]
        size = max(len(live) - 1 + len(live) % 2, 3 if len(kept) >= 3 else 1)
        choice = sorted(dict.fromkeys(live + kept), key=lambda n: (n is not self.master, n not in live, n not in kept))
        if set(choice[:size]) != set(self.voters):
            self.voters = choice[:size]
            self.commit(self.members)

    def lose_master(self):
        for node in self.nodes:
            if node.follows:
                self.say_state(node, ["master node changed {previous [%s], current []}" % self.master])
                node.follows = False
        self.master = None

    def elect(self, ready, winner=None):
        n_deposed = self.random.choice((1, 2) if winner else (0, 0, 1)) if self.term else 0
        eligible = [node for node in ready if node.is_eligible and not node.is_retired]
        # Any node can win with the state that a deposed winner has sent it.
        winners = [node for node in eligible if n_deposed or node.accepted == max(n.accepted for n in ready)]
        if not winners:
            return
        self.master = self.random.choice([winner] if winner else winners) if self.term else self.nodes[0]
        self.term += n_deposed + (self.random.choice((1, 2, 5)) if self.term else 1)
        self.version += n_deposed
        self.say(self.master, "c.s.MasterService",
                 "elected-as-master ([%d] nodes joined)[x], term: %d, version: %d, delta: master node changed "
                 "{previous [], current [%s]}" % (len(ready), self.term, self.version + 1, self.master))
        self.commit(ready)
        if self.outages:
            self.outages[-1].update(until=self.now, term=self.term)

    def check_quorum(self, was_killed):
        following = [node for node in self.nodes if node.follows]
        if self.master and not (self.master.follows and self.is_quorum(following)):
            self.outages.append({"since": self.now, "until": None, "term": None, "was_killed": was_killed})

    def react(self):
        if self.master and self.outages and self.outages[-1]["until"] is None:
            self.lose_master()
            self.now += 0.2
        ready = [node for node in self.nodes if node.is_up and not node.is_cut_off]
        if not self.master and self.is_quorum(ready):
            self.elect(ready)
        if self.master and ready != self.members:
            self.commit(ready)
        if self.master:
            self.reconfigure()

    def complain(self, node):
        demand = "master not discovered yet: have discovered []"
        if node.is_eligible:
            ids = ", ".join("id-" + voter.name for voter in self.random.sample(node.voters, len(node.voters)))
            demand = ("master not discovered or elected yet, an election requires at least %d nodes with ids from "
                      "[%s], have only discovered non-quorum [%s]" % (len(node.voters) // 2 + 1, ids, node))
        demand += "; discovery will continue using [%s] from last-known cluster state" % listed(
            member for member in node.members if member.is_eligible)
        self.say(node, "c.c.ClusterFormationFailureHelper",
                 "%s; last-accepted version %d in term %d" % (demand, *reversed(node.accepted)))

    def wait(self, seconds):
        for _ in range(0, seconds, 10):
            self.react()
            self.now += 10
            for node in self.nodes:
                if node.is_up and not node.follows:
                    self.complain(node)

    def start(self, node):
        self.say(node, "n.Node", "version[8.19.0], pid[1], build[x]")
        node.is_up, node.was_killed, node.members = True, False, [node]

    def stop(self, nodes, is_kill):
        for node in nodes:
            self.say(node, "n.Node", "some line" if is_kill else "stopping ...")
            node.is_up = node.follows = node.is_cut_off = False
            node.was_killed = is_kill
            if not self.outages or self.outages[-1]["until"] is not None:
                self.check_quorum(is_kill)
            self.outages[-1:] = [dict(each, was_killed=each["was_killed"] or (is_kill and each["until"] is None))
                                 for each in self.outages[-1:]]
            self.now += 0.05

    def cut_off(self, node):
        self.say_state(node, ["master node changed {previous [%s], current []}" % self.master])
        node.is_cut_off, node.follows = True, False
        self.check_quorum(False)

    def act(self):
        up = [node for node in self.nodes if node.is_up]
        down = [node for node in self.nodes if not node.is_up and not node.is_retired]
        some = self.random.sample(up, self.random.choice((1, 1, 2, len(up)))) if len(up) > 1 else up
        choice = self.random.random()
        if down and (choice < 0.5 or not up):
            for node in self.random.sample(down, self.random.choice((1, len(down)))):
                self.start(node)
                node.is_cut_off = self.random.random() < 0.15
            self.now += 4
        elif choice > 0.93 and self.master and self.master not in some:
            for node in some:
                node.is_retired = True
            self.reconfigure()
            self.stop(some, False)
        else:
            self.stop(some, self.random.random() < 0.25)
        self.wait(self.random.choice((10, 60, 300)))

    def write_logs(self, folder, nodes, since=0, offset_s=0):
        """The clock of the first of the nodes is off by offset_s."""
        paths = []
        for node in nodes:
            lines = [(at, line) for at, line in node.lines if at >= since]
            if node.is_up:
                lines.append((self.now, "[INFO ][o.e.n.Node] [%s] some line" % node.name))
            if not lines:
                continue
            paths.append(os.path.join(folder, node.name + ".log"))
            with open(paths[-1], "w", encoding="utf-8") as file:
                for at, line in lines:
                    time = EPOCH + datetime.timedelta(seconds=at + (offset_s if node is nodes[0] else 0))
                    file.write("[%s]%s\n" % (time.strftime("%Y-%m-%dT%H:%M:%S,%f")[:-3], line))
        return paths

    def length_s(self, outage):
        return (outage["until"] or self.now) - outage["since"]


def check_bounds(cluster, found):
    for row in found["elections"] + found["open"]:
        least_s = row.get("without_master_ms", row.get("at_least_ms")) / 1000
        most_ms = row.get("without_master_ms", row.get("at_most_ms"))
        # Without the next master, a row is about the first outage after its term, or about any.
        outages = [each for each in cluster.outages if row["term"] in (None, each["term"])]
        if row["term"] is None and row["old_term"] is not None:
            outages = [each for each in outages if (each["term"] or sys.maxsize) > row["old_term"]][:1]
        true_s = max(map(cluster.length_s, outages), default=0)
        if max(least_s, row["not_working_at_least_ms"] / 1000) > true_s + SLACK_S:
            yield "no master for only %.1f s: %s" % (true_s, row)
        if most_ms is not None and most_ms / 1000 < true_s - SLACK_S:
            yield "no master for as long as %.1f s: %s" % (true_s, row)


def check_dates(cluster, found):
    """The time that a row proves must fit between its start and the true end of the outage."""
    for row in found["open"]:
        from_s = (datetime.datetime.fromisoformat(row["from"].replace("Z", "+00:00")) - EPOCH).total_seconds()
        ends = [each["until"] or cluster.now for each in cluster.outages if row["term"] in (None, each["term"])]
        if row["at_least_ms"] and from_s + row["at_least_ms"] / 1000 > max(ends, default=0) + SLACK_S:
            yield "the outage began earlier: %s" % row


def check_quorum(cluster, found):
    # The log of a node that is killed merely ends, so it shows a master to the last.
    if not cluster.master and any(node.was_killed for node in cluster.nodes):
        return
    for quorum in found["quorum"]:
        if quorum["state"] in (("lost", "none left") if cluster.master else ("holds", "no spare")):
            yield "the quorum is not %s" % quorum


def check_ended_bounds(cluster, found):
    """If an outage has no end, a clock that is off may have no state in common with the others."""
    return check_bounds(cluster, dict(found, open=[row for row in found["open"] if row["term"]]))


def check_share(cluster, found):
    for outage in cluster.outages:
        if outage["was_killed"] or not outage["until"]:
            continue
        claims = [row["not_working_at_least_ms"] / 1000 for row in found["elections"] + found["open"]
                  if row["term"] == outage["term"]]
        if len(claims) != 1 or claims[0] < cluster.length_s(outage) - MISSED_S:
            yield "found %s of %s" % (claims, outage)


def check_last_outage(cluster, found):
    claims = [row["at_least_ms"] / 1000 for row in found["open"] if row["term"] is None]
    if not cluster.master and (len(claims) != 1 or claims[0] < cluster.length_s(cluster.outages[-1]) - MISSED_S):
        yield "found %s of %s" % (claims, cluster.outages[-1])


def check_own_outage(cluster, found):
    """The late winner was cut off for 300 s, however short the cluster's outage was."""
    rows = [row for row in found["outages"] if row["node"] == cluster.master.name]
    if not any(row["without_master_ms"] >= 300000 for row in rows):
        yield "the winner's own outage is not among %s" % rows


ALWAYS = (check_bounds, check_dates, check_quorum)


def usual_views(cluster):
    """Returns a name, the arguments of write_logs, and the checks for each selection of logs."""
    nodes = cluster.random.sample(cluster.nodes, len(cluster.nodes))
    some = nodes[:cluster.random.randint(1, len(nodes))]
    since = cluster.random.uniform(0, cluster.now)
    offset_s = cluster.random.choice((-3600, -100, 100, 3600))
    return [("all", (nodes,), (*ALWAYS, check_share)), ("some", (some,), ALWAYS), ("end", (some, since), ALWAYS),
            ("clock", (nodes, 0, offset_s), (check_ended_bounds, check_quorum))]


def by_chance(seed):
    cluster = Cluster(seed)
    for _ in range(cluster.random.randrange(1, 12)):
        cluster.act()
    return cluster, usual_views(cluster)


def late_winner(seed):
    """A node is cut off while another leads, and then wins with the state of a deposed winner."""
    cluster = Cluster(seed, (3, 4, 5))
    away = cluster.random.choice(cluster.voters)
    cluster.cut_off(away)
    cluster.wait(300)
    # After only a few states, the winner's own log reads like that of an election with many deposed winners.
    is_busy = cluster.random.random() < 0.5
    for _ in range(20 * is_busy):
        cluster.commit(cluster.members)
    cluster.stop([cluster.master], False)
    cluster.lose_master()
    cluster.now += 8
    away.is_cut_off = False
    cluster.elect([node for node in cluster.nodes if node.is_up], away)
    cluster.wait(10)
    views = [view for view in usual_views(cluster) if is_busy or view[0] in ("all", "clock")]
    return cluster, [*views, ("own", (cluster.nodes,), (check_own_outage,))]


def daily_logs(seed):
    """Two master-eligible nodes are stopped and stay down, and the logs have no earlier election or join."""
    cluster = Cluster(seed, (3, 3, 4, 5))
    cluster.wait(60)
    midnight = cluster.now
    for node in cluster.random.sample([node for node in cluster.nodes if node.is_eligible], 2):
        cluster.wait(cluster.random.choice((0, 60)))
        cluster.stop([node], False)
    cluster.wait(300)
    return cluster, [("today", (cluster.nodes, midnight), (*ALWAYS, check_last_outage))]


def check_story(story, seed, folder):
    cluster, views = story(seed)
    for view, arguments, checks in views:
        name = "%s-%s" % (story.__name__, view)
        os.mkdir(os.path.join(folder, name))
        paths = cluster.write_logs(os.path.join(folder, name), *arguments)
        if not paths:
            continue
        found = json.loads(subprocess.run(["rejoin", "logs", "--timezone=UTC", "--format=json", *paths], check=True,
                                          stdout=subprocess.PIPE).stdout)
        yield from ("seed %d, %s: %s" % (seed, name, fault) for check in checks for fault in check(cluster, found))


def main():
    first, last = int(sys.argv[1]), int(sys.argv[-1])
    faults = []
    for seed in range(first, last + 1):
        with tempfile.TemporaryDirectory() as folder:
            for story in (by_chance, late_winner, daily_logs):
                faults += check_story(story, seed, "." if first == last else folder)
    print("\n".join(faults + ["%d seeds, %d wrong" % (last + 1 - first, len(faults))]))
    return 1 if faults else 0


sys.exit(main())
