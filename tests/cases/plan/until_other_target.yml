cluster: {home: h, nodes: 3}
factors: {target: [data, master], until: rebuilt}
