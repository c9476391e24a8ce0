cluster.name: shop
path.data: /var/lib/elasticsearch
xpack.security.enabled: true
