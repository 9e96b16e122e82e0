package io.ringsim.scenario.fault;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Sublists;
import io.ringsim.scenario.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Creates smaller variants of a fault for shrinking: first shorter ones, then ones with fewer nodes. */
final class FaultShrinker {
    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final List<Integer> DIVISORS = List.of(8, 2);

    private FaultShrinker() {}

    static List<Fault> of(
            Links links, Optional<Duration> duration, BiFunction<Links, Optional<Duration>, Fault> factory) {
        return Stream.concat(
                        shorter(duration, time -> factory.apply(links, time)).stream(),
                        narrowerLinks(links).map(fewer -> factory.apply(fewer, duration)))
                .toList();
    }

    static List<Fault> shorter(Optional<Duration> duration, Function<Optional<Duration>, Fault> factory) {
        return DIVISORS.stream()
                .flatMap(divisor -> duration.map(time -> Duration.ofMillis(time.toMillis() / divisor)).stream())
                .filter(time -> time.compareTo(SHORTEST) >= 0)
                .map(time -> factory.apply(Optional.of(time)))
                .toList();
    }

    private static Stream<Links> narrowerLinks(Links links) {
        var fewer = new ArrayList<Links>();
        for (int i = 0; i < links.groups().size(); i++) {
            for (var group : without(links.groups().get(i))) {
                var groups = new ArrayList<>(links.groups());
                groups.set(i, group);
                fewer.add(new Links(groups, links.oneWay()));
            }
        }
        return fewer.stream();
    }

    /** Returns every list that omits exactly one of the nodes, or no lists if there is only one node. */
    static List<List<NodeId>> without(List<NodeId> nodes) {
        return nodes.size() == 1 ? List.of() : Sublists.withoutOne(nodes);
    }
}
