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
import java.util.Collection;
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

    /** A larger share counts as all the data, because a sum of shares has rounding errors. */
    private static final double NEARLY_ALL = 0.999;

    /** A smaller share would be printed as 0.0%. */
    private static final double MIN_PRINTED_SHARE = 0.0005;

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
            String pairs = breaking == combinations
                    ? "Any two failures"
                    : Amounts.count(breaking) + " of " + Amounts.count(combinations) + " two-node failures";
            String cause = racks == 1 && maxShare < NEARLY_ALL ? ", because all nodes are in one rack." : ".";
            return name() + " survives any single node failure" + rack + " " + pairs + " break it" + share + cause;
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
            return share < MIN_PRINTED_SHARE ? "under 0.1%" : Amounts.percentage(share);
        }
    }

    /** Analyses a keyspace. The time is linear in the number of tokens. */
    public static Availability of(Keyspace keyspace, TokenRing ring, Predicate<NodeId> isDown) {
        ReplicationStrategy strategy = keyspace.replication();
        var analysis = new Analysis(ring, strategy, liveRanges(ring, strategy, isDown));
        var levels = new ArrayList<Level>();
        for (var level : List.of(ConsistencyLevel.ONE, ConsistencyLevel.QUORUM, ConsistencyLevel.ALL)) {
            levels.add(analysis.level(level, /* datacenter= */ ""));
        }
        var replicated = ConsistencyLevel.datacenters(strategy).keySet();
        if (ring.datacenters().size() > 1) {
            for (String datacenter : replicated.isEmpty() ? ring.datacenters() : replicated) {
                levels.add(analysis.level(ConsistencyLevel.LOCAL_ONE, datacenter));
                levels.add(analysis.level(ConsistencyLevel.LOCAL_QUORUM, datacenter));
            }
        }
        if (replicated.size() > 1) {
            levels.add(analysis.level(ConsistencyLevel.EACH_QUORUM, /* datacenter= */ ""));
        }
        return new Availability(keyspace.name(), levels);
    }

    /** Returns the live replicas and the share of each range. */
    private static List<Range> liveRanges(TokenRing ring, ReplicationStrategy strategy, Predicate<NodeId> isDown) {
        var ranges = new ArrayList<Range>();
        double[] owned = ring.partitioner().ownedFractions(ring.tokens());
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

    /** Describes each quorum level. If any level fails, {@link #summary} follows. */
    public List<String> describe() {
        var lines = new ArrayList<String>();
        for (Level result : levels) {
            if (result.level == ConsistencyLevel.QUORUM || result.level == ConsistencyLevel.LOCAL_QUORUM) {
                lines.add(result.describe());
            }
        }
        if (!levels.stream().allMatch(Level::works)) {
            lines.add("Levels: " + summary() + ".");
        }
        return lines;
    }

    /** Lists the levels that work and fail, such as {@code ONE, QUORUM work; ALL fails}. */
    public String summary() {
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

    /**
     * A live node with a unique number. Combinations of failed nodes are keyed by these numbers, because lists of
     * similar node names have colliding hash codes.
     */
    private record Member(int number, NodeId node, Location location) {}

    /** The live replicas of a token range, and its share of the ring. */
    private record Range(List<Member> live, double share) {}

    /**
     * The live replicas of one range that count towards a consistency level.
     *
     * @param spare how many of these replicas may fail before the level does; negative if too few are alive already
     * @param share the range's fraction of the ring
     */
    private record ReplicaSet(List<Member> live, int spare, double share) {}

    /** Computes the availability of each level from the live replicas of a keyspace's ranges. */
    private record Analysis(TokenRing ring, ReplicationStrategy strategy, List<Range> ranges) {
        /** Analyses a level. The datacenter is the coordinator's for a local level, and otherwise an empty string. */
        Level level(ConsistencyLevel level, String datacenter) {
            Map<String, Integer> required = requiredReplicas(level, datacenter);
            var sets = new ArrayList<ReplicaSet>();
            var nodes = new LinkedHashMap<Integer, Member>();
            double unavailable = ranges.isEmpty() ? 1 : 0;
            for (var range : ranges) {
                boolean fails = false;
                for (var scope : required.entrySet()) {
                    List<Member> live = inDatacenter(scope.getKey(), range.live);
                    live.forEach(member -> nodes.put(member.number, member));
                    sets.add(new ReplicaSet(live, live.size() - scope.getValue(), range.share));
                    fails |= live.size() < scope.getValue();
                }
                unavailable += fails ? range.share : 0;
            }
            // The range with the fewest spare replicas decides how many failures the level always survives.
            int spare = sets.stream().mapToInt(ReplicaSet::spare).min().orElse(-1);
            Map<Long, Double> breaking = breakingCombinations(sets, spare);
            var lostShares = breaking.values().stream()
                    .mapToDouble(share -> Math.min(1, share))
                    .summaryStatistics();
            long nodeCount = nodes.size();
            long combinations = spare == 0 ? nodeCount : nodeCount * (nodeCount - 1) / 2;
            long racks =
                    nodes.values().stream().map(Member::location).distinct().count();
            return new Level(
                    level,
                    datacenter,
                    Math.min(1, unavailable),
                    Math.max(0, spare),
                    spare == 0 ? criticalNodes(nodes.values(), breaking) : List.of(),
                    breaking.size(),
                    breaking.isEmpty() ? 0 : combinations,
                    breaking.isEmpty() ? 0 : lostShares.getMin(),
                    breaking.isEmpty() ? 0 : lostShares.getMax(),
                    spare > 0 && sets.stream().allMatch(this::survivesRack),
                    (int) racks);
        }

        private static List<NodeId> criticalNodes(Collection<Member> members, Map<Long, Double> lostShareByNumber) {
            return members.stream()
                    .filter(member -> lostShareByNumber.containsKey((long) member.number))
                    .map(Member::node)
                    .sorted()
                    .toList();
        }

        /** Returns the number of replicas that a level needs, by datacenter. An empty name stands for the whole ring. */
        private Map<String, Integer> requiredReplicas(ConsistencyLevel level, String datacenter) {
            boolean isEachQuorum = level == ConsistencyLevel.EACH_QUORUM;
            var required = new LinkedHashMap<String, Integer>();
            for (String scope :
                    isEachQuorum ? ConsistencyLevel.datacenters(strategy).keySet() : List.of(datacenter)) {
                var counted = isEachQuorum ? ConsistencyLevel.LOCAL_QUORUM : level;
                required.put(scope, Math.max(1, counted.required(strategy, ring, scope)));
            }
            return required;
        }

        private static List<Member> inDatacenter(String datacenter, List<Member> nodes) {
            return datacenter.isEmpty()
                    ? nodes
                    : nodes.stream()
                            .filter(node -> node.location.datacenter().equals(datacenter))
                            .toList();
        }

        private boolean survivesRack(ReplicaSet set) {
            var racks = set.live.stream().map(Member::location).toList();
            return racks.stream().allMatch(rack -> Collections.frequency(racks, rack) <= set.spare);
        }

        /**
         * Returns the smallest combinations of failures that break the level, each with the share of the data that it
         * makes unavailable. If no replica is spare, the key is the number of one node. If one replica is spare, the
         * key is a {@link #pairNumber}. In all other cases, the map is empty.
         */
        private Map<Long, Double> breakingCombinations(List<ReplicaSet> sets, int spare) {
            var breaking = new LinkedHashMap<Long, Double>();
            if (spare < 0 || spare >= MAX_COUNTED_FAILURES) {
                return breaking;
            }
            for (ReplicaSet set : sets) {
                if (set.spare != spare) {
                    continue;
                }
                for (int i = 0; i < set.live.size(); i++) {
                    long number = set.live.get(i).number;
                    if (spare == 0) {
                        breaking.merge(number, set.share, Double::sum);
                    } else {
                        for (var other : set.live.subList(0, i)) {
                            breaking.merge(pairNumber(number, other.number), set.share, Double::sum);
                        }
                    }
                }
            }
            return breaking;
        }

        /** Returns a number that identifies an unordered pair of nodes. */
        private long pairNumber(long first, long second) {
            return Math.min(first, second) * ring.nodes().size() + Math.max(first, second);
        }
    }
}
