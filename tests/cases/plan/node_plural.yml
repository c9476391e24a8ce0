cluster: {home: h, nodes: 3}
factors: {target: data, nodes: [n1, n2]}
