package io.ringsim.host.cluster;

import akka.actor.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import io.ringsim.host.cluster.HostGreeting.Standing;
import io.ringsim.network.wire.FormatVersion;
import io.ringsim.runtime.Clock;
import java.util.ArrayList;
import java.util.Collections;

/**
 * Sends this host's {@link HostGreeting}s, and records those of the other hosts. Runs in the {@link ClusterFormation} actor,
 * whose Javadoc defines the terms.
 */
final class Greeter {
    private static final String NO_ALIAS = "";

    private final ActorContext<?> context;
    private final FormationPeers peers;
    private final ClusterEntry entry;
    private final boolean hasEarlierFormat;

    private boolean isServing;

    Greeter(ActorContext<?> context, FormationPeers peers, ClusterEntry entry, boolean hasEarlierFormat) {
        this.context = context;
        this.peers = peers;
        this.entry = entry;
        this.hasEarlierFormat = hasEarlierFormat;
    }

    boolean isServing() {
        return isServing;
    }

    /** Makes the later greetings say that a node of this host has become NORMAL. */
    void startServing() {
        isServing = true;
    }

    /** Records a greeting. Returns false if the sender is refused, because of its cluster name or its format. */
    boolean record(HostGreeting peerGreeting) {
        var now = Clock.of(context.getSystem()).now();
        peers.seeds().recordAlias(peerGreeting.alias(), peerGreeting.from());
        var localGreeting = answerFor(peerGreeting.from());
        var nameConflict = peerGreeting.nameConflictWith(localGreeting);
        var refusal = nameConflict.or(() -> peerGreeting.formatConflictWith(localGreeting));
        boolean isFirstRefusal = nameConflict.isPresent()
                ? peers.heardHosts().refuse(peerGreeting.from(), nameConflict.get(), now)
                : peers.heardHosts().add(peerGreeting, now);
        if (isFirstRefusal) {
            context.getLog().error("refusing a host: {}", refusal.orElseThrow());
        }
        return refusal.isEmpty();
    }

    void maybeAnswer(HostGreeting peerGreeting) {
        if (!peerGreeting.isAnswer()) {
            sendAnswer(peerGreeting.from());
        }
    }

    void greetHeardHosts() {
        peers.heardHosts().greetings().forEach(peerGreeting -> greet(peerGreeting.from()));
    }

    /** Sends a greeting that the recipient answers. */
    void greet(String recipient) {
        greetWithAlias(recipient, NO_ALIAS);
    }

    /** Greets a host that has tried to reach this one under another address. */
    void greetWithAlias(String recipient, String alias) {
        send(recipient, /* isAnswer= */ false, alias);
    }

    /** Sends a greeting that needs no reply. */
    void sendAnswer(String recipient) {
        send(recipient, /* isAnswer= */ true, NO_ALIAS);
    }

    /**
     * Sends a greeting, unless this host is in the middle of starting a cluster. Such a greeting would list no members,
     * so the recipient would conclude that this host has no cluster.
     */
    private void send(String recipient, boolean isAnswer, String alias) {
        if (SeedList.isAddress(recipient) && !entry.isStartingCluster()) {
            Adapter.toClassic(context.getSystem())
                    .actorSelection(peers.akkaAddress(recipient) + "/system/" + ClusterFormation.NAME)
                    .tell(createGreeting(recipient, isAnswer, alias), ActorRef.noSender());
        }
    }

    HostGreeting answerFor(String recipient) {
        return createGreeting(recipient, /* isAnswer= */ true, NO_ALIAS);
    }

    private HostGreeting createGreeting(String recipient, boolean isAnswer, String alias) {
        var members = new ArrayList<String>();
        int reachable = 0;
        if (peers.isMember()) {
            var state = peers.cluster().state();
            for (var member : state.getMembers()) {
                members.add(HostGreeting.nameOf(member.uniqueAddress()));
                reachable += state.getUnreachable().contains(member) ? 0 : 1;
            }
        }
        Collections.sort(members);
        return new HostGreeting(
                peers.self(),
                isAnswer,
                alias,
                members,
                reachable,
                peers.settings().cluster(),
                peers.founder().ring(),
                standing(),
                peers.knownHosts().addresses().contains(recipient),
                peers.founder().offer(),
                FormatVersion.current(),
                FormatVersion.current(),
                peers.runTimes().reportFor(peers.heardHosts().directoryIdOf(recipient)));
    }

    private Standing standing() {
        if (isServing) {
            return Standing.SERVING;
        }
        return peers.founder().hasMembers() && !hasEarlierFormat ? Standing.MEMBER : Standing.NEW;
    }
}
