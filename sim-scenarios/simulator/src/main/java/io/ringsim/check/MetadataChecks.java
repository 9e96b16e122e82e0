package io.ringsim.check;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.node.Node;
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.PaxosState;
import io.ringsim.paxos.Proposal;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.Schema;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Checks the metadata log: each entry when a node gets it, each vote when it is sent, and the voters and schemas of a settled ring. */
public final class MetadataChecks implements RingObserver, NetworkObserver {
    /** A value below every epoch. */
    private static final long NO_EPOCH = -1;

    private record ObservedEntry(NodeId node, ClusterMetadata entry) {}

    private record Fsync(long epoch, Duration at) {}

    private final RingInspector ring;
    private final InvariantChecks invariants;

    /** The first entry that was seen for each ring and epoch. */
    private final Map<String, ObservedEntry> firstEntries = new TreeMap<>();

    /** The hashes of the conflicting entries, so that each is reported once. */
    private final Set<Long> reportedConflicts = new TreeSet<>();

    private final Map<NodeId, Long> learnedEpochs = new TreeMap<>();
    private final Map<NodeId, Fsync> lastFsyncs = new TreeMap<>();
    private final Map<NodeId, SavedMetadata> metadataOnDisk = new TreeMap<>();

    /** The first epoch on which each ballot was based. */
    private final Map<Ballot, Long> baseEpochs = new TreeMap<>();

    /** Creates the checks, and applies them to the nodes that are running already. */
    public MetadataChecks(RingInspector ring, InvariantChecks invariants) {
        this.ring = ring;
        this.invariants = invariants;
        for (var node : ring.nodes()) {
            ring.peekState(node)
                    .ifPresent(state -> onMetadata(
                            ring.now(),
                            state.node(),
                            MetadataStep.LOADED,
                            state.record().metadata()));
        }
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {}

    @Override
    public void onMetadata(Duration now, NodeId node, MetadataStep step, SavedMetadata state) {
        if (step == MetadataStep.FAILED) {
            return;
        }
        if (step != MetadataStep.LEARNED) {
            metadataOnDisk.put(node, state);
        }
        if (step == MetadataStep.SAVED) {
            lastFsyncs.put(node, new Fsync(state.epoch(), now));
            return;
        }
        // A restarted node may lose the entries that it had not fsynced. A running node must never go back.
        long minimumEpoch =
                step == MetadataStep.LOADED ? durableEpoch(node) : learnedEpochs.getOrDefault(node, NO_EPOCH);
        learnedEpochs.put(node, state.epoch());

        var tally = new CheckTally().addExamined(1);
        if (state.epoch() < minimumEpoch) {
            var message = node + " went back from epoch " + minimumEpoch + " to epoch " + state.epoch();
            tally.addViolation(
                    Violation.of(ViolationKind.EPOCH_WENT_BACK, message, node).withEpochs(minimumEpoch, state.epoch()));
        }
        invariants.reportAlways(Check.EPOCH_NEVER_GOES_BACK, tally.result());
        state.committed().ifPresent(entry -> checkEntry(node, entry));
    }

    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof MetadataMessage.Prepare prepare) {
            baseEpochs.putIfAbsent(prepare.ballot(), prepare.epoch());
        } else if (message instanceof MetadataMessage.Promise promise) {
            checkVote(from, promise, PaxosState::promised);
        } else if (message instanceof MetadataMessage.Accept accept) {
            checkVote(from, accept, vote -> vote.accepted().map(Proposal::ballot));
        }
    }

    /**
     * Checks that a voter has fsynced its vote before it sends the vote. Once the voter has fsynced the entry that the ballot
     * was to decide, the vote is obsolete and need not be on disk.
     *
     * @param storedBallot extracts the promised or the accepted ballot from the voter's state on disk
     */
    private void checkVote(
            NodeId voter,
            MetadataMessage.FromVoter vote,
            Function<PaxosState<ClusterMetadata>, Optional<Ballot>> storedBallot) {
        if (!lastFsyncs.containsKey(voter)) {
            return; // custom subsystems need not report their fsyncs
        }
        var state = metadataOnDisk.getOrDefault(voter, SavedMetadata.NONE);
        boolean isDurable = state.epoch() > baseEpochs.getOrDefault(vote.ballot(), NO_EPOCH)
                || storedBallot
                        .apply(state.vote())
                        .filter(ballot -> ballot.compareTo(vote.ballot()) >= 0)
                        .isPresent();

        var tally = new CheckTally().addExamined(1);
        if (!isDurable) {
            var message = voter + " sent " + vote.kind() + " for the entry after epoch " + state.epoch()
                    + " before its fsync had ended";
            tally.addViolation(
                    Violation.of(ViolationKind.VOTE_NOT_DURABLE, message, voter).withEpochs(state.epoch()));
        }
        invariants.reportAlways(Check.VOTES_ARE_DURABLE, tally.result());
    }

    /** Returns the epoch that the node has fsynced on its current disk, or {@link #NO_EPOCH}. */
    private long durableEpoch(NodeId node) {
        var last = lastFsyncs.get(node);
        if (last == null) {
            return NO_EPOCH;
        }
        boolean hasLostDiskSince = ring.node(node)
                .lastDiskLoss()
                .filter(at -> at.compareTo(last.at()) >= 0)
                .isPresent();
        return hasLostDiskSince ? NO_EPOCH : last.epoch();
    }

    private void checkEntry(NodeId node, ClusterMetadata entry) {
        var first = firstEntries.computeIfAbsent(
                entry.history().ring() + " " + entry.epoch(), any -> new ObservedEntry(node, entry));
        long hash = entry.history().newest().hash();

        var tally = new CheckTally().addExamined(1);
        if (!first.entry().equals(entry) && !reportedConflicts.contains(hash)) {
            reportedConflicts.add(hash);
            var message = first.node() + " and " + node + " have different histories at epoch " + entry.epoch() + ": "
                    + first.node() + " has " + first.entry() + ", and " + node + " has " + entry;
            tally.addViolation(Violation.of(ViolationKind.METADATA_DIVERGED, message, node, first.node())
                    .withEpochs(entry.epoch()));
        }
        invariants.reportAlways(Check.ONE_ENTRY_PER_EPOCH, tally.result());
    }

    /** Returns whether the last entry has spread, so that {@link #finish} would find no violation. */
    public boolean hasSpread() {
        return checkVoters().violations().isEmpty()
                && checkSchemas(ring).violations().isEmpty();
    }

    /** Checks the voters and the schemas. */
    public void finish() {
        invariants.report(Check.VOTERS_ARE_MEMBERS, checkVoters());
        invariants.report(Check.SCHEMAS_AGREE, checkSchemas(ring));
    }

    private static List<Node.State> servingNodes(RingInspector ring) {
        return ring.nodes().stream()
                .filter(node -> node.acceptsClients() && node.isPresent())
                .flatMap(node -> ring.peekState(node).stream())
                .toList();
    }

    private CheckResult checkVoters() {
        var states = servingNodes(ring);
        var newest = states.stream()
                .max(Comparator.comparingLong(state -> state.record().metadata().epoch()));
        var entry =
                newest.flatMap(state -> state.record().metadata().committed()).orElse(null);
        if (entry == null) {
            return CheckResult.of(/* examined= */ 0, List.of());
        }
        var members = newest.orElseThrow().knowledge().view().ring();
        var violations = entry.voterNames().stream()
                .filter(voter -> !members.isMember(voter))
                .map(voter -> Violation.of(
                                ViolationKind.VOTER_NOT_A_MEMBER,
                                voter + " votes at epoch " + entry.epoch() + ", but is not a member",
                                voter)
                        .withEpochs(entry.epoch()))
                .toList();
        if (!violations.isEmpty() && !entry.hasMajority(voter -> isRunningVoter(voter, states))) {
            return CheckResult.skipped("no majority of the voters runs, so they cannot record a departure");
        }
        return CheckResult.of(entry.voters().size(), violations);
    }

    private static boolean isRunningVoter(NodeId voter, List<Node.State> states) {
        return states.stream()
                .anyMatch(state ->
                        state.node().equals(voter) && state.record().metadata().isVoter(voter));
    }

    /** Compares the schemas of the nodes that accept clients. */
    public static CheckResult checkSchemas(RingInspector ring) {
        var schemas = new TreeMap<NodeId, Schema>();
        servingNodes(ring).forEach(state -> schemas.put(state.node(), state.schema()));
        return CheckResult.of(schemas.size(), findSchemaDifferences(schemas));
    }

    static List<Violation> findSchemaDifferences(NavigableMap<NodeId, Schema> schemas) {
        var first = schemas.firstEntry();
        return schemas.entrySet().stream()
                .filter(other -> !other.getValue().equals(first.getValue()))
                .map(other -> Violation.of(
                        ViolationKind.SCHEMAS_DIFFER,
                        other.getKey() + " and " + first.getKey() + " have different schemas (versions "
                                + other.getValue().version() + " and "
                                + first.getValue().version() + ")",
                        other.getKey(),
                        first.getKey()))
                .toList();
    }
}
