package io.ringsim.host.local;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.server.Interceptor;
import io.ringsim.cql.statement.BoundStatement;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.term.Variables;
import io.ringsim.host.local.StatementSelector.Access;
import io.ringsim.runtime.RealWorld;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records the statements that clients send to a ring, and applies the first matching rule to each request. Thread-safe. */
@RealWorld("delays responses in real time")
public final class StatementRules implements Interceptor {
    /** The approximate heap size of the recorded statements, beyond which the oldest are discarded. */
    private static final long MAX_BYTES = 32 << 20;

    private static final int BYTES_PER_STATEMENT = 200;
    private static final int BYTES_PER_VALUE = 50;

    /** A rule, and the number of requests that it has been applied to. */
    public record Status(StatementRule rule, int fired) {}

    /**
     * A statement that a client sent. Each statement of a BATCH request is recorded separately.
     *
     * @param node the number of the coordinator
     * @param values the value of each variable
     */
    public record Recorded(
            int node,
            String cql,
            ConsistencyLevel level,
            ConsistencyLevel serialLevel,
            boolean isInBatch,
            List<Variables.Variable> variables,
            List<Value> values) {}

    private record Entry(Recorded statement, List<Access> accesses) {
        static Entry of(CqlRequest request, BoundStatement bound) {
            return new Entry(
                    new Recorded(
                            Integer.parseInt(request.node().value().substring(1)),
                            bound.parsed() instanceof Statement.RoleStatement ? bound.toString() : bound.text(),
                            request.level(),
                            request.serialLevel(),
                            request.batch().isPresent(),
                            bound.prepared().variables(),
                            bound.options().values()),
                    Access.of(bound.parsed(), bound.keyspace()).toList());
        }

        Stream<Access> matchingAccesses(StatementSelector selector, OptionalInt node) {
            return node.orElse(statement.node()) == statement.node()
                    ? accesses.stream().filter(access -> selector.matches(access, statement.isInBatch()))
                    : Stream.empty();
        }

        long bytes() {
            long bytes = BYTES_PER_STATEMENT + (long) statement.cql().length();
            for (var value : statement.values()) {
                bytes += BYTES_PER_VALUE + value.bytes().size();
            }
            return bytes;
        }
    }

    private static final class ActiveRule {
        final StatementRule rule;
        final StatementSelector selector;
        int fired;

        ActiveRule(StatementRule rule) {
            this.rule = rule;
            this.selector = StatementSelector.parse(rule.statements());
        }
    }

    private record Match(StatementRule rule, Access access) {}

    private final List<ActiveRule> rules = new ArrayList<>();
    private final Deque<Entry> log = new ArrayDeque<>();
    /** The accesses of the statements that no longer fit into the log. */
    private final Set<Access> discarded = new LinkedHashSet<>();

    private long bytes;

    StatementRules() {}

    /** Adds a rule after the existing ones. It applies to every request that arrives from now on. */
    public synchronized void add(StatementRule rule) {
        rules.add(new ActiveRule(rule));
    }

    /** Returns the rules in the order in which they were added. */
    public synchronized List<Status> rules() {
        return rules.stream()
                .map(active -> new Status(active.rule, active.fired))
                .toList();
    }

    /**
     * Returns the matching statements in order of arrival.
     *
     * @param statements as in {@link StatementRule#statements}
     * @param node the number of the coordinator; empty for any
     * @throws IllegalStateException if the list could be incomplete, because the log has overflowed
     */
    synchronized List<Recorded> recorded(String statements, OptionalInt node) {
        var selector = StatementSelector.parse(statements);
        if (discarded.stream().anyMatch(access -> selector.matches(access, /* isInBatch= */ true))) {
            throw new IllegalStateException("some statements that match '" + statements
                    + "' were discarded, because only the last " + (MAX_BYTES >> 20)
                    + " MiB are recorded; clear the recorded statements after loading data");
        }
        return log.stream()
                .filter(entry ->
                        entry.matchingAccesses(selector, node).findAny().isPresent())
                .map(Entry::statement)
                .toList();
    }

    /** Discards the recorded statements. */
    public synchronized void clearRecorded() {
        log.clear();
        discarded.clear();
        bytes = 0;
    }

    /**
     * Removes all rules, and discards the recorded statements.
     *
     * @return one message for each rule that never fired
     */
    public synchronized List<String> clear() {
        var neverFired = rules.stream()
                .filter(active -> active.fired == 0)
                .map(active -> "the rule " + active.rule + " never fired; " + describeReceived())
                .toList();
        rules.clear();
        clearRecorded();
        return neverFired;
    }

    private String describeReceived() {
        var wildcard = StatementSelector.parse("*");
        var accesses = Stream.concat(discarded.stream(), log.stream().flatMap(entry -> entry.accesses().stream()))
                .filter(access -> !access.table().isEmpty() && wildcard.matches(access, /* isInBatch= */ false))
                .distinct()
                .map(Access::toString)
                .collect(Collectors.joining(", "));
        return accesses.isEmpty()
                ? "the ring received no statement for a table"
                : "the ring received " + accesses
                        + ". A rule applies only to later requests that no earlier rule matches";
    }

    @Override
    public CompletionStage<CqlResponse> intercept(
            CqlRequest request, Supplier<CompletionStage<CqlResponse>> execution) {
        var entries = request.statements().stream()
                .map(bound -> Entry.of(request, bound))
                .toList();
        return recordAndMatch(entries)
                .map(match -> delayResponse(
                        match.rule().respond(request, match.access(), execution),
                        match.rule().delay()))
                .orElseGet(execution);
    }

    private synchronized Optional<Match> recordAndMatch(List<Entry> entries) {
        append(entries);
        return fireFirstMatch(entries);
    }

    private void append(List<Entry> entries) {
        for (var entry : entries) {
            log.add(entry);
            bytes += entry.bytes();
        }
        while (bytes > MAX_BYTES) {
            var oldest = log.remove();
            bytes -= oldest.bytes();
            discarded.addAll(oldest.accesses());
        }
    }

    /** Finds the first rule that matches a request and is not used up, and counts the request against that rule. */
    private Optional<Match> fireFirstMatch(List<Entry> entries) {
        for (var active : rules) {
            var rule = active.rule;
            var access = entries.stream()
                    .flatMap(entry -> entry.matchingAccesses(active.selector, rule.node()))
                    .filter(match -> rule.effect().appliesTo(match.verb()))
                    .findFirst();
            if (access.isPresent() && active.fired < rule.times().orElse(Integer.MAX_VALUE)) {
                active.fired++;
                return Optional.of(new Match(rule, access.get()));
            }
        }
        return Optional.empty();
    }

    private static CompletionStage<CqlResponse> delayResponse(CompletionStage<CqlResponse> response, Duration delay) {
        return new CompletableFuture<Boolean>()
                .completeOnTimeout(true, delay.toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(elapsed -> response);
    }
}
