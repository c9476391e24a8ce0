schema: 4
study: {name: s, metric: speed}
cluster: {driver: docker, sizes: {3: {hosts: ["http://a:9200", "http://b:9200", "http://c:9200"]}}}
