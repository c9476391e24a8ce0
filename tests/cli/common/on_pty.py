#!/usr/bin/env python3
"""Runs a command on a terminal of its own and prints what it wrote there.

    on_pty.py [--answer ANSWER] COLUMNS COMMAND...      TERM and the locale come from the environment

ANSWER is given when the command asks whether to go on: a line, ^C, ^D, or TERM, which is the signal.
"""

import fcntl
import os
import pty
import signal
import struct
import sys
import termios

args = sys.argv[1:]
answer = None
if args[0] == "--answer":
    answer = args[1]
    del args[:2]
pid, terminal = pty.fork()
if pid == 0:
    fcntl.ioctl(1, termios.TIOCSWINSZ, struct.pack("HHHH", 24, int(args[0]), 0, 0))
    os.execvp(args[1], args[1:])
out = b""
n_printed = 0
while True:
    try:
        data = os.read(terminal, 65536)
    except OSError:  # the other end is closed
        break
    if not data:
        break
    out += data
    # Whole lines are printed at once, so that a test can wait for one.
    n_whole = out.rfind(b"\n") + 1
    sys.stdout.buffer.write(out[n_printed:n_whole].replace(b"\r\n", b"\n"))
    sys.stdout.buffer.flush()
    n_printed = n_whole
    if answer is not None and b"Type yes to continue: " in out:
        if answer == "TERM":
            os.kill(pid, signal.SIGTERM)
        else:
            os.write(terminal, {"^C": b"\x03", "^D": b"\x04"}.get(answer, answer.encode() + b"\n"))
        answer = None
sys.stdout.buffer.write(out[n_printed:])
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
