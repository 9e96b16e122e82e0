"""Faults and interrupted operations on four nodes with 60 MiB each, at RF 3."""

import itertools
import re
import signal
import time

from recording import REQUEST_KEYS, Recording
from ring import BLOB_COLUMNS, READY, STARTED_OR_FAILED, address, keyspace, tokens_of

VICTIM = 3
HEALTHY = (1, 2, 4)


def form(ring):
    ring.form(tokens_of("recordings/join"))
    ring.change_schema("CREATE " + keyspace("shop", datacenter1=3), f"CREATE TABLE shop.orders {BLOB_COLUMNS}",
                       "CREATE TABLE shop.probe (k int PRIMARY KEY, v text)")
    ring.grow("shop.orders", range(80_000), per_flush=80_000)
    write_probe_rows(ring)


def write_probe_rows(ring):
    ring.execute((f"INSERT INTO shop.probe (k, v) VALUES ({key}, '{'x' * 100}')" for key in range(REQUEST_KEYS)), "ALL")


def record_outage(ring, name, stop_signal):
    with Recording(ring, name) as recording:
        recording.start_client(HEALTHY)
        time.sleep(15)
        ring.send_signal(VICTIM, stop_signal)
        time.sleep(30)
        ring.restart(VICTIM)
        time.sleep(15)


def record_freeze(ring, name):
    with Recording(ring, name) as recording:
        recording.start_client(HEALTHY)
        time.sleep(25)
        ring.send_signal(VICTIM, signal.SIGSTOP)
        time.sleep(40)
        ring.send_signal(VICTIM, signal.SIGCONT)
        time.sleep(25)


def kill(ring):
    """A node gets SIGKILL under a QUORUM client, and is restarted after 30 s."""
    form(ring)
    record_outage(ring, "kill", signal.SIGKILL)


def graceful_restart(ring):
    """The same with SIGTERM."""
    form(ring)
    record_outage(ring, "graceful-restart", signal.SIGTERM)


def freeze(ring):
    """A node is paused for 40 s under a QUORUM client."""
    form(ring)
    record_freeze(ring, "freeze")


def freeze_without_speculation(ring):
    """The same without speculative retry."""
    form(ring)
    ring.change_schema("ALTER TABLE shop.probe WITH speculative_retry = 'NONE'")
    record_freeze(ring, "freeze-without-speculation")


def join_and_decommission(ring):
    """A fifth node joins, and then n2 leaves."""
    form(ring)
    ring.nodetool_on_all("setstreamthroughput 4")
    with Recording(ring, "join"):
        ring.start(5)
        ring.await_log(5, READY)
    ring.nodetool_on_all("setstreamthroughput 16")
    with Recording(ring, "decommission"):
        ring.operate(2, "decommission")
        ring.kill(2)


def restarted_joiner(ring):
    """A joining node is killed after its first session, and restarted after 30 s."""
    form(ring)
    ring.nodetool_on_all("setstreamthroughput 3")
    with Recording(ring, "restarted-joiner"):
        ring.start(5)
        ring.await_log(5, "Session with .* is complete")
        time.sleep(1)
        ring.kill(5)
        time.sleep(30)
        ring.start(5)
        ring.await_log(5, STARTED_OR_FAILED + "|Prepare completed")
        time.sleep(5)
        ring.kill(5)


def dead_joiner(ring):
    """A joining node is killed, and another node tries to join after 25 s."""
    form(ring)
    ring.nodetool_on_all("setstreamthroughput 1")
    ring.start(5)
    ring.await_log(5, "Prepare completed")
    with Recording(ring, "dead-joiner"):
        ring.kill(5)
        time.sleep(25)
        ring.start(6)
        ring.await_log(6, STARTED_OR_FAILED + "|waiting for ring information")
        ring.kill(6)
        ring.await_log(1, f"FatClient /{address(5)}")


def decommission_with_a_node_down(ring):
    """A decommission fails because a receiver is down, and is repeated."""
    form(ring)
    ring.nodetool_on_all("setstreamthroughput 16")
    with Recording(ring, "decommission-with-a-node-down") as recording:
        ring.kill(VICTIM)
        ring.await_log(4, "is now DOWN", recording.start)
        ring.operate(4, "decommission")
        ring.start(VICTIM)
        ring.await_log(VICTIM, READY)
        ring.operate(4, "decommission")
        ring.kill(4)


def removed_node_returns(ring):
    """A dead node is removed, and starts again with its old data after 30 s."""
    form(ring)
    ring.nodetool_on_all("setstreamthroughput 16")
    host_id = re.search(r"(?m)^ID +: (\S+)", ring.nodetool(4, "info"))[1]
    with Recording(ring, "removed-node-returns") as recording:
        time.sleep(3)
        ring.kill(4)
        for n in (1, 2, 3):
            ring.await_log(n, "is now DOWN", recording.start)
        time.sleep(3)
        ring.operate(1, f"removenode {host_id}")
        time.sleep(30)
        ring.start(4)
        ring.await_log(4, STARTED_OR_FAILED)
        time.sleep(15)


def altered_system_keyspace(ring):
    """system_traces gets three replicas. Then two nodes are killed, and one of them is replaced."""
    form(ring)
    ring.nodetool_on_all("setstreamthroughput 16")
    statement = "ALTER KEYSPACE system_traces WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}"
    with Recording(ring, "altered-system-keyspace") as recording:
        time.sleep(3)
        ring.note(f"cql on n1: {statement}")
        ring.change_schema(statement)
        time.sleep(5)
        for dead in (2, 3):
            ring.kill(dead)
        for n, dead in itertools.product((1, 4), (2, 3)):
            ring.await_log(n, f"{address(dead)}:.* is now DOWN", recording.start)
        time.sleep(3)
        ring.start(5, f"-Dcassandra.replace_address_first_boot={address(2)}")
        ring.await_log(5, STARTED_OR_FAILED)
        time.sleep(5)


RECORDINGS = [kill, graceful_restart, freeze, freeze_without_speculation, join_and_decommission, restarted_joiner,
              dead_joiner, decommission_with_a_node_down, removed_node_returns, altered_system_keyspace]
