package io.ringsim.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A workload of clients that contend for the same key at the same time. Most bugs of a replicated protocol need calls
 * that overlap, and calls at independent random times almost never do.
 *
 * <pre>{@code
 * interface Store {
 *     CompletionStage<Optional<Integer>> get(String key);
 *     CompletionStage<Void> put(String key, int value);
 * }
 *
 * void exercise(Simulation simulation, List<Store> replicas) {
 *     var history = simulation.history(Model.map());
 *     ConcurrentClients.run(simulation, 4, 300, client -> {
 *         var store = client.random().pick(replicas);
 *         var key = client.key(List.of("x", "y", "z"));
 *         int value = client.uniqueValue();
 *         return client.random().nextBoolean()
 *                 ? history.record(client.name(), KeyValueCall.put(key, value), () -> store.put(key, value))
 *                 : history.record(client.name(), KeyValueCall.get(key), () -> store.get(key));
 *     });
 * }
 * }</pre>
 *
 * <p>The clients call in bursts, at most two seconds apart. In a burst, some or all clients start within a few round
 * trips, and each makes up to three calls in a row. A client waits for each call, for at most a minute. After a failed
 * call it backs off for 0.25 to 8 seconds, because unknown outcomes make a {@link CallHistory} expensive to check.
 */
public final class ConcurrentClients {
    /** One client, as it is about to make a call. Not thread-safe. */
    public static final class Client {
        private final int clientIndex;
        private final Randomness random;
        private final int keyChoice;
        private final int uniqueValue;

        private Client(int clientIndex, Randomness random, int keyChoice, int uniqueValue) {
            this.clientIndex = clientIndex;
            this.random = random;
            this.keyChoice = keyChoice;
            this.uniqueValue = uniqueValue;
        }

        /** {@return the position of this client, from 0 to the number of clients minus 1} */
        public int index() {
            return clientIndex;
        }

        /** {@return the name for {@link CallHistory#record}: {@code c0}, {@code c1} and so on} */
        public String name() {
            return "c" + clientIndex;
        }

        /**
         * {@return the key for which the clients contend now} It changes with some of the bursts.
         *
         * @param keys the keys of the test, in the same order for every call; not empty
         */
        public <K> K key(List<K> keys) {
            return keys.get(keyChoice % keys.size());
        }

        /** {@return a positive number that no other call in the simulation gets} A read of it identifies its write. */
        public int uniqueValue() {
            return uniqueValue;
        }

        /** {@return the random numbers for the other choices of this call, such as its operation and its replica} */
        public Randomness random() {
            return random;
        }
    }

    private static final Duration MAX_BURST_INTERVAL = Duration.ofSeconds(2);
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration MIN_BACKOFF = Duration.ofMillis(250);
    private static final int MAX_BACKOFF_DOUBLINGS = 5;
    private static final int MAX_CALLS_IN_A_ROW = 3;
    private static final double KEY_CHANGE_PROBABILITY = 0.2; // low, so that calls revisit a key after a fault
    private static final double PARTICIPATION_PROBABILITY = 0.75;
    // The range of the time over which the calls of a burst start, in round trips.
    private static final double MIN_SPREAD = 0.05;
    private static final double MAX_SPREAD = 4;

    private final World world;
    private final Function<Client, CompletionStage<?>> call;
    private final Randomness random;
    private final boolean[] isBusy;
    private final int[] failuresInARow;
    private int callsToStart;
    private int callsToEnd;
    private int keyChoice;
    private long fastestCallNanos = MAX_BURST_INTERVAL.toNanos(); // the estimate of one round trip

    private ConcurrentClients(World world, int clients, int calls, Function<Client, CompletionStage<?>> call) {
        this.world = world;
        this.call = Objects.requireNonNull(call, "call");
        this.random = world.randomness.fork("clients after " + world.clientCalls);
        this.isBusy = new boolean[clients];
        this.failuresInARow = new int[clients];
        this.callsToStart = calls;
        this.callsToEnd = calls;
    }

    /**
     * Runs the simulation until the clients have made their calls, and each call has completed or is a minute old. Four
     * clients make up to six calls per second of virtual time, and fewer during faults.
     *
     * @param clients the number of clients, at least 1; see {@link CallHistory} for the number that a model tolerates
     * @param calls the number of calls of all clients together, at least 1
     * @param call starts one call without waiting, usually with {@link CallHistory#record}. It returns a stage that
     *     completes with the call, exceptionally after a timeout. An exception that it throws ends the run, and so
     *     does a stage that fails with an {@code AssertionError} or a programming error, such as a null pointer.
     * @throws IllegalArgumentException if {@code clients} or {@code calls} is less than 1
     */
    public static void run(Simulation simulation, int clients, int calls, Function<Client, CompletionStage<?>> call) {
        if (clients < 1 || calls < 1) {
            throw new IllegalArgumentException(
                    "the numbers of clients and calls must be at least 1, but are " + clients + " and " + calls);
        }
        var workload = new ConcurrentClients(simulation.world(), clients, calls, call);
        workload.scheduleBurst();
        simulation.runUntil(() -> workload.callsToEnd == 0, CALL_TIMEOUT.multipliedBy(2L * calls));
    }

    /**
     * Schedules the next burst. Its time and random choices do not depend on earlier calls, so that they stay the same
     * when shrinking reruns the seed without some of its faults.
     */
    private void scheduleBurst() {
        var choices = Randomness.of(random.nextLong());
        world.events.schedule(choices.nextLong(MAX_BURST_INTERVAL.toNanos()), () -> {
            if (callsToStart > 0) {
                startBurst(choices);
                scheduleBurst();
            }
        });
    }

    private void startBurst(Randomness choices) {
        if (choices.withProbability(KEY_CHANGE_PROBABILITY)) {
            keyChoice = choices.nextInt(Integer.MAX_VALUE);
        }
        double spreadInRoundTrips = FaultChoices.logUniform(MIN_SPREAD, MAX_SPREAD, choices);
        for (int clientIndex = 0; clientIndex < isBusy.length; clientIndex++) {
            var clientChoices = choices.fork("client " + clientIndex);
            if (!isBusy[clientIndex] && clientChoices.withProbability(PARTICIPATION_PROBABILITY)) {
                scheduleCallOrRest(
                        clientIndex, 1 + clientChoices.nextInt(MAX_CALLS_IN_A_ROW), spreadInRoundTrips, clientChoices);
            }
        }
    }

    /** Schedules the client's next call of the burst. If no call is left, frees the client for the next burst. */
    private void scheduleCallOrRest(
            int clientIndex, int callsLeftInBurst, double spreadInRoundTrips, Randomness choices) {
        isBusy[clientIndex] = callsLeftInBurst > 0 && callsToStart > 0;
        if (isBusy[clientIndex]) {
            callsToStart--;
            long delay = (long) (choices.nextDouble() * spreadInRoundTrips * fastestCallNanos);
            world.events.schedule(delay, () -> startCall(clientIndex, callsLeftInBurst, spreadInRoundTrips, choices));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback handles every outcome
    private void startCall(int clientIndex, int callsLeftInBurst, double spreadInRoundTrips, Randomness choices) {
        long start = world.clock.nanos();
        var client = new Client(clientIndex, Randomness.of(choices.nextLong()), keyChoice, ++world.clientCalls);
        var completion = Stages.direct(call.apply(client)).toCompletableFuture();
        var timeout = world.events.schedule(CALL_TIMEOUT.toNanos(), () -> completion.cancel(false));
        completion.whenComplete((result, failure) -> {
            timeout.cancel();
            callsToEnd--;
            if (failure == null) {
                recordSuccess(clientIndex, world.clock.nanos() - start);
                scheduleCallOrRest(clientIndex, callsLeftInBurst - 1, spreadInRoundTrips, choices);
            } else if (TestIdentity.isDefect(failure)) {
                world.pendingErrors.throwLater(new AssertionError(
                        "a call of " + client.name() + " threw " + TestIdentity.rootCause(failure), failure));
            } else {
                backOff(clientIndex);
            }
        });
    }

    private void recordSuccess(int clientIndex, long elapsedNanos) {
        failuresInARow[clientIndex] = 0;
        if (elapsedNanos > 0) { // a call that completes at once, as from a cache, has made no round trip
            fastestCallNanos = Math.min(fastestCallNanos, elapsedNanos);
        }
    }

    /** Keeps a client out of the bursts for a time that doubles with each consecutive failure. */
    private void backOff(int clientIndex) {
        int doublings = Math.min(failuresInARow[clientIndex], MAX_BACKOFF_DOUBLINGS);
        failuresInARow[clientIndex]++;
        world.events.schedule(MIN_BACKOFF.toNanos() << doublings, () -> isBusy[clientIndex] = false);
    }
}
