package io.ringsim.host;

import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.gossip.cluster.ClusterLayer;
import io.ringsim.host.RingHost.Command;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.host.follow.Following;
import java.util.Optional;

/**
 * The objects that a {@link HostActor} shares with the classes to which it delegates. All of these classes run on that
 * actor.
 *
 * @param following present if nodes join and leave with the members of the Akka cluster ({@code follow-cluster})
 * @param isEmbedded whether the actor system belongs to an application, rather than to a standalone process
 */
record HostComponents(
        ActorContext<Command> context,
        HostSettings settings,
        HostDisks disks,
        NodeStartup startup,
        ClusterLayer layer,
        HostWiring wiring,
        NodeHooks hooks,
        HostedNodes nodes,
        PendingReplies replies,
        CqlPorts cqlPorts,
        Optional<Following> following,
        boolean isEmbedded) {}
