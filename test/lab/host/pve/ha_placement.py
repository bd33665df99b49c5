"""Which node gets a guest, after select_service_node in PVE::HA::Manager."""

from formats import is_set, items, sections
from tools import read


def select_node(guest, settings, services, online, tried=()):
    """None if the rules allow no node."""
    rules = [
        rule
        for rule in sections(read("ha/rules.cfg")).values()
        if not is_set(rule, "disable") and guest in items(rule.get("resources", ""))
    ]
    others = {other: service["node"] for other, service in services.items() if other != guest and service["state"] != "stopped"}
    nodes = preferred_nodes(rules, settings, online) - set(tried) - nodes_of_partners(rules, "negative", others)
    nodes = (nodes & nodes_of_partners(rules, "positive", others)) or nodes
    return min(sorted(nodes), key=list(others.values()).count, default=None)


def preferred_nodes(rules, settings, online):
    """The online nodes with the highest priority. A group of version 8 counts as a rule."""
    group = sections(read("ha/groups.cfg")).get(settings.get("group"))
    rule = group or next((rule for rule in rules if rule["type"] == "node-affinity"), {})
    priorities = {} if is_set(rule, "restricted" if group else "strict") else dict.fromkeys(online, -1)
    for node, _, priority in (entry.partition(":") for entry in items(rule.get("nodes", ""))):
        if node in online:
            priorities[node] = int(priority or 0)
    return {node for node, priority in priorities.items() if priority == max(priorities.values())}


def nodes_of_partners(rules, affinity, others):
    partners = (guest for rule in rules if rule.get("affinity") == affinity for guest in items(rule["resources"]))
    return {others[guest] for guest in partners if guest in others}
