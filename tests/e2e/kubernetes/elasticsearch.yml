# Three Elasticsearch pods. pods.bash prepares the files that they mount.
# The nodes discover each other through this Service, before they are Ready.
apiVersion: v1
kind: Service
metadata: {name: es}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: es}
  ports: [{name: transport, port: 9300}]
---
# Clients would use this Service, which has only the pods that are Ready.
apiVersion: v1
kind: Service
metadata: {name: es-http}
spec:
  selector: {app: es}
  ports: [{name: http, port: 9200}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: es}
spec:
  serviceName: es
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: es}}
  template:
    metadata: {labels: {app: es}}
    spec:
      securityContext: {runAsUser: 65534, runAsGroup: 65534}
      terminationGracePeriodSeconds: 300
      containers:
        - name: elasticsearch
          image: localhost/rejoin:e2e
          command: [/es/home/bin/elasticsearch]
          ports: [{name: http, containerPort: 9200}, {name: transport, containerPort: 9300}]
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: ES_JAVA_HOME, value: /es/java}
            - {name: ES_PATH_CONF, value: /node/config}
            - {name: ES_TMPDIR, value: /tmp}
            - {name: CLI_JAVA_OPTS, value: "-XX:TieredStopAtLevel=1"}
            - {name: LD_PRELOAD, value: /es/open_files.so}
          # This request needs a master, so a pod becomes Ready about 15 s after its node has joined, however long the
          # start took. As with Elastic's Helm chart, the pod then stays Ready during an election.
          readinessProbe:
            httpGet: {path: /_cluster/health, port: http}
            periodSeconds: 1
            timeoutSeconds: 30
            successThreshold: 15
            failureThreshold: 600
          volumeMounts:
            - {name: usr, mountPath: /usr, readOnly: true}
            - {name: es, mountPath: /es, readOnly: true}
            - {name: nodes, mountPath: /node, subPathExpr: $(POD_NAME)}
        # A pod is not Ready if it has started while its folder had a file called "unready".
        - name: sidecar
          image: localhost/rejoin:e2e
          command: [sh, -c, 'test ! -e /node/unready || exit 1; trap exit TERM; sleep infinity & wait']
          volumeMounts:
            - {name: usr, mountPath: /usr, readOnly: true}
            - {name: nodes, mountPath: /node, subPathExpr: $(POD_NAME)}
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          readinessProbe:
            exec: {command: ['true']}
            initialDelaySeconds: 5
            timeoutSeconds: 30
      volumes:
        - {name: usr, hostPath: {path: /usr}}
        - {name: es, hostPath: {path: /run/cluster/es}}
        - {name: nodes, hostPath: {path: /run/cluster/nodes}}
