package io.ringsim.scenario.conformance;

import io.ringsim.scenario.conformance.Event.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * One attempt to join, or one call of nodetool.
 *
 * @param name the command and the node, with a number for a repetition: {@code decommission n2 #2}
 * @param events the events of all nodes, from the action until the end
 * @param end the outcome, or the signal that killed the node; empty if the operation has not ended
 */
record Operation(String name, Event action, List<Event> events, Optional<Event> end) {
    /** A smaller transfer holds only system tables or a few rows, which are not modelled. */
    private static final long TRANSFER_BYTES_MIN = 64 << 10;

    /**
     * One direction of a stream session.
     *
     * @param isNamed false if only the operation's node has logged the size, so that the peer is a guess
     * @param completed the end of the session; NaN if it did not complete
     */
    record Transfer(String from, String to, boolean isNamed, long bytes, double prepared, double completed) {
        boolean isComplete() {
            return !Double.isNaN(completed);
        }

        String route() {
            return from + ">" + to;
        }
    }

    static List<Operation> in(List<Event> events) {
        var operations = new ArrayList<Operation>();
        var names = new ArrayList<String>();
        for (int i = 0; i < events.size(); i++) {
            var action = events.get(i);
            if (action.kind() == Kind.JOIN || action.kind() == Kind.NODETOOL) {
                var name = (action.kind() == Kind.JOIN ? "join" : action.firstWord()) + " " + action.node();
                names.add(name);
                long attempt = names.stream().filter(name::equals).count();
                var rest = events.subList(i, events.size());
                var end = rest.stream().filter(event -> ends(action, event)).findFirst();
                var own = rest.subList(
                        0, end.map(event -> rest.indexOf(event) + 1).orElse(rest.size()));
                operations.add(new Operation(attempt == 1 ? name : name + " #" + attempt, action, own, end));
            }
        }
        return operations;
    }

    private static boolean ends(Event action, Event event) {
        var node = action.node();
        return event.is(Kind.COMPLETED, node) || event.is(Kind.FAILED, node) || event.is(Kind.SIGKILL, node);
    }

    /** Returns the end of an operation that the operator did not interrupt. */
    Optional<Event> ownEnd() {
        return end.filter(event -> event.kind() != Kind.SIGKILL);
    }

    Optional<Event> first(Kind kind) {
        return events.stream().filter(event -> event.is(kind, action.node())).findFirst();
    }

    private boolean isRemoval() {
        return action.firstWord().equals("removenode");
    }

    /** Returns whether any live replica may be the source of a range. Otherwise, the ring determines the source. */
    boolean choosesSources() {
        return isRemoval() || (action.kind() == Kind.JOIN && action.detail().matches("n\\d+"));
    }

    /** Returns the transfers, the smallest first. Cassandra logs no peer with a size, so equal sizes are paired. */
    List<Transfer> transfers() {
        var ends = new LinkedHashMap<String, List<Event>>();
        for (var event : events) {
            boolean isPrepared = event.kind() == Kind.RECEIVES || event.kind() == Kind.SENDS;
            if (isPrepared && event.amount() >= TRANSFER_BYTES_MIN) {
                ends.computeIfAbsent(event.detail(), any -> new ArrayList<>()).add(event);
            }
        }
        var transfers = new ArrayList<Transfer>();
        var unnamed = new ArrayList<Event>();
        var self = action.node();
        for (var lines : ends.values()) {
            var from = nodeOf(lines, Kind.SENDS);
            var to = nodeOf(lines, Kind.RECEIVES);
            if (from.isPresent() && to.isPresent()) {
                if (isRemoval() || from.get().equals(self) || to.get().equals(self)) {
                    transfers.add(transfer(from.get(), to.get(), true, lines.get(0)));
                }
            } else if (from.or(() -> to).orElseThrow().equals(self)) {
                unnamed.add(lines.stream()
                        .filter(line -> line.node().equals(self))
                        .findFirst()
                        .orElseThrow());
            } else if (first(Kind.DELAY_ENDED).isPresent()) {
                transfers.add(transfer(from.orElse(self), to.orElse(self), true, lines.get(0)));
            }
        }
        transfers.addAll(withGuessedPeers(unnamed));
        transfers.sort(Comparator.comparingLong(Transfer::bytes));
        return transfers;
    }

    /** Prefers the operation's node, because a concurrent operation can transfer the same size. */
    private Optional<String> nodeOf(List<Event> lines, Kind kind) {
        var nodes = lines.stream()
                .filter(line -> line.kind() == kind)
                .map(Event::node)
                .toList();
        return nodes.contains(action.node())
                ? Optional.of(action.node())
                : nodes.stream().findFirst();
    }

    /** Assumes that larger sessions complete later, and those without data first. */
    private List<Transfer> withGuessedPeers(List<Event> unnamed) {
        var self = action.node();
        var peers = events.stream()
                .filter(event -> event.is(Kind.SESSION_COMPLETED, self))
                .map(Event::detail)
                .toList();
        var bySize =
                unnamed.stream().sorted(Comparator.comparingLong(Event::amount)).toList();
        var transfers = new ArrayList<Transfer>();
        int next = Math.max(0, peers.size() - bySize.size());
        for (var line : bySize) {
            var peer = next < peers.size() ? peers.get(next++) : "?";
            boolean sends = line.kind() == Kind.SENDS;
            transfers.add(transfer(sends ? self : peer, sends ? peer : self, false, line));
        }
        return transfers;
    }

    private Transfer transfer(String from, String to, boolean isNamed, Event prepared) {
        double completed = events.subList(events.indexOf(prepared), events.size()).stream()
                .filter(event -> completes(event, from, to) || completes(event, to, from))
                .mapToDouble(Event::time)
                .findFirst()
                .orElse(Double.NaN);
        return new Transfer(from, to, isNamed, prepared.amount(), prepared.time(), completed);
    }

    private static boolean completes(Event event, String node, String peer) {
        return event.is(Kind.SESSION_COMPLETED, node) && event.detail().equals(peer);
    }

    /** Returns the times at which the transfers completed, in order. */
    double[] completions() {
        return transfers().stream()
                .filter(Transfer::isComplete)
                .mapToDouble(Transfer::completed)
                .sorted()
                .toArray();
    }
}
