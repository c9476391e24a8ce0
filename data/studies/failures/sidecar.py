#!/usr/bin/env python3
"""sidecar.py PORT: a TCP proxy as a service mesh puts one beside each server.

It passes each connection that iptables has redirected to PORT on to where it was going. If one side ends, it closes
the other. It sets no keep-alives of its own.
"""
import asyncio
import socket
import struct
import sys

SO_ORIGINAL_DST = 80


async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    try:
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()
    except OSError:
        pass  # A reset or a timeout ends the connection like a close.
    finally:
        writer.close()


async def forward(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    try:
        original = writer.get_extra_info("socket").getsockopt(socket.SOL_IP, SO_ORIGINAL_DST, 16)
        port, address = struct.unpack_from("!2xH4s", original)
        far_reader, far_writer = await asyncio.wait_for(asyncio.open_connection(socket.inet_ntoa(address), port), 10)
    except (OSError, asyncio.TimeoutError):
        writer.close()
        return
    await asyncio.gather(copy(reader, far_writer), copy(far_reader, writer))


async def serve(port: int) -> None:
    server = await asyncio.start_server(forward, "127.0.0.1", port)
    await server.serve_forever()


if __name__ == "__main__":
    asyncio.run(serve(int(sys.argv[1])))
