"""What all fake nodes do as Elasticsearch does. A target is the path of a request, with its query."""
from urllib.parse import parse_qs

MASTER_TIMEOUT_S = 30
NO_MASTER = {"error": {"type": "master_not_discovered_exception"}}  # with status 503, after MASTER_TIMEOUT_S
BLOCKED = {"error": {"type": "cluster_block_exception"}}  # with status 503
WHO_IS_MASTER = "/_cluster/state/master_node?"
NOTHING = object()


def waits_for_master(target):
    return target.startswith(("/_cluster/settings", "/_cluster/voting")) and "local=true" not in target


def is_blocked(target, has_master, is_booting):
    if "/_doc/" in target:
        return not has_master
    return is_booting and (target.startswith(WHO_IS_MASTER) or "/_search" in target)


def pick(value, patterns):
    """Each pattern is a list of keys."""
    if [] in patterns:
        return value
    if patterns and isinstance(value, list):
        return [part for each in value if (part := pick(each, patterns)) is not NOTHING] or NOTHING
    if patterns and isinstance(value, dict):
        parts = {key: pick(value[key], [keys[1:] for keys in patterns if keys[0] in (key, "*")]) for key in value}
        return {key: part for key, part in parts.items() if part is not NOTHING} or NOTHING
    return NOTHING


def filtered(answer, target):
    """Leaves out of a successful answer what the request has not asked for."""
    wanted = parse_qs(target.partition("?")[2]).get("filter_path")
    if target.startswith(WHO_IS_MASTER):
        wanted = ["cluster_uuid,master_node"]
    if not wanted:
        return answer
    picked = pick(answer, [pattern.split(".") for pattern in wanted[0].split(",")])
    return {} if picked is NOTHING else picked
