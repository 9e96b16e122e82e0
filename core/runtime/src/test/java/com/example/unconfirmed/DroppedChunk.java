package com.example.unconfirmed;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.Behavior;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.delivery.ProducerController;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Stalls reliable delivery: the old consumer confirms a message of which the new consumer has only the first chunk. */
public final class DroppedChunk {
    private DroppedChunk() {}

    public static void main(String[] arguments) throws InterruptedException {
        System.out.println("without chunks: the next message is delivered = " + isNextMessageDelivered("off"));
        System.out.println("with chunks: the next message is delivered = " + isNextMessageDelivered("2b"));
    }

    private static boolean isNextMessageDelivered(String chunkSize) throws InterruptedException {
        var kit = ActorTestKit.create(ConfigFactory.parseString("""
                akka.actor.testkit.typed.timefactor = 10
                akka.reliable-delivery.producer-controller.chunk-large-messages = %s
                """.formatted(chunkSize)));
        try {
            var producer = kit.<ProducerController.RequestNext<String>>createTestProbe();
            var controller = kit.spawn(ProducerController.create(String.class, "letters", Optional.empty()));
            controller.tell(new ProducerController.Start<>(producer.ref()));

            // The old consumer receives the first message, and does not confirm it yet.
            var oldConsumer = kit.<ConsumerController.Delivery<String>>createTestProbe();
            var oldController = kit.spawn(ConsumerController.<String>create());
            oldController.tell(new ConsumerController.Start<>(oldConsumer.ref()));
            controller.tell(new ProducerController.RegisterConsumer<>(oldController));
            var confirmation = kit.<Object>createTestProbe();
            var first = new ProducerController.MessageWithConfirmation<>("first", confirmation.ref());
            producer.receiveMessage().askNextTo().tell(first);
            var unconfirmed = oldConsumer.receiveMessage();

            // The new consumer registers behind a relay, which only shows when the first chunk arrives.
            var secondDelivered = new CountDownLatch(1);
            var newController = kit.spawn(ConsumerController.<String>create());
            newController.tell(new ConsumerController.Start<>(kit.spawn(consumer(secondDelivered))));
            var relayed = kit.<ConsumerController.Command<String>>createTestProbe();
            controller.tell(new ProducerController.RegisterConsumer<>(kit.spawn(Behaviors.receiveMessage(chunk -> {
                newController.tell(chunk);
                relayed.ref().tell(chunk);
                return Behaviors.same();
            }))));
            relayed.receiveMessage();

            unconfirmed.confirmTo().tell(ConsumerController.confirmed());
            confirmation.receiveMessage();
            kit.stop(oldController);

            producer.receiveMessage().sendNextTo().tell("second");
            return secondDelivered.await(20, TimeUnit.SECONDS);
        } finally {
            kit.shutdownTestKit();
        }
    }

    private static Behavior<ConsumerController.Delivery<String>> consumer(CountDownLatch secondDelivered) {
        return Behaviors.receiveMessage(delivery -> {
            if (delivery.message().equals("second")) {
                secondDelivered.countDown();
            }
            delivery.confirmTo().tell(ConsumerController.confirmed());
            return Behaviors.same();
        });
    }
}
