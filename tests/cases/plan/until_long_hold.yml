cluster: {home: h, nodes: 3}
factors: {target: data, node: n1, until: rebuilt}
pause: {hold: 60s}
