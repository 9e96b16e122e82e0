package io.ringsim.gossip.cluster;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.ProducesMessageQueue;
import akka.dispatch.UnboundedMailbox;
import com.typesafe.config.Config;
import scala.Option;

/**
 * An unbounded mailbox that accepts member events only from the actor's parent. Akka's replicator is a final class that
 * subscribes to the cluster itself, so this is how the {@link ReplicatorGuardian} selects its peers.
 */
final class ReplicatorMailbox implements MailboxType, ProducesMessageQueue<UnboundedMailbox.MessageQueue> {
    /** Akka calls this constructor by reflection. */
    ReplicatorMailbox(ActorSystem.Settings settings, Config config) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new FilteringQueue();
    }

    private static final class FilteringQueue extends UnboundedMailbox.MessageQueue {
        private static final long serialVersionUID = 1;

        @Override
        public void enqueue(ActorRef receiver, Envelope envelope) {
            if (!(envelope.message() instanceof MemberEvent)
                    || envelope.sender().path().equals(receiver.path().parent())) {
                super.enqueue(receiver, envelope);
            }
        }
    }
}
