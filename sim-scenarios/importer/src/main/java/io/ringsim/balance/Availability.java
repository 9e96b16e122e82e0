package io.ringsim.balance;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Amounts;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The consistency levels that a keyspace can serve, and the further node failures that would break them. A level works
 * if every range has enough live replicas ({@code ReplicaPlans#assureSufficientLiveReplicas}).
 *
 * @param levels ONE, QUORUM and ALL; with several datacenters also the local levels of each, and EACH_QUORUM
 */
public record Availability(String keyspace, List<Level> levels) {
    /** Larger combinations of failures are not enumerated. */
    private static final int MAX_COUNTED_FAILURES = 2;

    public Availability {
        levels = List.copyOf(levels);
    }

    /**
     * The availability of one consistency level. Shares are fractions of the data, from 0 to 1.
     *
     * @param datacenter the coordinator's datacenter for a local level, otherwise empty
     * @param unavailable the share that lacks live replicas now
     * @param tolerates the number of further node failures that the level always survives
     * @param criticalNodes the nodes whose failure alone breaks the level
     * @param breaking how many combinations of {@code tolerates + 1} failures break the level; 0 if the level fails
     *     already or tolerates two failures or more
     * @param combinations how many such combinations exist among the live replicas
     * @param minShare the smallest share that a breaking combination makes unavailable
     * @param survivesRack whether the level survives the failure of any one rack
     * @param racks the number of racks with live replicas
     */
    public record Level(
            ConsistencyLevel level,
            String datacenter,
            double unavailable,
            int tolerates,
            List<NodeId> criticalNodes,
            long breaking,
            long combinations,
            double minShare,
            double maxShare,
            boolean survivesRack,
            int racks) {
        public Level {
            criticalNodes = List.copyOf(criticalNodes);
        }

        @JsonProperty
        public boolean works() {
            return unavailable == 0;
        }

        /** Returns the level with its datacenter, such as {@code LOCAL_QUORUM in dc1}. */
        public String name() {
            return datacenter.isEmpty() ? level.name() : level + " in " + datacenter;
        }

        /** Returns one or two sentences that say whether the level works, and which failures break it. */
        public String describe() {
            if (!works()) {
                return name() + " fails for " + percentage(unavailable) + " of the data.";
            }
            String low = percentage(minShare);
            String high = percentage(maxShare);
            String share = " for " + (low.equals(high) ? low : low + " to " + high) + " of the data";
            if (tolerates == 0) {
                return name() + " works, but the failure of " + describeCriticalNodes() + " breaks it" + share + ".";
            }
            String rack = survivesRack ? ", and the failure of any one rack." : ".";
            if (breaking == 0) {
                return name() + " survives any " + tolerates + " node failures" + rack;
            }
            return name() + " survives any single node failure" + rack + " "
                    + (breaking == combinations
                            ? "Any two failures"
                            : Amounts.count(breaking) + " of " + Amounts.count(combinations) + " two-node failures")
                    + " break it" + share
                    + (racks == 1 && maxShare < 0.999 ? ", because all nodes are in one rack." : ".");
        }

        private String describeCriticalNodes() {
            if (breaking <= 1) {
                return LoadCheck.names(criticalNodes);
            }
            return breaking == combinations
                    ? "any of its " + breaking + " live nodes"
                    : "any of " + LoadCheck.names(criticalNodes);
        }

        private static String percentage(double share) {
            return share < 0.0005 ? "under 0.1%" : Amounts.percentage(share);
        }
    }

    /** Analyses a keyspace. The time is linear in the number of tokens. */
    public static Availability of(Keyspace keyspace, TokenRing ring, Predicate<NodeId> isDown) {
        ReplicationStrategy strategy = keyspace.replication();
        var analysis = new Analysis(ring, strategy, liveRanges(ring, strategy, isDown));
        var levels = new ArrayList<Level>();
        for (var level : List.of(ConsistencyLevel.ONE, ConsistencyLevel.QUORUM, ConsistencyLevel.ALL)) {
            levels.add(analysis.level(level, ""));
        }
        var replicated = ConsistencyLevel.datacenters(strategy).keySet();
        if (ring.datacenters().size() > 1) {
            for (String datacenter : replicated.isEmpty() ? ring.datacenters() : replicated) {
                levels.add(analysis.level(ConsistencyLevel.LOCAL_ONE, datacenter));
                levels.add(analysis.level(ConsistencyLevel.LOCAL_QUORUM, datacenter));
            }
        }
        if (replicated.size() > 1) {
            levels.add(analysis.level(ConsistencyLevel.EACH_QUORUM, ""));
        }
        return new Availability(keyspace.name(), levels);
    }

    /** Returns the live replicas and the share of each range. */
    private static List<Range> liveRanges(TokenRing ring, ReplicationStrategy strategy, Predicate<NodeId> isDown) {
        var ranges = new ArrayList<Range>();
        double[] owned = ring.partitioner().owned(ring.tokens());
        var members = new HashMap<NodeId, Member>();
        for (NodeId node : ring.nodes()) {
            if (!isDown.test(node)) {
                members.put(node, new Member(members.size(), node, ring.location(node)));
            }
        }
        for (var token : ring.tokens()) {
            var live = new ArrayList<Member>();
            for (NodeId node : strategy.replicas(ring, token)) {
                if (members.containsKey(node)) {
                    live.add(members.get(node));
                }
            }
            ranges.add(new Range(live, owned[ranges.size()]));
        }
        return ranges;
    }

    /** Describes each quorum level. If any level fails, {@link #brief} follows. */
    public List<String> describe() {
        var lines = new ArrayList<String>();
        levels.stream()
                .filter(result ->
                        result.level == ConsistencyLevel.QUORUM || result.level == ConsistencyLevel.LOCAL_QUORUM)
                .forEach(result -> lines.add(result.describe()));
        if (!levels.stream().allMatch(Level::works)) {
            lines.add("Levels: " + brief() + ".");
        }
        return lines;
    }

    /** Lists the levels that work and fail, such as {@code ONE, QUORUM work; ALL fails}. */
    public String brief() {
        var parts = new ArrayList<String>();
        var names = levels.stream()
                .collect(Collectors.partitioningBy(Level::works, Collectors.mapping(Level::name, Collectors.toList())));
        for (boolean works : List.of(true, false)) {
            List<String> levelNames = names.getOrDefault(works, List.of());
            if (!levelNames.isEmpty()) {
                parts.add(String.join(", ", levelNames)
                        + (works ? " work" : " fail")
                        + (levelNames.size() == 1 ? "s" : ""));
            }
        }
        return String.join("; ", parts);
    }

    /** A live node. Lists of similar names have colliding hash codes, so combinations of nodes use their numbers. */
    private record Member(int number, NodeId node, Location location) {}

    private record Range(List<Member> live, double share) {}

    /** The live replicas that count towards a level for a share of the data, of which {@code spare} may fail. */
    private record Replicas(List<Member> live, int spare, double share) {}

    private record Analysis(TokenRing ring, ReplicationStrategy strategy, List<Range> ranges) {
        Level level(ConsistencyLevel level, String datacenter) {
            Map<String, Integer> required = requiredReplicas(level, datacenter);
            var sets = new ArrayList<Replicas>();
            var nodes = new LinkedHashMap<Integer, Member>();
            double unavailable = ranges.isEmpty() ? 1 : 0;
            for (var range : ranges) {
                boolean fails = false;
                for (var scope : required.entrySet()) {
                    List<Member> live = in(scope.getKey(), range.live);
                    live.forEach(member -> nodes.put(member.number, member));
                    sets.add(new Replicas(live, live.size() - scope.getValue(), range.share));
                    fails |= live.size() < scope.getValue();
                }
                unavailable += fails ? range.share : 0;
            }
            int spare = sets.stream().mapToInt(Replicas::spare).min().orElse(-1);
            Map<Long, Double> breaking = breaking(sets, spare);
            var lost = breaking.values().stream()
                    .mapToDouble(share -> Math.min(1, share))
                    .summaryStatistics();
            long count = nodes.size();
            long combinations = spare == 0 ? count : count * (count - 1) / 2;
            return new Level(
                    level,
                    datacenter,
                    Math.min(1, unavailable),
                    Math.max(0, spare),
                    spare == 0
                            ? nodes.values().stream()
                                    .filter(member -> breaking.containsKey((long) member.number))
                                    .map(Member::node)
                                    .sorted()
                                    .toList()
                            : List.of(),
                    breaking.size(),
                    breaking.isEmpty() ? 0 : combinations,
                    breaking.isEmpty() ? 0 : lost.getMin(),
                    breaking.isEmpty() ? 0 : lost.getMax(),
                    spare > 0 && sets.stream().allMatch(this::survivesRack),
                    (int) nodes.values().stream()
                            .map(Member::location)
                            .distinct()
                            .count());
        }

        /** Returns the number of replicas that a level needs, by datacenter. An empty name stands for the whole ring. */
        private Map<String, Integer> requiredReplicas(ConsistencyLevel level, String datacenter) {
            boolean isEach = level == ConsistencyLevel.EACH_QUORUM;
            var required = new LinkedHashMap<String, Integer>();
            for (String scope : isEach ? ConsistencyLevel.datacenters(strategy).keySet() : List.of(datacenter)) {
                var counted = isEach ? ConsistencyLevel.LOCAL_QUORUM : level;
                required.put(scope, Math.max(1, counted.required(strategy, ring, scope)));
            }
            return required;
        }

        private static List<Member> in(String datacenter, List<Member> nodes) {
            return datacenter.isEmpty()
                    ? nodes
                    : nodes.stream()
                            .filter(node -> node.location.datacenter().equals(datacenter))
                            .toList();
        }

        private boolean survivesRack(Replicas set) {
            var racks = set.live.stream().map(Member::location).toList();
            return racks.stream().allMatch(rack -> Collections.frequency(racks, rack) <= set.spare);
        }

        /** Returns the share that each smallest breaking combination of failures makes unavailable, by the number of its node or pair. */
        private Map<Long, Double> breaking(List<Replicas> sets, int spare) {
            var breaking = new LinkedHashMap<Long, Double>();
            if (spare < 0 || spare >= MAX_COUNTED_FAILURES) {
                return breaking;
            }
            for (Replicas set : sets) {
                for (int i = 0; set.spare == spare && i < set.live.size(); i++) {
                    long number = set.live.get(i).number;
                    if (spare == 0) {
                        breaking.merge(number, set.share, Double::sum);
                    } else {
                        for (var other : set.live.subList(0, i)) {
                            long pair = Math.min(number, other.number)
                                            * ring.nodes().size()
                                    + Math.max(number, other.number);
                            breaking.merge(pair, set.share, Double::sum);
                        }
                    }
                }
            }
            return breaking;
        }
    }
}
