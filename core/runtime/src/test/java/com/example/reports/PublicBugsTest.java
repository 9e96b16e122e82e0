package com.example.reports;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.runAsync;
import static java.util.concurrent.CompletableFuture.supplyAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import akka.Done;
import akka.Version;
import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorSystem;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.OneForOneStrategy;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.receptionist.ServiceKey;
import akka.japi.pf.DeciderBuilder;
import akka.persistence.AbstractPersistentActor;
import akka.stream.KillSwitches;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.BroadcastHub;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSweep;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.Delays;
import io.ringsim.runtime.junit.SimulationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Map;
import java.util.HashMap;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import scala.runtime.IntRef;

@Tag("agent")
class PublicBugsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hubConsumerMissesElements          | BroadcastHub.*push\\(1\\)
            resourceIsClosedDuringARead        | unfoldResourceSourceAsync: stops.*unfoldResourceSourceAsync: its task runs
            terminatedOvertakesTheLastMessage  | far@10.0.0.1/worker -> boss@10.0.0.2 +Terminated.*far@10.0.0.1/worker -> boss@10.0.0.2 +result
            poisonPillOvertakesStashedCommands | idle  \\(timer.*passivator +-> cart +PoisonPill.*DEAD LETTER
            """)
    void theReportShowsTheCause(String bug, String cause) throws IOException {
        var report = DocumentedReports.of(PublicBugs.class, bug);

        DocumentedReports.check("docs/reference/public-bugs.md", "PublicBugs#" + bug, report);
        assertThat(report).containsPattern("(?s)" + cause).doesNotContain("Interest", "remote-");
    }

    @Test
    void theReportOfAStaleTimeoutShowsThePauseAndTheException() throws IOException {
        assumeTrue(DocumentedReports.isDocumentedVersion(), "later versions fix this bug");

        theReportShowsTheCause("cancelledReceiveTimeoutArrives", "fails with one pause: .*ReceiveTimeout.*NullPointerException.*FAILED");
    }
}
