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
    private static final Duration MIN_DURATION = Duration.ofMillis(100);
    private static final List<Integer> DIVISORS = List.of(8, 2);

    private FaultShrinker() {}

    /** Returns the variants of a fault on links, which the factory creates from their links and duration. */
    static List<Fault> shrinkLinkFault(
            Links links, Optional<Duration> duration, BiFunction<Links, Optional<Duration>, Fault> factory) {
        return Stream.concat(
                        shorterVariants(duration, time -> factory.apply(links, time)).stream(),
                        narrowerLinks(links).map(narrowedLinks -> factory.apply(narrowedLinks, duration)))
                .toList();
    }

    /** Returns the variants with a fraction of the duration, the shortest first. There are none without a duration. */
    static List<Fault> shorterVariants(Optional<Duration> duration, Function<Optional<Duration>, Fault> factory) {
        return DIVISORS.stream()
                .flatMap(divisor -> duration.map(time -> Duration.ofMillis(time.toMillis() / divisor)).stream())
                .filter(time -> time.compareTo(MIN_DURATION) >= 0)
                .map(time -> factory.apply(Optional.of(time)))
                .toList();
    }

    private static Stream<Links> narrowerLinks(Links links) {
        var narrowedLinks = new ArrayList<Links>();
        for (int i = 0; i < links.groups().size(); i++) {
            for (var group : withoutOneNode(links.groups().get(i))) {
                var groups = new ArrayList<>(links.groups());
                groups.set(i, group);
                narrowedLinks.add(new Links(groups, links.oneWay()));
            }
        }
        return narrowedLinks.stream();
    }

    /** Returns every list that omits exactly one of the nodes, or no lists if there is only one node. */
    static List<List<NodeId>> withoutOneNode(List<NodeId> nodes) {
        return nodes.size() == 1 ? List.of() : Sublists.withoutOne(nodes);
    }
}
