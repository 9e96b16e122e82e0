package io.ringsim.runtime;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Minimizes the injections of a failing seed. The caller reruns the seed with each {@linkplain #next candidate}, and
 * reports the reruns that {@linkplain #failedWith still fail}. In the end, no single injection can be removed.
 */
final class InjectionShrinker {
    private final List<Set<String>> tried = new ArrayList<>();
    private List<Injection> kept;
    private long rerunsLeft;

    InjectionShrinker(List<Injection> injections, long rerunsMax) {
        this.kept = injections;
        this.rerunsLeft = rerunsMax;
    }

    /** Returns the IDs of the injections to try next, or empty if the search has ended. */
    Optional<Set<String>> next() {
        var next = rerunsLeft-- > 0 ? candidate() : Optional.<Set<String>>empty();
        next.ifPresent(tried::add);
        return next;
    }

    /** Adopts the injections that took effect in the last rerun, which may be fewer than it was allowed. */
    void failedWith(List<Injection> injections) {
        kept = injections;
    }

    void stop() {
        rerunsLeft = 0;
    }

    /** Returns the IDs of the smallest failing set so far. */
    Set<String> kept() {
        return ids(kept);
    }

    long reruns() {
        return tried.size();
    }

    boolean isMinimal() {
        return candidate().isEmpty();
    }

    /** Whole kinds are dropped first, because a failure rarely needs any of the many short delays. */
    private Optional<Set<String>> candidate() {
        var current = kept();
        var kinds = kept.stream().map(Injection::kind).distinct().sorted().toList();
        var fewerKinds = Sublists.of(kinds).stream()
                .map(left -> kept.stream()
                        .filter(injection -> left.contains(injection.kind()))
                        .toList());
        var promising = Stream.concat(fewerKinds, Sublists.of(kept).stream())
                .map(InjectionShrinker::ids)
                .filter(ids ->
                        tried.stream().noneMatch(other -> other.containsAll(ids) && !other.containsAll(current)));
        // A subset of a passing set usually passes too, but only a rerun proves that an injection is needed.
        return Stream.concat(promising, Sublists.withoutOne(kept).stream().map(InjectionShrinker::ids))
                .filter(ids -> !ids.equals(current) && !tried.contains(ids))
                .findFirst();
    }

    private static Set<String> ids(List<Injection> injections) {
        return injections.stream().map(Injection::id).collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
