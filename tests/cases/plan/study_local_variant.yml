schema: 4
study: {name: s}
cluster: {home: h, nodes: 3}
factors: {variant: [a, b]}
hooks: {apply: ./apply}
