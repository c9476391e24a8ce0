cluster: {home: h, nodes: 3}
factors: {target: data, until: rebuilt}
limits: {rebuild: 4h}
