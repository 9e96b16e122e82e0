package io.ringsim.host.cluster;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Holds a starting host back while hosts of another format run its ring. Runs in the {@link ClusterFormation} actor, whose
 * Javadoc defines the terms.
 *
 * <p>The ring has a format once one host of that format has members, and so a migrated directory. Until then, one older
 * host holds all newer hosts back, and an operator who began to roll the upgrade can return to the older release.
 * Afterwards, an older host is cut off; from format 3 on, it also waits.
 */
final class FormatGate {
    /** How long a host may be silent before it counts as stopped. An absent host delays an upgrade by this time, once. */
    static final Duration SILENCE = Duration.ofSeconds(15);

    private final boolean hasEarlierFormat;

    /** Since when no older host was heard. Empty as long as nothing suggests that there is one. */
    private Optional<Duration> quietSince = Optional.empty();

    /** Creates the gate of a host whose directory has this release's format, or an earlier one. */
    FormatGate(boolean hasEarlierFormat) {
        this.hasEarlierFormat = hasEarlierFormat;
    }

    /**
     * Returns why the host must neither migrate its directory nor found or join a ring now, or empty if it may.
     *
     * @param local the greeting of this host
     * @param heard the recent greetings of the other hosts
     * @param expected the addresses at which other hosts of the ring may run
     */
    Optional<String> obstacle(HostGreeting local, List<HostGreeting> heard, Collection<String> expected, Duration now) {
        var peers = heard.stream()
                .filter(peer -> !peer.hasOtherRingThan(local.ring()))
                .toList();
        var newer = peers.stream()
                .filter(peer -> peer.supportedFormat() > local.supportedFormat() && peer.hasMembers())
                .findFirst();
        if (newer.isPresent()) {
            return newer.get().formatConflictWith(local);
        }
        if (local.hasMembers()
                || peers.stream()
                        .anyMatch(peer -> peer.supportedFormat() == local.supportedFormat() && peer.hasMembers())) {
            return Optional.empty();
        }
        var older = peers.stream()
                .filter(peer -> peer.supportedFormat() < local.supportedFormat())
                .findFirst();
        if (older.isPresent() || (hasEarlierFormat && quietSince.isEmpty())) {
            quietSince = Optional.of(now);
        }
        if (older.isPresent()) {
            return older.get().formatConflictWith(local);
        }
        var silent = expected.stream()
                .filter(host -> heard.stream().noneMatch(peer -> peer.from().equals(host)))
                .toList();
        return quietSince
                .filter(since -> !silent.isEmpty() && now.minus(since).compareTo(SILENCE) < 0)
                .map(any -> "making sure that no earlier release runs on " + String.join(", ", silent));
    }
}
