cluster:
  driver: command
  sizes: {3: {hosts: [http://a:9200, http://b:9200, http://c:9200]}}
  command: {stop: [halt-node, '{node}'], start: auto}
factors: {target: data, until: rebuilt}
