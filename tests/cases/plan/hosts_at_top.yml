schema: 4
hosts: [http://a:9200, http://b:9200, http://c:9200]
