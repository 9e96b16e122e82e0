package io.ringsim.host;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.ringsim.host.RingGateway.ShutdownReached;
import io.ringsim.host.follow.Reconciler;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The part of a {@link RingGateway} that takes part in its member's coordinated shutdown. Members tell the hosts how far
 * their shutdown has come. A host keeps serving while another stopping member may still save its state. Unless the whole
 * cluster is stopping, the {@link Reconciler} decides when the shutdown continues. Not thread-safe.
 */
final class MemberShutdown {
    /** The stages of a member's shutdown, in order. Each begins with a phase of the coordinated shutdown. */
    enum Stage {
        STOPPING_SERVICES(CoordinatedShutdown.PhaseBeforeServiceUnbind()),
        /** RingSim's {@code reference.conf} gives this phase the time for streaming. */
        HANDING_OVER(CoordinatedShutdown.PhaseBeforeClusterShutdown()),
        STOPPING_SHARDS(CoordinatedShutdown.PhaseClusterShardingShutdownRegion()),
        DRAINING(CoordinatedShutdown.PhaseClusterLeave());

        private final String phase;

        Stage(String phase) {
            this.phase = phase;
        }
    }

    /** The time for the announcements of members whose shutdown began at the same moment. */
    private static final Duration ANNOUNCEMENT_TIME = Duration.ofMillis(500);

    /** The time in which a member passes its hand-over if it moves no data. */
    private static final Duration QUICK_HAND_OVER = Duration.ofSeconds(3);

    private static final List<String> SERVICE_PHASES = List.of(
            CoordinatedShutdown.PhaseBeforeServiceUnbind(),
            CoordinatedShutdown.PhaseServiceUnbind(),
            CoordinatedShutdown.PhaseServiceRequestsDone(),
            CoordinatedShutdown.PhaseServiceStop());

    private final ActorSystem<?> system;
    private final Clock clock;
    private final SortedMap<NodeId, Stage> others = new TreeMap<>();
    private Optional<ShutdownReached> current = Optional.empty();
    private Duration since = Duration.ZERO;
    private boolean hasRequested;

    MemberShutdown(ActorSystem<?> system) {
        this.system = system;
        this.clock = Clock.of(system);
    }

    static void addTasks(ActorSystem<?> system, ActorRef<RingGateway.Command> gateway, GatewayOutlet outlet) {
        for (var stage : Stage.values()) {
            CoordinatedShutdown.get(system).addTask(stage.phase, "ringsim-shutdown", () -> {
                var passed = outlet.<Done>newStage();
                gateway.tell(new ShutdownReached(stage, passed));
                return passed;
            });
        }
    }

    /** Returns the message that the hosts must have, once the shutdown has begun. */
    Optional<GatewayMessage> announcement() {
        return current.map(reached -> new GatewayMessage.Stopping(reached.stage()));
    }

    void begin(ShutdownReached reached) {
        current = Optional.of(reached);
        since = clock.now();
        hasRequested = false;
    }

    void onAnnounced(NodeId member, Stage stage) {
        others.put(member, stage);
    }

    void forget(NodeId member) {
        others.remove(member);
    }

    /**
     * Takes the step that is due, if any.
     *
     * @param supervisor present if this member runs a host
     */
    void proceed(Optional<ActorRef<RingHost.Command>> supervisor) {
        if (current.isEmpty() || current.get().passed().isDone()) {
            return;
        }
        var stage = current.get().stage();
        var passed = current.get().passed();
        if (supervisor.isEmpty() || stage == Stage.STOPPING_SERVICES || stage == Stage.STOPPING_SHARDS) {
            passed.complete(Done.getInstance());
        } else if (stage == Stage.DRAINING) {
            if (!awaitsOthers(stage, List.of(Stage.STOPPING_SHARDS.phase))) {
                supervisor.get().tell(HostSupervisor.Signal.STOP);
                passed.complete(Done.getInstance());
            }
        } else if (hasRequested || (!awaitsAnnouncements() && !awaitsOthers(stage, SERVICE_PHASES))) {
            handOver(supervisor.get(), passed);
        }
    }

    private void handOver(ActorRef<RingHost.Command> supervisor, CompletableFuture<Done> passed) {
        var following = FollowKeys.read(system);
        if (following.isEmpty()) {
            passed.complete(Done.getInstance());
        } else if (!isInCluster()) {
            supervisor.tell(new HostActor.HandOver(new ClusterFollower.HandOver(passed, Duration.ZERO)));
        } else if (areAllMembersStopping()) {
            if (following.get().isEphemeral()) {
                LoggerFactory.getLogger(Ring.class)
                        .info("all members are stopping, so none takes over this node's data");
            }
            passed.complete(Done.getInstance());
        } else if (!hasRequested) {
            hasRequested = true;
            // The last tenth is left for the later phases, because the orchestrator's grace period covers them too.
            var timeout = timeoutOf(Stage.HANDING_OVER.phase).multipliedBy(9).dividedBy(10);
            var left = timeout.minus(clock.now().minus(since));
            supervisor.tell(new HostActor.HandOver(new ClusterFollower.HandOver(passed, left)));
        }
    }

    /** After {@code prepareForFullClusterShutdown}, no member can join, and the others may stop much later. */
    private boolean areAllMembersStopping() {
        boolean isFullShutdown = List.of(MemberStatus.shuttingDown(), MemberStatus.shutDown())
                .contains(Cluster.get(system).selfMember().status());
        return isFullShutdown
                || CollectionConverters.asJava(Cluster.get(system).state().members()).stream()
                        .filter(member -> !member.address().equals(system.address()))
                        .filter(member -> !List.of(MemberStatus.leaving(), MemberStatus.exiting(), MemberStatus.down())
                                .contains(member.status()))
                        .allMatch(member -> others.containsKey(RingGateway.idOf(member.address())));
    }

    private Duration timeoutOf(String phase) {
        return Duration.ofNanos(CoordinatedShutdown.get(system).timeout(phase).toNanos());
    }

    private boolean awaitsAnnouncements() {
        return isInCluster() && !hasWaited(ANNOUNCEMENT_TIME);
    }

    /** Returns whether another member is behind this one, and the timeouts of its phases have not passed. */
    private boolean awaitsOthers(Stage stage, List<String> phases) {
        var timeout = phases.stream().map(this::timeoutOf).reduce(Duration.ZERO, Duration::plus);
        return isInCluster()
                && !hasWaited(timeout)
                && others.values().stream()
                        .anyMatch(peerStage -> peerStage.compareTo(stage) < 0 && !staysOn(peerStage));
    }

    /** A member that hands over for long keeps its node for itself, and needs this one no more. */
    private boolean staysOn(Stage peerStage) {
        return peerStage == Stage.HANDING_OVER && hasWaited(QUICK_HAND_OVER);
    }

    private boolean hasWaited(Duration time) {
        return clock.now().minus(since).compareTo(time) >= 0;
    }

    /** A member that was downed can reach no other. */
    private boolean isInCluster() {
        return HostLinks.hasArtery(system)
                && !List.of(MemberStatus.down(), MemberStatus.removed())
                        .contains(Cluster.get(system).selfMember().status());
    }
}
