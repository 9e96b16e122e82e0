package io.ringsim.runtime.hooks;

import akka.actor.ActorRefProvider;
import akka.actor.ActorSystemImpl;
import akka.actor.Props;
import akka.actor.Scheduler;
import akka.actor.setup.ActorSystemSetup;
import com.typesafe.config.Config;
import io.ringsim.runtime.Processes;
import io.ringsim.runtime.SeedRun;
import io.ringsim.runtime.World;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.concurrent.ExecutionContext;
import scala.concurrent.ExecutionContextExecutor;

/**
 * The actor system class that the Java agent instantiates in place of Akka's, and makes the superclass of an
 * application's subclasses. A system
 * created inside a simulation joins it, as if {@code Simulation.start} had started it. Any other system behaves
 * normally, except that a seeded test may use only the systems of its current run.
 */
@API(status = API.Status.INTERNAL)
public class WorldActorSystem extends ActorSystemImpl {
    /** The simulated process of this system, or null if this class has not assigned one. */
    private final Processes.@Nullable Placement placement;
    /** The run of a seeded test in which this system was created, or null if it was created outside any run. */
    private final @Nullable SeedRun run = callingRun();

    private final boolean isConstructed; // false while the constructor of the superclass runs

    public WorldActorSystem(
            String name,
            Config config,
            ClassLoader loader,
            Option<ExecutionContext> executor,
            Option<Props> guardian,
            ActorSystemSetup setup) {
        this(placementFor(name, config), name, config, loader, executor, guardian, setup);
    }

    private WorldActorSystem(
            Processes.@Nullable Placement placement,
            String name,
            Config config,
            ClassLoader loader,
            Option<ExecutionContext> executor,
            Option<Props> guardian,
            ActorSystemSetup setup) {
        super(
                name,
                placement == null ? config : placement.config(),
                loader,
                placement == null ? executor : Option.empty(),
                guardian,
                placement == null ? setup : setup.and(placement.setup()));
        this.placement = placement;
        this.isConstructed = true;
    }

    /** Assigns a process to a new system. Returns null outside a simulation, or if the system already has a process. */
    private static Processes.@Nullable Placement placementFor(String name, Config config) {
        var world = World.current();
        return world == null || config.hasPath(World.CONFIG_KEY) ? null : world.placementFor(name, config);
    }

    @Override
    public ActorRefProvider provider() {
        checkCaller();
        return super.provider();
    }

    @Override
    public Scheduler scheduler() {
        checkCaller();
        return super.scheduler();
    }

    @Override
    public ExecutionContextExecutor dispatcher() {
        checkCaller();
        return super.dispatcher();
    }

    /** Throws if the calling thread belongs to a run of a seeded test, and this system was not created in that run. */
    void checkCaller() {
        var caller = callingRun();
        if (caller == null || !isConstructed) {
            return;
        }
        if (caller == run) {
            return;
        }
        var problem = run == null
                ? "was created outside the test's simulation, so the seed does not control it. This happens with @BeforeAll,"
                        + " a static field, @TestInstance(PER_CLASS) and a ScalaTest suite's own test kit"
                : "is left over from the simulation of an earlier seed or test, probably in a static field";
        throw caller.reject("the actor system \"" + name() + "\" " + problem + ". Create one for each seed instead.\n"
                + "With @SimulationTest, in a class without PER_CLASS:\n"
                + "    final ActorTestKit kit = ActorTestKit.create(); // not static\n"
                + "With SimulationSweep:\n"
                + "    .run(simulation -> { var kit = ActorTestKit.create(); ... })");
    }

    private static @Nullable SeedRun callingRun() {
        var world = SeedRun.hasAnyBegun() ? World.current() : null;
        return world == null ? null : world.seedRun();
    }

    @Override
    public ActorSystemImpl start() {
        return placement == null ? super.start() : placement.start(this, super::start);
    }
}
