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
 * @param written the number of entries in the seed list
 * @param seeds the addresses of the hosts that the entries stand for
 * @param openName an entry that may stand for more hosts than it does now
 * @param isGuest whether the hosts are embedded in an application, which changes the remedies
 */
record FoundingRule(
        OptionalInt initialHosts, int written, SortedSet<String> seeds, Optional<String> openName, boolean isGuest) {
    /** A greeting has the tokens of the sender and of its proposal, and hosts outside a cluster may send 128 KiB. */
    private static final int TOKEN_CHARS_MAX = 60_000;

    /**
     * Returns why the hosts must not found a ring by themselves yet, or empty if they may.
     *
     * @param met the offers by address, including the local one
     */
    Optional<String> obstacle(SortedMap<String, FoundingOffer> met) {
        var init = isGuest ? "call RingHost.foundRing()" : "run 'ringsim admin init'";
        if (initialHosts.equals(OptionalInt.of(0))) {
            return Optional.of("initial-hosts is manual, so " + init + " to found the ring with the hosts"
                    + " that have met: " + names(met));
        }
        if (initialHosts.isEmpty() && (written == 0 || openName.isPresent())) {
            return Optional.of(openName.map(name -> "the name " + name + " in seeds is not the listen-address of one"
                                    + " host, so it may stand for several")
                            .orElse(isGuest ? "no seed node of the cluster can run a host" : "there is no seed list")
                    + "; set initial-hosts to the number of hosts that found the ring, or " + init);
        }
        var missing = new TreeSet<>(seeds);
        missing.removeAll(met.keySet());
        int present = seeds.size() - missing.size();
        int needed = seeds.isEmpty() ? 0 : Math.max(Math.min(hosts(), seeds.size()), seeds.size() / 2 + 1);
        int counted = present >= needed ? met.size() : present + Math.min(met.size() - present, others(needed));
        int required = Math.max(hosts(), needed);
        if (counted < required) {
            return Optional.of(counted + " of " + required + " hosts have met"
                    + describeMissing(missing)
                    + "; to found a new ring without waiting, " + init);
        }
        if (proposer(met).isEmpty()) {
            return Optional.of("none of the hosts that have met is a seed: " + names(met));
        }
        return conflict(founders(met));
    }

    private String describeMissing(SortedSet<String> missingSeeds) {
        if (missingSeeds.isEmpty()) {
            return "";
        }
        return ", and these seeds are missing: " + String.join(", ", missingSeeds)
                + (isGuest ? "; if they run no host, set ringsim.host.initial-hosts" : "");
    }

    private int hosts() {
        return initialHosts.orElse(written);
    }

    /** Returns how many founders need not be seeds. */
    private int others(int seedsNeeded) {
        return Math.max(0, hosts() - seedsNeeded);
    }

    /** Returns the address of the host that makes the proposal. A listed seed comes first, because all hosts contact it. */
    Optional<String> proposer(SortedMap<String, FoundingOffer> met) {
        var candidates = seedsAmong(met).keySet();
        return candidates.stream()
                .filter(host -> seeds.contains(host))
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }

    /** Returns the founders: all seeds that have met, and as many other hosts as {@code initialHosts} requires. */
    List<FoundingOffer> founders(SortedMap<String, FoundingOffer> met) {
        var founders = seedsAmong(met);
        met.forEach((address, offer) -> {
            if (founders.size() < hosts()) {
                founders.put(address, offer);
            }
        });
        return List.copyOf(founders.values());
    }

    private SortedMap<String, FoundingOffer> seedsAmong(SortedMap<String, FoundingOffer> met) {
        var among = new TreeMap<>(met);
        among.entrySet()
                .removeIf(host ->
                        !seeds.contains(host.getKey()) && !host.getValue().isSeed());
        return among;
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

    private static void claimTokens(FoundingNode node, SortedMap<String, String> owners, List<String> problems) {
        for (var token : node.tokens()) {
            var owner = owners.put(token, node.name());
            if (owner != null && !owner.equals(node.name())) {
                problems.add(
                        owner + " and " + node.name() + " have the same token " + token + "; correct initial-tokens");
            }
        }
    }

    private static String names(SortedMap<String, FoundingOffer> met) {
        return String.join(
                ", ", met.values().stream().map(offer -> offer.host().name()).toList());
    }
}
