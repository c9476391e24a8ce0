cluster: {home: h, nodes: 3}
study: {require: "rebuild.max<30m"}
