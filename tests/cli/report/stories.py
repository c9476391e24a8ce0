"""Prints the first screen of the summary for each everyday story. tests/cases/report/stories.txt has the result.

A story's docstring says what its reader must learn. Drills run a week apart, and their RTO is a failover within 10 s.
"""
import itertools
import os

import rebuilds
import variants
from variants import rejoin

SIX_ROUNDS = "ab ba ba ab ab ba"
SLOW, MISSED = {"late_s": 5}, {"late_s": 50}
BEFORE, AFTER = {"name": "before"}, {"name": "after", "timeout": "5s"}
UPGRADED = {"timeout": "31s", "sql": "UPDATE cluster SET version = '8.19.1'"}
WEEK_HOURS = 7 * 24
# Makes a synthetic drill look like one of a current plan, which measures the failover time.
WITH_FAILOVER = """
    UPDATE session SET tool_version = '2.1.0';
    UPDATE study SET plan_json = json_set(plan_json, '$.schema', 4, '$.probe.usable', json('true'));
    INSERT INTO metric (trial_id, metric, origin, observer, lo_us, hi_us, censored)
    SELECT trial_id, 'usable', origin, observer, lo_us + 100000, hi_us + 100000, censored
    FROM metric WHERE metric = 'lasting';
"""
STORIES = []


def story(function):
    STORIES.append(function)


def drill(file=None, sql="", **arguments):
    return variants.drill(file, sql=WITH_FAILOVER + sql, hours_apart=WEEK_HOURS, **arguments)


def drills(order, **kinds):
    """Runs a drill for each letter. kinds has its arguments, and a capital letter misses the RTO."""
    return [drill(f"d{i}", **kinds[letter.lower()] | (MISSED if letter.isupper() else {}))
            for i, letter in enumerate(order.replace(" ", ""), 1)]


def cluster(name):
    return {"name": name, "cluster": name}


@story
def passed():
    """One drill has passed."""
    return drills("a", a={})


@story
def failed():
    """One drill has failed."""
    return drills("A", a={})


@story
def sizes():
    """3, 4 and 5 nodes: which size to use."""
    return [drill("sizes", size=5, driver="local", options=["--sizes", "3,4,5", "--trials", "12"])]


@story
def cure():
    """ "before" missed the RTO, and "after" met it: a cure."""
    return drills("Ab", a=BEFORE, b=AFTER)


@story
def cure_of_one_miss():
    """ "before" missed the RTO in one of its drills: a cure."""
    return drills("aAa bbb", a=BEFORE, b=AFTER)


@story
def local_cure():
    """ "before" missed the RTO in all its drills, on local clusters: a cure, although the UUIDs differ."""
    return drills("AA bb", a=cluster("before") | {"driver": "local"}, b=cluster("after") | {"driver": "local"})


@story
def alternating():
    """Alternating variants: the winner, and no "Over time"."""
    return drills(SIX_ROUNDS, a=BEFORE | SLOW, b=AFTER)


@story
def alternating_cure():
    """The slower variant always missed the RTO, and ran last: a cure."""
    return drills(SIX_ROUNDS.replace("a", "A"), a=BEFORE, b=AFTER)


@story
def winner_missed():
    """The winner missed the RTO: Failed."""
    return drills(SIX_ROUNDS + "B", a=BEFORE | SLOW, b=AFTER)


@story
def alternating_slowdown():
    """Both variants became slower during the study: "Over time" warns."""
    return drills("ab ba ab dc cd dc", a=BEFORE, b=AFTER, c=BEFORE | SLOW, d=AFTER | SLOW)


@story
def third_variant():
    """Six rounds of two numbered variants, and one drill of a third: three rows."""
    return drills(SIX_ROUNDS + "c", a={"name": "shards-10"}, b={"name": "shards-1000"} | SLOW, c={"name": "shards-500"})


@story
def counters_and_dates():
    """Names with a counter or a date are combined."""
    return ([drill(name=f"before-{i}", **SLOW) for i in range(1, 7)] +
            [drill(name=f"after 2026-02-0{i}") for i in range(1, 4)])


@story
def repeated_counters():
    """Names with a counter, two of them repeated, and one failure: Failed, with the drill and the next step."""
    return [drill(f"d{i}", name=f"weekly-{n}", **MISSED if n == "4" else {}) for i, n in enumerate("1223455678", 1)]


@story
def repeated_counters_slowdown():
    """The same names, each drill on a new cluster: one series, with its slowdown."""
    return [drill(f"d{i}", name=f"weekly-{n}", cluster=i, late_s=5 * (i > 5)) for i, n in enumerate("1223455678", 1)]


@story
def year_with_failure():
    """A year of drills with one failure: Failed, with the drill and the next step."""
    return drills("aaaA aaaa aaaa", a={})


@story
def failure_before_upgrade():
    """The same across an upgrade, which is no cure."""
    return drills("aaaAaa bbbbbb", a={}, b=UPGRADED)


@story
def year_with_slowdown():
    """A year of drills with a slowdown: since when."""
    return drills("aaaaaa bbbbbb", a={}, b=SLOW)


@story
def slowdown_after_upgrade():
    """The same across an upgrade, and no advice to alternate."""
    return drills("aaaaaa bbbbbb", a={}, b=UPGRADED | SLOW)


@story
def nightly():
    """Nightly drills, each on a new cluster: one series, with its slowdown."""
    return [drill(f"d{i}", name="nightly", cluster=i, late_s=5 * (i > 4)) for i in range(1, 9)]


@story
def setting_in_spring():
    """A setting was tried in spring, and December failed: Failed, with the drill and the next step."""
    return drills("aaa bb aaaaaaA", a={}, b={"timeout": "5s"})


@story
def only_drill_of_cluster():
    """One of two clusters failed its only drill: Failed, with the drill and the next step."""
    return drills("Ab", a=cluster("prod"), b=cluster("staging"))


@story
def one_drill_of_cluster():
    """One of two clusters failed one of many drills: Failed, with the drill and the next step."""
    return drills("ab ab ab ab ab Ab", a=cluster("prod-1"), b=cluster("prod-2"))


@story
def steady_clusters():
    """Two steady clusters, drilled one after the other: no trend is claimed."""
    return drills("aaaa bbbb", a=cluster("shop"), b=cluster("logs") | SLOW)


@story
def slowing_cluster():
    """One of two clusters became slower: each has its own trend."""
    return drills("ab ab ab ab cb cb cb cb", a=cluster("shop"), b=cluster("logs") | SLOW,
                  c=cluster("shop") | {"late_s": 3})


@story
def rebuilt():
    """A data node's shards were rebuilt: the answer in words, and then one table. The RTO does not apply."""
    return [rebuilds.drill("d1", 754)]


@story
def given_up():
    """The rebuild was given up: Failed, with the cause, and with no time that looks quick."""
    return [rebuilds.drill("d1", rebuilds.GIVEN_UP)]


@story
def two_amounts_of_data():
    """Rebuilds of two amounts of data: both times and sizes, and no advice to run a dozen drills."""
    return [rebuilds.drill("small", 190, name="small", gb=5), rebuilds.drill("large", 1370, name="large", gb=50)]


@story
def more_data_nodes():
    """Rebuilds on 3, 4 and 5 data nodes: the rows are named after the data nodes, and the headline has the sizes."""
    return [rebuilds.drill(f"d{n}", 3600 // n, gb=120 // n, size=n) for n in (3, 4, 5)]


@story
def both_kinds():
    """Failover drills and a rebuild that was too slow: each kind has its own table, and neither hides the other."""
    return [variants.drill("m1"), rebuilds.drill("r1", 2000), variants.drill("m2")]


def first_screen(files):
    return rejoin("summary", *files).split("\nUse --full")[0]


for make_drills in STORIES:
    os.mkdir(make_drills.__name__)
    os.chdir(make_drills.__name__)
    # The hour is also the seed, so a new story must not change the times of the others.
    variants.hours = itertools.count(1)
    print(f"======== {make_drills.__doc__.strip()}\n\n{first_screen(make_drills())}")
    os.chdir("..")
