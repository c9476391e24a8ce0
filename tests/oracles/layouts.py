"""Random clusters for allocator.py, in the format of tests/fake/sim_layout.py.

They have no placement yet. Instead, each index has its numbers of "shards" and "replicas".
"""
import random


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


def generate(seed):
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
    if splits and rng.random() < 0.5:
        hot = rng.choice(splits)
        add_tier(rng, layout, "h", hot, "data_hot data_content", ["data_hot"] * 9 + ["data_content"], zones)
        roles = rng.choice(["data_warm", "data_warm", "data_warm data_content"])
        add_tier(rng, layout, "w", count - hot, roles, ["data_warm,data_hot"], zones)
    else:
        add_tier(rng, layout, "n", count, "data", ["data_hot", "data_content"], zones)
    return layout
