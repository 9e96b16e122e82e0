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
 * reports the reruns that {@linkplain #onFailure still fail}. In the end, no single injection can be removed.
 */
final class InjectionShrinker {
    private final List<Set<String>> triedCandidates = new ArrayList<>();
    private List<Injection> smallestFailing;
    private long rerunsLeft;

    InjectionShrinker(List<Injection> injections, long rerunsMax) {
        this.smallestFailing = injections;
        this.rerunsLeft = rerunsMax;
    }

    /** Returns the IDs of the injections to try next, or empty if the search has ended. */
    Optional<Set<String>> next() {
        if (rerunsLeft <= 0) {
            return Optional.empty();
        }
        rerunsLeft--;
        var candidate = findCandidate();
        candidate.ifPresent(triedCandidates::add);
        return candidate;
    }

    /** Adopts the injections that took effect in the last rerun, which may be fewer than it was allowed. */
    void onFailure(List<Injection> injections) {
        smallestFailing = injections;
    }

    void stop() {
        rerunsLeft = 0;
    }

    /** Returns the IDs of the smallest failing set so far. */
    Set<String> smallestFailingIds() {
        return ids(smallestFailing);
    }

    long reruns() {
        return triedCandidates.size();
    }

    boolean isMinimal() {
        return findCandidate().isEmpty();
    }

    /**
     * Returns the next untried subset of the smallest failing set. Subsets that drop whole kinds of injection come first,
     * because a failure rarely needs any of the many short delays.
     */
    private Optional<Set<String>> findCandidate() {
        var currentIds = ids(smallestFailing);
        var kinds = smallestFailing.stream()
                .map(Injection::kind)
                .distinct()
                .sorted()
                .toList();
        var withFewerKinds = Sublists.of(kinds).stream().map(this::injectionsOfKinds);
        var promisingCandidates = Stream.concat(withFewerKinds, Sublists.of(smallestFailing).stream())
                .map(InjectionShrinker::ids)
                .filter(ids -> !isSubsetOfPassingCandidate(ids, currentIds));

        // A subset of a passing set usually passes too, but only a rerun proves that an injection is needed.
        var singleOmissions = Sublists.withoutOne(smallestFailing).stream().map(InjectionShrinker::ids);
        return Stream.concat(promisingCandidates, singleOmissions)
                .filter(ids -> !ids.equals(currentIds) && !triedCandidates.contains(ids))
                .findFirst();
    }

    private List<Injection> injectionsOfKinds(List<Injection.Kind> kinds) {
        return smallestFailing.stream()
                .filter(injection -> kinds.contains(injection.kind()))
                .toList();
    }

    /**
     * Returns whether a candidate that has already passed contains all the IDs. Results are not stored: the smallest
     * failing set is a subset of every candidate that failed, so all other tried candidates have passed.
     */
    private boolean isSubsetOfPassingCandidate(Set<String> ids, Set<String> failingIds) {
        return triedCandidates.stream()
                .anyMatch(candidate -> candidate.containsAll(ids) && !candidate.containsAll(failingIds));
    }

    private static Set<String> ids(List<Injection> injections) {
        return injections.stream().map(Injection::id).collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
