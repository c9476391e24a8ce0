schema: 4
study: {name: s}
cluster: {home: h, nodes: 5}
factors: {master_eligible: [3, 5], fault: stop}
trials: 3
may_turn_red: [*monitoring*]
