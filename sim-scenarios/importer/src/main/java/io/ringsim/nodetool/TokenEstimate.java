package io.ringsim.nodetool;

import io.ringsim.data.Amounts;
import io.ringsim.input.BadInputException;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.SimpleStrategy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tokens for the output of {@code nodetool status}, which lists only their number. Each datacenter gets the tokens of
 * Cassandra's allocator if they reproduce Owns, and otherwise tokens that are fitted to Owns.
 */
final class TokenEstimate {
    private static final int MAX_SAMPLES = 9;
    private static final int MAX_TOKENS = 2_000_000;
    /** Large rings get fewer samples, so that all samples together have about this many tokens. */
    private static final int SAMPLED_TOKENS = 20_000;

    private final ImportedRing reported;
    private final ReplicationStrategy strategy;
    private final boolean usesOwns;
    private final OptionalInt allocationFactor;
    private final long seed;
    private final long tokenCount;
    private final SortedMap<String, List<ImportedNode>> datacenters;
    private final Map<NodeId, Double> owns = new TreeMap<>();
    private final Map<String, TokenRing> replayed = new TreeMap<>();
    private final Set<String> matched = new TreeSet<>();

    /**
     * Replays the allocator.
     *
     * @param allocationFactor the replication factor for which tokens are allocated, or empty if they are random
     */
    TokenEstimate(String file, ImportedRing reported, OptionalInt allocationFactor, long seed) {
        this.reported = reported;
        this.allocationFactor = reported.partitioner().preservesOrder() ? OptionalInt.empty() : allocationFactor;
        this.seed = seed;
        tokenCount =
                reported.nodes().stream().mapToLong(ImportedNode::tokenCount).sum();
        if (tokenCount > MAX_TOKENS || reported.nodes().stream().anyMatch(node -> node.tokenCount() == 0)) {
            throw BadInputException.in(
                    file,
                    tokenCount > MAX_TOKENS
                            ? "lists more than " + Amounts.count(MAX_TOKENS, "token")
                            : "lists a node with 0 tokens",
                    "check the Tokens column, and remove the rows of nodes without tokens");
        }
        Optional<ReplicationStrategy> shown = ReportedOwnership.isPrimary(reported)
                ? Optional.of(new SimpleStrategy(1))
                : ReportedOwnership.replication(reported);
        usesOwns = shown.isPresent();
        strategy = shown.orElseGet(() -> ReportedOwnership.usual(reported));
        datacenters = ReportedOwnership.byDatacenter(reported.members());
        reported.members().forEach(node -> owns.put(node.node(), node.owns().orElse(0)));
        this.allocationFactor.ifPresent(factor -> datacenters.forEach((name, nodes) -> replay(name, nodes, factor)));
    }

    private void replay(String datacenter, List<ImportedNode> nodes, int configured) {
        for (int factor : IntStream.of(configured, strategy.replicationFactor(datacenter))
                .filter(candidate -> candidate > 0)
                .distinct()
                .toArray()) {
            for (var order : AllocatorReplay.orders(nodes)) {
                TokenRing ring = AllocatorReplay.assign(
                        AllocatorReplay.replay(
                                reported.partitioner(),
                                order,
                                factor,
                                Randomness.of(seed).fork(datacenter)),
                        nodes,
                        strategy);
                replayed.putIfAbsent(datacenter, ring);
                if (!usesOwns || !isPerDatacenter()) {
                    return;
                }
                if (deviation(ring) <= ReportedOwnership.ROUNDING) {
                    replayed.put(datacenter, ring);
                    matched.add(datacenter);
                    return;
                }
            }
        }
    }

    private boolean isPerDatacenter() {
        return strategy instanceof NetworkTopologyStrategy || datacenters.size() == 1;
    }

    private double deviation(TokenRing ring) {
        return ring.ownership(strategy).entrySet().stream()
                .mapToDouble(share -> Math.abs(share.getValue() - owns.getOrDefault(share.getKey(), 0.0)))
                .max()
                .orElse(0);
    }

    /** Returns true if the tokens have the real ownership under the given replication. */
    boolean reflects(ReplicationStrategy other) {
        return (usesOwns && ReportedOwnership.explains(other, reported)) || (isTestable() && samples() == 1);
    }

    /** Returns false if Owns is missing, or would be the same with any tokens. */
    private boolean isTestable() {
        return usesOwns && owns.values().stream().anyMatch(share -> share > 0 && share < 1);
    }

    /** Returns the factor by which the ratio of two fitted shares may be wrong, because Owns is rounded. */
    double uncertainty() {
        return 1
                + 2
                        * ReportedOwnership.ROUNDING
                        / owns.values().stream().filter(share -> share > 0).reduce(1.0, Math::min);
    }

    /** Returns the number of samples: 1 if the allocator reproduced every datacenter. */
    int samples() {
        return matched.size() == datacenters.size()
                ? 1
                : (int) Math.max(3, Math.min(MAX_SAMPLES, SAMPLED_TOKENS / tokenCount));
    }

    /** Returns one of the rings that are consistent with the output. Sample 0 is the most likely. */
    ImportedRing sample(int index) {
        Randomness random = Randomness.of(seed).fork("sample " + index);
        var members = new ArrayList<TokenRing.Member>();
        datacenters.forEach((name, nodes) ->
                members.addAll(sample(name, nodes, index, random).members()));
        TokenRing joined = TokenRing.of(reported.partitioner(), members);
        TokenRing ring = isPerDatacenter() ? joined : OwnershipFit.of(joined, strategy, owns);
        var nodes = new ArrayList<ImportedNode>();
        for (ImportedNode node : reported.nodes()) {
            if (!node.isMember()) {
                ring = ring.with(
                        node.node(),
                        node.location(),
                        allocationFactor.isPresent()
                                ? AllocatorReplay.allocate(ring, node, allocationFactor.getAsInt(), random)
                                : randomTokens(node, random));
            }
            nodes.add(node.withTokens(ring.tokensOf(node.node())));
        }
        return new ImportedRing(
                reported.partitioner(), nodes, reported.described(), reported.style(), reported.warnings());
    }

    private TokenRing sample(String datacenter, List<ImportedNode> nodes, int index, Randomness random) {
        TokenRing allocated = replayed.get(datacenter);
        if (allocated != null && (matched.contains(datacenter) || (index == 0 && !usesOwns))) {
            return allocated;
        }
        TokenRing ring = allocated != null && index == 0
                ? allocated
                : AllocatorReplay.assign(
                        TokenRing.of(
                                reported.partitioner(),
                                nodes.stream()
                                        .map(node -> new TokenRing.Member(
                                                node.node(), node.location(), randomTokens(node, random)))
                                        .toList()),
                        nodes,
                        strategy);
        if (usesOwns) {
            return isPerDatacenter() && strategy.replicationFactor(datacenter) > 0
                    ? OwnershipFit.of(ring, strategy, owns)
                    : ring;
        }
        var even = new TreeMap<NodeId, Double>();
        nodes.forEach(node -> even.put(node.node(), (double) node.tokenCount()));
        if (allocationFactor.isEmpty()) {
            return ring;
        }
        return OwnershipFit.of(ring, strategy, allocated == null ? even : allocated.ownership(strategy));
    }

    private List<Token> randomTokens(ImportedNode node, Randomness random) {
        return Stream.generate(() -> reported.partitioner().randomToken(random))
                .distinct()
                .limit(node.tokenCount())
                .toList();
    }

    /** Returns a phrase that says where the tokens of a sample come from. */
    String describe(TokenRing sample) {
        String kind = allocationFactor.isPresent() ? "allocated tokens" : "random tokens";
        if (!isTestable()) {
            return kind + " (Owns cannot confirm them)";
        }
        if (samples() == 1) {
            return kind + " (all " + owns.size() + " shares match)";
        }
        return "tokens fitted to Owns within " + Amounts.decimal(Math.max(0.1, deviation(sample) * 100), 1)
                + " points (" + reasonForFitting() + ")";
    }

    private String reasonForFitting() {
        if (allocationFactor.isEmpty()) {
            return "the real tokens are random";
        }
        if (replayed.isEmpty()) {
            return "the ring is too large to replay the allocator";
        }
        return matched.isEmpty()
                ? "the allocator's shares do not match"
                : "the allocator's shares match only in " + String.join(", ", matched);
    }
}
