schema: 4
study: {name: s}
cluster: {driver: local, home: x, nodes: 3}
factors: {variant: {a: {}, b: {http.port: 1}}}
