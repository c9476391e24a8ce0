schema: 3
cluster:
  home: h
  nodes: 5
factors: {target: zone}
