package io.ringsim.host.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.host.cluster.HostGreeting.Standing;
import java.util.List;
import java.util.Optional;

/** A fake of a host that runs another release. It only answers greetings. */
public final class OtherRelease {
    private OtherRelease() {}

    /** Starts a host with ring members in a member of a cluster. Any message other than a greeting stops it. */
    public static ActorRef<Object> start(ActorSystem<?> system, int format) {
        var self = SeedList.addressOf(system.address());
        return system.systemActorOf(
                Behaviors.receiveMessage(message -> {
                    if (!(message instanceof HostGreeting peer)) {
                        return Behaviors.stopped();
                    }
                    Adapter.toClassic(system)
                            .actorSelection("akka://" + system.name() + "@" + peer.from() + "/system/ring-formation")
                            .tell(
                                    greeting(self, peer.cluster(), peer.ring(), Standing.SERVING, format),
                                    akka.actor.ActorRef.noSender());
                    return Behaviors.same();
                }),
                "ring-formation",
                Props.empty());
    }

    static HostGreeting greeting(String from, String cluster, String ring, Standing standing, int format) {
        return new HostGreeting(
                from,
                /* isAnswer= */ true,
                /* alias= */ "",
                List.of(),
                /* reachable= */ 0,
                cluster,
                ring,
                standing,
                /* remembersRecipient= */ false,
                Optional.empty(),
                format,
                format,
                new RunTimes.Report("", "", 0, "", 0));
    }
}
