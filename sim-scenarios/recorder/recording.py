"""Observes a ring during an action, and writes the files that README.md lists."""

import collections
import contextlib
import csv
import os
import random
import re
import statistics
import threading
import time

import client
from ring import NODES, address, in_background

MIB = 1 << 20
DISK_PAUSE_SECONDS_MAX = 0.2
STATUS_INTERVAL_SECONDS = 2
REQUESTS_PER_SECOND = 40
REQUEST_KEYS = 500
EVENTS = (r"^ERROR|is now (UP|DOWN)|state jump|FatClient|has restarted|Not marking|Announcing|part of the cluster"
          r"|Cassandra version|Starting listening|Gossip settled|No gossip backlog|JOINING|LEAVING|DECOMMISSION|DRAIN"
          r"|[Bb]ootstrap|[Rr]ebuild|Selected tokens|same token|[Cc]ollision|Removing (tokens|host)|Advertising"
          r"|Completing removal|Sleeping for|Prepare completed|Session with|All sessions|Stream failed|Skipping"
          r"|already available|hinted handoff|[Cc]leanup|Cleaned|Compacted \(|Not enough|No space|[Ii]nsufficient"
          r"|out of sync|Repair command")
NOT_EVENTS = "exists on|flush|Node configuration|JVM Arg|Initializing|[Pp]axos|SnapshotManager|StatusLogger|streaming plan"


def write_csv(path, header, rows):
    with open(path, "w", newline="") as file:
        csv.writer(file, lineterminator="\n").writerows([header, *rows])


def file_sizes(directory, suffixes):
    """Returns the MiB of the files below a directory that have one of the suffixes. Hard links count once."""
    by_inode = {}
    for parent, _, names in os.walk(directory):
        for name in names:
            if name.endswith(suffixes):
                with contextlib.suppress(FileNotFoundError):  # a compaction has just deleted the file
                    status = os.stat(os.path.join(parent, name))
                    by_inode[status.st_ino] = status.st_size / MIB
    return list(by_inode.values())


class Recording:
    """Records its `with` block and the compactions that follow it, in a new directory. A failed block is saved too."""

    def __init__(self, ring, name):
        self.ring = ring
        self.directory = ring.directory / name
        self.start = None
        self.machine_loads = []
        self._samples = []  # (seconds, MiB by (table, node), MiB of all hints)
        self._files_before = {}
        self._done = threading.Event()
        self._observers = []
        self.directory.mkdir()
        self._save_inputs()

    def __enter__(self):
        self.start = time.time()
        self._files_before = self._data_files()
        self._sample_disks()
        self._observers = [in_background(self._watch_disks), in_background(self._watch_states)]
        return self

    def __exit__(self, failure, *_):
        try:
            if not failure:
                self.ring.await_compactions()
                self._done.set()
                for observer in self._observers:
                    observer.result()
        finally:
            self._done.set()
            self._write_events()
            self._write_disks()

    def start_client(self, coordinators, levels=("QUORUM",)):
        """Sends requests to shop.probe until the end of the recording, half of them reads."""
        self._observers.append(in_background(self._run_client, coordinators, levels))

    def peak_mib_by_node(self):
        peaks = collections.Counter()
        for _, sizes, _ in self._samples:
            peaks |= self._by_node(sizes)
        return peaks

    def _save_inputs(self):
        """Saves the outputs that an operator would give to ringsim plan."""
        ring, inputs = self.ring, self.directory / "inputs"
        inputs.mkdir()
        for command in ("ring shop", "status shop", "tablestats shop", "version"):
            (inputs / f"{command.split()[0]}.txt").write_text(ring.nodetool(1, command))
        (inputs / "schema.cql").write_text("".join(f"{statement};\n" for statement in ring.schema))
        (inputs / "cassandra.yaml").write_text((ring.home(1) / "cassandra.yaml").read_text())
        listing = ""
        for n in ring.running():
            listing += f"$ ssh {address(n)} du -b 'data/shop/*/*-Data.db'\n"
            for path in sorted(ring.home(n).glob("data/shop/*/*-Data.db")):
                listing += f"{path.stat().st_size}\t{path.relative_to(ring.home(n))}\n"
        (inputs / "sstables.txt").write_text(listing)

    def _tables(self):
        return {(path.name.split("-")[0], n): path for n in NODES for path in self.ring.home(n).glob("data/shop/*-*")}

    def _data_files(self):
        return {key: " ".join(f"{size:.2f}" for size in sorted(file_sizes(path, "Data.db"), reverse=True))
                for key, path in self._tables().items()}

    @staticmethod
    def _by_node(sizes):
        totals = collections.Counter()
        for (_, n), size in sizes.items():
            totals[n] += size
        return totals

    def _sample_disks(self):
        sizes = {key: sum(file_sizes(path, ("Data.db", "Index.db", "Filter.db"))) for key, path in self._tables().items()}
        hints = sum(sum(file_sizes(self.ring.home(n) / "hints", ".hints")) for n in NODES)
        self._samples.append((time.time() - self.start, sizes, hints))
        self.machine_loads.append(os.getloadavg()[0])

    def _watch_disks(self):
        """Samples as often as a tenth of a core allows, because a joining node compacts without a throttle."""
        pause = 0
        while not self._done.wait(pause):
            cpu_before = time.thread_time()
            self._sample_disks()
            pause = min(10 * (time.thread_time() - cpu_before), DISK_PAUSE_SECONDS_MAX)

    def _watch_states(self):
        previous = None
        while not self._done.is_set():
            states = self.ring.states(1)
            if states != previous:
                self.ring.note(f"n1 shows {states}")
            previous = states
            self._done.wait(STATUS_INTERVAL_SECONDS)

    def _run_client(self, coordinators, levels):
        connections = [client.Connection(address(n)) for n in coordinators]
        choices = random.Random(1)
        types, futures = [], []
        for count in client.paced(REQUESTS_PER_SECOND * len(levels)):
            if self._done.is_set():
                break
            kind, level, key = choices.choice(("read", "write")), choices.choice(levels), choices.randrange(REQUEST_KEYS)
            action = "SELECT v FROM shop.probe" if kind == "read" else f"UPDATE shop.probe SET v = '{count:<100}'"
            types.append(kind if level == "QUORUM" else f"{kind} {level}")
            futures.append(choices.choice(connections).query(f"{action} WHERE k = {key}", level))
        intervals = collections.defaultdict(list)
        for request_type, response in zip(types, client.await_responses(futures)):
            intervals[int(response.sent - self.start) // 2 * 2, request_type].append(response)
        rows = []
        for (seconds, request_type), responses in sorted(intervals.items()):
            errors = [response.error for response in responses if response.error]
            millis = [1000 * (response.received - response.sent) for response in responses]
            rows.append([seconds, request_type, len(responses), len(errors), " ".join(sorted(set(errors))),
                         round(statistics.median(millis)), round(max(millis))])
        write_csv(self.directory / "requests.csv", "from_seconds type requests failed error p50_ms max_ms".split(), rows)

    def _write_events(self):
        events = [(seconds, "operator", text) for seconds, text in self.ring.actions if seconds >= self.start]
        for n in NODES:
            for seconds, line in self.ring.log(n, EVENTS, self.start):
                if not re.search(NOT_EVENTS, line):
                    events.append((seconds, f"n{n}", line.removeprefix("INFO ")))
        rows = []
        for seconds, source, text in sorted(events):
            text = re.sub(r"/?127\.0\.9\.(\d)(:\d+)?", r"n\1", text)
            rows.append([f"{seconds - self.start:.1f}", source, re.sub(r"\[Stream #[^]]*] ", "", text)])
        write_csv(self.directory / "events.csv", ["seconds", "node", "text"], rows)

    def _write_disks(self):
        samples = list(self._samples)
        files_after = self._data_files()
        rows = []
        for key in sorted(files_after):
            table, n = key
            series = [sizes.get(key, 0) for _, sizes, _ in samples]
            rows.append([table, f"n{n}", f"{series[0]:.1f}", f"{max(series):.1f}", f"{series[-1]:.1f}",
                         self._files_before.get(key, ""), files_after[key]])
        header = "table node mib_before mib_peak mib_after data_files_before data_files_after".split()
        write_csv(self.directory / "disks.csv", header, rows)

        nodes = sorted({n for _, n in files_after})
        by_second = collections.defaultdict(list)
        for seconds, sizes, hints in samples:
            totals = self._by_node(sizes)
            by_second[int(seconds)].append([*(totals[n] for n in nodes), hints])
        rows = [[second, *(f"{max(column):.1f}" for column in zip(*values))] for second, values in by_second.items()]
        write_csv(self.directory / "disk-mib.csv", ["seconds", *(f"n{n}" for n in nodes), "hints"], rows)
