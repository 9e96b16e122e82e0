"""Topology changes on tables that have grown by flushes and compactions. One MiB stands for one GiB."""

import shutil
import subprocess
import time

from environment import UnfitMachine
from recording import Recording
from ring import BLOB_COLUMNS, READY, SKIP_GOSSIP_WAIT, address, keyspace, tokens_of

STCS = "{'class': 'SizeTieredCompactionStrategy', 'min_sstable_size': 51200}"  # the default divided by 1,024
LCS = "{'class': 'LeveledCompactionStrategy', 'sstable_size_in_mb': 1}"
TWCS = "{'class': 'TimeWindowCompactionStrategy'}"


def form(ring, tokens, stream_mib, compaction_mib, **settings):
    ring.form(tokens, stream_throughput_outbound=f"{stream_mib}MiB/s",
              entire_sstable_stream_throughput_outbound=f"{stream_mib}MiB/s", compaction_throughput=f"{compaction_mib}MiB/s",
              phi_convict_threshold=16, min_free_space_per_drive="1MiB", **settings)


def create_table(name, compaction):
    return f"CREATE TABLE shop.{name} {BLOB_COLUMNS} WITH compaction = {compaction}"


def scale_in(ring):
    """One of four nodes leaves. Eight STCS tables differ only in their number of flushes."""
    form(ring, tokens_of("disk-recordings/scale-in"), stream_mib=12, compaction_mib=6, streaming_connections_per_host=4)
    tables = [(f"s{flushes}", STCS, flushes) for flushes in (24, 29, 34, 40, 48, 57, 68, 81)]
    tables += [("lcs", LCS, 20), ("twcs", TWCS, 30)]
    ring.change_schema("CREATE " + keyspace("shop", datacenter1=1))
    for name, compaction, flushes in tables:
        ring.change_schema(create_table(name, compaction))
        ring.grow(f"shop.{name}", range(176_000), per_flush=44_000 // flushes)
    with Recording(ring, "scale-in"):
        ring.operate(4, "decommission --force")
        ring.kill(4)


def mount(*arguments):
    result = subprocess.run(["mount", *arguments], capture_output=True, text=True)
    if result.returncode != 0:
        raise UnfitMachine(f"cannot mount a small disk ({' '.join(result.stderr.split())}); "
                           "run the recorder under `unshare --map-root-user --mount`")


def df(ring, n):
    output = subprocess.run(["df", ring.home(n) / "data"], capture_output=True, text=True).stdout
    return f"$ ssh {address(n)} df data\n" + output.replace("tmpfs", "/dev/sdb1", 1)  # a plan skips the rows of a tmpfs


def cleanup_on_small_disks(ring):
    """A join and a cleanup, with two small disks and two snapshots."""
    used_shares = {1: 0.70, 3: 0.58}
    for n in used_shares:
        data = ring.home(n) / "data"
        data.mkdir(parents=True)
        mount("-t", "tmpfs", "-o", "size=900m", "tmpfs", data)
        ring.after_stop.callback(subprocess.run, ["umount", data])
    form(ring, tokens_of("disk-recordings/grown-join"), stream_mib=4, compaction_mib=16)
    ring.change_schema("CREATE " + keyspace("shop", datacenter1=3), create_table("t", STCS))
    ring.grow("shop.t", range(360_000), per_flush=2_980)
    for n, share in used_shares.items():
        data = ring.home(n) / "data"
        mount("-o", f"remount,size={int(shutil.disk_usage(data).used / share)}", data)
    for n in (3, 4):
        ring.operate(n, "snapshot -t backup shop")
    with Recording(ring, "grown-join"):
        ring.start(5, SKIP_GOSSIP_WAIT)
        ring.await_log(5, READY)
        ring.await_all_up()
    with Recording(ring, "cleanup-on-small-disks") as recording:
        (recording.directory / "inputs/df.txt").write_text("".join(df(ring, n) for n in used_shares))
        ring.operate_together((1, 2, 3, 4), "cleanup shop")
    with Recording(ring, "second-cleanup"):
        ring.operate_together(used_shares, "cleanup shop")


def repair_after_outage(ring):
    """One of three nodes misses the newest 2% of the rows, gets no hints, and is repaired."""
    form(ring, tokens_of("disk-recordings/repair-after-outage"), stream_mib=12, compaction_mib=32,
         hinted_handoff_enabled="false")
    ring.change_schema("CREATE " + keyspace("shop", datacenter1=3), create_table("a", STCS))
    ring.grow("shop.a", range(200_000), per_flush=8_700)
    ring.nodetool(3, "drain")
    ring.kill(3)
    ring.grow("shop.a", range(200_000, 204_000), per_flush=8_700)
    ring.restart(3, SKIP_GOSSIP_WAIT)
    with Recording(ring, "repair-after-outage"):
        ring.operate(3, "repair --full shop a")


def stream_cpu(ring):
    """Measures the CPU time to receive each kind of row, three times, without a throttle."""
    series = "(k text, t bigint, v double, PRIMARY KEY (k, t))"
    tables = [("blob", "blob", 200_000, BLOB_COLUMNS), ("json", "json", 240_000, "(k text PRIMARY KEY, v text)"),
              ("series", "series", 8_000, series), ("onefile", "series", 4_000, series)]
    ring.datacenters[2] = "dc2"
    # The number of cores sets the number of streaming threads. Only the receiver needs the optimizing compiler.
    ring.jvm_options = {1: ["-XX:ActiveProcessorCount=8"], 2: ["-XX:ActiveProcessorCount=8", "-XX:TieredStopAtLevel=4"]}
    tokens = tokens_of("disk-recordings/scale-in")
    form(ring, {n: tokens[n] for n in (1, 2)}, stream_mib=0, compaction_mib=0, stream_entire_sstables="false",
         inter_dc_stream_throughput_outbound="0MiB/s")
    ring.change_schema("CREATE " + keyspace("shop", datacenter1=1, dc2=1))
    for name, shape, partitions, columns in tables:
        # A rebuild streams a whole keyspace, so the keyspace has one table at a time.
        ring.change_schema(f"CREATE TABLE shop.{name} {columns}")
        ring.nodetool_on_all("disableautocompaction shop")
        ring.grow(f"shop.{name}", range(partitions), per_flush=partitions // 8, shape=shape, nodes=[1])
        if name == "onefile":
            ring.nodetool(1, "compact shop")
        ring.command(2, "stream-cpu")
        with Recording(ring, name):
            for _ in range(3):
                ring.command(2, "reset-streamed-ranges")
                ring.operate(2, "rebuild -ks shop -- datacenter1")
                time.sleep(1)
                ring.note("CPU time of each receiving thread in ms: " + ring.command(2, "stream-cpu").strip())
        ring.change_schema(f"DROP TABLE shop.{name}")


RECORDINGS = [scale_in, cleanup_on_small_disks, repair_after_outage, stream_cpu]
