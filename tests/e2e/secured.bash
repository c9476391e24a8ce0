# A secured node of Elasticsearch: TLS, and a user who has the roles that docs/credentials.md gives to paste. SERVICE_TLS is the folder of
# ca.pem, node.pem and node.key; SERVICE_USER and SERVICE_PASSWORD are the user's. With the same password, the user
# narrow has only the first of these roles, reader has only the privilege monitor, and owner may do anything.
# If the folder has transport.pem and transport.key, the nodes use these among themselves.
# shellcheck shell=bash

# sign NAME START END SAN: by the authority in this folder
sign() {
    openssl req -newkey rsa:2048 -nodes -keyout "$1.key" -subj "/CN=$1" -out "$1.csr"
    openssl ca -batch -config ca.cnf -startdate "$2" -enddate "$3" -in "$1.csr" -out "$1.pem" -notext \
        -extfile <(echo "subjectAltName=$4")
    chmod 644 "$1.key"
}

# An authority and a node's certificate, in this folder.
certificates() {
    openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -subj /CN=e2e-authority -days 2 -out ca.pem \
        -addext keyUsage=critical,keyCertSign
    touch index.txt
    cat > ca.cnf << 'END'
[ca]
default_ca = here
[here]
database = index.txt
new_certs_dir = .
rand_serial = yes
certificate = ca.pem
private_key = ca.key
default_md = sha256
policy = any
unique_subject = no
[any]
commonName = supplied
END
    sign node 20240101000000Z 20440101000000Z IP:127.0.0.1
}

# secured_start: makes them, and the names that the nodes' makers look for
secured_start() {
    SERVICE_TLS=$(mktemp -d /tmp/rejoin-tls-XXXXXX)
    SERVICE_USER=drill
    SERVICE_PASSWORD=correct-horse-$RANDOM$RANDOM
    export SERVICE_TLS SERVICE_USER SERVICE_PASSWORD
    chmod 755 "$SERVICE_TLS"
    (cd "$SERVICE_TLS" && certificates) > "$SERVICE_TLS/log" 2>&1
}

# secure CONFIG USERS HOME JAVA: a node's configuration. The file realm's users are made once, in the folder USERS, by the
# distribution in HOME, and are the same for all.
secure() {
    local config=$1 users=$2 layer
    cp "$SERVICE_TLS"/{ca.pem,node.pem,node.key} "$config"
    sed -i '/^xpack.security/d' "$config/elasticsearch.yml"
    echo "xpack.security.enabled: true" >> "$config/elasticsearch.yml"
    for layer in http transport; do
        printf "xpack.security.$layer.ssl.%s\n" "enabled: true" "key: node.key" "certificate: node.pem" \
            "certificate_authorities: [ca.pem]" >> "$config/elasticsearch.yml"
    done
    if [[ -e $SERVICE_TLS/transport.pem ]]; then
        cp "$SERVICE_TLS"/transport.{pem,key} "$config"
        sed -i '/^xpack.security.transport/s/: node\./: transport./' "$config/elasticsearch.yml"
    fi
    echo "xpack.security.transport.ssl.verification_mode: certificate" >> "$config/elasticsearch.yml"
    python3 -c 'import json, re, sys
roles = re.findall(r"_security/role/(\w+)\n(.*?)\n```", open(sys.argv[1], encoding="utf-8").read(), re.S)
for name, role in [*roles, ("reader", """{"cluster": ["monitor"]}""")]:
    print(f"{name}:", json.dumps(json.loads(role)))' "$(dirname "${BASH_SOURCE[0]}")/../../docs/credentials.md" > "$config/roles.yml"
    if [[ ! -e $users/users ]]; then
        env -i PATH="$PATH" HOME="$users" ES_PATH_CONF="$config" ES_JAVA_HOME="$4" \
            "$3/bin/elasticsearch-users" useradd "$SERVICE_USER" -p "$SERVICE_PASSWORD" -r rejoin
        sed -i "/^$SERVICE_USER:/{ p; s/^[^:]*/narrow/p; s/^[^:]*/owner/p; s/^[^:]*/reader/ }" "$config/users"
        printf '%s\n' "rejoin:$SERVICE_USER,narrow" "rejoin_more:$SERVICE_USER" reader:reader superuser:owner \
            > "$config/users_roles"
        cp "$config/users" "$config/users_roles" "$users"
    fi
    cp "$users/users" "$users/users_roles" "$config"
}

# install_security_plugin FOLDER: adds OpenSearch's plugin to SERVICE_HOME, with the demo configuration that its packages
# and images have. It takes the place of secured_start: SERVICE_USER is admin, and SERVICE_TLS has only ca.pem.
install_security_plugin() {
    local plugin=$SERVICE_HOME/plugins/opensearch-security
    SERVICE_TLS=$SERVICE_DIR/tls
    SERVICE_USER="admin"
    SERVICE_PASSWORD=Correct-horse-$RANDOM$RANDOM-staple
    export SERVICE_TLS SERVICE_USER SERVICE_PASSWORD
    # The installer edits these files, which may be hard links into build/dist.
    mv "$SERVICE_HOME/config" "$SERVICE_DIR/linked-config"
    cp -r "$SERVICE_DIR/linked-config" "$SERVICE_HOME/config"
    cp -r "$1" "$plugin"
    chmod -R a+rX "$plugin"
    mv "$plugin/config" "$SERVICE_HOME/config/opensearch-security"
    env -i PATH="$PATH" OPENSEARCH_JAVA_HOME="$SERVICE_JAVA" OPENSEARCH_INITIAL_ADMIN_PASSWORD="$SERVICE_PASSWORD" \
        bash "$plugin/tools/install_demo_configuration.sh" -y -i -s
    mkdir "$SERVICE_TLS"
    cp "$SERVICE_HOME/config/root-ca.pem" "$SERVICE_TLS/ca.pem"
}

# secure_opensearch CONFIG HOME: gives a node the demo configuration of HOME. The plugin needs more heap.
secure_opensearch() {
    sed -n '/Start OpenSearch Security Demo/,$p' "$2/config/opensearch.yml" >> "$1/opensearch.yml"
    sed -i 's/^\(-Xm[sx]\)256m/\1384m/' "$1/jvm.options"
}

# fronts WORD FIRST TO: of the three nodes at TO and after, at ports FIRST and after: they take "Authorization: WORD", which
# nodes of the small distribution do not know. Sets front to its pid.
fronts() {
    python3 "$(dirname "${BASH_SOURCE[0]}")/key_front.py" "$SERVICE_TLS" "$1" "$SERVICE_USER" "$SERVICE_PASSWORD" \
        "$2" "$3" $(($3 + 1)) $(($3 + 2)) 3>&- &
    front=$!
    fronts_listen() { [ "$(ss -Hltn "sport >= :$1 and sport <= :$(($1 + 2))" | wc -l)" -eq 3 ]; }
    await fronts_listen "$2"
}
