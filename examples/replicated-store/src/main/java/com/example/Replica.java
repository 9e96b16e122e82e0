package com.example;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * One replica of a primary-backup store. A replica that receives a request becomes the primary of a new epoch, once a
 * majority has promised to ignore older epochs. It answers each request when a majority has stored the resulting state.
 * A disk error stops the replica, which recovers from its log when it restarts.
 */
public final class Replica extends AbstractBehavior<Replica.Command> {
    public enum Bug { NONE, MISSING_FSYNC, STALE_READ, LOST_UPDATE }
    public sealed interface Command extends Serializable {}

    // A key is a word without spaces. Put is answered with Done, and Get with a Value, which may hold null.
    public record Put(String key, int value, ActorRef<Object> replyTo) implements Command {}
    public record Get(String key, ActorRef<Object> replyTo) implements Command {}
    public record Value(Integer value) implements Serializable {}

    record Prepare(long epoch) implements Command {}
    record Promise(long epoch, State state) implements Command {}
    record Store(State state) implements Command {}
    record Stored(long epoch, long version) implements Command {}

    /** An answer that waits for a majority. Each replica confirms a version at most once. */
    private record Pending(ActorRef<Object> replyTo, Object answer, int confirmations) {}

    private final int index;
    private final List<String> replicas;
    private final Bug bug;
    private final Log log;
    private final List<Command> waiting = new ArrayList<>(); // requests that arrived during an election
    private final TreeMap<Long, Pending> pending = new TreeMap<>(); // by version
    private long epoch; // of this replica's latest election
    private int promises;
    private State latest = State.EMPTY;

    /** The replicas are the actor paths of all replicas, including this one at the given index. */
    public static Behavior<Command> create(int index, List<String> replicas, Path directory, Bug bug) {
        return Behaviors.setup(context -> new Replica(context, index, replicas, new Log(directory, bug), bug));
    }

    private Replica(ActorContext<Command> context, int index, List<String> replicas, Log log, Bug bug) {
        super(context);
        this.index = index;
        this.replicas = replicas;
        this.bug = bug;
        this.log = log;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Prepare.class, this::onPrepare)
                .onMessage(Promise.class, this::onPromise)
                .onMessage(Store.class, this::onStore)
                .onMessage(Stored.class, this::onStored)
                .onAnyMessage(this::onRequest)
                .build();
    }

    private Behavior<Command> onRequest(Command request) throws IOException {
        boolean isPrimary = isMajority(promises) && epoch == log.promised;
        if (!isPrimary) {
            waiting.add(request);
            startElection();
        } else if (request instanceof Get get && bug == Bug.STALE_READ) {
            get.replyTo.tell(new Value(log.state.values().get(get.key))); // another primary may exist by now
        } else {
            execute(request);
        }
        return this;
    }

    private void startElection() throws IOException {
        epoch = (log.promised / replicas.size() + 1) * replicas.size() + index; // no other replica uses it
        log.append(epoch, log.state); // and this one never uses it again, even after a crash
        promises = 0;
        latest = log.state;
        pending.clear();
        replicas.forEach(replica -> send(replica, new Prepare(epoch)));
    }

    private Behavior<Command> onPrepare(Prepare prepare) throws IOException {
        if (prepare.epoch >= log.promised) {
            log.append(prepare.epoch, log.state);
            sendToPrimary(prepare.epoch, new Promise(prepare.epoch, log.state));
        }
        return this;
    }

    private Behavior<Command> onPromise(Promise promise) {
        if (promise.epoch != epoch || isMajority(promises)) {
            return this;
        }
        if (bug != Bug.LOST_UPDATE) { // this replica may have missed what a majority has stored
            latest = State.newer(latest, promise.state);
        }
        if (isMajority(++promises)) {
            waiting.forEach(this::execute);
            waiting.clear();
        }
        return this;
    }

    /** A read is replicated like a write, which proves that this replica is still the primary. */
    private void execute(Command request) {
        latest = latest.next(epoch);
        if (request instanceof Put put) {
            latest = latest.with(put.key, put.value);
            pending.put(latest.version(), new Pending(put.replyTo, Done.done(), 0));
        } else if (request instanceof Get get) {
            pending.put(latest.version(), new Pending(get.replyTo, new Value(latest.values().get(get.key)), 0));
        }
        replicas.forEach(replica -> send(replica, new Store(latest)));
    }

    private Behavior<Command> onStore(Store store) throws IOException {
        var state = store.state;
        if (state.epoch() >= log.promised) {
            log.append(state.epoch(), State.newer(state, log.state));
            sendToPrimary(state.epoch(), new Stored(state.epoch(), state.version()));
        }
        return this;
    }

    private Behavior<Command> onStored(Stored stored) {
        var request = stored.epoch == epoch ? pending.remove(stored.version) : null;
        if (request != null && isMajority(request.confirmations + 1)) {
            request.replyTo.tell(request.answer);
        } else if (request != null) {
            pending.put(stored.version, new Pending(request.replyTo, request.answer, request.confirmations + 1));
        }
        return this;
    }

    private boolean isMajority(int count) {
        return count > replicas.size() / 2;
    }

    private void sendToPrimary(long primaryEpoch, Command message) {
        send(replicas.get((int) (primaryEpoch % replicas.size())), message);
    }

    /** An actor path, unlike an {@code ActorRef}, stays valid when its system restarts. */
    private void send(String replica, Command message) {
        getContext().getSystem().classicSystem().actorSelection(replica).tell(message, null);
    }
}
