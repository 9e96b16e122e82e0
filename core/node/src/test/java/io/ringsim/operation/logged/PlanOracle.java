package io.ringsim.operation.logged;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The rule that every plan must keep, stated without any class of the product. A write on one, a majority or all of a
 * range's replicas is afterwards on one, a majority or all of the new ones: in the ring, and in each datacenter that keeps a
 * factor. A node is a number, and a set of nodes is a bit mask.
 *
 * @param dead the node that is replaced or removed, if any
 * @param down the nodes that are down, including the dead node
 * @param lost the nodes that are down, and for which no operation has to wait
 */
record PlanOracle(Placement before, Placement after, int dead, int down, int lost, boolean isForced) {
    /** The distance between two tokens of the initial ring. New tokens lie halfway between them. */
    static final int SPACING = 100;

    /** A node with one token, in datacenter 0 or 1. */
    record Member(int id, int datacenter, long token) {}

    /** The members of a ring, and either one factor for the whole ring or one for each datacenter. */
    record Placement(List<Member> members, List<Integer> factors) {
        int replicas(long key) {
            var clockwise = Comparator.<Member, Boolean>comparing(member -> member.token() < key)
                    .thenComparingLong(Member::token);
            int[] counts = new int[factors.size()];
            int replicas = 0;
            for (var member : members.stream().sorted(clockwise).toList()) {
                int slot = factors.size() == 1 ? 0 : member.datacenter();
                if (counts[slot]++ < factors.get(slot)) {
                    replicas |= 1 << member.id();
                }
            }
            return replicas;
        }

        int nodesIn(int datacenter) {
            return members.stream()
                    .filter(member -> member.datacenter() == datacenter)
                    .mapToInt(member -> 1 << member.id())
                    .sum();
        }

        boolean hasFactorIn(int datacenter) {
            return factors.size() > 1 && factors.get(datacenter) > 0;
        }
    }

    /** A stream of one key, from one node to another. */
    record Copy(int from, int to) {}

    /**
     * Returns how a plan breaks the rule for a key, if it does.
     *
     * @param isReported whether the plan reports the key as missing
     * @param incomplete the nodes that are recorded as incomplete, and so do not serve the key if they gain it
     */
    Optional<String> violation(long key, List<Copy> copies, boolean isReported, int incomplete) {
        int old = before.replicas(key);
        int next = after.replicas(key);
        for (var copy : copies) {
            if ((copy.from() & old & ~down) == 0 || (copy.to() & next & ~down) == 0 || copy.from() == copy.to()) {
                return Optional.of("a stream is not from a live old replica to a live new one");
            }
        }
        boolean isSwap = Integer.bitCount(old & ~next) == 1 && Integer.bitCount(next & ~old) == 1;
        boolean isLiveRingChange = dead == 0 && !before.members().equals(after.members());
        if (isSwap && isLiveRingChange && !copies.equals(List.of(new Copy(old & ~next, next & ~old)))) {
            return Optional.of("a swap is not one stream from the replica that loses the range");
        }
        if (isReported && down == dead && old != dead && next != 0) {
            return Optional.of("the range is reported as missing although all nodes are up");
        }
        int unserved = isReported ? incomplete & ~old : 0;
        var violation = violationIn("the ring", old, next, copies, isReported, unserved);
        for (int datacenter = 0; datacenter < 2 && violation.isEmpty(); datacenter++) {
            int localNext = next & after.nodesIn(datacenter);
            if (after.hasFactorIn(datacenter) && localNext != 0) {
                int localOld = old & before.nodesIn(datacenter);
                violation = violationIn("a datacenter", localOld, localNext, copies, isReported, unserved);
            }
        }
        return violation;
    }

    /** Tries each set of old replicas that may have a write. */
    private Optional<String> violationIn(
            String scope, int old, int next, List<Copy> copies, boolean isReported, int unserved) {
        int excusable = isForced ? down : lost;
        for (int holders = old; holders > 0; holders = (holders - 1) & old) {
            int reached = holders | unserved;
            for (var copy : copies) {
                reached |= (copy.from() & holders) == 0 ? 0 : copy.to();
            }
            int share = share(holders, old);
            boolean isKept = holders == dead || share(reached, next) >= share;
            boolean isOutOfReach =
                    (holders & ~excusable) == 0 || share(reached | excusable, next) >= share || (isForced && next == 0);
            if (!isKept && !(isReported && isOutOfReach)) {
                var level = List.of("none", "one", "a majority", "all").get(share);
                return Optional.of("a write on " + level + " of the replicas in " + scope + " loses that share");
            }
        }
        return Optional.empty();
    }

    /** Returns 0, 1, 2 or 3 if the holders are none, some, a majority or all of the replicas. */
    private static int share(int holders, int replicas) {
        int count = Integer.bitCount(holders & replicas);
        if (count == 0) {
            return 0;
        }
        if (count == Integer.bitCount(replicas)) {
            return 3;
        }
        return 2 * count > Integer.bitCount(replicas) ? 2 : 1;
    }
}
