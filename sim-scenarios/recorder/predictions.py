"""Recordings that are predicted with ringsim plan before their operation starts, and compared afterwards."""

import collections
import json
import os
import re
import shlex
import statistics
from typing import NamedTuple

from environment import Failure, progress, run_launcher
from recording import MIB, Recording, write_csv
from ring import BLOB_COLUMNS, READY, address, keyspace, tokens_of

# The tolerances of docs/reference/fidelity.md, as shares of the recorded value.
TOLERANCES = {"bytes per peer": 0.05, "duration": 0.15, "peak disk use": 0.10}
PLAN_EXIT_CODES = (0, 3)  # 3 is the verdict "depends", which still has all quantities
SESSION = r"Prepare completed\. Receiving \d+ files\(([\d.]+) ?(\w+)\), sending \d+ files\(([\d.]+) ?(\w+)\)"
UNITS = {"B": 1, "KiB": 1 << 10, "MiB": MIB, "GiB": 1 << 30}

# The throttles are so low that they limit the streams on a busy machine too, where a node is also slow to gossip.
SETTINGS = {
    "stream_throughput_outbound": "256KiB/s",
    "entire_sstable_stream_throughput_outbound": "256KiB/s",
    "compaction_throughput": "6MiB/s",
    "phi_convict_threshold": 16,
}


class Quantity(NamedTuple):
    name: str
    predicted: float
    recorded: float
    tolerance: float

    def error(self):
        """Returns the error as a share of the recorded value. It is infinite for a predicted stream that did not occur."""
        return self.predicted / self.recorded - 1 if self.recorded else float("inf")

    def agrees(self):
        return abs(self.error()) <= self.tolerance


def describe_tolerances():
    return ", ".join(f"{name} {share:.0%}" for name, share in TOLERANCES.items())


def bootstrap(ring, launcher):
    """A fourth node joins three nodes with 60 MiB each, at RF 3 under STCS."""
    ring.form(tokens_of("disk-recordings/join-under-ucs"), **SETTINGS)
    ring.change_schema("CREATE " + keyspace("shop", datacenter1=3),
                       f"CREATE TABLE shop.orders {BLOB_COLUMNS} WITH compaction = {{'class': 'SizeTieredCompactionStrategy'}}")
    ring.grow("shop.orders", range(60_000), per_flush=20_000)
    recording, plan = predict(ring, launcher, "bootstrap", 4)
    with recording:
        ring.start(4)
        start = ring.await_log(4, "JOINING: waiting for ring information")
        end = ring.await_log(4, "JOINING: Finish joining ring")
        ring.await_log(4, READY)
    compare(recording, plan, 4, end - start)


def scale_in_under_ucs(ring, launcher):
    """One of four nodes with about 40 MiB each leaves, at RF 2 under UCS."""
    # The default SSTable sizes divided by 1,024, so that one MiB stands for one GiB.
    ucs = "{'class': 'UnifiedCompactionStrategy', 'target_sstable_size': '1MiB', 'min_sstable_size': '100KiB'}"
    ring.form(tokens_of("disk-recordings/scale-in"), **SETTINGS)
    ring.change_schema("CREATE " + keyspace("shop", datacenter1=2),
                       f"CREATE TABLE shop.ucs {BLOB_COLUMNS} WITH compaction = {ucs}")
    ring.grow("shop.ucs", range(80_000), per_flush=2_000)
    recording, plan = predict(ring, launcher, "decommission", 4)
    with recording:
        if not ring.operate(4, "decommission"):
            raise Failure(f"the decommission failed; see the logs in {ring.home(4)}")
        start = ring.await_log(4, "LEAVING: sleeping")
        end = ring.await_log(4, "- DECOMMISSIONED")
        ring.kill(4)
    compare(recording, plan, 4, end - start)


def predict(ring, launcher, operation, n):
    """Saves the outputs of the nodes and the plan that follows from them. Returns the unstarted recording, and the plan."""
    await_gossiped_loads(ring)
    recording = Recording(ring, operation)
    arguments = ["plan", operation, "--node", address(n), "--ring", "inputs/ring.txt"]
    for name in ("status.txt", "tablestats.txt", "sstables.txt", "version.txt", "schema.cql", "cassandra.yaml"):
        arguments += ["--with", f"inputs/{name}"]
    arguments += ["--ring-delay", f"{ring.ring_delay_seconds}s", "--format", "json", "--progress", "none", "--no-report"]
    progress("predicting: ringsim " + shlex.join(arguments))
    result = run_launcher(launcher, arguments, recording.directory)
    path = recording.directory / "plan.json"
    path.write_text(result.stdout)
    if result.returncode not in PLAN_EXIT_CODES:
        raise Failure(f"ringsim plan exited with {result.returncode}, so nothing was recorded; see its messages above, and {path}")
    try:
        plan = json.loads(result.stdout)
        predicted_quantities(plan)
    except (ValueError, LookupError, TypeError) as error:
        raise Failure(f"{path} is not a complete plan ({error!r}); use the launcher of this checkout") from error
    progress(f"the prediction is saved, with the verdict '{plan.get('verdict')}'")
    return recording, plan


def await_gossiped_loads(ring):
    """Waits until n1 shows the same load for each node as that node does itself."""
    def load(viewer, n):
        return re.search(rf"{address(n)} +(\S+ \S+)", ring.nodetool(viewer, "status"))[1]

    ring.await_condition("the loads to be gossiped", lambda: all(load(1, n) == load(n, n) for n in ring.running()))


def predicted_quantities(plan):
    """Returns the bytes by sender and receiver, the duration in seconds, and the bytes of the fullest disk."""
    streams = collections.Counter()
    for peer in plan["peers"]:
        streams[peer["from"], peer["to"]] += peer["bytes"]
    hours, minutes, seconds = re.findall(r"^PT(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?$", plan["duration"]["likely"])[0]
    duration = 3600 * int(hours or 0) + 60 * int(minutes or 0) + float(seconds or 0)
    return streams, duration, plan["steps"][0]["fullestDisk"]["bytes"]


def recorded_streams(recording, n):
    """Returns the bytes by sender and receiver. The log line of a session names no peer, so the logs of n's peers are read."""
    streams = collections.Counter()
    for peer in recording.ring.running():
        if peer != n:
            # The follower of a session can log the same line twice. The line has the ID of the stream plan.
            for line in {line for _, line in recording.ring.log(peer, SESSION, recording.start)}:
                received, received_unit, sent, sent_unit = re.search(SESSION, line).groups()
                streams[address(n), address(peer)] += float(received) * UNITS[received_unit]
                streams[address(peer), address(n)] += float(sent) * UNITS[sent_unit]
    return streams


def compare(recording, plan, n, recorded_duration):
    """Prints and saves the error of each quantity. Raises a Failure if an error exceeds its tolerance."""
    predicted, duration, peak_bytes = predicted_quantities(plan)
    recorded = recorded_streams(recording, n)
    quantities = []
    for stream in sorted(predicted + recorded):
        name = "MiB from {} to {}".format(*stream).replace(address(""), "n")
        quantities.append(Quantity(name, predicted[stream] / MIB, recorded[stream] / MIB, TOLERANCES["bytes per peer"]))
    quantities.append(Quantity("duration in seconds", duration, recorded_duration, TOLERANCES["duration"]))
    recorded_peak = max(recording.peak_mib_by_node().values())
    quantities.append(Quantity("peak MiB of the fullest disk", peak_bytes / MIB, recorded_peak, TOLERANCES["peak disk use"]))

    header = ["quantity", "predicted", "recorded", "error", "tolerance", "agrees"]
    rows = [[quantity.name, f"{quantity.predicted:.2f}", f"{quantity.recorded:.2f}", f"{quantity.error():+.1%}",
             f"{quantity.tolerance:.0%}", "yes" if quantity.agrees() else "no"] for quantity in quantities]
    write_csv(recording.directory / "comparison.csv", header, rows)
    for name, *cells in [header, *rows]:
        print(name.ljust(30) + "".join(cell.rjust(11) for cell in cells))
    print(f"The machine has {os.cpu_count()} cores, and its mean load was {statistics.mean(recording.machine_loads):.1f}.")
    misses = [quantity.name for quantity in quantities if not quantity.agrees()]
    if misses:
        raise Failure(f"the error of the prediction exceeds its tolerance: {', '.join(misses)}; see {recording.directory}")


RECORDINGS = [bootstrap, scale_in_under_ucs]
