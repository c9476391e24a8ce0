cluster: {driver: none, sizes: {1: {hosts: ["http://localhost:9200"]}}}
probe:
  search: 200ms
