#!/usr/bin/env python3
"""Interrupts simulated drills at every stage, and checks their verdicts after a repair, heal and --resume.

    interruptions.py [WORDS...]

Runs the cases whose names contain all of the words, and prints each rule that is broken. A single case also prints its
transcript. What a case must end in follows from the simulated cluster's story, never from rejoin's messages.
"""
import collections
import concurrent.futures
import math
import os
import re
import subprocess
import sys

# Seconds. The limits are those of the simulator's plan.
RTO, REELECTION, REJOIN, GATE = 4, 20, 30, 15
REBUILD, STUCK, LOOK = 20, 90, 10  # the requirement, when rejoin gives up, and how often it looks
NOTICE = 2  # rejoin has seen what has been true for this long.
NEVER = math.inf

DRIVERS = ("command", "docker", "kubernetes")
INTERRUPTIONS = {"Ctrl-C": "signal", "guard": "guard", "unreachable": "'ssh fails' 5", "kill": "'kill -9'"}
PLAN = "hooks.guard=guard probe.checks.shop.command=shop probe.checks.shop.every=1s"
SENTENCE = "cut short after"
UNCOUNTED = "in trial 1 took"


class Story:
    """What happened during the first run of a transcript."""

    def __init__(self, transcript):
        self.lines, self.end = [], 0
        for step, text in re.findall(r"^ +\+([0-9.]+) (.*)", transcript.split("$ repair")[0], re.M):
            self.end += float(step)
            self.lines.append((self.end, text))
        self.is_killed = self.at("kill -9") < NEVER

    def at(self, pattern, n=1):
        times = [time for time, text in self.lines if re.fullmatch(pattern, text)]
        return times[n - 1] if len(times) >= n else NEVER


# Each of these returns from when on rejoin can see the failure, and from when on it must.

def healthy(story):
    return NEVER, NEVER


def once(time):
    return time - 1, time + NOTICE


def missed_rto(story):
    # The times are only stored when the trial ends.
    return healthy(story) if story.is_killed else once(story.at("no master") + RTO)


def stays_away(story):
    if story.at("stop n1|pause n1") == NEVER:
        return healthy(story)
    started = story.at("start n1|resume idles n1")
    if started < NEVER:
        return once(started + REJOIN)
    # A pod gets no start. Its limit begins once the API responds.
    due = story.at("phase heal") + REJOIN
    return due - 1, due + NOTICE + (5 if story.at("ssh fails") < due else 0)


def no_election(story):
    if story.at("no master") == NEVER:
        return healthy(story)
    due = story.at("phase fault") + REELECTION
    return stays_away(story) if story.at("phase heal") < due - 1 else once(due)


def exits_again(story):
    exited = story.at("exited n1", 2)
    if story.at("ssh fails") < exited + NOTICE:
        return exited - 1, NEVER  # Only the driver can see the process.
    return once(exited)


def lost_copy(story):
    return once(max(story.at("copy lost"), story.at("phase settle") + GATE))


def lost_write(story):
    # The writes are only read back when the trial ends.
    return healthy(story) if story.is_killed else (story.at("phase fault"), story.at("phase heal"))


def failed_check(story):
    return once(story.at("check fails"))


def needless_election(story):
    return once(story.at("no master"))


def stuck_rebuild(story):
    due = story.at("removed n2") + STUCK
    if story.at("phase heal") < due - 1:
        return healthy(story)
    if story.at("signal|guard") < due + LOOK:
        return due - 1, NEVER  # The next look may not have come.
    return due - 1, min(due + LOOK + NOTICE, story.at("phase heal"))


def slow_rebuild(story):
    # The time is stored at each look, and when the wait ends.
    due = story.at("exited n2") + REBUILD
    if story.at("phase heal") < due - 1:
        return healthy(story)
    return due - 1, due + NOTICE + LOOK if story.at("phase heal") > due + NOTICE else NEVER


Drill = collections.namedtuple("Drill", "name failure cluster commands plan drivers", defaults=("", (), "", DRIVERS))
SSH, TIGHT = ("command",), f"study.rto={RTO}s"
KEEPS_DOWN = ("command", "docker")
DELAY = "unassigned.node_left.delayed_timeout"
LOGS = f"index logs 0.1 n1,n2 n2,n3 {DELAY}=5s"
DRILLS = (
    Drill("plain", healthy, plan=TIGHT + " probe.write=500ms probe.checks.shop.required=true"),
    Drill("slow start", healthy, "start_waits boot=10 exit=8", plan=TIGHT, drivers=SSH),
    Drill("status errs", healthy, "status_errs start_waits boot=6 exit=1.5", plan=TIGHT, drivers=SSH),
    Drill("stop hangs", healthy, commands=["event 'command hangs'"], plan=TIGHT),
    Drill("stop comes late", healthy, "", ["command stop hangs", "after 28 'stop hangs' node n1 stop"], TIGHT, SSH),
    Drill("limited logins", healthy, "limited_logins start_waits boot=8", plan=TIGHT, drivers=SSH),
    Drill("slow replica", healthy, "copy=20", plan=TIGHT, drivers=SSH),
    Drill("patient plan", healthy, "election=40", plan="limits.reelection=60s", drivers=SSH),
    Drill("allowed failure", healthy, "", ["event 'boot crash'"], "study.require=[failed<=1]", SSH),
    Drill("missed RTO", missed_rto, "election=8", plan=TIGHT),
    Drill("no election", no_election, commands=["change election=1000"]),
    Drill("exits again", exits_again, "boot=8", ["event 'boot crash'"]),
    Drill("exits with its start", exits_again, "boot=8 start_waits", ["event 'boot crash'"], drivers=SSH),
    Drill("stays away", stays_away, commands=["event 'slow boot'"]),
    Drill("stays paused", stays_away, "", ["command resume idles"], "factors.fault=pause", SSH),
    Drill("lost copy", lost_copy, commands=["event 'copy lost'"]),
    Drill("lost write", lost_write, commands=["event 'writes lost'"], plan="probe.write=500ms"),
    Drill("failed check", failed_check, "", ["after 1 stop event 'check fails'"],
          "probe.checks.shop.required=true", SSH),
    Drill("control trial", needless_election, "", ["after 1 'phase watch' event election"],
          "factors.fault=noop limits.noop=5s", SSH),
    Drill("rebuild", healthy, "until_rebuilt", [LOGS], "probe.write=500ms", KEEPS_DOWN),
    Drill("rebuild with both probes", healthy, "until_rebuilt", [LOGS.replace("0.1", "0.4")],
          "probe.write=500ms probe.search=500ms", SSH),
    Drill("stuck rebuild", stuck_rebuild, "until_rebuilt",
          [LOGS, "after 0 removed index logs routing.allocation.require._name=n2"], drivers=SSH),
    Drill("slow rebuild", slow_rebuild, "until_rebuilt", [LOGS.replace("0.1", "1.3")],
          f"study.require=rebuild.max<{REBUILD}s", SSH),
)


def simulate(drill, driver, interruption=()):
    run = f"run {PLAN} {drill.plan}"
    quick_rebuild = [LOGS] if "until_rebuilt" in drill.cluster else []
    commands = [f"cluster driver={driver} {drill.cluster}", *drill.commands, *interruption, run,
                "repair", "change election=0.7 unlimited_logins", *quick_rebuild, "wait 60", "heal",
                f"{run} --resume", f"quote {SENTENCE}", "report verify", f"quote {SENTENCE}", f"quote {UNCOUNTED}",
                "report gate", "select 'outcome ' || outcome FROM trial WHERE trial_id = 1"]
    return subprocess.run(["simulate", "--script"], input="".join(f"$ {line}\n" for line in commands),
                          stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout


def moments_of(story):
    """Yields the beginning of each phase, and the middle and the end of the longer ones."""
    phases = [(time, text) for time, text in story.lines if text.startswith("phase ")]
    for (begin, phase), (end, _) in zip(phases, [*phases[1:], (story.end, "")]):
        yield phase, 0
        if end - begin > 2:
            yield phase, round((end - begin) / 2, 1)
        if end - begin > 6:
            yield phase, round(end - begin - 0.5, 1)


def expected_gate(drill, story):
    """Returns None if the run ended just as the failure came about."""
    may_see, must_see = drill.failure(story)
    if story.end < may_see:
        return 0
    if story.end >= must_see or story.at("signal|guard|kill -9|ssh fails") == NEVER:
        return 1
    # A run that goes on after a signal, and ends at a limit, has waited for that limit.
    if story.at("signal|guard") < story.end - 3 and story.end > must_see - NOTICE - 0.5:
        return 1
    return None


def broken_rules(drill, transcript):
    story = Story(transcript)
    healed, resumed, verified, gate = map(int, re.findall(r"^ +(?:\+\S+ )?exit code (\d+)", transcript, re.M)[1:])
    yield from re.findall(r" breaks: (.*)", transcript)
    if healed or verified:
        yield "heal and verify succeed"
    # A failed trial is not repeated, so nobody knows whether the failover that was cut off would have met the RTO.
    is_undecided = "outcome no_rejoin" in transcript and story.at("phase heal") < story.at("elected n.")
    if expected_gate(drill, story) == 0 and is_undecided:
        if (resumed, gate) != (0, 6):
            yield "a failover that was not timed leaves the drill undecided"
    elif resumed != gate:
        yield "run and gate agree"
    elif expected_gate(drill, story) == 0 and gate != 0:
        yield "no interruption fails a drill that would have passed"
    if expected_gate(drill, story) == 1 and gate != 1:
        yield "a failure that rejoin has seen stays"

    is_repeated = re.search("outcome (aborted|instrument_error)", transcript)
    n_sentences = len(re.findall(f"^  > .*{SENTENCE}", transcript, re.M))
    if is_repeated and story.at("stop n[12]|pause n1") < NEVER and n_sentences != 2:
        yield "run and verify mention a repeated trial"
    if (not is_repeated or story.at("phase baseline") == NEVER) and n_sentences:
        yield "only a trial that was cut short after its fault is mentioned"
    if drill.failure is healthy and "until_rebuilt" in drill.cluster:
        yield from broken_rules_of_rebuild(story, is_repeated, transcript)


def broken_rules_of_rebuild(story, is_repeated, transcript):
    happened = [text for _, text in story.lines]
    if "phase heal" not in happened or {"signal", "guard", "ssh fails"} & set(happened[:happened.index("phase heal")]):
        return  # The rebuild may not have finished.
    if is_repeated and f"> {UNCOUNTED}" not in transcript:
        yield "a finished rebuild is always reported"
    if is_repeated and story.at("signal|guard") < NEVER:
        yield "Ctrl-C and a guard do not discard a finished rebuild"


def cases():
    for drill in DRILLS:
        for driver in drill.drivers:
            yield f"{drill.name}, {driver}, uninterrupted", drill, driver, []
            for phase, delay in dict.fromkeys(moments_of(Story(simulate(drill, driver)))):
                for how, event in INTERRUPTIONS.items():
                    yield (f"{drill.name}, {driver}, {how} at {phase} +{delay} s", drill, driver,
                           [f"after {delay} '{phase}' event {event}"])


def main(words):
    chosen = [case for case in cases() if all(word in case[0] for word in words)]
    expected, n_broken = collections.Counter(), 0
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        for (name, drill, *_), transcript in zip(chosen, pool.map(lambda case: simulate(*case[1:]), chosen)):
            if len(chosen) == 1:
                print(transcript)
            rules = list(broken_rules(drill, transcript))
            for rule in rules:
                print(f"{name} breaks: {rule}")
            n_broken += bool(rules)
            expected[expected_gate(drill, Story(transcript))] += 1
    print(f"cases: {len(chosen)}; must pass: {expected[0]}; must fail: {expected[1]}; with a broken rule: {n_broken}")
    return 1 if n_broken or not chosen else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
