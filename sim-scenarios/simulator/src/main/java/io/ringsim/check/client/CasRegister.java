package io.ringsim.check.client;

import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.CompareAndSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the history of a compare-and-set register for linearizability, one response at a time.
 *
 * <p>Every write has a unique value, and is conditional on a value that a client has already seen. The values that take
 * effect therefore form one chain, and no search is needed. The history is linearizable exactly if no value is replaced
 * twice, every value that is seen belongs to a write that may have taken effect, and no request sees a value that had
 * been replaced before the request began.
 *
 * <p>A write without a definite outcome may take effect at any later time, or never. Cassandra promises more: once the
 * coordinator has reported the timeout, the next serial request decides the write. [CASSANDRA-12126]
 *
 * <p>The message of a violation continues a description of the request that was checked.
 */
public final class CasRegister {
    /** The value of the register before the first write. */
    public static final long EMPTY = CompareAndSet.EMPTY;

    /** A serial read or a conditional write, with a snapshot of the register's history when the request began. */
    static final class Request {
        private final String name;
        private final RequestRef ref;

        /** The position in the chain of the newest value that any response had shown when this request began. */
        private final int floor;

        /** The writes that had timed out when this request began, and could still take effect. */
        private final List<Request> undecided;

        /** The number of topology changes before this request began. */
        private final int ringChangeCount;

        private long expected = EMPTY;
        private long value = EMPTY;

        /** Why the write cannot take effect, if it cannot. */
        private @Nullable String exclusionReason;

        /** The serial request that found the register unchanged after this write had timed out, if any. */
        private @Nullable Request decidedBy;

        private Request(String name, RequestRef ref, int floor, List<Request> undecided, int ringChangeCount) {
            this.name = name;
            this.ref = ref;
            this.floor = floor;
            this.undecided = undecided;
            this.ringChangeCount = ringChangeCount;
        }
    }

    /** The values that have taken effect, in order. */
    private final List<Long> chain = new ArrayList<>(List.of(EMPTY));

    /** The request whose response first showed each value of the chain. */
    private final Map<Long, Request> firstReaders = new TreeMap<>();

    private final Map<Long, Integer> chainPositions = new TreeMap<>(Collections.singletonMap(EMPTY, 0));
    private final Map<Long, Request> writesByValue = new TreeMap<>();
    private final List<Request> timedOutWrites = new ArrayList<>();

    /**
     * Returns a value that responses have shown, or {@link #EMPTY} if there have not been enough writes.
     *
     * @param writesAgo zero for the newest value, one for the value that it replaced, and so on
     */
    long value(int writesAgo) {
        return chain.get(Math.max(0, chain.size() - 1 - writesAgo));
    }

    /** Records the start of a serial read. */
    Request beginRead(String name, RequestRef ref, int ringChangeCount) {
        return new Request(name, ref, chain.size() - 1, List.copyOf(timedOutWrites), ringChangeCount);
    }

    /**
     * Records the start of a conditional write.
     *
     * @param expected a result of {@link #value}
     * @param value a value that no other write has, and not {@link #EMPTY}
     */
    Request beginWrite(String name, RequestRef ref, long expected, long value, int ringChangeCount) {
        var write = beginRead(name, ref, ringChangeCount);
        write.expected = expected;
        write.value = value;
        writesByValue.put(value, write);
        return write;
    }

    /** Checks a write whose condition was met. */
    Optional<Violation> checkApplied(Request write, int ringChangeCount) {
        return extendChain(write, write.value, ringChangeCount)
                .map(violation -> withOutcome(write, "was applied", violation));
    }

    /** Checks a write whose condition was not met by the current value. */
    Optional<Violation> checkNotApplied(Request write, long current, int ringChangeCount) {
        return markIneffective(write, "was not applied").or(() -> checkFound(write, current, ringChangeCount));
    }

    /** Checks a write that failed before its coordinator had made a proposal. */
    Optional<Violation> checkRejected(Request write) {
        return markIneffective(write, "was rejected");
    }

    /** Records that the coordinator has given up on a write whose proposal some replicas may have accepted. */
    void recordTimeout(Request write) {
        if (write.expected == value(0)) {
            timedOutWrites.add(write);
        }
    }

    /**
     * Records and checks the value that a serial read, or the condition of a write, found. If the value is still the
     * one that a timed-out write expected, that write is now decided and must not take effect later.
     */
    Optional<Violation> checkFound(Request request, long value, int ringChangeCount) {
        var contradiction = extendChain(request, value, ringChangeCount).or(() -> checkNotStale(request.floor, value));
        for (var write : request.undecided) {
            if (write.expected == value && write.decidedBy == null) {
                write.decidedBy = request;
                timedOutWrites.remove(write);
            }
        }
        return contradiction.map(violation -> withOutcome(request, "found " + formatValue(value), violation));
    }

    /** Checks the value on which all replicas agree, which must include every write that a response has shown. */
    Optional<Violation> checkStored(long value) {
        return checkNotStale(chain.size() - 1, value)
                .map(violation -> violation.withPrefix("found " + formatValue(value) + ", but "));
    }

    private Optional<Violation> checkNotStale(int floor, long value) {
        if (chainPositions.getOrDefault(value, floor) >= floor) {
            return Optional.empty();
        }
        var earlier = firstToShow(chain.get(floor));
        return violation(
                "an earlier request (" + earlier.name + ") had returned the later value " + chain.get(floor), earlier);
    }

    private Request firstToShow(long value) {
        return Objects.requireNonNull(firstReaders.get(value));
    }

    /** Records that a write has had no effect, and returns a violation if a request has already read its value. */
    private Optional<Violation> markIneffective(Request write, String outcome) {
        write.exclusionReason = outcome;
        var reader = firstReaders.get(write.value);
        return reader == null
                ? Optional.empty()
                : violation("another request (" + reader.name + ") found its value", reader)
                        .map(violation -> withOutcome(write, outcome, violation));
    }

    /**
     * Appends a value to the chain when a response first shows it, or returns the reason why the value cannot have
     * taken effect. As in Cassandra, Paxos state is not streamed to new replicas, so a timed-out write may be completed
     * after a topology change even if a serial request had decided it.
     */
    private Optional<Violation> extendChain(Request request, long value, int ringChangeCount) {
        if (chainPositions.containsKey(value)) {
            return Optional.empty();
        }
        var write = writesByValue.get(value);
        if (write == null) {
            return Optional.of(Violation.of(ViolationKind.UNWRITTEN_VALUE_READ, "no client wrote that value"));
        }
        if (write.exclusionReason != null) {
            return violation("the write of that value (" + write.name + ") " + write.exclusionReason, write);
        }
        if (write.decidedBy != null && write.ringChangeCount == ringChangeCount) {
            return violation(
                    "the write of that value (" + write.name + ") had timed out, and a later request ("
                            + write.decidedBy.name + ") still found " + formatValue(write.expected),
                    write,
                    write.decidedBy);
        }
        if (write.expected != value(0)) {
            long other = chain.get(chainPositions.getOrDefault(write.expected, 0) + 1);
            return violation(
                    value + " and " + other + " cannot both have replaced " + formatValue(write.expected)
                            + ", and another request (" + firstToShow(other).name + ") returned " + other,
                    firstToShow(other));
        }
        chainPositions.put(value, chain.size());
        chain.add(value);
        firstReaders.put(value, request);
        timedOutWrites.clear();
        return Optional.empty();
    }

    private static Optional<Violation> violation(String message, Request... contradicted) {
        var requests = Stream.of(contradicted).map(request -> request.ref).toList();
        return Optional.of(Violation.of(ViolationKind.NOT_LINEARIZABLE, message).withRequests(requests));
    }

    /** Adds the request that was checked, and its outcome, to the reason why that outcome is impossible. */
    private static Violation withOutcome(Request checked, String outcome, Violation reason) {
        var requests = new ArrayList<>(reason.requests());
        requests.add(0, checked.ref);
        return reason.withPrefix(outcome + ", but ").withRequests(requests);
    }

    static String formatValue(long value) {
        return value == EMPTY ? "no value" : Long.toString(value);
    }
}
