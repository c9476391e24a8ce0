"""Random clusters for allocator.py, in the format of tests/fake/sim_layout.py.

They have no placement yet. Instead, each index has its numbers of "shards" and "replicas".
"""
import copy
import math
import random

INDEX_LIMIT = "routing.allocation.total_shards_per_node"


def add_nodes(rng, layout, prefix, count, roles, zones):
    """Returns the size of the smallest disk."""
    disks = [rng.choice([500, 500, 750, 1000, 1000, 2000, 4000])] * count
    if rng.random() < 0.25:
        other = min(4000, int(disks[0] * rng.choice([1.5, 2]))) if disks[0] < 4000 else 2000
        for i in rng.sample(range(count), rng.randint(1, count // 2)):
            disks[i] = other
    for i, disk in enumerate(disks):
        votes = "master " if len(layout["nodes"]) < 3 else ""
        zone = {"zone": zones[i % len(zones)]} if zones else {}
        layout["nodes"][f"{prefix}{i + 1}"] = {"roles": votes + roles, "disk": disk} | zone
    return min(disks)


def add_tier(rng, layout, prefix, count, roles, preferences, zones):
    smallest_disk = add_nodes(rng, layout, prefix, count, roles, zones)
    replicas = 2 if count > 3 and rng.random() < 0.25 else 1
    # The servers put similar amounts on each disk. If each zone needs every shard, the smallest zone sets the limit.
    usable = count - count % len(zones) if len(zones) == replicas + 1 else count
    left = rng.uniform(0.4, 0.8) * smallest_disk * usable
    largest = rng.choice([20, 50, 50]) if smallest_disk <= 1000 else 50
    while left > 1:
        shards = rng.choice([1, 1, 2, 3, 5, count])
        size = rng.uniform(0.1, 5) if rng.random() < 0.2 else rng.uniform(0.3, 1) * largest
        size = round(min(size, left / shards / (replicas + 1)), 3)
        layout["indices"][f"{prefix}-{len(layout['indices'])}"] = {
            "tier": rng.choice(preferences), "size": size, "shards": shards, "replicas": replicas}
        left -= size * shards * (replicas + 1)


def generate(seed, has_tiers=True):
    rng, layout = random.Random(seed), {"seed": seed, "nodes": {}, "indices": {}, "settings": {}}
    zones = rng.choice(["", "", "ab", "abc", "abc"])
    count = rng.choice([3, 3, 4, 4, 5, 5, 6, 6, 7, 8, 9, 10, 11, 12])
    step = len(zones) if zones and rng.random() < 0.6 else 1  # equal zones, or any count
    count += -count % step
    if zones:
        layout["settings"]["awareness.attributes"] = "zone"
        if rng.random() < 0.25:
            layout["settings"]["awareness.force.zone.values"] = ",".join(zones)
    splits = [n for n in range(3, count - 2) if n % step == 0]
    if has_tiers and splits and rng.random() < 0.5:
        hot = rng.choice(splits)
        add_tier(rng, layout, "h", hot, "data_hot data_content", ["data_hot"] * 9 + ["data_content"], zones)
        roles = rng.choice(["data_warm", "data_warm", "data_warm data_content"])
        add_tier(rng, layout, "w", count - hot, roles, ["data_warm,data_hot"], zones)
    else:
        add_tier(rng, layout, "n", count, "data", ["data_hot", "data_content"], zones)
    return layout


def generate_daily(seed):
    """A log cluster with many indices of one shard, whose disks would be 68 to 84% full without one node."""
    rng, layout = random.Random(seed), {"seed": seed, "nodes": {}, "indices": {}, "settings": {}}
    count, disk = rng.choice([3, 4, 4, 5, 5, 6]), rng.choice([500, 500, 750, 1000])
    zones = rng.choice(["", "", "ab", "abc"])
    if zones == "ab":
        count += count % 2
    if zones:
        layout["settings"]["awareness.attributes"] = "zone"
    for i in range(count):
        zone = {"zone": zones[i % len(zones)]} if zones else {}
        layout["nodes"][f"n{i + 1}"] = {"roles": "master data", "disk": disk} | zone
    left = rng.uniform(0.68, 0.84) * disk * (count - 2 if zones == "ab" else count - 1)
    while left > 1:
        smallest, largest = rng.choices([(30, 50), (3, 12), (0.01, 1)], weights=[3, 2, 5])[0]
        size = round(min(left / 2, rng.uniform(smallest, largest)), 3)
        layout["indices"][f"n-{len(layout['indices'])}"] = {"size": size, "shards": 1, "replicas": 1}
        left -= 2 * size
    return layout


def count_copies(index):
    return index["shards"] * (index["replicas"] + 1)


def count_nodes(layout, prefix):
    return sum(name[0] == prefix for name in layout["nodes"])


def add_same_host_rule(rng, layout, is_idle):
    layout["settings"]["same_shard.host"] = "true"
    nodes = list(layout["nodes"].values())
    for number, node in enumerate(nodes, 1):
        node["ip"] = f"192.0.2.{number}"
    for _ in range(0 if is_idle else rng.randint(1, len(nodes) // 3)):
        node, neighbour = rng.sample(nodes, 2)
        node["ip"] = neighbour["ip"]


def add_cluster_limit(rng, layout, is_idle):
    """A limit that is not idle leaves a node up to 60% more than its share of the copies."""
    copies = {}
    for name, index in layout["indices"].items():
        copies[name[0]] = copies.get(name[0], 0) + count_copies(index)
    share = max(n / count_nodes(layout, prefix) for prefix, n in copies.items())
    limit = sum(copies.values()) if is_idle else math.ceil(share * rng.uniform(1, 1.6))
    layout["settings"]["total_shards_per_node"] = str(limit)


def add_index_limits(rng, layout, is_idle):
    """Without slack, this is what some applications do, such as Arkime."""
    part, slack = rng.choice([0.1, 0.5, 1]), rng.choice([0, 0, 1, 2])
    for name, index in layout["indices"].items():
        if rng.random() < part:
            share = math.ceil(count_copies(index) / count_nodes(layout, name[0]))
            index["settings"] = {INDEX_LIMIT: str(count_copies(index) if is_idle else share + slack)}


def generate_with_rules(seed, has_tiers=True):
    """Adds same_shard.host or shard limits. If "are_rules_idle" is true, no placement can reach them."""
    rng, layout = random.Random(f"rules {seed}"), generate(seed, has_tiers)
    layout["are_rules_idle"] = rng.random() < 0.25
    for add_rule in rng.sample([add_same_host_rule, add_cluster_limit, add_index_limits], rng.choice([1, 1, 1, 2, 3])):
        add_rule(rng, layout, layout["are_rules_idle"])
    return layout


def remove_rules(layout):
    """Returns a copy without what generate_with_rules has added."""
    plain = copy.deepcopy(layout)
    for name in "same_shard.host", "total_shards_per_node":
        plain["settings"].pop(name, None)
    for index in plain["indices"].values():
        index.pop("settings", None)
    return plain
