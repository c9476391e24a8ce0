cluster: {home: h, nodes: 3}
factors: {fault: [kill, pause], target: data, until: rebuilt}
