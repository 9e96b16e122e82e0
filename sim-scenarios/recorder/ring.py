"""A ring of Cassandra processes on one machine. Node n has the address 127.0.9.n."""

import contextlib
import datetime
import re
import shutil
import signal
import socket
import subprocess
import threading
import time
from concurrent.futures import Future

import client
from environment import JAVA, ROOT, STOP_SIGNALS, Failure, progress

FIXTURES = ROOT / "sim-scenarios/simulator/src/test/resources"
NODES = range(1, 9)
NODETOOL = 100  # the number of the process that runs nodetool
STORAGE_PORT = 7000
COMMAND_PORT = 25200
FIRST_JMX_PORT = 25100
COMMAND_TIMEOUT_SECONDS = 1200
READY = "Starting listening for CQL"
STARTED_OR_FAILED = READY + "|Exception encountered during startup|Not starting client transports|Some data streaming failed"
SKIP_GOSSIP_WAIT = "-Dcassandra.skip_wait_for_gossip_to_settle=0"
BLOB_COLUMNS = "(k text PRIMARY KEY, v blob)"

# The entries of every cassandra.yaml. The memtables are large, so that only the recorder causes flushes.
SETTINGS = {
    "cluster_name": "recorded",
    "partitioner": "org.apache.cassandra.dht.Murmur3Partitioner",
    "endpoint_snitch": "GossipingPropertyFileSnitch",
    "allocate_tokens_for_local_replication_factor": 3,
    "storage_port": STORAGE_PORT,
    "native_transport_port": client.PORT,
    "commitlog_sync": "periodic",
    "commitlog_sync_period": "10000ms",
    "memtable_allocation_type": "offheap_objects",
    "memtable_offheap_space": "1024MiB",
    "memtable_heap_space": "200MiB",
    "auto_snapshot": "false",
    "compaction_throughput": "64MiB/s",
}


def address(n):
    return f"127.0.9.{n}"


def tokens_of(fixture):
    """Returns the tokens of each node in the ring.yaml of a recording, so that a new recording has the same ranges."""
    text = (FIXTURES / fixture / "ring.yaml").read_text()
    return {int(n): tokens.split(", ") for n, tokens in re.findall(r"n(\d): \{ tokens: \[(.*?)]", text)}


def keyspace(name, **factors):
    replication = ", ".join(f"'{datacenter}': {factor}" for datacenter, factor in factors.items())
    return f"KEYSPACE {name} WITH replication = {{'class': 'NetworkTopologyStrategy', {replication}}}"


def in_background(function, *arguments):
    """Calls a function in a thread that does not delay the exit, and returns the future of its result."""
    future = Future()

    def run():
        try:
            future.set_result(function(*arguments))
        except Exception as error:
            future.set_exception(error)

    threading.Thread(target=run, daemon=True).start()
    return future


class Ring:
    """The nodes of one recording. At the end of its `with` block, it kills them and deletes their data, but not their logs."""

    def __init__(self, server, directory):
        self.directory = directory
        self.settings = dict(SETTINGS)
        self.ring_delay_seconds = 10
        self.datacenters = {}  # of the nodes that are not in datacenter1
        self.jvm_options = {}  # further options of some nodes
        self.actions = []  # (seconds since the epoch, text)
        self.schema = []
        self.after_stop = contextlib.ExitStack()
        self._server = server
        self._tokens = {}
        self._processes = {}
        self._started = {}

    @staticmethod
    def endpoints():
        """Returns each address and port that a recording may listen on."""
        ports = (STORAGE_PORT, client.PORT, COMMAND_PORT)
        return ([(address(n), port) for n in NODES for port in ports]
                + [("127.0.0.1", FIRST_JMX_PORT + n) for n in NODES] + [(address(NODETOOL), COMMAND_PORT)])

    def __enter__(self):
        self.directory.mkdir()
        return self

    def __exit__(self, *_):
        for number in STOP_SIGNALS:
            signal.signal(number, signal.SIG_IGN)  # a second Ctrl-C must not interrupt the cleanup
        for process in self._processes.values():
            process.kill()
        for process in self._processes.values():
            process.wait()
        self.after_stop.close()
        for n in self._processes:
            for name in ("data", "commitlog", "hints", "saved_caches", "tmp"):
                shutil.rmtree(self.home(n) / name, ignore_errors=True)
        progress(f"all nodes are stopped; the results and the logs are in {self.directory}")

    def home(self, n):
        return self.directory / "nodes" / ("nodetool" if n == NODETOOL else f"n{n}")

    def is_running(self, n):
        return n in self._processes and self._processes[n].poll() is None

    def running(self):
        return [n for n in NODES if self.is_running(n)]

    def note(self, text):
        """Adds an action or an observation of the operator to the events."""
        self.actions.append((time.time(), text))
        progress(text)

    # Processes

    def form(self, tokens, **settings):
        """Starts the first nodes at once, as seeds. The settings apply to later nodes too."""
        self._tokens = tokens
        self.settings.update(settings, num_tokens=len(tokens[1]))
        self._spawn(NODETOOL, ["-Xmx256m"], "NodetoolServer")
        for n in tokens:
            self.start(n, SKIP_GOSSIP_WAIT)
        for n in tokens:
            self.await_log(n, READY)
        self.await_all_up()

    def start(self, n, *options, **settings):
        """Starts or restarts a node, and does not wait for it."""
        seeds = ",".join(map(address, self._tokens))
        entries = {
            **self.settings,
            "listen_address": address(n),
            "rpc_address": address(n),
            "seed_provider": "\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider"
                             f'\n    parameters:\n      - seeds: "{seeds}"',
            **settings,
        }
        if n in self._tokens:
            entries["initial_token"] = ",".join(self._tokens[n])
        home = self.home(n)
        home.mkdir(parents=True, exist_ok=True)
        (home / "cassandra.yaml").write_text("".join(f"{key}: {value}\n" for key, value in entries.items()))
        (home / "rackdc.properties").write_text(f"dc={self.datacenters.get(n, 'datacenter1')}\nrack=rack1\n")
        self.note(" ".join([f"start n{n}", *(option for option in options if "replace_address" in option)]))
        self._spawn(n, [
            "-Xms512m", "-Xmx512m", "-Xmn64m",
            f"-Dcassandra.config={(home / 'cassandra.yaml').as_uri()}",
            f"-Dcassandra-rackdc.properties={(home / 'rackdc.properties').as_uri()}",
            f"-Dcassandra.storagedir={home}",
            f"-Dcassandra.logdir={home}",
            f"-Dcassandra.jmx.local.port={FIRST_JMX_PORT + n}",
            f"-Dcassandra.ring_delay_ms={self.ring_delay_seconds * 1000}",
            "-Dcassandra.broadcast_interval_ms=2000",  # by default, the loads in nodetool status are a minute old
            *self.jvm_options.get(n, []), *options], "RecordedNode")

    def restart(self, n, *options):
        self.start(n, *options)
        self.await_log(n, READY)
        self.await_all_up()

    def _spawn(self, n, options, main_class):
        # With --pdeathsig, the kernel kills the JVM even if the recorder gets SIGKILL. It does so when the calling thread ends.
        assert threading.current_thread() is threading.main_thread() and not self.is_running(n)
        home, server = self.home(n), self._server
        (home / "tmp").mkdir(parents=True, exist_ok=True)
        command = ["setpriv", "--pdeathsig", "KILL", JAVA, f"@{server}/jvm.options", *options,
                   f"-Djava.io.tmpdir={home}/tmp", f"-Djna.tmpdir={home}/tmp", f"-Duser.home={home}/tmp",
                   f"-Dlogback.configurationFile={server}/logback.xml",
                   "-cp", f"{server}/target/classes:{server}/target/lib/*", main_class, address(n), str(COMMAND_PORT)]
        self._started[n] = time.time()
        with open(home / "output.log", "a") as output:
            self._processes[n] = subprocess.Popen(
                command, cwd=home, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True)

    def send_signal(self, n, number):
        """Sends a signal. After SIGKILL or SIGTERM, waits until the process has ended."""
        self.note(f"{number.name} n{n}")
        self._processes[n].send_signal(number)
        if number in (signal.SIGKILL, signal.SIGTERM):
            self.await_condition(f"the end of n{n}", lambda: not self.is_running(n))

    def kill(self, n):
        self.send_signal(n, signal.SIGKILL)

    # Logs and waits

    def log(self, n, pattern, since):
        """Returns the time and the text of each line of a node's log that matches a regular expression."""
        path = self.home(n) / "system.log"
        text = path.read_text(errors="replace") if path.exists() else ""
        text = text.replace(f"{self.directory}/", "")  # a word in the path must not match
        found = []
        for timestamp, line in re.findall(r"(?m)^(\d{4}-\S+) (.*)\n", text):
            if re.search(pattern, line):
                seconds = datetime.datetime.fromisoformat(timestamp + "+00:00").timestamp()
                if seconds >= since:
                    found.append((seconds, line))
        return found

    def await_log(self, n, pattern, since=None):
        """Returns the time of the first matching line since the given time, or else since the node's last start."""
        def lines():
            was_running = self.is_running(n)
            found = self.log(n, pattern, since or self._started[n])
            if not found and not was_running:
                raise Failure(f"n{n} exited before it logged '{pattern}'; see the logs in {self.home(n)}")
            return found

        return self.await_condition(f"'{pattern}' in the log of n{n}", lines)[0][0]

    def await_condition(self, description, condition, timeout=400):
        """Polls a function once a second until it returns a true value, and returns that value."""
        deadline = time.time() + timeout
        while not (value := condition()):
            if time.time() > deadline:
                raise Failure(f"timed out after {timeout} s waiting for {description}; "
                              f"see the logs in {self.directory / 'nodes'}, and repeat the recording on an idle machine")
            time.sleep(1)
        return value

    def await_all_up(self):
        nodes = self.running()
        expected = {f"UN:n{n}" for n in nodes}
        for n in nodes:
            self.await_condition(f"n{n} to show all nodes as UN", lambda: expected <= set(self.states(n).split()))

    def await_compactions(self):
        """Waits for three idle seconds, because one compaction often causes the next."""
        def is_idle():
            for _ in range(3):
                time.sleep(1)
                if any(self.command(n, "compactions").strip() != "0" for n in self.running()):
                    return False
            return True

        self.await_condition("the end of the compactions", is_idle)

    # Commands

    def _call(self, n, line):
        """Returns the output and the exit code of a command of CommandServer."""
        try:
            with socket.create_connection((address(n), COMMAND_PORT), COMMAND_TIMEOUT_SECONDS) as connection:
                connection.sendall(f"{line}\n".encode())
                output, _, exit_code = connection.makefile().read().rpartition("exit ")
            return output, int(exit_code)
        except (OSError, ValueError) as error:
            raise Failure(f"no reply to '{line}' ({error}); see the logs in {self.home(n)}") from error

    def command(self, n, line):
        """Runs a command of RecordedNode, and returns its output."""
        output, exit_code = self._call(n, line)
        if exit_code != 0:
            raise Failure(f"'{line}' failed: {output[:300].strip()}; see the logs in {self.directory / 'nodes'}")
        return output

    def nodetool(self, n, arguments):
        return self.command(NODETOOL, f"-p {FIRST_JMX_PORT + n} {arguments}")

    def nodetool_on_all(self, arguments):
        for n in self.running():
            self.nodetool(n, arguments)

    def operate(self, n, arguments):
        """Runs nodetool as a recorded action, which may fail. Returns whether it succeeded."""
        self.note(f"nodetool on n{n}: {arguments}")
        output, exit_code = self._call(NODETOOL, f"-p {FIRST_JMX_PORT + n} {arguments}")
        without_stack_trace = [line for line in output.splitlines() if not line.startswith("\t")]
        self.note(f"nodetool on n{n} ended: " + " | ".join(without_stack_trace)[-500:])
        return exit_code == 0

    def operate_together(self, nodes, arguments):
        for operation in [in_background(self.operate, n, arguments) for n in nodes]:
            operation.result()

    def states(self, n):
        """Returns a node's view of the ring, such as "UN:n1 UL:n2"."""
        rows = re.findall(r"(?m)^([UD][NLJM]) +127\.0\.9\.(\d)", self.nodetool(n, "status"))
        return " ".join(f"{state}:n{node}" for state, node in sorted(rows, key=lambda row: row[1]))

    def execute(self, statements, level="QUORUM"):
        """Runs CQL statements on n1, one after another."""
        connection = client.Connection(address(1))
        for statement in statements:
            [response] = client.await_responses([connection.query(statement, level)], timeout=60)
            if response.error:
                raise Failure(f"'{statement[:80]}' failed with {response.error} {response.message}; see the logs in {self.home(1)}")

    def change_schema(self, *statements):
        def has_one_version():
            return len(re.findall(r"(?m)^\t\t[0-9a-f-]{36}: ", self.nodetool(1, "describecluster"))) == 1

        for statement in statements:
            self.execute([statement])
            self.schema.append(statement)
            self.await_condition("schema agreement", has_one_version)

    def grow(self, table, partitions, per_flush, shape="blob", nodes=None):
        """Writes a range of partitions to KEYSPACE.TABLE. Each node flushes after per_flush of them, and compacts unthrottled."""
        progress(f"writing {len(partitions)} partitions to {table}")
        line = f"grow {table.replace('.', ' ')} {shape} {partitions.start} {partitions.stop} {per_flush}"
        self.nodetool_on_all("setcompactionthroughput 0")
        for writer in [in_background(self.command, n, line) for n in nodes or self.running()]:
            writer.result()
        self.await_compactions()
        self.nodetool_on_all("setcompactionthroughput " + self.settings["compaction_throughput"].removesuffix("MiB/s"))
