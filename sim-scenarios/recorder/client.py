"""A client of the native protocol v4. Unlike a driver it never retries, so it sees each answer of a coordinator."""

import socket
import struct
import threading
import time
from collections import namedtuple
from concurrent.futures import Future, wait

PORT = 9042
HEADER = struct.Struct(">BBhBi")  # version, flags, stream ID, opcode, length of the body
ERROR, STARTUP, QUERY = 0, 1, 7
LEVELS = {"ONE": 1, "QUORUM": 4, "ALL": 5}
ERRORS = {0: "ServerError", 0x1000: "Unavailable", 0x1001: "Overloaded", 0x1100: "WriteTimeout", 0x1200: "ReadTimeout",
          0x1300: "ReadFailure", 0x1500: "WriteFailure"}
TIMEOUT_SECONDS = 12

# The times are in seconds since the epoch. The error and the message are empty if the request succeeded.
Response = namedtuple("Response", "sent received error message")


class Connection:
    """A connection to one coordinator. Only one thread may send."""

    def __init__(self, address):
        self._socket = socket.create_connection((address, PORT))
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._pending = {}
        self._stream = 0
        threading.Thread(target=self._receive, daemon=True).start()
        await_responses([self._send(STARTUP, b"\0\1\0\x0bCQL_VERSION\0\x053.0.0")])

    def query(self, statement, level="QUORUM"):
        """Sends a statement without waiting, and returns a future for await_responses."""
        text = statement.encode()
        return self._send(QUERY, struct.pack(">i", len(text)) + text + struct.pack(">HB", LEVELS[level], 0))

    def _send(self, opcode, body):
        self._stream = (self._stream + 1) % 32768
        future = self._pending[self._stream] = Future()
        future.sent = time.time()
        self._socket.sendall(HEADER.pack(4, 0, self._stream, opcode, len(body)) + body)
        return future

    def _receive(self):
        frames = self._socket.makefile("rb")
        try:
            while header := frames.read(HEADER.size):
                _, _, stream, opcode, length = HEADER.unpack(header)
                body = frames.read(length)
                error = message = ""
                if opcode == ERROR:
                    code, size = struct.unpack(">iH", body[:6])
                    error, message = ERRORS.get(code, hex(code)), body[6:6 + size].decode()
                future = self._pending.pop(stream)
                future.set_result(Response(future.sent, time.time(), error, message))
        except ConnectionError:
            pass  # the node was stopped, so the pending requests time out


def await_responses(futures, timeout=TIMEOUT_SECONDS):
    """Returns the responses in the order of the futures. One that takes longer than the timeout is a ClientTimeout."""
    wait(futures, timeout)
    responses = []
    for future in futures:
        if future.done() and future.result().received - future.sent <= timeout:
            responses.append(future.result())
        else:
            responses.append(Response(future.sent, future.sent + timeout, "ClientTimeout", ""))
    return responses


def paced(rate):
    """Yields 0, 1, 2 and so on at a fixed rate per second, however long the responses take."""
    start = time.time()
    count = 0
    while True:
        time.sleep(max(0, start + count / rate - time.time()))
        yield count
        count += 1
