package com.example.unconfirmed;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.delivery.DurableProducerQueue;
import akka.actor.typed.delivery.WorkPullingProducerController;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.ServiceKey;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.delivery.EventSourcedProducerQueue;
import com.typesafe.config.ConfigFactory;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Stalls work pulling: the worker leaves while its job is being stored, and the producer gets no further request. */
public final class ProducerNeverAsked {
    private static final ServiceKey<ConsumerController.Command<String>> WORKERS =
            ServiceKey.create(ConsumerController.serviceKeyClass(), "workers");

    private ProducerNeverAsked() {}

    public static void main(String[] arguments) throws InterruptedException {
        System.out.println("the worker leaves before the write: the producer is asked again = " + isAskedAgain(false));
        System.out.println("the worker leaves during the write: the producer is asked again = " + isAskedAgain(true));
    }

    private static boolean isAskedAgain(boolean leavesDuringWrite) throws InterruptedException {
        var kit = ActorTestKit.create(ConfigFactory.parseString("""
                akka.actor.testkit.typed.timefactor = 10
                akka.persistence.journal.plugin = "akka.persistence.journal.inmem"
                akka.persistence.snapshot-store.plugin = "akka.persistence.no-snapshot-store"
                """));
        try {
            var writes = kit.<Runnable>createTestProbe();
            var queue = Optional.of(queueThatHoldsTheFirstWrite(writes.ref()));
            var controller = kit.spawn(WorkPullingProducerController.create(String.class, "jobs", WORKERS, queue));
            var requests = new LinkedBlockingQueue<WorkPullingProducerController.RequestNext<String>>();
            controller.tell(new WorkPullingProducerController.Start<>(kit.spawn(Behaviors.receiveMessage(next -> {
                requests.add(next);
                return Behaviors.same();
            }))));
            var jobs = kit.<ConsumerController.Delivery<String>>createTestProbe();
            var oldWorker = startWorker(kit, jobs.ref());
            var request = Objects.requireNonNull(requests.poll(30, TimeUnit.SECONDS), "no first request");

            Runnable write;
            if (leavesDuringWrite) {
                request.sendNextTo().tell("job");
                write = writes.receiveMessage();
                stopWorker(kit, oldWorker, controller);
                startWorker(kit, jobs.ref());
            } else {
                stopWorker(kit, oldWorker, controller);
                request.sendNextTo().tell("job");
                startWorker(kit, jobs.ref());
                write = writes.receiveMessage();
            }
            write.run();

            // In both cases the new worker processes the job, and is then idle.
            jobs.receiveMessage().confirmTo().tell(ConsumerController.confirmed());
            return requests.poll(20, TimeUnit.SECONDS) != null;
        } finally {
            kit.shutdownTestKit();
        }
    }

    private static ActorRef<ConsumerController.Command<String>> startWorker(
            ActorTestKit kit, ActorRef<ConsumerController.Delivery<String>> deliverTo) {
        var worker = kit.spawn(ConsumerController.create(WORKERS));
        worker.tell(new ConsumerController.Start<>(deliverTo));
        return worker;
    }

    /** Stops the only worker, and waits until the controller has deregistered it. */
    private static void stopWorker(
            ActorTestKit kit,
            ActorRef<ConsumerController.Command<String>> worker,
            ActorRef<WorkPullingProducerController.Command<String>> controller) {
        kit.stop(worker);
        var stats = kit.<WorkPullingProducerController.WorkerStats>createTestProbe();
        stats.awaitAssert(() -> {
            controller.tell(new WorkPullingProducerController.GetWorkerStats<>(stats.ref()));
            return stats.expectMessage(new WorkPullingProducerController.WorkerStats(0));
        });
    }

    /** Wraps the event-sourced queue. The first write waits until the recipient runs it. */
    private static Behavior<DurableProducerQueue.Command<String>> queueThatHoldsTheFirstWrite(
            ActorRef<Runnable> recipient) {
        return Behaviors.setup(context -> {
            var queue =
                    context.spawn(EventSourcedProducerQueue.<String>create(PersistenceId.ofUniqueId("jobs")), "queue");
            return Behaviors.receiveMessage(command -> {
                if (command instanceof DurableProducerQueue.StoreMessageSent<String> write
                        && write.sent().seqNr() == 1) {
                    recipient.tell(() -> queue.tell(write));
                } else {
                    queue.tell(command);
                }
                return Behaviors.same();
            });
        });
    }
}
