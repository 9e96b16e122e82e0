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

/** Runs deliberately failing tests, and compares their reports with the documentation. */
public final class DocumentedReports {
    private static final String OPEN = "```text\n";

    private DocumentedReports() {}

    /** Returns whether this is the version of the toolkit whose reports the pages show. */
    public static boolean isDocumentedVersion() {
        return Version.current().equals("2.6.21");
    }

    /** Returns the message of the test's only failure. */
    public static String of(Class<?> tests, String method) {
        var summary = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod(tests, method, Simulation.class))
                .enableImplicitConfigurationParameters(false);
        LauncherFactory.create().execute(request.build(), summary);
        var failures = summary.getSummary().getFailures();
        assertThat(failures).hasSize(1);
        return String.valueOf(failures.get(0).getException().getMessage());
    }

    /** Compares the page's first text block after the anchor with the report. */
    public static void check(String page, String anchor, String report) throws IOException {
        if (!isDocumentedVersion()) {
            return;
        }
        var file = Path.of(System.getProperty("ringsim.root", "../..")).resolve(page);
        var text = Files.readString(file);
        assertThat(text).contains(anchor);
        int start = text.indexOf(OPEN, text.indexOf(anchor)) + OPEN.length();
        int end = text.indexOf("```", start);
        var block = report.substring(0, report.indexOf("Diagram: ")).strip() + "\n";
        if ("write".equals(System.getProperty("ringsim.golden"))) {
            Files.writeString(file, text.substring(0, start) + block + text.substring(end));
        } else {
            assertThat(text.substring(start, end)).as("%s; update it with -Dringsim.golden=write", page).isEqualTo(block);
        }
    }
}
