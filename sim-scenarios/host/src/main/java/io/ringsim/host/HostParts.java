package io.ringsim.host;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AskPattern;
import io.ringsim.client.RequestListener;
import io.ringsim.cql.server.Interceptor;
import io.ringsim.host.cql.CqlHooks;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.network.Network;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Membership;
import io.ringsim.spi.StartupLog;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;

/**
 * The parts of a {@link RingHost} that the process, the simulator and the test ring supply. Internal: applications call
 * {@link Ring#init}. All parts must be thread-safe.
 *
 * @param disks the disks of the host and of its nodes
 * @param requestListener receives the outcome and latency of each client request
 * @param network decorates the host's network; called once, before any node starts
 * @param membership decorates the membership actor of a node; called at each start of the node
 * @param interceptor sees each CQL request before the node executes it
 * @param gcInspector starts to monitor garbage collections, if it has not yet, and reports that step
 * @param cql controls the CQL servers
 * @param nodes observes the nodes, and creates their actors
 */
@API(status = API.Status.INTERNAL)
public record HostParts(
        HostDisks disks,
        RequestListener requestListener,
        UnaryOperator<Network> network,
        BiFunction<NodeId, Behavior<Membership.Command>, Behavior<Membership.Command>> membership,
        Interceptor interceptor,
        Consumer<StartupLog> gcInspector,
        CqlHooks cql,
        NodeHooks nodes) {
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(90);

    /** Creates the parts of a host that does not own its JVM, and so leaves garbage collections to the owner. */
    public HostParts(
            HostDisks disks,
            RequestListener requestListener,
            UnaryOperator<Network> network,
            BiFunction<NodeId, Behavior<Membership.Command>, Behavior<Membership.Command>> membership,
            Interceptor interceptor) {
        this(
                disks,
                requestListener,
                network,
                membership,
                interceptor,
                log -> log.reportSkipped(StartupLog.Step.GC_INSPECTOR, "only ringsim node monitors its JVM"),
                CqlHooks.NONE,
                NodeHooks.NONE);
    }

    /**
     * Returns parts that monitor garbage collections. The supplier starts the monitoring, and returns a description of
     * it for the start-up log.
     */
    public HostParts withGcInspector(Supplier<String> start) {
        Consumer<StartupLog> step = log -> log.reportEnd(StartupLog.Step.GC_INSPECTOR, start.get());
        return new HostParts(disks, requestListener, network, membership, interceptor, step, cql, nodes);
    }

    public HostParts with(CqlHooks hooks) {
        return new HostParts(disks, requestListener, network, membership, interceptor, gcInspector, hooks, nodes);
    }

    public HostParts with(NodeHooks hooks) {
        return new HostParts(disks, requestListener, network, membership, interceptor, gcInspector, cql, hooks);
    }

    /** Returns parts without decorators. */
    public static HostParts of(HostDisks disks, RequestListener requestListener) {
        return new HostParts(disks, requestListener, network -> network, (node, member) -> member, Interceptor.NONE);
    }

    /** Returns the behavior of a host that uses these parts, and that owns its actor system. */
    public Behavior<RingHost.Command> hostBehavior(HostSettings settings) {
        return HostActor.create(settings, this, Optional.empty());
    }

    /** Registers a coordinated shutdown task that drains the host, which is the system's guardian, for at most 90 seconds. */
    public static void drainOnShutdown(ActorSystem<RingHost.Command> system) {
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "drain-nodes", () -> drain(system));
    }

    private static CompletionStage<Done> drain(ActorSystem<RingHost.Command> system) {
        return AskPattern.<RingHost.Command, Operation.Outcome>ask(
                        system, RingHost.Drain::new, DRAIN_TIMEOUT, system.scheduler())
                .thenApply(drained -> {
                    if (drained instanceof Operation.Failed failed) {
                        system.log().warn("a node did not flush before the shutdown: {}", failed.reason());
                    }
                    return Done.getInstance();
                });
    }
}
