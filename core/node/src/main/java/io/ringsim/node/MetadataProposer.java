package io.ringsim.node;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.LogHistory;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.MetadataMessage.Agreed;
import io.ringsim.metadata.MetadataMessage.Commit;
import io.ringsim.metadata.MetadataMessage.Confirm;
import io.ringsim.metadata.MetadataMessage.FromVoter;
import io.ringsim.metadata.MetadataMessage.Prepare;
import io.ringsim.metadata.MetadataMessage.Promise;
import io.ringsim.metadata.MetadataMessage.Propose;
import io.ringsim.metadata.MetadataMessage.Reject;
import io.ringsim.metadata.MetadataMessage.ToVoter;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.operation.OperationKind;
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.Proposal;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.NodeRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node's requests to the metadata log, one at a time, on the node's actor. Any node may propose; there is no leader.
 *
 * <p>A change has the phases of a conditional write: prepare, propose and commit. If a voter has accepted an earlier
 * proposal, that proposal may already have been chosen, so it is completed first. The change is then computed again from
 * the newest entry, so of two concurrent changes the second sees the first.
 *
 * <p>A request fails after 8 s, or after 1 s if the failure detector already sees no majority. Ballots begin at the
 * clock, but a rejected proposer continues above the ballot that rejected it, so a wrong clock locks no node out.
 */
final class MetadataProposer {
    /** The timeout of a request. It is below the 10 s after which cqlsh and most drivers give up. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    /** The timeout while the failure detector sees no majority. The voters are still asked, because it may be wrong. */
    private static final Duration MINORITY_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration RESEND_INTERVAL = Duration.ofMillis(500);
    private static final int BACKOFF_MILLIS = 20;
    private static final int BACKOFF_MILLIS_MAX = 500;

    enum Timer implements MetadataLog.Event {
        RESEND,
        BACKOFF_ELAPSED,
        TIMED_OUT
    }

    record PushTimedOut(long number) implements MetadataLog.Event {}

    private enum Kind {
        /** Proposes an entry unless the change has no effect. */
        CHANGE,
        /** Proposes an entry in any case, to decide a proposal that its proposer has abandoned. */
        DECIDE,
        CONFIRM
    }

    /** The receiver of a task's result. */
    private interface Callback {
        /**
         * Reports success.
         *
         * @param entry the newest entry
         * @param isChanged whether the task added an entry
         */
        void done(ClusterMetadata entry, boolean isChanged);
    }

    private record Task(
            Kind kind, UnaryOperator<ClusterMetadata> change, Callback callback, Consumer<SchemaOutcome> failed) {}

    /** A request that was sent to the voters of {@code base}, and their answers so far. */
    private record Phase(ClusterMetadata base, ToVoter request, SortedMap<NodeId, FromVoter> answers) {}

    /** A chosen entry that waits for some nodes to serve it. Those that went down or timed out are late. */
    private record Push(
            long epoch,
            SortedSet<NodeId> waitingFor,
            SortedSet<NodeId> late,
            SortedSet<NodeId> unconfirmed,
            Consumer<SortedSet<NodeId>> ended) {}

    private final MetadataLog.Setup setup;
    private final TopologySource topology;
    private final NodeId self;
    private final LocalNodeState local;
    private final Consumer<ClusterMetadata> learner;
    private final Deque<Task> tasks = new ArrayDeque<>();
    private final SortedMap<Long, Push> pushes = new TreeMap<>();
    /** The voters that could not fsync their latest vote on the running task, with the reason. */
    private final SortedMap<NodeId, String> abstentions = new TreeMap<>();

    private @Nullable Phase phase;
    private @Nullable Randomness random;
    private Ballot ballot;

    /** Numbers the tasks and pushes. The generation in the upper half makes the numbers unique across restarts. */
    private long number;

    private long changeId;
    private int backoffs;

    /** The epoch for which the running task has been proposed, and may have been chosen; 0 if there is none. */
    private long proposedEpoch;

    /** The last entry with the running task's change that was sent to the voters. Only an assertion reads it. */
    private @Nullable ClusterMetadata lastProposed;

    MetadataProposer(MetadataLog.Setup setup, TopologySource topology, Consumer<ClusterMetadata> learner) {
        this.setup = setup;
        this.topology = topology;
        this.self = setup.settings().node();
        this.local = setup.local();
        this.learner = learner;
        this.number = (long) local.record().generation() << Integer.SIZE;
        this.ballot = new Ballot(0, self, number);
    }

    void submit(MetadataRequest request) {
        var replyTo = request.replyTo();

        if (request instanceof MetadataRequest.ChangeSchema change) {
            changeSchema(change);
        } else if (request instanceof MetadataRequest.ChangeTopology change) {
            enqueue(new Task(
                    Kind.CHANGE,
                    entry -> change.change().apply(entry, setup.asVoter()),
                    (entry, isChanged) -> replyWhenServed(entry, replyTo),
                    replyTo::tell));
        } else {
            enqueue(new Task(
                    Kind.CONFIRM,
                    UnaryOperator.identity(),
                    (entry, isChanged) -> replyWhenFollowed(entry, replyTo),
                    replyTo::tell));
        }
    }

    private boolean isFollowed(ClusterMetadata entry) {
        return topology.hasFollowed(entry.topology().epoch());
    }

    private void replyWhenFollowed(ClusterMetadata entry, ActorRef<? super SchemaOutcome> replyTo) {
        if (isFollowed(entry)) {
            replyTo.tell(new SchemaOutcome.Changed(entry.schema(), new TreeSet<>()));
        } else {
            replyWhenServed(entry, replyTo);
        }
    }

    /** Waits for the entry to be saved. If that times out, it suffices that the node uses the entry's topology. */
    private void replyWhenServed(ClusterMetadata entry, ActorRef<? super SchemaOutcome> replyTo) {
        push(
                entry,
                List.of(self),
                late -> replyTo.tell(
                        isFollowed(entry)
                                ? new SchemaOutcome.Changed(entry.schema(), late)
                                : new SchemaOutcome.TimedOut(
                                        1, 0, self + " cannot save the cluster metadata; check its disk")));
    }

    /** A change without effect is only confirmed, because the schema that makes it redundant may be out of date. */
    private void changeSchema(MetadataRequest.ChangeSchema request) {
        Predicate<ClusterMetadata> applies = entry -> request.from().stream().allMatch(entry.schema()::equals);
        boolean hasNoEffect = request.from()
                .filter(from -> request.change().apply(from).equals(from))
                .isPresent();
        enqueue(new Task(
                hasNoEffect ? Kind.CONFIRM : Kind.CHANGE,
                entry -> applies.test(entry) ? entry.with(request.change().apply(entry.schema())) : entry,
                (entry, isChanged) -> {
                    if (isChanged) {
                        publish(entry, request.replyTo());
                    } else if (!applies.test(entry)) {
                        Probe.SCHEMA_CHANGE_OUTDATED.reach();
                        push(
                                entry,
                                List.of(self),
                                late -> request.replyTo().tell(new SchemaOutcome.Outdated(entry.schema())));
                    } else {
                        request.replyTo().tell(new SchemaOutcome.Changed(entry.schema(), new TreeSet<>()));
                    }
                },
                request.replyTo()::tell));
    }

    /**
     * Proposes a change that no client has requested.
     *
     * @param always whether to add an entry even if the change has no effect
     * @param ended runs after success or failure
     */
    void propose(UnaryOperator<ClusterMetadata> change, boolean always, Runnable ended) {
        enqueue(new Task(
                always ? Kind.DECIDE : Kind.CHANGE, change, (entry, isChanged) -> ended.run(), failure -> ended.run()));
    }

    /** Reports whether a majority of the voters has this node's history. */
    void confirm(Consumer<Boolean> ended) {
        enqueue(new Task(
                Kind.CONFIRM,
                UnaryOperator.identity(),
                (entry, isChanged) -> ended.accept(true),
                failure -> ended.accept(false)));
    }

    private void enqueue(Task task) {
        tasks.add(task);
        if (tasks.size() == 1) {
            begin();
        }
    }

    private void begin() {
        changeId = newChangeId();
        backoffs = 0;
        abstentions.clear();
        lastProposed = null;
        proposedEpoch = 0;
        boolean seesMajority = newest().stream()
                .allMatch(entry -> entry.hasMajority(local.knowledge().alive(self)));
        setup.timers().startSingleTimer(Timer.TIMED_OUT, seesMajority ? TIMEOUT : MINORITY_TIMEOUT);
        startRound();
    }

    /** Returns a random id. The time is part of the stream's name, because a restored copy of a node repeats its numbers. */
    long newChangeId() {
        var system = setup.context().getSystem();
        return Randomness.of(
                        system,
                        "change " + self + " " + ++number + " "
                                + Clock.of(system).instant())
                .nextLong();
    }

    private Optional<ClusterMetadata> newest() {
        return local.record().metadata().committed();
    }

    /** Starts a round on the newest entry. A node without any entry waits until it has fetched one. */
    private void startRound() {
        phase = null;
        var task = tasks.peek();
        var base = newest().orElse(null);
        if (task == null || base == null) {
            return;
        }
        if (base.history().includes(changeId)) {
            end(() -> task.callback().done(base, true));
            return;
        }
        if (proposedEpoch > 0 && proposedEpoch <= base.epoch()) {
            if (base.epoch() - proposedEpoch >= LogHistory.LINKS_MAX) {
                end(() -> task.failed().accept(unknownOutcome(base, 0)));
                return;
            }
            Probe.PROPOSAL_SUPERSEDED.reach();
            proposedEpoch = 0;
        }
        if (local.record().stage() == NodeRecord.Stage.REMOVED) {
            fail(task, refusal(self + " was removed from the ring"));
            return;
        }
        if (task.kind() == Kind.CHANGE && task.change().apply(base).equals(base)) {
            end(() -> task.callback().done(base, false));
            return;
        }
        var now = Clock.of(setup.context().getSystem()).instant();
        long micros = TimeUnit.SECONDS.toMicros(now.getEpochSecond()) + now.getNano() / 1_000;
        ballot = new Ballot(Math.max(micros, ballot.micros() + 1), self, number);
        ask(
                base,
                switch (task.kind()) {
                    case CHANGE, DECIDE -> new Prepare(base.history().newest(), ballot);
                    case CONFIRM -> new Confirm(base.history().newest(), ballot);
                });
    }

    private void ask(ClusterMetadata base, ToVoter request) {
        request.carriedEntry()
                .filter(entry -> entry.history().includes(changeId))
                .ifPresent(entry -> lastProposed = entry);
        phase = new Phase(base, request, new TreeMap<>());
        resend(phase);
    }

    private void resend(Phase open) {
        open.base().voterNames().stream()
                .filter(voter -> !open.answers().containsKey(voter))
                .forEach(voter -> setup.send(voter, open.request()));
        setup.timers().startSingleTimer(Timer.RESEND, RESEND_INTERVAL);
    }

    void onAnswer(NodeId voter, FromVoter answer) {
        var open = phase;
        if (open == null || !answer.ballot().equals(ballot)) {
            return;
        }
        if (answer instanceof MetadataMessage.Abstain abstain) {
            abstentions.put(voter, abstain.reason());
            return;
        }
        abstentions.remove(voter);
        if (answer instanceof Reject reject) {
            backOff(reject.promised());
            return;
        }
        if (answer instanceof Promise && open.request() instanceof Propose) {
            return;
        }
        open.answers().put(voter, answer);
        if (!open.base().hasMajority(node -> open.answers().containsKey(node))) {
            return;
        }
        var task = tasks.element();
        if (open.request() instanceof Prepare) {
            onPromised(open, task);
        } else if (open.request() instanceof Propose propose) {
            onChosen(open.base(), propose.proposal().value().orElseThrow());
        } else {
            end(() -> task.callback().done(open.base(), false));
        }
    }

    private void onPromised(Phase open, Task task) {
        var accepted = open.answers().values().stream()
                .flatMap(answer -> ((Promise) answer).accepted().stream())
                .toList();
        var entry = Proposal.latest(accepted)
                .flatMap(Proposal::value)
                .orElseGet(() -> task.change().apply(open.base()).next(changeId));
        if (!mayPropose(open, entry)) {
            fail(task, refusal("internal error: " + self + " computed an invalid entry; see its log"));
            return;
        }
        if (entry.history().includes(changeId)) {
            proposedEpoch = entry.epoch();
        }
        Probe.ENTRY_PROPOSED.reach();
        Probe.PROPOSAL_ADOPTED.reachIf(proposedEpoch != entry.epoch());
        ask(open.base(), new Propose(open.base().history().newest(), new Proposal<>(ballot, Optional.of(entry))));
    }

    /** Asserts the proposer's rules of Paxos, and the rules for the content of an entry. */
    private boolean mayPropose(Phase open, ClusterMetadata entry) {
        int promises = 0;
        Proposal<ClusterMetadata> highest = null;
        for (var voter : open.base().voterNames()) {
            if (open.answers().get(voter) instanceof Promise promise
                    && promise.ballot().equals(ballot)) {
                promises++;
                var accepted = promise.accepted().orElse(null);
                if (accepted != null && (highest == null || accepted.ballot().compareTo(highest.ballot()) > 0)) {
                    highest = accepted;
                }
            }
        }
        var base = open.base();
        return Assertion.MAJORITY_PROMISES.check(2 * promises > base.voters().size(), "%s after %s", promises, base)
                && (highest == null
                        ? EntryAssertions.allow(base, entry, setup.settings().emptyView())
                        : Assertion.ACCEPTED_ENTRY_IS_PROPOSED.check(
                                highest.value().equals(Optional.of(entry)), "%s instead of %s", entry, highest));
    }

    /** Returns a refusal, unless an earlier round has proposed the change, which may then still be chosen. */
    private SchemaOutcome refusal(String reason) {
        return proposedEpoch > 0 ? new SchemaOutcome.TimedOut(1, 0, reason) : new SchemaOutcome.Refused(reason);
    }

    /** Fails the running task. Only a timeout may leave a change that was chosen, or that still can be. */
    private void fail(Task task, SchemaOutcome outcome) {
        var sent = lastProposed;
        var newest = newest().orElse(null);
        boolean isPossible = sent != null
                && newest != null
                && (sent.epoch() > newest.epoch() || newest.history().includes(changeId));
        boolean isTrue = Assertion.UNAVAILABLE_NEVER_APPLIED.check(
                !isPossible || outcome instanceof SchemaOutcome.TimedOut,
                "%s proposed it, but reports %s",
                self,
                outcome);
        end(() -> task.failed().accept(isTrue ? outcome : unknownOutcome(newest().orElseThrow(), 0)));
    }

    private void onChosen(ClusterMetadata base, ClusterMetadata entry) {
        boolean isPublishedLater =
                entry.history().includes(changeId) && !entry.schema().equals(base.schema());
        var nodes =
                new TreeSet<>(isPublishedLater ? List.of() : local.knowledge().up());
        base.voterNames().stream()
                .filter(local.knowledge().alive(self).negate())
                .forEach(nodes::add);
        nodes.forEach(node -> setup.send(node, new Commit(entry, false)));
        learner.accept(entry);
    }

    private void backOff(Ballot promised) {
        phase = null;
        ballot = ballot.withMicros(Math.max(ballot.micros(), promised.micros()));
        if (random == null) {
            random = Randomness.of(setup.context().getSystem(), "metadata " + self + " " + number);
        }
        int bound = Math.min(BACKOFF_MILLIS_MAX, BACKOFF_MILLIS * ++backoffs);
        setup.timers().startSingleTimer(Timer.BACKOFF_ELAPSED, Duration.ofMillis(1 + random.nextInt(bound)));
    }

    /** Continues with the entry that the node has just learned. */
    void onLearned() {
        setup.timers().cancel(Timer.BACKOFF_ELAPSED);
        var task = tasks.peek();
        if (task != null && task.kind() == Kind.DECIDE) {
            end(() -> task.callback().done(newest().orElseThrow(), false));
        } else {
            startRound();
        }
    }

    void on(Timer timer) {
        var open = phase;
        if (timer == Timer.TIMED_OUT) {
            onTimeout();
        } else if (timer == Timer.BACKOFF_ELAPSED) {
            startRound();

        } else if (open != null) {
            Probe.PROPOSAL_RESENT.reach();
            resend(open);
        }
    }

    /** Fails the queued tasks too, because each would only wait for the same voters again. */
    private void onTimeout() {
        var task = tasks.element();
        var answered =
                phase == null ? List.<NodeId>of() : List.copyOf(phase.answers().keySet());
        var unavailable = unavailable(answered);
        var outcome = proposedEpoch > 0 ? unknownOutcome(newest().orElseThrow(), answered.size()) : unavailable;
        Probe.PROPOSAL_TIMED_OUT.reachIf(proposedEpoch > 0);
        Probe.MAJORITY_UNAVAILABLE.reachIf(proposedEpoch == 0);
        var queued = tasks.stream().skip(1).toList();
        queued.forEach(any -> tasks.removeLast());
        fail(task, outcome);
        queued.forEach(other -> other.failed().accept(unavailable));
    }

    private SchemaOutcome unavailable(List<NodeId> answered) {
        var entry = newest().orElse(null);
        if (entry == null) {
            return new SchemaOutcome.Unavailable(1, 0, self + " has not received the ring's metadata yet; try again");
        }
        var missing = entry.voterNames().stream()
                .filter(voter -> !answered.contains(voter) && !abstentions.containsKey(voter))
                .toList();
        int responded = entry.voters().size() - missing.size();
        if (responded >= entry.majority() && !abstentions.isEmpty()) {
            return new SchemaOutcome.Unavailable(
                    entry.majority(),
                    responded,
                    "the cluster metadata cannot be stored, so nothing was changed" + diskErrors());
        }

        return new SchemaOutcome.Unavailable(
                entry.majority(),
                answered.size(),
                "no majority for the cluster metadata: " + entry.majority() + " of the voters " + entry.voterNames()
                        + " are required, but " + missing + " did not respond to " + self
                        + ". Nothing was changed. Start or reconnect them; if"
                        + " they are lost for good, see the operation " + OperationKind.UNSAFE_RECOVER + diskErrors());
    }

    private String diskErrors() {
        return abstentions.entrySet().stream()
                .map(voter -> ". The disk of " + voter.getKey() + " failed: " + voter.getValue())
                .collect(Collectors.joining());
    }

    private SchemaOutcome unknownOutcome(ClusterMetadata entry, int accepted) {
        return new SchemaOutcome.TimedOut(
                entry.majority(),
                accepted,
                "the change of the cluster metadata timed out, and may still take effect: " + entry.majority()
                        + " of the voters " + entry.voterNames() + " must accept it, and " + accepted + " did so far"
                        + diskErrors());
    }

    private void end(Runnable reply) {
        phase = null;
        tasks.remove();
        List.of(Timer.values()).forEach(setup.timers()::cancel);
        boolean hasMore = !tasks.isEmpty();
        reply.run();
        if (hasMore) {
            begin();
        }
    }

    /** Sends a chosen entry to all live nodes, and replies when they serve it or after a timeout. */
    void publish(ClusterMetadata entry, ActorRef<? super SchemaOutcome> replyTo) {
        var nodes = new TreeSet<>(local.knowledge().up());
        nodes.add(self);
        push(entry, nodes, late -> {
            if (entry.schema().equals(local.schema())) {
                announceAgreement(
                        nodes.stream().filter(node -> !late.contains(node)).toList());
            }
            replyTo.tell(new SchemaOutcome.Changed(entry.schema(), late));
        });
    }

    private void push(ClusterMetadata entry, Collection<NodeId> nodes, Consumer<SortedSet<NodeId>> ended) {
        var timedOut = new PushTimedOut(++number);
        pushes.put(
                timedOut.number(),
                new Push(entry.epoch(), new TreeSet<>(nodes), new TreeSet<>(), new TreeSet<>(nodes), ended));
        nodes.forEach(node -> setup.send(node, new Commit(entry, true)));
        setup.timers().startSingleTimer(timedOut, setup.settings().requests().rangeRequestTimeout());
    }

    void onApplied(NodeId node, long epoch) {
        for (var push : pushes.values()) {
            if (push.epoch() <= epoch) {
                push.waitingFor().remove(node);
                push.unconfirmed().remove(node);
            }
        }
        endCompletedPushes();
    }

    void onDown(List<NodeId> nodes) {
        pushes.values().forEach(push -> giveUp(push, nodes));
        endCompletedPushes();
    }

    void on(PushTimedOut timedOut) {
        var push = pushes.get(timedOut.number());
        if (push != null) {
            giveUp(push, List.copyOf(push.waitingFor()));
            endCompletedPushes();
        }
    }

    private static void giveUp(Push push, List<NodeId> nodes) {
        for (var node : nodes) {
            if (push.waitingFor().remove(node)) {
                push.late().add(node);
            }
        }
    }

    private void endCompletedPushes() {
        for (var key : List.copyOf(pushes.keySet())) {
            var push = requireNonNull(pushes.get(key));
            if (push.waitingFor().isEmpty()) {
                pushes.remove(key);
                setup.timers().cancel(new PushTimedOut(key));
                boolean isExact = Assertion.LATE_NODES_ARE_REPORTED.check(
                        push.late().containsAll(push.unconfirmed()),
                        "%s lack epoch %s",
                        push.unconfirmed(),
                        push.epoch());
                push.ended().accept(isExact ? push.late() : push.unconfirmed());
            }
        }
    }

    private void announceAgreement(List<NodeId> nodes) {
        var agreed = new Agreed(local.schemaVersion(), nodes);
        setup.owner().onSchemaAgreement(nodes);
        nodes.stream().filter(node -> !node.equals(self)).forEach(node -> setup.send(node, agreed));
    }
}
