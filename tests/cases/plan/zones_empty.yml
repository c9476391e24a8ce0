schema: 3
cluster:
  home: h
  nodes: 5
  zones: {nodes: {a: []}}
