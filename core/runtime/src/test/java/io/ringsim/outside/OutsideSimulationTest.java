package io.ringsim.outside;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.outside.CallSites.Call;
import io.ringsim.outside.Samples.Sample;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes every call that the agent redirects with and without the agent's rewriting, outside a simulation, and compares
 * the outcomes. If a call returns an object of another class, the methods of that object are compared too.
 *
 * <p>The calls come from the agent's rules. A new rule needs a change here only if {@link Samples} has no value for one
 * of its parameter types. The JVM of this test runs without the agent, so that the plain calls are the JDK's own.
 */
@Tag("full")
class OutsideSimulationTest {
    /** The calls that are not made, because they would reach beyond the test or never end. */
    private static final Pattern NOT_CALLED = Pattern.compile(String.join(
            "|",
            "java/net/(Datagram|Multicast)Socket.<init>\\(\\)V", // binds to all interfaces
            "java/net/InetAddress.getLocalHost.*", // may query a name server
            ".*\\[held\\] then .*awaitUninterruptibly.*", // no other thread knows the condition
            ".*ExecutionContext\\w*.reportFailure.*", // prints a stack trace
            ".* then the common pool's .*(setParallelism|cancelDelayedTasksOnShutdown).*")); // changes the JVM's pool

    /** The differences that are intended. */
    private static final Pattern INTENDED = Pattern.compile(String.join(
            "|",
            // The overload with an executor or a clock is called, which only an override or a mock can tell.
            "\\S*(/Complet\\w+\\.\\w+Async|Chronology.dateNow)\\(\\S* with \\[mock.*",
            // The stand-in for the common pool is another object, with its own counts of waiting tasks.
            ".* then the common pool's \\S*\\.(hashCode|getDelayedTaskCount)\\(.*",
            // Scala's singleton objects are never null.
            "scala/\\S*\\$\\.\\S* with \\[null.*",
            // The ordered sets and maps are copied again.
            "java/util/(Set|Map).copyOf\\S* with \\[(Set|Map).of\\](, interrupted)?"));

    /** Above this number of combinations, the arguments are varied one at a time. */
    private static final int MAX_COMBINATIONS = 80;

    private static final int MAX_ATTEMPTS = 40;
    private static final Duration MIN_GRACE = Duration.ofNanos(100_000);

    /** The first grace period of a call without a huge argument. It outlasts the samples' short timeouts. */
    private static final Duration ORDINARY_GRACE = Duration.ofMillis(2);

    private static final Duration MAX_GRACE = Duration.ofSeconds(1);
    private static final Pattern NUMBER = Pattern.compile("[\\p{XDigit}-]{36}|-?\\d+(\\.\\d+)?(E-?\\d+)?");

    @TempDir
    private Path folder;

    private final CallSites callSites = new CallSites();
    private final Samples samples = new Samples();
    private final Set<List<Object>> comparedClasses = new HashSet<>();
    private final List<String> differences = new ArrayList<>();
    private volatile Trial currentTrial;
    private volatile String currentCall = "";

    OutsideSimulationTest() throws ReflectiveOperationException {}

    @Test
    void everyRedirectedCallBehavesAsWithoutTheAgent() throws Exception {
        var calls = callSites.redirected();

        runWatched(() -> {
            synchronized (Samples.HELD_MONITOR) {
                for (var call : calls) {
                    compare(call.name(), call, /* receiver= */ null);
                }
            }
            return null;
        });

        assertThat(calls.stream().map(Call::name)).containsAll(CallSites.table());
        assertThat(differences)
                .withFailMessage(() -> String.join("\n", differences))
                .isEmpty();
    }

    /** Runs the comparisons on another thread, and ends each of their calls that blocks. */
    private void runWatched(Callable<?> comparisons) throws Exception {
        var task = new FutureTask<>(comparisons);
        Thread.ofPlatform().daemon().start(task);
        Trial watched = null;
        long since = System.nanoTime();
        while (!task.isDone()) {
            LockSupport.parkNanos(MIN_GRACE.toNanos());
            var trial = currentTrial;
            if (!Objects.equals(trial, watched)) {
                watched = trial;
                since = System.nanoTime();
            }
            if (System.nanoTime() - since > TimeUnit.MINUTES.toNanos(1)) {
                throw new AssertionError(currentCall + " does not end: give its sample a release");
            }
            if (trial != null) {
                trial.endIfBlocked();
            }
        }
        try {
            task.get();
        } catch (ExecutionException failed) {
            throw new AssertionError("could not compare " + currentCall, failed);
        }
    }

    /**
     * Compares a call for all its samples, and records the first difference.
     *
     * @param receiver the result of a redirected call, or null to take the receiver from the samples
     */
    private void compare(String name, Call call, Sample receiver) throws Exception {
        if (NOT_CALLED.matcher(name).matches()) {
            return;
        }
        var choices = new ArrayList<List<Sample>>();
        for (int i = 0; i < call.plain().getParameterCount(); i++) {
            choices.add(i == 0 && receiver != null ? List.of(receiver) : samples.of(call, i));
            if (choices.getLast().isEmpty()) {
                differences.add(name + ": add a sample of " + call.plain().getParameterTypes()[i]);
                return;
            }
        }
        boolean isInterruptible = List.of(call.target().getExceptionTypes()).contains(InterruptedException.class);
        var combinations = combinations(choices);
        for (var arguments : combinations) {
            boolean triesInterrupt = isInterruptible || arguments.equals(combinations.getFirst());
            for (boolean isInterrupted : triesInterrupt ? List.of(false, true) : List.of(false)) {
                currentCall = name + " with " + arguments + (isInterrupted ? ", interrupted" : "");
                if (!INTENDED.matcher(currentCall).matches()
                        && !agrees(call, arguments, isInterrupted, receiver == null)) {
                    return;
                }
            }
        }
    }

    private static List<List<Sample>> combinations(List<List<Sample>> choices) {
        List<List<Sample>> combinations = List.of(ordinary(choices));
        boolean isSmall = choices.stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b) <= MAX_COMBINATIONS;
        for (int i = 0; i < choices.size(); i++) {
            var extended = new LinkedHashSet<>(combinations);
            for (var base : isSmall ? combinations : combinations.subList(0, 1)) {
                for (var sample : choices.get(i)) {
                    var varied = new ArrayList<>(base);
                    varied.set(i, sample);
                    extended.add(varied);
                }
            }
            combinations = List.copyOf(extended);
        }
        return combinations;
    }

    /** Returns the first sample of each parameter. Objects are made distinct, as the elements of a set must be. */
    private static List<Sample> ordinary(List<List<Sample>> choices) {
        var ordinary = new ArrayList<Sample>();
        for (var choice : choices) {
            var first = choice.getFirst();
            var distinct = first.name() + ordinary.size();
            boolean isRepeated = first.name().equals("a") && ordinary.contains(first);
            ordinary.add(isRepeated ? new Sample(distinct, _ -> distinct) : first);
        }
        return ordinary;
    }

    /**
     * Returns whether both versions of a call have the same outcome. A difference must persist while the grace period
     * grows, so that a slow machine causes none. Numbers are ignored if they vary without the agent, as times do.
     */
    private boolean agrees(Call call, List<Sample> arguments, boolean isInterrupted, boolean comparesResult)
            throws Exception {
        var plainOutcomes = new HashSet<String>();
        var firstGrace = arguments.stream().anyMatch(Sample::isHuge) ? MIN_GRACE : ORDINARY_GRACE;
        var plain = "";
        var rewritten = "";
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            // The long grace periods come last, because a call that blocks takes all of its period.
            var grace = Collections.max(List.of(firstGrace, MAX_GRACE.dividedBy(1L << (MAX_ATTEMPTS - attempt))));
            var plainTrial = begin(/* isRewritten= */ false, grace);
            plain = plainTrial.run(call, arguments, isInterrupted);
            var rewrittenTrial = begin(/* isRewritten= */ true, grace);
            rewritten = rewrittenTrial.run(call, arguments, isInterrupted);
            plainOutcomes.add(plain);
            if (plain.equals(rewritten)
                    || (plainOutcomes.size() > 1 && withoutNumbers(plain).equals(withoutNumbers(rewritten)))) {
                if (comparesResult && !isInterrupted) {
                    compareMethods(call, arguments, plainTrial.result(), rewrittenTrial.result());
                }
                return true;
            }
        }
        differences.add(currentCall + "\n    without the agent: " + plain + "\n    with the agent:    " + rewritten);
        return false;
    }

    private Trial begin(boolean isRewritten, Duration grace) {
        var trial = new Trial(isRewritten, folder, grace);
        currentTrial = trial;
        return trial;
    }

    private static String withoutNumbers(String outcome) {
        return NUMBER.matcher(outcome).replaceAll("0");
    }

    /** Compares the methods of the results of a call, if the agent has replaced the result's class. */
    private void compareMethods(Call call, List<Sample> arguments, Object plain, Object rewritten) throws Exception {
        if (plain == null || rewritten == null || plain.getClass() == rewritten.getClass()) {
            return;
        }
        // Instances of one class that take different paths through a stand-in are compared separately.
        var variant = switch (plain) {
            case SecureRandom random -> random.getAlgorithm() + "'s ";
            case ForkJoinPool pool when pool.equals(ForkJoinPool.commonPool()) -> "the common pool's ";
            default -> "";
        };
        if (!comparedClasses.add(List.of(plain.getClass(), rewritten.getClass(), variant))) {
            return;
        }
        boolean isVisible =
                CallSites.isPublic(plain.getClass()) && plain.getClass().isInstance(rewritten);
        var type = isVisible ? plain.getClass() : call.plain().getReturnType();
        var receiver = new Sample("the result", trial -> trial.invoke(call, trial.create(arguments)));
        for (var method : callSites.instanceMethodsOf(type)) {
            compare(call.name() + " with " + arguments + " then " + variant + method.name(), method, receiver);
        }
    }
}
