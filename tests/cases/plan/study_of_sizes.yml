schema: 4
study: {name: s}
cluster:
  driver: docker
  sizes:
    3: {hosts: ["http://a:9200", "http://b:9200", "http://c:9200"]}
    4: {hosts: ["http://d:9200", "http://e:9200", "http://f:9200", "http://g:9200"]}
factors: {variant: [a, b]}
hooks: {apply: ./apply}
