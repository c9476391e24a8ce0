cluster: {home: h, nodes: 3}
limits: {rebuild: 1h}
