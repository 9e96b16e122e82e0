package io.ringsim.host.cluster;

import io.ringsim.network.wire.FormatVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The hosts that have greeted this one recently: the latest greeting of each, or the reason for refusing it. */
final class HeardHosts {
    /** Several greeting intervals, so that one late greeting does not make a host absent. */
    private static final Duration EXPIRY = Duration.ofSeconds(4);

    /** Limits the memory that greetings with invented addresses can use. */
    private static final int HOSTS_MAX = 1_024;

    private final SortedMap<String, Duration> lastHeardAt = new TreeMap<>();
    private final SortedMap<String, HostGreeting> greetings = new TreeMap<>();
    private final SortedMap<String, String> refusals = new TreeMap<>();

    /**
     * Records the greeting of a host of any format.
     *
     * @return whether a conflict should be logged, which is the case for the first host of another format
     */
    boolean add(HostGreeting greeting, Duration now) {
        boolean isFirstConflict =
                !hasThisFormat(greeting) && greetings.values().stream().allMatch(HeardHosts::hasThisFormat);
        if (!touch(greeting.from(), now)) {
            return false;
        }
        refusals.remove(greeting.from());
        greetings.put(greeting.from(), greeting);
        return isFirstConflict;
    }

    private static boolean hasThisFormat(HostGreeting greeting) {
        return greeting.supportedFormat() == FormatVersion.current();
    }

    /**
     * Records that a host cannot be in one ring with this host.
     *
     * @return whether the refusal should be logged, which is the case if no host was refused before this call
     */
    boolean refuse(String host, String reason, Duration now) {
        greetings.remove(host);
        if (!touch(host, now)) {
            return false;
        }
        boolean isNew = refusals.put(host, reason) == null;
        return isNew && refusals.size() == 1;
    }

    /** Records the time of a host's greeting. Returns false if the host is new and there is no room for it. */
    private boolean touch(String host, Duration now) {
        if (lastHeardAt.size() < HOSTS_MAX || lastHeardAt.containsKey(host)) {
            lastHeardAt.put(host, now);
        }
        return lastHeardAt.containsKey(host);
    }

    void expire(Duration now) {
        lastHeardAt.values().removeIf(time -> now.minus(time).compareTo(EXPIRY) > 0);
        greetings.keySet().retainAll(lastHeardAt.keySet());
        refusals.keySet().retainAll(lastHeardAt.keySet());
    }

    boolean contains(String host) {
        return lastHeardAt.containsKey(host);
    }

    /** Returns the greetings of the hosts of this format that were not refused, in the order of their addresses. */
    Stream<HostGreeting> greetings() {
        return greetings.values().stream().filter(HeardHosts::hasThisFormat);
    }

    /** Returns the {@link #greetings}, and those of other formats. */
    List<HostGreeting> ofAllFormats() {
        return List.copyOf(greetings.values());
    }

    /** Returns the id in the {@link RunTimes} of a host, or an empty string if it has not greeted lately. */
    String directoryIdOf(String host) {
        var greeting = greetings.get(host);
        return greeting == null ? "" : greeting.runTimes().id();
    }

    Optional<String> refusal() {
        return refusals.values().stream().findFirst();
    }

    /** Returns a new map of the offers to found a ring, by address. */
    SortedMap<String, FoundingOffer> offers() {
        var offers = new TreeMap<String, FoundingOffer>();
        greetings().forEach(greeting -> greeting.offer().ifPresent(offer -> offers.put(greeting.from(), offer)));
        return offers;
    }
}
