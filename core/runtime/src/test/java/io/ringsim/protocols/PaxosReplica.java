package io.ringsim.protocols;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.WRITE;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.io.IOException;
import java.io.Serializable;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One replica of a leaderless map of registers (CASPaxos). Each call is one round of single-decree Paxos, and each replica
 * is both a proposer and an acceptor.
 */
final class PaxosReplica extends AbstractBehavior<PaxosReplica.Command> {
    enum Bug {
        NONE,
        /** A power loss can undo the rename that stores a register. */
        NO_DIRECTORY_FSYNC,
        /** A restart forgets the promises. */
        PROMISE_IN_MEMORY,
        /** A read returns a value that only a minority may have accepted. */
        READ_WITHOUT_ACCEPT,
        /** An acceptor accepts a ballot below its promise. */
        IGNORES_PROMISE
    }

    sealed interface Command extends Serializable {}

    /** A write, which is answered with Done, or with {@link #NO_VALUE} a read, which is answered with an Integer. */
    record Call(String key, int value, ActorRef<Object> replyTo) implements Command {}

    private record Prepare(String key, long ballot) implements Command {}

    private record Promise(int from, long ballot, long accepted, int value) implements Command {}

    private record Accept(String key, long ballot, int value) implements Command {}

    private record Accepted(int from, long ballot) implements Command {}

    private record Rejected(long ballot, long promised) implements Command {}

    private record Register(long promised, long accepted, int value) {}

    private record Round(Call call, int retries, Map<Integer, Promise> promises, Set<Integer> acceptors) {}

    static final int NO_VALUE = 0;
    private static final int QUORUM = 2;
    private static final int MAX_RETRIES = 3;
    private static final String GENERATION_KEY = "generation";

    // The decimal digits of a ballot are a counter, the generation of the proposer, and its index.
    private static final long COUNTER_UNIT = 10_000;
    private static final long GENERATION_UNIT = 10;

    private final int index;
    private final List<String> replicas;
    private final Path directory;
    private final Bug bug;
    private final Map<String, Register> registers = new TreeMap<>();
    private final Map<Long, Round> rounds = new TreeMap<>(); // by ballot
    private final long generation;
    private long counter;

    static Behavior<Command> create(int index, List<String> replicas, Path directory, Bug bug) {
        return Behaviors.setup(context -> new PaxosReplica(context, index, replicas, directory, bug));
    }

    private PaxosReplica(ActorContext<Command> context, int index, List<String> replicas, Path directory, Bug bug)
            throws IOException {
        super(context);
        this.index = index;
        this.replicas = replicas;
        this.directory = directory;
        this.bug = bug;
        this.generation = load(GENERATION_KEY).promised + 1;
        save(GENERATION_KEY, new Register(generation, 0, NO_VALUE));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Call.class, call -> propose(call, 0))
                .onMessage(Prepare.class, this::onPrepare)
                .onMessage(Promise.class, this::onPromise)
                .onMessage(Accept.class, this::onAccept)
                .onMessage(Accepted.class, this::onAccepted)
                .onMessage(Rejected.class, this::onRejected)
                .build();
    }

    private Behavior<Command> propose(Call call, int retries) {
        long ballot = ++counter * COUNTER_UNIT + generation * GENERATION_UNIT + index;
        rounds.put(ballot, new Round(call, retries, new TreeMap<>(), new TreeSet<>()));
        return broadcast(new Prepare(call.key, ballot));
    }

    private Behavior<Command> onPrepare(Prepare prepare) throws IOException {
        var register = load(prepare.key);
        counter = Math.max(counter, prepare.ballot / COUNTER_UNIT);
        if (prepare.ballot <= register.promised) {
            return sendToProposer(prepare.ballot, new Rejected(prepare.ballot, register.promised));
        }
        var promised = new Register(prepare.ballot, register.accepted, register.value);
        if (bug == Bug.PROMISE_IN_MEMORY) {
            registers.put(prepare.key, promised);
        } else {
            save(prepare.key, promised);
        }
        return sendToProposer(prepare.ballot, new Promise(index, prepare.ballot, register.accepted, register.value));
    }

    private Behavior<Command> onPromise(Promise promise) {
        var round = rounds.get(promise.ballot);
        if (round == null || round.promises.size() == QUORUM) {
            return this;
        }
        round.promises.put(promise.from, promise);
        if (round.promises.size() < QUORUM) {
            return this;
        }
        boolean isRead = round.call.value == NO_VALUE;
        if (isRead && bug == Bug.READ_WITHOUT_ACCEPT) {
            return complete(promise.ballot, round);
        }
        return broadcast(new Accept(round.call.key, promise.ballot, isRead ? latestValue(round) : round.call.value));
    }

    private Behavior<Command> onAccept(Accept accept) throws IOException {
        var register = load(accept.key);
        long lowestBallot = bug == Bug.IGNORES_PROMISE ? register.accepted : register.promised;
        if (accept.ballot < lowestBallot) {
            return sendToProposer(accept.ballot, new Rejected(accept.ballot, register.promised));
        }
        save(accept.key, new Register(Math.max(accept.ballot, register.promised), accept.ballot, accept.value));
        return sendToProposer(accept.ballot, new Accepted(index, accept.ballot));
    }

    private Behavior<Command> onAccepted(Accepted accepted) {
        var round = rounds.get(accepted.ballot);
        boolean isChosen = round != null && round.acceptors.add(accepted.from) && round.acceptors.size() == QUORUM;
        return isChosen ? complete(accepted.ballot, round) : this;
    }

    /** Only a round that has sent no Accept can be repeated, or its write could take effect twice. */
    private Behavior<Command> onRejected(Rejected rejected) {
        counter = Math.max(counter, rejected.promised / COUNTER_UNIT);
        var round = rounds.get(rejected.ballot);
        if (round == null || round.promises.size() == QUORUM || round.retries == MAX_RETRIES) {
            return this;
        }
        rounds.remove(rejected.ballot);
        return propose(round.call, round.retries + 1);
    }

    private Behavior<Command> complete(long ballot, Round round) {
        rounds.remove(ballot);
        round.call.replyTo.tell(round.call.value == NO_VALUE ? latestValue(round) : Done.getInstance());
        return this;
    }

    private static int latestValue(Round round) {
        return Collections.max(round.promises.values(), Comparator.comparingLong(Promise::accepted)).value;
    }

    private Behavior<Command> broadcast(Command message) {
        replicas.forEach(replica -> send(replica, message));
        return this;
    }

    private Behavior<Command> sendToProposer(long ballot, Command message) {
        send(replicas.get((int) (ballot % GENERATION_UNIT)), message);
        return this;
    }

    private void send(String replica, Command message) {
        getContext().getSystem().classicSystem().actorSelection(replica).tell(message, null);
    }

    private Register load(String key) throws IOException {
        var register = registers.get(key);
        if (register == null) {
            var file = directory.resolve(key);
            var fields = (Files.exists(file) ? Files.readString(file) : "0 0 0").split(" ", -1);
            register = new Register(Long.parseLong(fields[0]), Long.parseLong(fields[1]), Integer.parseInt(fields[2]));
            registers.put(key, register);
        }
        return register;
    }

    private void save(String key, Register register) throws IOException {
        var text = register.promised + " " + register.accepted + " " + register.value;
        var temporary = Files.writeString(directory.resolve(key + ".tmp"), text);
        try (var file = FileChannel.open(temporary, WRITE)) {
            file.force(true);
        }
        Files.move(temporary, directory.resolve(key), ATOMIC_MOVE);
        if (bug != Bug.NO_DIRECTORY_FSYNC) {
            try (var parent = FileChannel.open(directory)) {
                parent.force(true);
            }
        }
        registers.put(key, register);
    }
}
