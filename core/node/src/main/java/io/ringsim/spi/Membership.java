package io.ringsim.spi;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The protocol by which a node announces its status and learns the status of other nodes. Each node has its own
 * membership actor and its own view.
 */
public interface Membership {
    sealed interface Command extends DeadLetterSuppression
            permits Start, Announce, AnnounceRemoval, AnnounceLoad, AnnounceSchema, Evict, GetHeartbeat, Stop {
        <R> R accept(CommandHandler<R> handler);
    }

    /** A visitor with one method per command, for implementations of this protocol. */
    interface CommandHandler<R> {
        R onStart(Start start);

        R onAnnounce(Announce announce);

        R onAnnounceRemoval(AnnounceRemoval removal);

        R onAnnounceLoad(AnnounceLoad report);

        R onAnnounceSchema(AnnounceSchema schema);

        R onEvict(Evict evict);

        R onGetHeartbeat(GetHeartbeat request);

        R onStop();
    }

    /**
     * Starts membership without announcing the node. The listener receives the known state, then every change.
     *
     * <p>Peers learn of this node at its first {@link Announce}. Until then, the node receives what peers know about
     * its previous generation. A former member can thus find out that it was removed, in which case it does not
     * announce itself.
     *
     * @param isNewcomer whether the node has never run, or was not a member at its last run, according to its saved
     *     state
     * @param savedMembers the ring members in the saved state
     */
    record Start(ActorRef<? super Event> listener, boolean isNewcomer, List<Endpoint> savedMembers) implements Command {
        public Start {
            savedMembers = List.copyOf(savedMembers);
        }

        public Start(ActorRef<? super Event> listener, boolean isNewcomer) {
            this(listener, isNewcomer, List.of());
        }

        /**
         * Returns the saved members other than the local node, each with status SHUTDOWN.
         *
         * <p>After a restart of the whole ring, no running node would announce a member that stayed down. Each node
         * therefore shares these states with its peers, so that all views agree and the member can be removed or
         * replaced (CASSANDRA-16213). The states have version 0, so they are superseded by any state that the member
         * itself announced in the same generation.
         */
        public List<Endpoint> savedPeers(Endpoint self) {
            return savedMembers.stream()
                    .filter(member -> !member.node().equals(self.node()))
                    .map(member -> asStopped(member).withSchema(/* laterVersion= */ 0, self.schema()))
                    .toList();
        }

        private static Endpoint asStopped(Endpoint member) {
            return member.withStatus(/* laterVersion= */ 0, Status.SHUTDOWN, member.tokens(), List.of());
        }

        @Override
        public <R> R accept(CommandHandler<R> handler) {
            return handler.onStart(this);
        }
    }

    /** Announces this node's status and tokens to all nodes. The local listener receives the update immediately. */
    record Announce(Status status, List<Token> tokens, List<Token> movingTo, List<NodeId> replaces) implements Command {
        public Announce {
            tokens = List.copyOf(tokens);
            movingTo = List.copyOf(movingTo);
            replaces = List.copyOf(replaces);
            if (replaces.size() != (status == Status.BOOT_REPLACE ? 1 : 0)) {
                throw new IllegalArgumentException(
                        status + " was announced with an invalid list of replaced nodes: " + replaces);
            }
        }

        /** Creates an announcement that does not replace a dead node. */
        public Announce(Status status, List<Token> tokens, List<Token> movingTo) {
            this(status, tokens, movingTo, List.of());
        }

        /** Returns the announcement of a node that replaces a dead node and takes over its tokens. */
        public static Announce replacing(NodeId dead, List<Token> deadNodeTokens) {
            return new Announce(Status.BOOT_REPLACE, deadNodeTokens, List.of(), List.of(dead));
        }

        /** Returns whether this announcement differs from the last known endpoint state. */
        public boolean differsFrom(Endpoint last) {
            return last.status() != status
                    || !last.tokens().equals(tokens)
                    || !last.movingTo().equals(movingTo)
                    || !last.replaces().equals(replaces);
        }

        /** Returns the endpoint state that results from this announcement. */
        public Endpoint applyTo(Endpoint last, int version) {
            return status == Status.BOOT_REPLACE
                    ? last.asReplacementOf(version, replaces.get(0), tokens)
                    : last.withStatus(version, status, tokens, movingTo);
        }

        @Override
        public <R> R accept(CommandHandler<R> handler) {
            return handler.onAnnounce(this);
        }
    }

    /**
     * Announces that this node is removing, or has removed, a dead peer. The announcement uses a higher generation of
     * the peer, so it supersedes everything that the peer announced.
     *
     * <p>The local listener receives the announcement, like the listener of any other node. If the peer is in fact
     * alive, it receives the announcement too, and its own updates are ignored from then on. If the peer restarts, it
     * learns of its removal during discovery. Nothing is announced if the peer is unknown, or is already known in this
     * generation or a higher one.
     *
     * @param status REMOVING or REMOVED
     */
    record AnnounceRemoval(NodeId dead, int generation, Status status) implements Command {
        public AnnounceRemoval {
            if (!status.isRemoval()) {
                throw new IllegalArgumentException(status + " can only be announced by " + dead + " itself");
            }
        }

        /** Returns the resulting endpoint state of the dead node, or empty if the announcement has no effect. */
        public Optional<Endpoint> applyTo(Optional<Endpoint> last, NodeId remover) {
            return last.filter(endpoint -> endpoint.generation() < generation && !dead.equals(remover))
                    .map(endpoint -> endpoint.removedBy(generation, status, remover));
        }

        @Override
        public <R> R accept(CommandHandler<R> handler) {
            return handler.onAnnounceRemoval(this);
        }
    }

    /** Announces this node's load, in bytes of live data. */
    record AnnounceLoad(long load) implements Command {
        @Override
        public <R> R accept(CommandHandler<R> handler) {
            return handler.onAnnounceLoad(this);
        }
    }

    /** Announces this node's new schema version. */
    record AnnounceSchema(String schema) implements Command {
        @Override
        public <R> R accept(CommandHandler<R> handler) {
            return handler.onAnnounceSchema(this);
        }
    }

    /** Evicts a node that has lost its place in the ring. The node is accepted again with a higher generation. */
    record Evict(NodeId node) implements Command {
        @Override
        public <R> R accept(CommandHandler<R> handler) {
            return handler.onEvict(this);
        }
    }

    /** Asks for the heartbeat of a peer that the local node knows. */
    record GetHeartbeat(NodeId node, ActorRef<Heartbeat> replyTo) implements Command {
        @Override
        public <R> R accept(CommandHandler<R> handler) {
            return handler.onGetHeartbeat(this);
        }
    }

    /**
     * The versions of a peer's heartbeat, which increase while the peer runs, and with each restart.
     *
     * @param received the newest version that has reached the local node
     * @param issued the newest version that exists
     */
    record Heartbeat(int received, int issued) {
        /** The reply of a protocol that does not gossip heartbeats. */
        public static final Heartbeat UNKNOWN = new Heartbeat(-1, -1);
    }

    /** Stops taking part in membership. */
    enum Stop implements Command {
        INSTANCE;

        @Override
        public <R> R accept(CommandHandler<R> handler) {
            return handler.onStop();
        }
    }

    /**
     * An event for the listener. A peer counts as down until it appears in {@link PeersUp}. The local node is never
     * reported as up or down.
     */
    sealed interface Event extends DeadLetterSuppression
            permits EndpointsChanged, EndpointRemoved, PeersUp, PeersDown, DiscoveryCompleted, GenerationRaised {
        <R> R accept(Listener<R> listener);
    }

    /** A visitor with one method per event, for components that track the ring. */
    interface Listener<R> {
        R onEndpointsChanged(EndpointsChanged event);

        R onEndpointRemoved(EndpointRemoved removed);

        R onPeersUp(PeersUp event);

        R onPeersDown(PeersDown event);

        R onDiscoveryCompleted();

        R onGenerationRaised(GenerationRaised raised);
    }

    /**
     * Endpoint states that are newer than those reported before. States that arrived together are reported in one
     * event. Intermediate states can be skipped, so the listener may see NORMAL without BOOT, or LEFT without LEAVING.
     * For the local node, the listener receives the node's own announcements, and its removal by another node.
     */
    record EndpointsChanged(List<Endpoint> endpoints) implements Event {
        public EndpointsChanged {
            endpoints = List.copyOf(endpoints);
        }

        @Override
        public <R> R accept(Listener<R> listener) {
            return listener.onEndpointsChanged(this);
        }
    }

    /** An endpoint was evicted, because a joining node timed out or because its LEFT or REMOVED state expired. */
    record EndpointRemoved(NodeId node) implements Event {
        @Override
        public <R> R accept(Listener<R> listener) {
            return listener.onEndpointRemoved(this);
        }
    }

    /**
     * The local node continues in a higher generation, because its peers already know a node of this name whose
     * generation is not lower than the one with which the node started. This happens if a clock was wrong and the saved
     * state is lost or outdated. The event is sent before any endpoint state of the generation that the peers know.
     * Cassandra's gossip never sends this event.
     */
    record GenerationRaised(int generation) implements Event {
        @Override
        public <R> R accept(Listener<R> listener) {
            return listener.onGenerationRaised(this);
        }
    }

    /** Peers were marked up. Sent after their first endpoint state. */
    record PeersUp(Collection<NodeId> peers) implements Event {
        public PeersUp {
            peers = peers instanceof NodeSet ? peers : List.copyOf(peers);
        }

        @Override
        public <R> R accept(Listener<R> listener) {
            return listener.onPeersUp(this);
        }
    }

    /**
     * Peers were marked down, because they are unresponsive, have shut down or have left. Sent before they are evicted.
     */
    record PeersDown(List<NodeId> peers) implements Event {
        public PeersDown {
            peers = List.copyOf(peers);
        }

        @Override
        public <R> R accept(Listener<R> listener) {
            return listener.onPeersDown(this);
        }
    }

    /**
     * Discovery is complete: the listener has received all state available before joining, or there are no peers to
     * ask. Sent once. If no earlier generation of this node has been reported by now, the listener may assume that none
     * exists.
     */
    enum DiscoveryCompleted implements Event {
        INSTANCE;

        @Override
        public <R> R accept(Listener<R> listener) {
            return listener.onDiscoveryCompleted();
        }
    }
}
