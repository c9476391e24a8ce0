cluster: {home: h, nodes: 3}
factors: {target: data, node: [n1, n1]}
