package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ringsim.client.ConsistencyLevel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The lines that embedded hosts of two nodes each log about their ring. */
@Tag("agent")
@Tag("full")
class RingChangeLogTest {
    private final Members members = new Members();
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger(RingChangeLog.class);
    private final List<ActorSystem<Void>> hosts = new ArrayList<>();

    @BeforeEach
    void startRing() {
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.INFO);
        List.of("a", "b", "c").forEach(this::start);
        hosts.forEach(host -> members.await(Ring.get(host).ready()));
        members.runFor(10);
    }

    @AfterEach
    void close() {
        logger.detachAppender(appender);
        logger.setLevel(null);
        members.close();
    }

    private void start(String name) {
        hosts.add(members.host(Members.CLUSTER + """
            ringsim.host {
              name = %1$s, rack = %1$s, nodes = 2
              keyspaces.shop.replication = null
              keyspaces.shop.replication { class = NetworkTopologyStrategy, dc1 = 3 }
            }
            """.formatted(name)));
    }

    /** Returns what the first host has logged since the last call. */
    private List<String> logged() {
        var lines = appender.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.startsWith("a "))
                .toList();
        appender.list.clear();
        return lines;
    }

    private void cql(String statement) {
        members.await(Ring.get(hosts.get(1)).execute(statement, ConsistencyLevel.QUORUM));
    }

    @Test
    void eachSchemaChangeIsLoggedOnce() {
        assertThat(logged())
                .containsOnlyOnce("a is at epoch 0: members [a-1, a-2, b-1, b-2, c-1, c-2]; voters [a-1, b-1, c-1]");

        cql("CREATE TABLE shop.t (k int PRIMARY KEY)");
        cql("ALTER TABLE shop.t ADD v text");
        cql("TRUNCATE shop.t");
        cql("DROP TABLE shop.t");
        cql("CREATE TYPE shop.address (city text)");

        assertThat(logged())
                .containsExactly(
                        "a is at epoch 1: creates table shop.t",
                        "a is at epoch 2: alters table shop.t",
                        "a is at epoch 3: truncates table shop.t",
                        "a is at epoch 4: drops table shop.t",
                        "a is at epoch 5: creates type shop.address");
    }

    @Test
    void aHostThatCrashesIsLoggedOnce() {
        logged();

        members.simulation.crash(hosts.get(2));
        members.runFor(60);

        assertThat(logged()).containsExactly("a marks [c-1, c-2] DOWN");
    }

    @Test
    void eachStepOfAJoinAndOfADecommissionIsLoggedOnce() {
        logged();

        start("d");
        members.await(Ring.get(hosts.get(3)).ready());
        members.await(Ring.get(hosts.get(3)).init().node("d-2").decommission().result());
        members.runFor(10);

        var lines = logged();
        assertThat(lines).doesNotHaveDuplicates();
        assertThat(lines)
                .filteredOn(line -> line.contains("d-2"))
                .extracting(line -> line.replaceFirst("a is at epoch \\d+: ", ""))
                .containsSubsequence("d-2 is BOOT", "d-2 is NORMAL", "d-2 is LEAVING", "d-2 is DECOMMISSIONED")
                .containsOnlyOnce("a marks [d-2] UP", "a marks [d-2] DOWN");
    }
}
