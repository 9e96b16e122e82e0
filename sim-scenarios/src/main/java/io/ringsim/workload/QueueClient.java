package io.ringsim.workload;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.coordinator.ConsistencyLevel;
import io.ringsim.coordinator.ReadOutcome;
import io.ringsim.coordinator.RequestWatch;
import io.ringsim.coordinator.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Position;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Node;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A client that keeps queues in partitions of their own, at QUORUM: it puts rows at the end and deletes the first ones. Seldom
 * it reads a queue in small pages and checks what it finds. By then replicas have missed different rows and deletions, so
 * their pages end at different rows.
 */
final class QueueClient extends AbstractBehavior<SideCommand> {
    private static final int QUEUES = 4;
    private static final double READS = 0.03;
    /** A queue of this length is as likely to grow as to shrink. */
    private static final int LENGTH = 8;

    private static final int PAGE_MAX = 4;
    private static final Bytes COLUMN = Bytes.utf8("value");
    private static final String ROW = "queued ";
    private static final long ROW_MAX = 999_999_999;

    private enum Next implements SideCommand {
        INSTANCE
    }

    private record Answered(int line, RequestWatch.Outcome outcome) implements SideCommand {}

    private record Queue(Key key, QueueRows rows) {}

    /**
     * A read that is under way.
     *
     * @param how in words
     * @param rows of its pages so far
     */
    private record Reading(Queue queue, Contact contact, String how, Duration began, List<Long> rows) {}

    /** A request without an answer yet, and what is done with the answer. */
    private record Open(ActorRef<RequestWatch.Outcome> answers, Consumer<RequestWatch.Outcome> then) {}

    private final Clients.Setup setup;
    private final TimerScheduler<SideCommand> timers;
    private final Clock clock;
    private final Randomness chance;
    private final List<Queue> queues;
    private final Excuses excuses = new Excuses();
    private @Nullable Open open;
    private int lines;
    private long timestamp;
    private boolean isFinishing;

    private QueueClient(ActorContext<SideCommand> context, TimerScheduler<SideCommand> timers, Clients.Setup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        this.clock = Clock.of(context.getSystem());
        this.chance = setup.chance().fork("queues");
        this.queues = IntStream.rangeClosed(1, QUEUES)
                .mapToObj(number -> Key.of(setup.ring().partitioner(), Bytes.utf8("queue" + number)))
                .map(key -> new Queue(key, new QueueRows()))
                .toList();
        rest();
    }

    static Behavior<SideCommand> create(Clients.Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new QueueClient(context, timers, setup)));
    }

    @Override
    public Receive<SideCommand> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Next.INSTANCE, this::onNext)
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(SideCommand.Forget.class, forget -> {
                    excuses.forget(forget.why());
                    return this;
                })
                .onMessageEquals(SideCommand.Finish.INSTANCE, () -> {
                    isFinishing = true;
                    return open == null ? Behaviors.stopped() : this;
                })
                .build();
    }

    private void rest() {
        double rate = setup.workload().rate() * setup.workload().mix().queues();
        double seconds = rate == 0 ? 1 : 2 / rate;
        timers.startSingleTimer(Next.INSTANCE, Duration.ofNanos((long) (1e9 * seconds * chance.nextDouble())));
    }

    /** The rest is over, or the time for an answer. */
    private Behavior<SideCommand> onNext() {
        close();
        var contacts = setup.contacts().get();
        if (!isFinishing && !contacts.isEmpty()) {
            var queue = chance.pick(queues);
            var contact = chance.pick(contacts);
            if (chance.chance(READS)) {
                read(queue, contact);
            } else {
                write(queue, contact);
            }
        }
        return goOn();
    }

    private Behavior<SideCommand> onAnswered(Answered answered) {
        var request = open;
        if (request == null || answered.line() != lines) {
            return this;
        }
        close();
        request.then().accept(answered.outcome());
        return goOn();
    }

    private Behavior<SideCommand> goOn() {
        if (open != null) {
            return this;
        }
        rest();
        return isFinishing ? Behaviors.stopped() : this;
    }

    private void ask(
            Contact contact,
            Function<ActorRef<RequestWatch.Outcome>, Node.Command> request,
            Consumer<RequestWatch.Outcome> then) {
        var self = getContext().getSelf();
        int line = ++lines;
        ActorRef<RequestWatch.Outcome> answers = getContext().spawnAnonymous(Behaviors.receiveMessage(outcome -> {
            self.tell(new Answered(line, outcome));
            return Behaviors.same();
        }));
        open = new Open(answers, then);
        excuses.asked(contact);
        contact.actor().tell(request.apply(answers));
        timers.startSingleTimer(Next.INSTANCE, setup.workload().timeout());
    }

    private void close() {
        if (open != null) {
            getContext().stop(open.answers());
            open = null;
        }
    }

    private void write(Queue queue, Contact contact) {
        timestamp = Math.max(timestamp + 1, ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant()));
        var rows = queue.rows();
        boolean isPut = chance.nextInt(2 * LENGTH) >= rows.size();
        long number = isPut ? rows.put() : rows.take();
        var row = isPut
                ? Row.of(name(number), Cell.live(COLUMN, timestamp, Bytes.ofLong(number)))
                : Row.deleted(name(number), new Deletion(timestamp, nowSeconds()));
        var mutation = Mutation.of(setup.workload().table(), Partition.of(queue.key(), row));
        ask(contact, replyTo -> new ClientCommand.Write(mutation, ConsistencyLevel.QUORUM, replyTo), outcome -> {
            if (outcome instanceof WriteOutcome.Written && isPut) {
                rows.wasPut(number);
            } else if (outcome instanceof WriteOutcome.Written) {
                rows.wasTaken(number);
            }
        });
    }

    private void read(Queue queue, Contact contact) {
        int page = 1 + chance.nextInt(PAGE_MAX);
        var way = chance.pick(List.of("forwards", "backwards", "as a range"));
        var reading = new Reading(queue, contact, way + " in pages of " + page, now(), new ArrayList<>());
        if (way.equals("as a range")) {
            var all = setup.ring().partitioner().minimum();
            var range = new TokenRange(all, queue.key().token());
            var table = setup.workload().table();
            var slices = List.of(between(0, ROW_MAX));
            readRange(
                    reading,
                    new RangeQuery(table, range, Optional.empty(), slices, List.of(), Integer.MAX_VALUE, page));
        } else {
            readRows(reading, between(0, ROW_MAX), way.equals("backwards"), page);
        }
    }

    private void readRows(Reading reading, Slice left, boolean isBackwards, int page) {
        var query = new PartitionQuery(
                setup.workload().table(), reading.queue().key(), List.of(left), List.of(), isBackwards, page);
        ask(reading.contact(), replyTo -> new ClientCommand.Read(query, ConsistencyLevel.QUORUM, replyTo), outcome -> {
            if (outcome instanceof ReadOutcome.Found found) {
                var rows = numbers(found.partition());
                rows.sort(isBackwards ? Comparator.reverseOrder() : Comparator.naturalOrder());
                reading.rows().addAll(rows);
                if (rows.size() < page) {
                    judge(reading);
                } else {
                    long last = rows.get(rows.size() - 1);
                    readRows(
                            reading,
                            isBackwards ? between(0, last - 1) : between(last + 1, ROW_MAX),
                            isBackwards,
                            page);
                }
            }
        });
    }

    private void readRange(Reading reading, RangeQuery query) {
        ask(
                reading.contact(),
                replyTo -> new ClientCommand.ReadRange(query, ConsistencyLevel.QUORUM, replyTo),
                outcome -> {
                    if (outcome instanceof ReadOutcome.Page page) {
                        page.partitions().stream()
                                .filter(partition ->
                                        partition.key().equals(reading.queue().key()))
                                .forEach(partition -> reading.rows().addAll(numbers(partition)));
                        page.next().ifPresentOrElse(next -> readRange(reading, next), () -> judge(reading));
                    }
                });
    }

    private void judge(Reading reading) {
        var key = Clients.name(reading.queue().key());
        reading.queue().rows().read(reading.rows()).ifPresent(wrong -> {
            var sentence = String.format(
                    Locale.ROOT,
                    "a client read %s %s, at QUORUM through %s at %.3fs, and %s",
                    key,
                    reading.how(),
                    reading.contact().node(),
                    reading.began().toNanos() / 1e9,
                    wrong.words());
            var anomaly = new Anomaly(wrong.kind(), now(), key, sentence, excuses.of(reading.contact()));
            setup.watcher().tell(new Clients.Noticed(anomaly));
        });
    }

    private List<Long> numbers(Partition partition) {
        var numbers = new ArrayList<Long>();
        partition.rows().stream()
                .filter(row -> row.isLive(nowSeconds()))
                .forEach(row ->
                        numbers.add(Long.valueOf(row.clustering().toUtf8().substring(ROW.length()))));
        return numbers;
    }

    private static Slice between(long first, long last) {
        return new Slice(Position.before(name(first)), Position.after(name(last)));
    }

    /** Names have the order of the numbers. */
    private static Bytes name(long row) {
        return Bytes.utf8(String.format(Locale.ROOT, "%s%09d", ROW, row));
    }

    private Duration now() {
        return clock.now().minus(setup.begin());
    }

    private long nowSeconds() {
        return clock.instant().getEpochSecond();
    }
}
