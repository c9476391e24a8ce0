apiVersion: v1
kind: Config
clusters:
  - name: e2e
    cluster: {server: "https://10.96.0.1", certificate-authority: /run/cluster/secrets/cert.pem}
users:
  - name: admin
    user: {tokenFile: /run/cluster/secrets/token}
contexts:
  - name: e2e
    context: {cluster: e2e, user: admin, namespace: logging} # the namespace of data/examples/kubernetes.yml
current-context: e2e
