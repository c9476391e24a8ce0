schema: 4
cluster: {sizes: {3: {hosts: [http://a:9200, http://b:9200, http://c:9200]}}}
