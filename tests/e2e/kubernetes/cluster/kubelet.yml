apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
clusterDNS: [10.96.0.10]
clusterDomain: cluster.local
resolvConf: ""
volumePluginDir: /var/lib/volume-plugins

# The kubelet can be reached only from the cluster's own network.
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}

# The kubelet exits rather than set a kernel parameter; see protect_kernel_parameters in ./node.
protectKernelDefaults: true
makeIPTablesUtilChains: false
oomScoreAdj: 0

# The node's cgroup has no controllers, and the machine's memory and disks are no reason to evict a pod.
cgroupsPerQOS: false
enforceNodeAllocatable: []
failSwapOn: false
localStorageCapacityIsolation: false
evictionHard: {memory.available: 0%}
imageGCHighThresholdPercent: 100
