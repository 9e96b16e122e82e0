package io.ringsim.workload;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.coordinator.ConditionalOutcome.Decided;
import io.ringsim.coordinator.ConsistencyLevel;
import io.ringsim.coordinator.ReadOutcome;
import io.ringsim.coordinator.RequestWatch;
import io.ringsim.coordinator.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Node;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Clients that add to numbers: to counters, and to cells on the condition that they are what was read. They check at once what they
 * are told. A number has its own partition, so that no other client deletes it.
 */
final class Adders extends AbstractBehavior<SideCommand> {
    static final int CLIENTS = 3;
    private static final Bytes CELL = Bytes.utf8("number");
    private static final Bytes COUNTER = Bytes.utf8("counter");
    private static final Bytes COLUMN = Bytes.utf8("value");

    private record Ask(int client) implements SideCommand {}

    private record Answered(int client, int line, RequestWatch.Outcome outcome) implements SideCommand {}

    /** There is no answer, or it has been judged. */
    private record Over(int client) implements SideCommand {}

    private enum Kind {
        ADD,
        COUNT,
        READ,
        READ_COUNTER
    }

    /**
     * A request without an answer yet.
     *
     * @param certain what the number was at least when it began
     */
    private record Open(
            int client,
            int line,
            Kind kind,
            Contact contact,
            Duration began,
            long certain,
            ActorRef<RequestWatch.Outcome> answers) {
        @Override
        public String toString() {
            var level = kind == Kind.ADD || kind == Kind.READ ? "SERIAL" : "QUORUM";
            return String.format(
                    Locale.ROOT,
                    "adder %d, at %s through %s at %.3fs",
                    client,
                    level,
                    contact.node(),
                    began.toNanos() / 1e9);
        }
    }

    private final Clients.Setup setup;
    private final TimerScheduler<SideCommand> timers;
    private final Clock clock;
    private final Key key;
    private final AddedNumber number = new AddedNumber();
    private final SortedMap<Integer, Open> open = new TreeMap<>();
    private final Randomness chance;
    private final Duration pause;
    private final Excuses excuses = new Excuses();
    private int lines;

    private boolean isFinishing;

    private Adders(ActorContext<SideCommand> context, TimerScheduler<SideCommand> timers, Clients.Setup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        this.clock = Clock.of(context.getSystem());
        this.chance = setup.chance().fork("adders");
        this.key = Key.of(setup.ring().partitioner(), Bytes.utf8("number"));
        double rate = setup.workload().rate() * setup.workload().mix().adds();
        this.pause = rate == 0 ? Duration.ofSeconds(1) : Duration.ofNanos((long) (2e9 * CLIENTS / rate));
        for (int client = 1; client <= CLIENTS; client++) {
            rest(client);
        }
    }

    static Behavior<SideCommand> create(Clients.Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new Adders(context, timers, setup)));
    }

    private void rest(int client) {
        var next = new Ask(client);
        timers.startSingleTimer(next, next, Duration.ofNanos((long) (pause.toNanos() * chance.nextDouble())));
    }

    @Override
    public Receive<SideCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(Ask.class, ask -> onAsk(ask.client()))
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(Over.class, over -> onOver(over.client()))
                .onMessage(SideCommand.Forget.class, forget -> {
                    excuses.forget(forget.why());
                    return this;
                })
                .onMessageEquals(SideCommand.Finish.INSTANCE, () -> {
                    isFinishing = true;
                    return open.isEmpty() ? Behaviors.stopped() : this;
                })
                .build();
    }

    private Behavior<SideCommand> onAsk(int client) {
        var contacts = setup.contacts().get();
        if (isFinishing || contacts.isEmpty()) {
            rest(client);
            return this;
        }
        var kind = chance.pick(List.of(Kind.values()));
        long certain = kind == Kind.READ_COUNTER ? number.counted() : number.least();
        var began = clock.now().minus(setup.begin());
        var request = new Open(client, ++lines, kind, chance.pick(contacts), began, certain, answers(client, lines));
        open.put(client, request);
        if (kind == Kind.COUNT) {
            number.count();
        }
        request.contact().actor().tell(command(kind, request.answers()));
        var over = new Over(client);
        timers.startSingleTimer(over, over, setup.workload().timeout());
        return this;
    }

    private ActorRef<RequestWatch.Outcome> answers(int client, int line) {
        var self = getContext().getSelf();
        return getContext().spawnAnonymous(Behaviors.receiveMessage(outcome -> {
            self.tell(new Answered(client, line, outcome));
            return Behaviors.same();
        }));
    }

    private Node.Command command(Kind kind, ActorRef<RequestWatch.Outcome> replyTo) {
        return switch (kind) {
            case ADD ->
                new ClientCommand.WriteIf(
                        query(CELL),
                        (current, timestamp) -> Optional.of(write(CELL, timestamp, number(current) + 1)),
                        ConsistencyLevel.SERIAL,
                        ConsistencyLevel.QUORUM,
                        replyTo);
            case COUNT -> new ClientCommand.Count(write(COUNTER, 0, 1), ConsistencyLevel.QUORUM, replyTo);
            case READ -> new ClientCommand.Read(query(CELL), ConsistencyLevel.SERIAL, replyTo);
            case READ_COUNTER -> new ClientCommand.Read(query(COUNTER), ConsistencyLevel.QUORUM, replyTo);
        };
    }

    private PartitionQuery query(Bytes row) {
        return PartitionQuery.named(setup.workload().table(), key, List.of(row));
    }

    private Mutation write(Bytes row, long timestamp, long value) {
        var cell = Cell.live(COLUMN, timestamp, Bytes.ofLong(value));
        return Mutation.of(setup.workload().table(), Partition.of(key, Row.of(row, cell)));
    }

    /** The value of a cell, or the sum of a counter's elements. */
    private static long number(Partition partition) {
        return partition.rows().stream()
                .flatMap(row -> row.cells().stream())
                .mapToLong(cell -> cell.value().longAt(0))
                .sum();
    }

    private Behavior<SideCommand> onAnswered(Answered answered) {
        var request = open.get(answered.client());
        if (request == null || request.line() != answered.line()) {
            return this;
        }
        judge(request, answered.outcome()).ifPresent(wrong -> tell(request, wrong));
        return onOver(answered.client());
    }

    private Optional<String> judge(Open request, RequestWatch.Outcome outcome) {
        if (outcome instanceof Decided decided && decided.applied()) {
            return number.added(request.toString(), number(decided.current()), request.certain());
        }
        if (outcome instanceof ReadOutcome.Found found) {
            long there = number(found.partition());
            return request.kind() == Kind.READ
                    ? number.found(there, request.certain())
                    : number.foundCount(there, request.certain());
        }
        if (outcome instanceof WriteOutcome.Written) {
            number.hasCounted();
        }
        return Optional.empty();
    }

    private void tell(Open request, String wrong) {
        var now = clock.now().minus(setup.begin());
        var why = excuses.of(request.contact());
        var sentence = request + ", " + wrong;
        setup.watcher()
                .tell(new Clients.Noticed(new Anomaly(Anomaly.Kind.LOST, now, Clients.name(key), sentence, why)));
    }

    /** The client rests until it asks again. */
    private Behavior<SideCommand> onOver(int client) {
        var request = open.remove(client);
        if (request == null) {
            return this;
        }
        getContext().stop(request.answers());
        timers.cancel(new Over(client));
        excuses.asked(request.contact());
        if (isFinishing && open.isEmpty()) {
            return Behaviors.stopped();
        }
        rest(client);
        return this;
    }
}
