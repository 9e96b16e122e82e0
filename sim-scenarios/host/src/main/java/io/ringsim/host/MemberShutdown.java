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
 * The part of a {@link RingGateway} that runs the member's coordinated shutdown. Not thread-safe.
 *
 * <p>Each stopping member announces its {@link Stage} to all hosts. A host delays its own shutdown while another
 * stopping member is at an earlier stage, because that member may still have to save its state in the ring. If the ring
 * follows the cluster, the {@link Reconciler} also delays the shutdown until the node has handed over its data, unless
 * the whole cluster is stopping.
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

    /** How long to wait for the announcements of other members that began to shut down at the same moment. */
    private static final Duration ANNOUNCEMENT_TIME = Duration.ofMillis(500);

    /** The longest time that a member spends in {@link Stage#HANDING_OVER} if it has no data to stream. */
    private static final Duration QUICK_HAND_OVER = Duration.ofSeconds(3);

    private static final List<String> SERVICE_PHASES = List.of(
            CoordinatedShutdown.PhaseBeforeServiceUnbind(),
            CoordinatedShutdown.PhaseServiceUnbind(),
            CoordinatedShutdown.PhaseServiceRequestsDone(),
            CoordinatedShutdown.PhaseServiceStop());

    private final ActorSystem<?> system;
    private final Clock clock;
    private final SortedMap<NodeId, Stage> peerStages = new TreeMap<>();
    private Optional<ShutdownReached> current = Optional.empty();
    private Duration stageStart = Duration.ZERO;
    private boolean hasRequestedHandOver;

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

    /** Returns the message that announces the current stage to the hosts, or empty before the shutdown has begun. */
    Optional<GatewayMessage> announcement() {
        return current.map(reached -> new GatewayMessage.Stopping(reached.stage()));
    }

    void begin(ShutdownReached reached) {
        current = Optional.of(reached);
        stageStart = clock.now();
        hasRequestedHandOver = false;
    }

    void onAnnounced(NodeId member, Stage stage) {
        peerStages.put(member, stage);
    }

    void forget(NodeId member) {
        peerStages.remove(member);
    }

    /**
     * Lets the coordinated shutdown pass its current stage if nothing delays it. Starts the hand-over or stops the host
     * when the stage calls for that. The gateway calls this method after every change and on every tick.
     *
     * @param supervisor present if this member runs a host
     */
    void maybeProceed(Optional<ActorRef<RingHost.Command>> supervisor) {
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
        } else if (hasRequestedHandOver || mayBeginHandOver()) {
            passOrRequestHandOver(supervisor.get(), passed);
        }
    }

    private boolean mayBeginHandOver() {
        return !awaitsAnnouncements() && !awaitsOthers(Stage.HANDING_OVER, SERVICE_PHASES);
    }

    /**
     * Passes the stage at once if the ring does not follow the cluster, or if no member remains to take the data.
     * Otherwise asks the host to hand over its data, without any wait if this member was downed.
     */
    private void passOrRequestHandOver(ActorRef<RingHost.Command> supervisor, CompletableFuture<Done> passed) {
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
        } else if (!hasRequestedHandOver) {
            hasRequestedHandOver = true;
            // A tenth of the timeout is reserved for the later phases, which must also complete before an orchestrator
            // such as Kubernetes kills the process.
            var timeout = timeoutOf(Stage.HANDING_OVER.phase).multipliedBy(9).dividedBy(10);
            var remaining = timeout.minus(clock.now().minus(stageStart));
            supervisor.tell(new HostActor.HandOver(new ClusterFollower.HandOver(passed, remaining)));
        }
    }

    /**
     * Returns whether every other active member has announced its shutdown. Also true after {@code
     * prepareForFullClusterShutdown}, because no member can join then, even though the others may stop much later.
     */
    private boolean areAllMembersStopping() {
        boolean isFullShutdown = List.of(MemberStatus.shuttingDown(), MemberStatus.shutDown())
                .contains(Cluster.get(system).selfMember().status());
        if (isFullShutdown) {
            return true;
        }
        var departing = List.of(MemberStatus.leaving(), MemberStatus.exiting(), MemberStatus.down());
        for (var member :
                CollectionConverters.asJava(Cluster.get(system).state().members())) {
            boolean isActivePeer = !member.address().equals(system.address()) && !departing.contains(member.status());
            if (isActivePeer && !peerStages.containsKey(RingGateway.idOf(member.address()))) {
                return false;
            }
        }
        return true;
    }

    private Duration timeoutOf(String phase) {
        return Duration.ofNanos(CoordinatedShutdown.get(system).timeout(phase).toNanos());
    }

    private boolean awaitsAnnouncements() {
        return isInCluster() && !hasWaited(ANNOUNCEMENT_TIME);
    }

    /**
     * Returns whether this host must wait for a stopping member that has not reached the given stage yet. The wait is
     * limited to the sum of the timeouts of the given phases.
     */
    private boolean awaitsOthers(Stage stage, List<String> phases) {
        var timeout = phases.stream().map(this::timeoutOf).reduce(Duration.ZERO, Duration::plus);
        if (!isInCluster() || hasWaited(timeout)) {
            return false;
        }
        return peerStages.values().stream()
                .anyMatch(peerStage -> peerStage.compareTo(stage) < 0 && !isInLongHandOver(peerStage));
    }

    /**
     * Returns whether a peer seems to be streaming its data away. Such a peer keeps its own node running, so this host
     * need not wait for it.
     */
    private boolean isInLongHandOver(Stage peerStage) {
        return peerStage == Stage.HANDING_OVER && hasWaited(QUICK_HAND_OVER);
    }

    private boolean hasWaited(Duration time) {
        return clock.now().minus(stageStart).compareTo(time) >= 0;
    }

    /** Returns whether this member is in a cluster, and has not been downed or removed from it. */
    private boolean isInCluster() {
        return HostLinks.hasArtery(system)
                && !List.of(MemberStatus.down(), MemberStatus.removed())
                        .contains(Cluster.get(system).selfMember().status());
    }
}
