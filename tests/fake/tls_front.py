#!/usr/bin/env python3
"""Puts TLS before plain nodes: tls_front.py FOLDER PORT...

It presents FOLDER/node.pem, which also holds the key. While FOLDER/clients.pem is there, it demands a client
certificate that this CA has signed. Like Elasticsearch, it hangs up on a plain request. FOLDER/fronts gets its ports,
one a line, and FOLDER/secrets a line for each request with credentials. FOLDER/handshake-delay may hold the seconds
that each handshake takes, and FOLDER/handshake-delay-PORT those at one port in FOLDER/fronts.
It ends when it is killed.
"""
import contextlib
import os
import select
import socket
import ssl
import sys
import threading
import time

folder = sys.argv[1]


def make_context():
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(f"{folder}/node.pem")
    if os.path.exists(f"{folder}/clients.pem"):
        context.load_verify_locations(f"{folder}/clients.pem")
        context.verify_mode = ssl.CERT_REQUIRED
    return context


def delay_by(name):
    with contextlib.suppress(FileNotFoundError), open(f"{folder}/{name}", encoding="utf-8") as delay:
        time.sleep(float(delay.read()))


def relay(client, node):
    while True:
        source = client if client.pending() else select.select([client, node], [], [])[0][0]
        data = source.recv(65536)
        if not data:
            return
        if source is client and b"\nauthorization:" in data.lower():
            with open(f"{folder}/secrets", "a", encoding="utf-8") as out:
                out.write("sent\n")
        (node if source is client else client).sendall(data)


def serve(plain, port):
    with contextlib.suppress(OSError), plain:
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if plain.recv(1, socket.MSG_PEEK) != b"\x16":
            plain.recv(65536)
            return
        delay_by("handshake-delay")
        delay_by(f"handshake-delay-{plain.getsockname()[1]}")
        try:
            client = make_context().wrap_socket(plain.dup(), server_side=True)
        except ssl.SSLError:
            # Closing with unread data would reset the connection before the client has read the alert.
            while plain.recv(65536):
                pass
            return
        with client, socket.create_connection(("127.0.0.1", port)) as node:
            relay(client, node)


def accept(server, port):
    while True:
        threading.Thread(target=serve, args=(server.accept()[0], port), daemon=True).start()


with open(f"{folder}/fronts.new", "w", encoding="utf-8") as file:
    for each in sys.argv[2:]:
        listener = socket.create_server(("127.0.0.1", 0))
        threading.Thread(target=accept, args=(listener, int(each)), daemon=True).start()
        print(listener.getsockname()[1], file=file)
os.rename(f"{folder}/fronts.new", f"{folder}/fronts")
threading.Event().wait()
