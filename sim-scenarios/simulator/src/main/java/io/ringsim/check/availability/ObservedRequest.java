package io.ringsim.check.availability;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableId;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Node;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.verdict.DataLocation;
import io.ringsim.workload.CqlRequest;
import io.ringsim.workload.RequestType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The properties of a client request that determine which replicas it needs.
 *
 * @param levels the consistency level, followed by that of the commit for a conditional write
 * @param keys the partitions; empty for a scan
 * @param ranges the ranges that a scan has yet to read; empty for all other kinds
 * @param votes the majorities of the metadata log that the request needs; empty unless it depends on the log
 */
record ObservedRequest(
        RequestType kind,
        TableId table,
        List<ConsistencyLevel> levels,
        List<Key> keys,
        List<TokenRange> ranges,
        List<Need> votes) {
    ObservedRequest(
            RequestType kind, TableId table, List<ConsistencyLevel> levels, List<Key> keys, List<TokenRange> ranges) {
        this(kind, table, levels, keys, ranges, List.of());
    }

    /** Returns a copy that also needs the given majorities. */
    ObservedRequest withVotes(List<Need> extraVotes) {
        var allVotes = Stream.concat(votes.stream(), extraVotes.stream()).toList();
        return new ObservedRequest(kind, table, levels, keys, ranges, allVotes);
    }

    /**
     * Returns the maximum number of sequential messages in the request, or in each subrange of a scan. This includes
     * read repair, short read retries, and the completion of an earlier Paxos round.
     */
    int maxHops() {
        return switch (kind) {
            case WRITE -> 2;
            case BATCH, COUNTER -> 4;
            case READ, SCAN -> 8;
            case CONDITIONAL, SERIAL_READ, SCHEMA -> 20;
        };
    }

    /**
     * Describes a command of a workload.
     *
     * @throws IllegalArgumentException if no rule says when the command must succeed
     */
    static ObservedRequest of(Node.Command command) {
        if (command instanceof ClientCommand.Write write) {
            return of(RequestType.WRITE, List.of(write.mutation()), write.level());
        }
        if (command instanceof ClientCommand.WriteBatch batch) {
            return of(batch.logged() ? RequestType.BATCH : RequestType.WRITE, batch.writes(), batch.level());
        }
        if (command instanceof ClientCommand.Count count) {
            return of(RequestType.COUNTER, List.of(count.increments()), count.level());
        }
        if (command instanceof ClientCommand.WriteIf write) {
            return new ObservedRequest(
                    RequestType.CONDITIONAL,
                    write.read().table(),
                    List.of(write.serial(), write.commit()),
                    List.of(write.read().key()),
                    List.of());
        }
        if (command instanceof ClientCommand.Read read) {
            return new ObservedRequest(
                    read.level().isSerial() ? RequestType.SERIAL_READ : RequestType.READ,
                    read.query().table(),
                    List.of(read.level()),
                    List.of(read.query().key()),
                    List.of());
        }
        if (command instanceof ClientCommand.ReadRange scan) {
            return new ObservedRequest(
                    RequestType.SCAN,
                    scan.query().table(),
                    List.of(scan.level()),
                    List.of(),
                    scan.query().remainingRanges());
        }
        throw new IllegalArgumentException(
                "no availability rule for " + command.getClass().getSimpleName());
    }

    /** Describes a CQL statement. */
    static ObservedRequest of(CqlRequest statement, Partitioner partitioner) {
        var ranges = statement.type() == RequestType.SCAN
                ? RangeQuery.all(statement.table(), partitioner, /* limit= */ 1).remainingRanges()
                : List.<TokenRange>of();
        return new ObservedRequest(
                statement.type(), statement.table(), List.of(statement.level()), statement.keys(), ranges);
    }

    String keyspace() {
        return table.keyspace();
    }

    private static ObservedRequest of(RequestType kind, List<Mutation> writes, ConsistencyLevel level) {
        var keys = writes.stream().map(Mutation::key).toList();
        return new ObservedRequest(kind, writes.get(0).updates().get(0).table(), List.of(level), keys, List.of());
    }

    /** Returns a token of each ring range that the request may touch. */
    List<Token> tokens(TokenRing ring) {
        var tokens = new ArrayList<Token>();
        keys.forEach(key -> tokens.add(key.token()));
        for (var range : ranges) {
            ring.tokens().stream().filter(range::contains).forEach(tokens::add);
            tokens.add(range.right());
        }
        return tokens;
    }

    /** Formats the keys or ranges: {@code key k7 at token 42}. */
    String describeTarget() {
        if (kind == RequestType.SCHEMA) {
            return "table " + table;
        }
        return Stream.concat(
                        keys.stream().map(key -> "key " + DataLocation.nameOf(key) + " at token " + key.token()),
                        ranges.stream().map(range -> "range " + range))
                .collect(Collectors.joining(" and "));
    }

    /** Formats the kind and level: {@code a write at QUORUM}. */
    @Override
    public String toString() {
        return "a " + kind + " at " + levels.get(0);
    }
}
