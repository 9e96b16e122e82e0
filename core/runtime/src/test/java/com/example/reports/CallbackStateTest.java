package com.example.reports;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.runAsync;
import static java.util.concurrent.CompletableFuture.supplyAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSweep;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import scala.runtime.IntRef;

/** The agent does not check RingSim's own packages, so these programs are outside them. */
@Tag("agent")
@SuppressWarnings("FutureReturnValueIgnored")
@Tag("full")
class CallbackStateTest {
    @ParameterizedTest
    @CsvSource({
        "field, the field Counter.total",
        "completedByATimer, the field Counter.total",
        "scheduled, the field Counter.total",
        "scalaFuture, the field Counter.total",
        "methodReference, the ArrayList in the field items",
        "map, the HashMap in the field counts",
        "view, the HashMap in the field counts",
        "stateObject, the HashMap in the field totals",
        "multimap, the ArrayList in the field groups",
        "givenFunction, the HashMap in the field counts",
        "stream, the field Counter.total",
        "nested, the field Totals.sum"
    })
    void aCallbackThatModifiesAnActorIsReported(String mistake, String state) {
        isReported(state, simulation -> run(simulation, Behaviors.setup(Counter::new), mistake));
    }

    @Test
    void aRaceIsOneKindOfFailureWhicheverAccessRevealsIt() {
        assertThatThrownBy(() -> SimulationSweep.seeds(10)
                        .run(simulation -> run(simulation, Behaviors.setup(Counter::new), "map", "put")))
                .hasMessageContaining("seeds failed, first");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TimerScheduler.cancelAll", "StashBuffer.clear", "ActorContext.getLog"})
    void aCallbackMayNotUseTheTimersStashOrContext(String method) {
        Behavior<String> actor = Behaviors.withTimers(timers -> Behaviors.withStash(
                1,
                stash -> Behaviors.setup(context -> {
                    Runnable call = switch (method) {
                        case "TimerScheduler.cancelAll" -> () -> timers.cancelAll();
                        case "StashBuffer.clear" -> () -> stash.clear();
                        default -> () -> context.getLog();
                    };
                    call.run();
                    return Behaviors.receiveMessage(any -> {
                        CompletableFuture.runAsync(call);
                        return Behaviors.same();
                    });
                })));

        assertThatThrownBy(() -> SimulationSweep.seeds(1).run(simulation -> run(simulation, actor, "work")))
                .hasMessageContaining("calls " + method + ", which only the actor itself may do");
    }

    @Test
    void aCapturedArrayIsState() {
        isReported("a captured int[]", simulation -> {
            var total = new int[1];
            run(simulation, onEach(() -> supplyAsync(() -> 1).thenAcceptAsync(one -> total[0] += one)), "add");
        });
    }

    @Test
    void aCapturedScalaVarIsState() {
        isReported("a captured var", simulation -> {
            var total = IntRef.zero();
            run(simulation, onEach(() -> runAsync(() -> total.elem++)), "add");
        });
    }

    @Test
    void aClassicActorsFieldIsStateEvenIfTheTestCompletesTheFuture() {
        isReported("the field Classic.last", simulation -> {
            var result = new CompletableFuture<String>();
            var system = ActorSystem.create("counter");
            system.actorOf(Props.create(Classic.class, Classic::new), "classic").tell(result, system.deadLetters());
            simulation.runFor(Duration.ofMinutes(1));
            result.complete("done");
            simulation.runFor(Duration.ofMinutes(1));
        });
    }

    @SimulationTest(seeds = 2, failOnFindings = true)
    void theCheckCanBeSwitchedOff(Simulation simulation) {
        simulation.allowStateChangesInCallbacks();

        run(simulation, Behaviors.setup(Counter::new), "field");
    }

    @SimulationTest(seeds = 10, failOnFindings = true)
    void synchronizedAndLocalAccessesAreCorrect(Simulation simulation) {
        run(
                simulation,
                Behaviors.setup(Counter::new),
                "piped",
                "joined",
                "joinedStream",
                "completed",
                "local",
                "threadSafe",
                "monitor",
                "lock",
                "fake");
    }

    @SimulationTest(seeds = 10, failOnFindings = true)
    void aTestMayCollectResultsFromCallbacks(Simulation simulation) {
        var results = new ArrayList<Integer>();
        var last = new int[1];

        run(simulation, onEach(() -> supplyAsync(() -> last[0] = 1).thenAcceptAsync(results::add)), "add");

        assertThat(results).isNotEmpty();
    }

    @SimulationTest(seeds = 10, failOnFindings = true)
    void stateMayBeConfinedToOneThreadOrVolatile(Simulation simulation) {
        run(simulation, Behaviors.setup(Confined::new), "add");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "type = PinnedDispatcher, executor = thread-pool-executor",
                "executor = thread-pool-executor, thread-pool-executor.fixed-pool-size = 1",
                "fork-join-executor { parallelism-min = 1, parallelism-max = 1 }"
            })
    void stateMayBeConfinedToADispatcherWithOneThread(String dispatcher) {
        try (var simulation = Simulation.seeded(1)) {
            runWith(simulation, dispatcher, DispatcherSelector.fromConfig("own"), "scalaFuture", "read");
            runWith(simulation, dispatcher, DispatcherSelector.defaultDispatcher(), "ownDispatcher");
        }
        isReported(
                "the field Counter.total",
                simulation -> runWith(
                        simulation, dispatcher, DispatcherSelector.defaultDispatcher(), "ownDispatcher", "read"));
    }

    private static void runWith(
            Simulation simulation, String dispatcher, DispatcherSelector ofActor, String... commands) {
        var config = ConfigFactory.parseString("own { " + dispatcher + " }");
        simulation.start(
                "counter",
                Behaviors.setup(parent -> {
                    var counter = parent.spawn(Behaviors.setup(Counter::new), "counter", ofActor);
                    for (int i = 0; i < 5; i++) {
                        List.of(commands).forEach(counter::tell);
                    }
                    return Behaviors.empty();
                }),
                config);
        simulation.run();
    }

    @SimulationTest(seeds = 10, failOnFindings = true)
    void anActorMayLendABufferUntilItsFuturesComplete(Simulation simulation) {
        simulation.start("lender", Behaviors.<Integer>setup(lender -> {
            var buffer = new int[2];
            lender.getSelf().tell(5);
            return Behaviors.receiveMessage(rounds -> {
                assertThat(buffer[0]).isEqualTo(buffer[1]);
                if (rounds > 0) {
                    var both = CompletableFuture.allOf(runAsync(() -> buffer[0]++), runAsync(() -> buffer[1]++));
                    lender.pipeToSelf(both, (done, failed) -> rounds - 1);
                }
                return Behaviors.same();
            });
        }));
        simulation.runFor(Duration.ofMinutes(1));
    }

    private static void isReported(String state, Consumer<Simulation> program) {
        assertThatThrownBy(() -> {
                    for (int seed = 1; seed <= 10; seed++) {
                        try (var simulation = Simulation.seeded(seed)) {
                            program.accept(simulation);
                        }
                    }
                })
                .hasMessageContainingAll(
                        "a callback at CallbackStateTest.java:", "://counter/user", state, "pipeToSelf");
    }

    private static void run(Simulation simulation, Behavior<String> behavior, String... commands) {
        var counter = simulation.start("counter", behavior);
        for (int i = 0; i < 5; i++) {
            List.of(commands).forEach(counter::tell);
        }
        simulation.runFor(Duration.ofMinutes(1));
        counter.tell("read");
        simulation.runFor(Duration.ofMinutes(1));
    }

    /** A message handler that ignores the content of its message. */
    private interface Handler extends akka.japi.Function<String, Behavior<String>> {
        void handle();

        @Override
        default Behavior<String> apply(String message) {
            handle();
            return Behaviors.same();
        }
    }

    private static Behavior<String> onEach(Handler handler) {
        return Behaviors.receiveMessage(handler);
    }

    private static Consumer<Counter> forgetting(String item) {
        return counter -> runAsync(() -> counter.counts.remove(item));
    }

    static final class Totals {
        final Map<String, Integer> byItem = new HashMap<>();
        double sum;
    }

    static final class FakeService {
        private int calls;

        CompletableFuture<Integer> call() {
            return supplyAsync(() -> ++calls);
        }
    }

    static final class Counter extends AbstractBehavior<String> {
        private final Map<String, Integer> counts = new HashMap<>();
        private final Map<String, Integer> concurrent = new ConcurrentHashMap<>();
        private final List<Integer> wrapped = Collections.synchronizedList(new ArrayList<>());
        private final ReentrantLock lock = new ReentrantLock();
        private final FakeService service = new FakeService();
        private final Totals totals = new Totals();
        private final Map<String, List<String>> groups =
                new HashMap<>(Collections.singletonMap("tea", new ArrayList<>()));
        private final Consumer<Counter> given = forgetting("tea");
        private List<Integer> items = new ArrayList<>();
        long total;
        int underMonitor;
        int underLock;

        Counter(ActorContext<String> context) {
            super(context);
        }

        @Override
        public Receive<String> createReceive() {
            return newReceiveBuilder().onAnyMessage(this::onCommand).build();
        }

        private Behavior<String> onCommand(String command) {
            var context = getContext();
            var executor = context.getExecutionContext();
            switch (command) {
                case "field" -> supplyAsync(() -> 1).thenAccept(one -> total += one);
                case "completedByATimer" ->
                    new CompletableFuture<Integer>()
                            .completeOnTimeout(1, 1, TimeUnit.SECONDS)
                            .thenAccept(one -> total += one);
                case "scheduled" ->
                    context.getSystem().scheduler().scheduleOnce(Duration.ofSeconds(1), () -> total++, executor);
                case "scalaFuture" -> scala.concurrent.Future.successful(1).foreach(one -> total += one, executor);
                case "ownDispatcher" ->
                    runAsync(
                            () -> total++,
                            context.getSystem().dispatchers().lookup(DispatcherSelector.fromConfig("own")));
                case "methodReference" -> supplyAsync(() -> 1).thenAccept(items::add);
                case "map" -> runAsync(() -> counts.merge("tea", 1, Integer::sum));
                case "view" -> runAsync(() -> counts.values().removeIf(count -> count == 0));
                case "stateObject" -> runAsync(() -> totals.byItem.remove("tea"));
                case "multimap" ->
                    runAsync(() -> groups.getOrDefault("tea", new ArrayList<>()).remove("green"));
                case "givenFunction" -> given.accept(this);
                case "put" -> counts.put("tea", 1);
                case "stream" -> Source.range(1, 3).runForeach(one -> total += one, context.getSystem());
                case "joinedStream" ->
                    Source.range(1, 3)
                            .runForeach(one -> total += one, context.getSystem())
                            .toCompletableFuture()
                            .join();
                case "nested" -> runAsync(() -> totals.sum++);
                case "piped" -> context.pipeToSelf(supplyAsync(() -> 1), (one, failed) -> "read " + total++);
                case "joined" -> runAsync(() -> total++).join();
                case "completed" -> completedFuture(1).thenAccept(one -> total += one);
                case "local" ->
                    context.pipeToSelf(supplyAsync(Counter::load), (loaded, failed) -> {
                        items = loaded;
                        return "read";
                    });
                case "threadSafe" -> runAsync(() -> wrapped.add(concurrent.merge("tea", wrapped.size(), Integer::sum)));
                case "monitor" -> runAsync(this::addUnderMonitor);
                case "lock" -> runAsync(this::addUnderLock);
                case "fake" -> service.call();
                default -> total += List.copyOf(items).size();
            }
            return this;
        }

        private static List<Integer> load() {
            var loaded = new ArrayList<Integer>();
            loaded.add(loaded.size());
            return loaded;
        }

        private synchronized void addUnderMonitor() {
            underMonitor++;
        }

        private void addUnderLock() {
            lock.lock();
            try {
                underLock++;
            } finally {
                lock.unlock();
            }
        }
    }

    static final class Confined extends AbstractBehavior<String> {
        private final ExecutorService thread = Executors.newSingleThreadExecutor();
        private int total;
        volatile int published;

        Confined(ActorContext<String> context) {
            super(context);
        }

        @Override
        public Receive<String> createReceive() {
            return newReceiveBuilder()
                    .onAnyMessage(any -> {
                        thread.execute(() -> published = ++total);
                        return this;
                    })
                    .build();
        }
    }

    static final class Classic extends AbstractActor {
        Object last = "";

        @Override
        public AbstractActor.Receive createReceive() {
            return receiveBuilder()
                    .matchAny(future -> ((CompletableFuture<?>) future).thenAccept(value -> last = value))
                    .build();
        }
    }
}
