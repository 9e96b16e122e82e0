package io.ringsim.runtime.example;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import com.example.reports.DocumentedReports;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the failing test and its report in the guide match the code and its actual output. */
@Tag("agent")
@Tag("full")
class PaymentsTest {
    private static final Path MODULE =
            Path.of(System.getProperty("ringsim.root", "../..")).resolve("core/runtime");

    /** A deliberately failing test that only the enclosing test runs. */
    static final class PaymentTest {
        record Charge(String item, ActorRef<Paid> replyTo) {}

        record Paid(String item) {}

        record NoAnswer(String item) {}

        @SimulationTest(failOnFindings = true)
        void everythingIsChargedOnce(Simulation simulation) {
            var charged = new ArrayList<String>();
            simulation.start("shop", Behaviors.setup(shop -> {
                var bank = shop.spawn(bank(charged), "bank");
                shop.spawn(till(bank), "till");
                return Behaviors.empty();
            }));
            simulation.runFor(Duration.ofMinutes(1));

            assertThat(charged).containsExactly("tea");
        }

        private static Behavior<Charge> bank(List<String> charged) {
            return Behaviors.receiveMessage(charge -> {
                charged.add(charge.item);
                charge.replyTo.tell(new Paid(charge.item));
                return Behaviors.same();
            });
        }

        private static Behavior<Object> till(ActorRef<Charge> bank) {
            return Behaviors.setup(till -> {
                charge("tea", till, bank);
                return Behaviors.receive(Object.class)
                        .onMessage(Paid.class, paid -> Behaviors.same())
                        .onMessage(NoAnswer.class, again -> {
                            charge(again.item, till, bank);
                            return Behaviors.same();
                        })
                        .build();
            });
        }

        private static void charge(String item, ActorContext<Object> till, ActorRef<Charge> bank) {
            till.ask(
                    Paid.class,
                    bank,
                    Duration.ofSeconds(3),
                    (ActorRef<Paid> replyTo) -> new Charge(item, replyTo),
                    (paid, late) -> paid == null ? new NoAnswer(item) : paid);
        }
    }

    @Test
    void theGuidePrintsATestAndTheReportOfItsFailure() throws IOException {
        var message = DocumentedReports.of(PaymentTest.class, "everythingIsChargedOnce");
        var source = Files.readString(MODULE.resolve("src/test/java/io/ringsim/runtime/example/PaymentsTest.java"));
        var test = source.substring(source.indexOf("        record Charge"), source.indexOf("\n    }\n\n    @Test"))
                .lines()
                .map(line -> line.isEmpty() ? line : line.substring(8))
                .collect(joining("\n", "```java\n", "\n```\n"));

        var report = message.substring(message.lastIndexOf('\n', message.indexOf(" seeds failed")));
        assertThat(report).contains("It fails with one pause: bank, ", "bank: PAUSED for ", "(timeout", "(DEAD LETTER");
        assertThat(Files.readString(MODULE.resolve("../../docs/guides/test-akka-actors.md")))
                .contains(test);
        DocumentedReports.check("docs/guides/test-akka-actors.md", "## Read a failure report", report);
    }
}
