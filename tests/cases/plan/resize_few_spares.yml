schema: 4
study: {name: s}
cluster:
  driver: docker
  sizes: {5: {hosts: ["http://a:9200", "http://b:9200", "http://c:9200", "http://d:9200", "http://e:9200"]}}
  resize: true
  spares: [e]
factors: {master_eligible: [3, 5]}
