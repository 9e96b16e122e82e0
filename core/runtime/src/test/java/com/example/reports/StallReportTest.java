package com.example.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.typed.Behavior;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.delivery.DurableProducerQueue;
import akka.actor.typed.delivery.WorkPullingProducerController;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.ServiceKey;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.delivery.EventSourcedProducerQueue;
import io.ringsim.runtime.Delays;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSweep;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the report of a stall: work pulling never asks for another job if its worker leaves while a job is stored. */
@Tag("agent")
class StallReportTest {
    @Tag("full")
    @Test
    void theReportShowsTheCauseAndFoldsTheIdleRetries() {
        var failure = catchThrowable(() -> SimulationSweep.seeds(1)
                .delays(Delays.NONE)
                .run(simulation -> twoJobs(
                        simulation, Optional.of(EventSourcedProducerQueue.create(PersistenceId.ofUniqueId("jobs"))))));

        assertThat(String.valueOf(failure.getMessage()).replaceAll(" +", " "))
                .containsSubsequence(
                        "controller -> producer RequestNext",
                        "WriteMessages(MessageSent(1,first",
                        "WriteMessageSuccess")
                .containsOnlyOnce("controller -> producer RequestNext")
                .contains("leaver: stops")
                .containsPattern("successor -> successor Retry \\(timer, \\d+ times until 2\\d\\d\\.")
                .doesNotContain("omitted");
    }

    @SimulationTest(seeds = 5, failOnFindings = true)
    void withoutADurableQueueBothJobsAreDone(Simulation simulation) {
        twoJobs(simulation, Optional.empty());
    }

    @SuppressWarnings("unchecked")
    private static void twoJobs(Simulation simulation, Optional<Behavior<DurableProducerQueue.Command<String>>> queue) {
        var key = ServiceKey.create(
                (Class<ConsumerController.Command<String>>) (Class<?>) ConsumerController.Command.class, "workers");
        var done = new TreeSet<String>();
        var jobs = new ArrayDeque<>(List.of("first", "second"));
        simulation.start("site", Behaviors.<String>setup(site -> {
            var leaver = site.spawn(ConsumerController.create(key), "leaver");
            leaver.tell(new ConsumerController.Start<>(site.spawn(worker(done), "worker-1")));
            var controller =
                    site.spawn(WorkPullingProducerController.create(String.class, "jobs", key, queue), "controller");
            Behavior<WorkPullingProducerController.RequestNext<String>> producer = Behaviors.receiveMessage(next -> {
                if (jobs.size() == 2) {
                    site.getSelf().tell("leave");
                }
                if (!jobs.isEmpty()) {
                    next.sendNextTo().tell(jobs.remove());
                }
                return Behaviors.same();
            });
            controller.tell(new WorkPullingProducerController.Start<>(site.spawn(producer, "producer")));
            return Behaviors.receiveMessage(leave -> {
                site.stop(leaver);
                site.spawn(ConsumerController.create(key), "successor")
                        .tell(new ConsumerController.Start<>(site.spawn(worker(done), "worker-2")));
                return Behaviors.same();
            });
        }));
        simulation.runFor(Duration.ofMinutes(5));

        assertEquals(List.of("first", "second"), List.copyOf(done));
    }

    private static Behavior<ConsumerController.Delivery<String>> worker(Set<String> done) {
        return Behaviors.receiveMessage(delivery -> {
            done.add(delivery.message());
            delivery.confirmTo().tell(ConsumerController.confirmed());
            return Behaviors.same();
        });
    }
}
