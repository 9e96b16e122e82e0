package io.ringsim.host.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides whether the hosts without a ring that have met may found one, and which of them do.
 *
 * <p>The founders include more than half of the seeds. Any two such groups share a host, and a host accepts only one
 * proposal, so one set of seeds founds one ring. Hosts that are not seeds count towards
 * {@code initialHosts} only beyond the number of seeds.
 *
 * @param initialHosts see {@link FormationSettings#initialHosts()}
 * @param seedEntryCount the number of entries in the seed list
 * @param seeds the addresses of the hosts that the entries stand for
 * @param openName an entry of the seed list that may stand for more hosts than it does now
 * @param isGuest whether the hosts are embedded in an application, which changes the remedies
 */
record FoundingRule(
        OptionalInt initialHosts,
        int seedEntryCount,
        SortedSet<String> seeds,
        Optional<String> openName,
        boolean isGuest) {
    /**
     * The maximum total length of the founders' tokens. A greeting contains the sender's tokens and those of its
     * proposal, and must fit into the 128 KiB that {@code FrameGuard} accepts from a host outside the cluster.
     */
    private static final int TOKEN_CHARS_MAX = 60_000;

    /**
     * Returns why the hosts must not found a ring by themselves yet, or empty if they may.
     *
     * @param offers the offers by address, including the local one
     */
    Optional<String> obstacle(SortedMap<String, FoundingOffer> offers) {
        var initAdvice = isGuest ? "call RingHost.foundRing()" : "run 'ringsim admin init'";
        if (initialHosts.equals(OptionalInt.of(0))) {
            return Optional.of("initial-hosts is manual, so " + initAdvice + " to found the ring with the hosts"
                    + " that have met: " + joinHostNames(offers));
        }
        if (initialHosts.isEmpty() && (seedEntryCount == 0 || openName.isPresent())) {
            return Optional.of(describeUnknownHostCount()
                    + "; set initial-hosts to the number of hosts that found the ring, or " + initAdvice);
        }
        var missingSeeds = new TreeSet<>(seeds);
        missingSeeds.removeAll(offers.keySet());
        int presentSeedCount = seeds.size() - missingSeeds.size();
        int minSeedCount = requiredSeedCount();
        int countedHostCount = offers.size();
        if (presentSeedCount < minSeedCount) {
            // Other hosts cannot stand in for missing seeds.
            countedHostCount =
                    presentSeedCount + Math.min(offers.size() - presentSeedCount, nonSeedQuota(minSeedCount));
        }
        int minHostCount = Math.max(requiredHostCount(), minSeedCount);
        if (countedHostCount < minHostCount) {
            return Optional.of(countedHostCount + " of " + minHostCount + " hosts have met"
                    + describeMissing(missingSeeds)
                    + "; to found a new ring without waiting, " + initAdvice);
        }
        if (proposer(offers).isEmpty()) {
            return Optional.of("none of the hosts that have met is a seed: " + joinHostNames(offers));
        }
        return conflict(founders(offers));
    }

    /** Returns how many founders must be seeds, which is at least a majority of the seeds. */
    private int requiredSeedCount() {
        if (seeds.isEmpty()) {
            return 0;
        }
        int majority = seeds.size() / 2 + 1;
        return Math.max(Math.min(requiredHostCount(), seeds.size()), majority);
    }

    private String describeUnknownHostCount() {
        if (openName.isPresent()) {
            return "the name " + openName.get() + " in seeds is not the listen-address of one"
                    + " host, so it may stand for several";
        }
        return isGuest ? "no seed node of the cluster can run a host" : "there is no seed list";
    }

    private String describeMissing(SortedSet<String> missingSeeds) {
        if (missingSeeds.isEmpty()) {
            return "";
        }
        return ", and these seeds are missing: " + String.join(", ", missingSeeds)
                + (isGuest ? "; if they run no host, set ringsim.host.initial-hosts" : "");
    }

    private int requiredHostCount() {
        return initialHosts.orElse(seedEntryCount);
    }

    /** Returns how many founders need not be seeds. */
    private int nonSeedQuota(int minSeedCount) {
        return Math.max(0, requiredHostCount() - minSeedCount);
    }

    /**
     * Returns the address of the host that makes the proposal, or empty if no seed has made an offer. A host in the
     * seed list is preferred to a host that only declares itself a seed, because all hosts contact the listed seeds.
     */
    Optional<String> proposer(SortedMap<String, FoundingOffer> offers) {
        var candidates = seedsAmong(offers).keySet();
        return candidates.stream()
                .filter(host -> seeds.contains(host))
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }

    /** Returns the founders: all seeds that have met, and as many other hosts as {@code initialHosts} requires. */
    List<FoundingOffer> founders(SortedMap<String, FoundingOffer> offers) {
        var founders = seedsAmong(offers);
        for (var offer : offers.entrySet()) {
            if (founders.size() < requiredHostCount()) {
                founders.put(offer.getKey(), offer.getValue());
            }
        }
        return List.copyOf(founders.values());
    }

    private SortedMap<String, FoundingOffer> seedsAmong(SortedMap<String, FoundingOffer> offers) {
        var seedOffers = new TreeMap<>(offers);
        seedOffers
                .entrySet()
                .removeIf(host ->
                        !seeds.contains(host.getKey()) && !host.getValue().isSeed());
        return seedOffers;
    }

    /** Returns why the configurations of the given hosts do not make a ring, or empty if they do. */
    static Optional<String> conflict(List<FoundingOffer> founders) {
        var first = founders.get(0);
        var nodes = new TreeSet<String>();
        var owners = new TreeMap<String, String>();
        var problems = new ArrayList<String>();
        for (var offer : founders) {
            if (!offer.schema().equals(first.schema())) {
                problems.add(first.host().name() + " and " + offer.host().name()
                        + " have different keyspaces or tables in their configurations; make them equal");
            }
            for (var node : offer.host().nodes()) {
                if (!nodes.add(node.name())) {
                    problems.add("two hosts have a node " + node.name() + "; give each host its own name");
                }
                claimTokens(node, owners, problems);
            }
        }
        if (founders.size() > 1 && String.join(" ", owners.keySet()).length() > TOKEN_CHARS_MAX) {
            problems.add("the founders have too many tokens to exchange (" + owners.size() + "); lower num-tokens, or"
                    + " found the ring with fewer nodes and add the others later");
        }
        return problems.stream().findFirst();
    }

    /** Records the node as the owner of its tokens, and adds a problem for each token that another node owns. */
    private static void claimTokens(FoundingNode node, SortedMap<String, String> owners, List<String> problems) {
        for (var token : node.tokens()) {
            var owner = owners.put(token, node.name());
            if (owner != null && !owner.equals(node.name())) {
                problems.add(
                        owner + " and " + node.name() + " have the same token " + token + "; correct initial-tokens");
            }
        }
    }

    private static String joinHostNames(SortedMap<String, FoundingOffer> offers) {
        return String.join(
                ", ", offers.values().stream().map(offer -> offer.host().name()).toList());
    }
}
