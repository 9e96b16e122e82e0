/**
 * Deterministic simulation for Akka: actors run one at a time in virtual time, and a seed determines every random
 * choice.
 *
 * <p>This package does not depend on the rest of RingSim. It runs your actors unmodified, so an hour of timeouts takes
 * milliseconds, and a failure can be reproduced from its seed. It requires only Akka Typed 2.6.21 or 2.8.5.
 *
 * <h2>A first test</h2>
 *
 * <pre>{@code
 * try (var simulation = Simulation.seeded(42)) {
 *     ActorSystem<ActorRef<Integer>> till = simulation.start("till", Behaviors.receiveMessage(replyTo -> {
 *         replyTo.tell(0);
 *         return Behaviors.same();
 *     }));
 *     CompletionStage<Integer> total = AskPattern.ask(till, replyTo -> replyTo, ofSeconds(3), till.scheduler());
 *
 *     assertThat(simulation.await(total, ofMinutes(1))).isZero();
 *     simulation.runFor(ofHours(1));
 *     assertThat(simulation.failures()).isEmpty();
 * }
 * }</pre>
 *
 * Actors run only during calls to {@link io.ringsim.runtime.Simulation#run() run}, {@code runFor}, {@code runUntil},
 * {@code await} and {@code step}, and while the test blocks. When no actor is ready, the clock jumps to
 * the next timer. Dispatchers have no threads, including those in your own configuration, and Akka Streams needs no
 * setup. One simulation can contain several actor systems, and one JVM can run several simulations, each on its own
 * thread.
 *
 * <h2>Seeds</h2>
 *
 * When several actors are ready at the same instant, the next one is chosen at random, so each seed produces a
 * different interleaving ({@link io.ringsim.runtime.SchedulingPolicy#FIFO} runs them in order instead). To search for
 * race conditions, run a test with many seeds in a {@link io.ringsim.runtime.SimulationSweep}:
 *
 * <pre>{@code
 * void runWithManySeeds(Behavior<String> shop) {
 *     SimulationSweep.seeds(20).run(simulation -> {
 *         simulation.start("shop", shop);
 *         simulation.run();
 *     });
 * }
 * }</pre>
 *
 * With JUnit Jupiter, {@link io.ringsim.runtime.junit.SimulationTest @SimulationTest} runs this loop and reports each
 * seed as a separate test. Both add small random {@link io.ringsim.runtime.Delays delays} to messages, futures and
 * timers, and occasionally pause an actor.
 *
 * <p>To check that two runs were identical, compare {@code simulation.trace().hash()}. The hash covers the time,
 * recipient and class of every message.
 *
 * <h2>What is deterministic</h2>
 *
 * <em>Level A, without the Java agent:</em> actors, timers, stashing, supervision, the receptionist, message adapters,
 * death watch, and streams without timed stages. The code must take the time from {@link io.ringsim.runtime.Clock#of
 * Clock.of(system)} and random numbers from
 * {@link io.ringsim.runtime.Randomness#of(akka.actor.ClassicActorSystemProvider, String) Randomness.of(system, name)};
 * both also work outside a simulation. Stages returned by Akka's Java API must be wrapped with
 * {@link io.ringsim.runtime.Stages#direct Stages.direct}. {@code ctx.ask}, the JDK's clocks, {@code Set.of} and Akka's
 * timed stages need the agent.
 *
 * <p><em>Level B, with the Java agent:</em> code that was not written for simulation is deterministic too. This covers
 * {@code System.nanoTime}, {@code Instant.now}, {@code UUID.randomUUID}, {@code new Random()},
 * {@code ThreadLocalRandom}, {@code supplyAsync}, {@code ctx.ask}, {@code restartWithBackoff}, {@code throttle},
 * {@code idleTimeout}, {@code delay}, stream references and the iteration order of {@code Set.of}. Parallel streams run
 * sequentially. {@code io.ringsim.agent.Rules} decides which calls the agent replaces or adapts; outside a simulation
 * they behave as in the JDK.
 *
 * <p>Code may block: in the test, in an actor, in a task of {@code Executors.newFixedThreadPool}, {@code new
 * ThreadPoolExecutor}, {@code supplyAsync} or a {@code Timer}, or in a platform or virtual thread that it starts.
 * {@code Thread.sleep}, {@code Thread.yield}, {@code Future.get}, {@code join}, Scala's {@code Await}, queues, latches,
 * locks, conditions, semaphores, {@code LockSupport.park}, {@code synchronized}, {@code wait} and {@code notify} let
 * other actors and tasks run, and take only virtual time. Tasks run on real threads, but only one thread runs at a
 * time, and the seed determines the order. Closing the simulation terminates these threads, even if they are blocked.
 *
 * <p>An actor system that the test or an actor creates with {@code ActorSystem.create} (typed or classic) or
 * {@code ActorTestKit.create} joins the simulation, as if {@code simulation.start} had started it.
 *
 * <p>The agent is the artifact {@code ringsim-agent}. JUnit Jupiter loads it automatically if it is on the class path;
 * otherwise start Java with {@code -javaagent:path/to/ringsim-agent.jar}. An executable jar that contains the agent can
 * load it with {@code Launcher-Agent-Class: io.ringsim.agent.Agent} in its manifest.
 * {@code SimulationSettings.defaults().strict(true)} fails if the agent is missing. To exempt code from simulation,
 * annotate it with {@link io.ringsim.runtime.RealWorld}, or exclude its package:
 * {@code -javaagent:….jar=exclude=org.acme.io,org.acme.db}.
 *
 * <h2>Errors</h2>
 *
 * The run call throws {@link io.ringsim.runtime.WorldViolationException}, with the stack trace of the offending code, if:
 *
 * <ul>
 *   <li>a thread outside the simulation sends a message, sets a timer or submits a task (usually a pool thread, when
 *       the agent is missing);
 *   <li>an actor is blocked, and the test waits without a timeout or closes the simulation instead of releasing it; or
 *   <li>with the agent, an actor or task opens a real connection ({@code Socket}, {@code HttpClient}) or starts a
 *       process.
 * </ul>
 *
 * <p>If a guardian fails, the run call throws {@link io.ringsim.runtime.ActorFailedException}. Other unsupervised failures are
 * collected in {@code simulation.failures()}. An endless run stops at
 * {@link io.ringsim.runtime.SimulationSettings#stepLimit() the step limit}, or when another thread calls
 * {@code simulation.abort()}. A single turn that loops or blocks for longer than
 * {@link io.ringsim.runtime.SimulationSettings#turnTimeout() the turn timeout} (30 s of real time) is repeatedly logged
 * with its stack trace and interrupted. If the interrupt ends the turn, the run call throws {@code WorldViolationException}.
 *
 * <h2>Limits</h2>
 *
 * Only the connections of Akka IO, Akka Streams TCP, Artery and {@code SocketChannel} are simulated.
 *
 * <p>Subclasses of {@code AbstractQueuedSynchronizer}, and reflective calls other than those that create executors, are
 * not simulated. Blocking on them stalls the whole simulation, and is reported as a stuck turn.
 * {@code TransferQueue.transfer} and {@code StructuredTaskScope} are rejected.
 *
 * <p>With the agent, actors run on other threads than the test, so the test can release an actor that is blocked. Each
 * wait of the test, and each task of a thread pool, costs two thread switches. Without the agent, actors run on the
 * test's thread, and a run call does not return while an actor is blocked in {@code Await}.
 *
 * <p>File I/O outside a {@linkplain io.ringsim.runtime.Simulation#directory simulated directory} is real, and takes no
 * virtual time. Identity hash codes, including those of enums and classes, differ
 * between JDKs and command lines. If the iteration order of a map with such keys matters, use an {@code EnumMap} or
 * {@code LinkedHashMap}, or start the JVM with {@code -XX:+UnlockExperimentalVMOptions -XX:hashCode=2}.
 * {@code Math.log} and similar methods may differ in the last digit between machines; {@code StrictMath} does not.
 */
@API(status = API.Status.EXPERIMENTAL)
@NullMarked
package io.ringsim.runtime;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
