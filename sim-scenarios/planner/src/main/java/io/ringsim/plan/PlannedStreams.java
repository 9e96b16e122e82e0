package io.ringsim.plan;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.StreamableFile;
import io.ringsim.storage.sized.SizeModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files that a list of transfers selects from the senders' SSTables, by range, by peer and by receiver. */
record PlannedStreams(
        List<Plan.KeyspacePlan> keyspaces,
        List<Plan.PeerPlan> peers,
        SortedMap<NodeId, List<StreamableFile>> received) {
    private record Pair(NodeId from, NodeId to) {
        static final Comparator<Pair> ORDER = Comparator.comparing(Pair::from).thenComparing(Pair::to);
    }

    static PlannedStreams of(ClusterState cluster, List<Transfer> transfers, SizeModel sizes) {
        var keyspaces = new ArrayList<Plan.KeyspacePlan>();
        var peers = new TreeMap<Pair, Plan.PeerPlan>(Pair.ORDER);
        var received = new TreeMap<NodeId, List<StreamableFile>>();
        for (var keyspace : cluster.topology().keyspaces()) {
            var byPair = new TreeMap<Pair, List<TokenRange>>(Pair.ORDER);
            transfers.stream()
                    .filter(transfer -> transfer.keyspace().equals(keyspace.name()))
                    .forEach(transfer -> byPair.computeIfAbsent(
                                    new Pair(transfer.from(), transfer.to()), any -> new ArrayList<>())
                            .add(transfer.range()));
            var fetch = new ArrayList<Plan.RangePlan>();
            byPair.forEach((pair, ranges) -> {
                var files = cluster.store(pair.from).filesFor(keyspace.name(), ranges, sizes);
                var peer = new Plan.PeerPlan(
                        pair.from,
                        pair.to,
                        ranges.size(),
                        files.stream().mapToLong(StreamableFile::bytes).sum(),
                        files.stream().mapToInt(StreamableFile::components).sum(),
                        files.stream()
                                .filter(StreamableFile::isEntire)
                                .mapToLong(StreamableFile::bytes)
                                .sum());
                peers.merge(pair, peer, Plan.PeerPlan::plus);
                received.computeIfAbsent(pair.to, any -> new ArrayList<>()).addAll(files);
                fetch.addAll(byRange(peer, ranges));
            });
            fetch.sort(Comparator.comparing(Plan.RangePlan::range)
                    .thenComparing(Plan.RangePlan::to)
                    .thenComparing(Plan.RangePlan::from));
            keyspaces.add(new Plan.KeyspacePlan(keyspace.name(), fetch));
        }
        return new PlannedStreams(keyspaces, List.copyOf(peers.values()), received);
    }

    /** Divides a peer's bytes among its ranges in proportion to their widths. */
    private static List<Plan.RangePlan> byRange(Plan.PeerPlan peer, List<TokenRange> ranges) {
        double[] widths = ranges.stream()
                .mapToDouble(range -> Coverage.of(List.of(range)).width().doubleValue())
                .toArray();
        double all = Arrays.stream(widths).sum();
        var shares = new ArrayList<Plan.RangePlan>();
        long rest = peer.bytes();
        for (int i = 0; i < widths.length; i++) {
            long bytes = i == widths.length - 1 ? rest : Math.min(rest, Math.round(peer.bytes() * widths[i] / all));
            shares.add(new Plan.RangePlan(ranges.get(i), peer.from(), peer.to(), bytes));
            rest -= bytes;
        }
        return shares;
    }
}
