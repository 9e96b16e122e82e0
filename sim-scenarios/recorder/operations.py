"""Topology changes on four nodes with 300 MiB each, at RF 3."""

import itertools
import random
import re
import time

import client
from faults import write_probe_rows
from recording import Recording
from ring import BLOB_COLUMNS, READY, SKIP_GOSSIP_WAIT, STARTED_OR_FAILED, address, in_background, keyspace, tokens_of


def form(ring):
    ring.ring_delay_seconds = 15
    ring.form(tokens_of("recordings/join-with-compaction"))
    ring.change_schema("CREATE " + keyspace("shop", datacenter1=3), f"CREATE TABLE shop.t {BLOB_COLUMNS}",
                       "CREATE TABLE shop.probe (k int PRIMARY KEY, v text)")
    ring.grow("shop.t", range(400_000), per_flush=110_000)  # three SSTables, one too few for a compaction


def note_partitions(ring, n, table):
    ring.nodetool(n, "flush " + table.replace(".", " "))
    count = re.search("Number of partitions.*", ring.nodetool(n, f"tablestats {table}"))[0]
    ring.note(f"n{n} {table.split('.')[1]}: {count}")


def join_with_compaction(ring):
    """A join, a cleanup, and a decommission that is killed and repeated."""
    form(ring)
    ring.nodetool_on_all("setstreamthroughput 12")
    with Recording(ring, "join-with-compaction"):
        ring.start(5)
        ring.await_log(5, READY)

    ring.nodetool_on_all("setcompactionthroughput 8")
    with Recording(ring, "cleanup"):
        ring.operate_together((1, 2, 3, 4), "cleanup shop")

    ring.nodetool_on_all("setcompactionthroughput 64")
    ring.nodetool_on_all("setstreamthroughput 32")
    with Recording(ring, "killed-decommission") as recording:
        in_background(ring.operate, 2, "decommission")
        ring.await_log(2, "Prepare completed", recording.start)
        time.sleep(48)  # of 63 s of streaming
        ring.kill(2)
        ring.await_log(1, "is now DOWN", recording.start)
        ring.restart(2, SKIP_GOSSIP_WAIT)
        write_probe_rows(ring)
        ring.nodetool(2, "setstreamthroughput 32")
        ring.operate(2, "decommission")
        ring.kill(2)
        for n in ring.running():
            note_partitions(ring, n, "shop.probe")


def hints(ring):
    """A node misses 12,000 rows of 4 KiB in 60 s, and then receives its hints."""
    form(ring)
    ring.change_schema("CREATE " + keyspace("log", datacenter1=3), "CREATE TABLE log.events (k int PRIMARY KEY, v blob)")
    with Recording(ring, "hints"):
        ring.kill(3)
        connections = [client.Connection(address(n)) for n in ring.running()]
        choices = random.Random(1)
        futures = []
        for key in itertools.islice(client.paced(200), 12_000):
            statement = f"INSERT INTO log.events (k, v) VALUES ({key}, 0x{choices.randbytes(4096).hex()})"
            futures.append(choices.choice(connections).query(statement))
        failed = [response for response in client.await_responses(futures) if response.error]
        ring.note(f"{len(futures)} writes sent, {len(failed)} failed")
        ring.restart(3, SKIP_GOSSIP_WAIT)
        ring.await_condition("the delivery of the hints", lambda: not any(ring.directory.glob("nodes/*/hints/*.hints")))
        note_partitions(ring, 3, "log.events")


def rebuild(ring):
    """The only node of a new datacenter rebuilds one replica of all data."""
    form(ring)
    ring.datacenters[5] = "dc2"
    ring.start(5, SKIP_GOSSIP_WAIT, auto_bootstrap="false")
    ring.await_log(5, READY)
    ring.await_all_up()
    ring.change_schema("ALTER " + keyspace("shop", datacenter1=3, dc2=1))
    ring.nodetool_on_all("setstreamthroughput 32")
    with Recording(ring, "rebuild"):
        ring.operate(5, "rebuild -ks shop -- datacenter1")


def removenode(ring):
    """A node is killed, and removed."""
    form(ring)
    host_id = re.search(r"ID +: (\S+)", ring.nodetool(4, "info"))[1]
    ring.nodetool_on_all("setstreamthroughput 24")
    with Recording(ring, "removenode") as recording:
        ring.kill(4)
        for n in ring.running():
            ring.await_log(n, f"{address(4)}:\\d+ is now DOWN", recording.start)
        ring.operate(1, f"removenode {host_id}")
        ring.await_condition("the end of the streams",
                             lambda: not any("Sending" in ring.nodetool(n, "netstats") for n in ring.running()))


def two_joins(ring):
    """Two new nodes start in the same second."""
    form(ring)
    ring.nodetool_on_all("setstreamthroughput 48")
    with Recording(ring, "two-joins"):
        for n in (5, 6):
            ring.start(n)
        for n in (5, 6):
            ring.await_log(n, STARTED_OR_FAILED)
        time.sleep(8)
        for n in ring.running():
            ring.note(f"n{n} shows {ring.states(n)}")


RECORDINGS = [join_with_compaction, hints, rebuild, removenode, two_joins]
