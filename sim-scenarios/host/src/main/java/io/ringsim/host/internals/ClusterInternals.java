package io.ringsim.host.internals;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.Address;
import akka.cluster.Cluster;
import akka.cluster.ClusterCoreDaemon;
import akka.cluster.Gossip;
import akka.cluster.GossipEnvelope;
import akka.cluster.InternalClusterAction;
import java.util.concurrent.TimeUnit;
import scala.concurrent.duration.FiniteDuration;

/** The actions of Akka Cluster that {@code UnreachableHosts} needs, and for which Akka has no public API. */
public final class ClusterInternals {
    private ClusterInternals() {}

    /** Asks a member to admit this host, which {@code Cluster.join} does only before the host has joined. */
    public static void sendJoin(Cluster cluster, Address member) {
        var self = cluster.selfMember();
        var join = new InternalClusterAction.Join(self.uniqueAddress(), self.roles(), self.appVersion());
        cluster.system()
                .actorSelection(cluster.clusterCore().path().toStringWithAddress(member))
                .tell(join, cluster.system().provider().ignoreRef());
    }

    /**
     * Runs the leader's actions asynchronously, without waiting for convergence.
     *
     * <p>Akka has no message that triggers the actions. However, its cluster daemon evaluates the content of a gossip
     * envelope on the daemon's own thread, and ignores an empty result, so the actions run as that content.
     */
    public static void runLeaderActions(Cluster cluster) {
        var self = cluster.selfUniqueAddress();
        var daemon = (ActorRefWithCell) cluster.clusterCore();
        var envelope = GossipEnvelope.apply(
                self, self, FiniteDuration.create(1, TimeUnit.DAYS).fromNow(), () -> {
                    ((ClusterCoreDaemon) ((ActorCell) daemon.underlying()).actor()).leaderActionsOnConvergence();
                    return Gossip.empty();
                });
        daemon.tell(envelope, ActorRef.noSender());
    }
}
