cluster: {home: h, nodes: 3}
factors: {node: n1}
