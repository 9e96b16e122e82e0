package com.example.unconfirmed;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.delivery.DurableProducerQueue;
import akka.actor.typed.delivery.ProducerController;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.delivery.EventSourcedProducerQueue;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Optional;

/** Terminates a ProducerController: one write of a chunk times out, and the durable queue ignores every retry. */
public final class SlowChunkWrite {
    private SlowChunkWrite() {}

    public static void main(String[] arguments) {
        System.out.println("the write of chunk 1 is slow: " + sendWithSlowWrite(1));
        System.out.println("the write of chunk 2 is slow: " + sendWithSlowWrite(2));
    }

    private static String sendWithSlowWrite(long slowChunk) {
        var kit = ActorTestKit.create(ConfigFactory.parseString("""
                akka.actor.testkit.typed.timefactor = 10
                akka.persistence.journal.plugin = "akka.persistence.journal.inmem"
                akka.persistence.snapshot-store.plugin = "akka.persistence.no-snapshot-store"
                akka.reliable-delivery.producer-controller.chunk-large-messages = 2b
                """));
        try {
            var outcome = kit.<String>createTestProbe();
            var producer = kit.<ProducerController.RequestNext<String>>createTestProbe();
            var queue = Optional.of(queueWithOneSlowWrite(slowChunk));
            var controller = kit.spawn(ProducerController.create(String.class, "letters", queue));
            controller.tell(new ProducerController.Start<>(producer.ref()));
            kit.spawn(Behaviors.<String>setup(watcher -> {
                watcher.watchWith(controller, "the ProducerController terminates");
                return forwardTo(outcome.ref());
            }));

            var consumerController = kit.spawn(ConsumerController.<String>create());
            consumerController.tell(new ConsumerController.Start<>(kit.spawn(Behaviors.receiveMessage(delivery -> {
                outcome.ref().tell("the message is delivered");
                delivery.confirmTo().tell(ConsumerController.confirmed());
                return Behaviors.same();
            }))));
            controller.tell(new ProducerController.RegisterConsumer<>(consumerController));

            producer.receiveMessage().sendNextTo().tell("letter"); // three chunks
            return outcome.receiveMessage(Duration.ofMinutes(1));
        } finally {
            kit.shutdownTestKit();
        }
    }

    /** Wraps the event-sourced queue. Delays one write until its request has timed out; loses and reorders nothing. */
    private static Behavior<DurableProducerQueue.Command<String>> queueWithOneSlowWrite(long slowChunk) {
        return Behaviors.setup(context -> {
            var queue = context.spawn(
                    EventSourcedProducerQueue.<String>create(PersistenceId.ofUniqueId("letters")), "queue");
            return Behaviors.receiveMessage(command -> {
                if (command instanceof DurableProducerQueue.StoreMessageSent<String> write
                        && write.sent().seqNr() == slowChunk) {
                    return Behaviors.receiveMessage(retry -> {
                        queue.tell(write);
                        queue.tell(retry);
                        return forwardTo(queue);
                    });
                }
                queue.tell(command);
                return Behaviors.same();
            });
        });
    }

    private static <T> Behavior<T> forwardTo(ActorRef<T> recipient) {
        return Behaviors.receiveMessage(message -> {
            recipient.tell(message);
            return Behaviors.same();
        });
    }
}
