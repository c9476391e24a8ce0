# A pod that drills an Elasticsearch in the namespace "logging", with just the rights that it needs. Change the
# namespace and the image, then:
#   kubectl apply -f kubernetes.yml
#   kubectl exec -it -n logging rejoin -- rejoin init --hosts es-0.es:9200
#   kubectl exec -it -n logging rejoin -- rejoin run my-cluster.yml
#   kubectl cp logging/rejoin:/drills/my-cluster.sqlite my-cluster.sqlite
apiVersion: v1
kind: ServiceAccount
metadata: {name: rejoin, namespace: logging}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: rejoin, namespace: logging}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, delete]
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  - apiGroups: [apps] # to see whether a newer pod template waits
    resources: [statefulsets]
    verbs: [get]
  - apiGroups: [""] # only for the faults "kill" and "pause", which also need kubectl in the image
    resources: [pods/exec]
    verbs: [get, create]
  - apiGroups: [""] # only for a user who forwards ports from a laptop
    resources: [pods/portforward]
    verbs: [get, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: rejoin, namespace: logging}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: rejoin}
subjects:
  - {kind: ServiceAccount, name: rejoin, namespace: logging}
---
# Optional: lets rejoin see whether a pod's machine is cordoned. Without it, check says that it could not look.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: rejoin-machines}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: rejoin-machines}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: rejoin-machines}
subjects:
  - {kind: ServiceAccount, name: rejoin, namespace: logging}
---
apiVersion: v1
kind: Pod
metadata: {name: rejoin, namespace: logging}
spec:
  serviceAccountName: rejoin
  containers:
    - name: rejoin
      image: rejoin:latest # make image
      command: [sleep, infinity]
      workingDir: /drills
      volumeMounts:
        - {name: drills, mountPath: /drills}
  volumes:
    - name: drills
      emptyDir: {} # copy the recordings out before you delete the pod
