package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Roles and authentication. Errors that Cassandra 5.0.5 also reports have its exact text. */
@Tag("full")
class RolesTest {
    /** The hash of "tea", made by Cassandra's jBCrypt. */
    private static final String HASH = "$2a$04$5e9QnWJaSfVfQFYf/6l29unNxx4Ph8N7/tEasLHguzhANFjD3lIri";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(2).login("cassandra", "secret");

    /** A session that begins at the second node. */
    private static CqlSession logIn(String user, String password) {
        var config = DriverConfigLoader.programmaticBuilder()
                .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, TIMEOUT)
                .build();
        return CqlSession.builder()
                .addContactPoint(RING.contactPoints().get(1))
                .withLocalDatacenter("datacenter1")
                .withAuthCredentials(user, password)
                .withConfigLoader(config)
                .build();
    }

    private static void assertNoLogin(String user, String password, String why) {
        assertThatThrownBy(() -> logIn(user, password).close()).hasMessageContaining(why);
    }

    /** Repeats a statement until it is denied, because a node passes a new schema to its CQL server asynchronously. */
    private static void awaitDenial(CqlSession session, SimpleStatement statement) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        assertThatThrownBy(() -> {
                    while (System.nanoTime() < end) {
                        session.execute(statement);
                    }
                })
                .isInstanceOf(UnauthorizedException.class);
    }

    private static List<String> names(CqlSession session, String statement) {
        return session.execute(statement).map(row -> row.getString(0)).all();
    }

    @Test
    void aRoleWithoutPermissionsFetchesItsOwnTraceFromEveryNode(CqlSession admin) {
        admin.execute("CREATE ROLE tracer WITH HASHED PASSWORD = '" + HASH + "' AND LOGIN = true");
        var traced = SimpleStatement.newInstance("SELECT key FROM system.local").setTracing(true);
        var ofAdmin = admin.execute(traced).getExecutionInfo();
        assertThat(ofAdmin.getQueryTrace().getEvents()).isNotEmpty();

        try (var tracer = logIn("tracer", "tea")) {
            var own = tracer.execute(traced).getExecutionInfo();

            assertThat(own.getQueryTrace().getEvents()).isNotEmpty();
            var sessions = SimpleStatement.newInstance("SELECT session_id FROM system_traces.sessions");
            for (var node : tracer.getMetadata().getNodes().values()) {
                long end = System.nanoTime() + TIMEOUT.toNanos();
                List<UUID> visible;
                do { // a coordinator replicates its traces asynchronously
                    visible = tracer.execute(sessions.setNode(node))
                            .map(row -> row.getUuid(0))
                            .all();
                } while (visible.isEmpty() && System.nanoTime() < end);
                assertThat(visible).containsExactly(own.getTracingId());
            }
        } finally {
            admin.execute("DROP ROLE tracer");
        }
    }

    @Test
    void aRoleLogsInWithItsLatestPasswordUntilItIsDropped(CqlSession admin) {
        admin.execute("CREATE ROLE shop WITH HASHED PASSWORD = '" + HASH + "' AND LOGIN = true");
        try (var shop = logIn("shop", "tea")) {
            shop.execute("ALTER ROLE shop WITH PASSWORD = 'coffee'");
        }
        assertNoLogin("shop", "tea", "Provided username shop and/or password are incorrect");
        logIn("shop", "coffee").close();

        admin.execute("ALTER ROLE shop WITH LOGIN = false");
        assertNoLogin("shop", "coffee", "shop is not permitted to log in");
        admin.execute("DROP ROLE shop");
        assertNoLogin("shop", "coffee", "Provided username shop and/or password are incorrect");
    }

    @Test
    void revokingAndDroppingEndTheAccessOfOpenConnectionsToEveryNode(CqlSession admin) {
        admin.execute("CREATE TABLE notes (id int PRIMARY KEY)");
        admin.execute("CREATE ROLE guest WITH HASHED PASSWORD = '" + HASH + "' AND LOGIN = true");
        admin.execute("GRANT SELECT, MODIFY ON notes TO guest");
        var table = admin.getKeyspace().orElseThrow() + ".notes";
        try (var guest = logIn("guest", "tea")) {
            var read = SimpleStatement.newInstance("SELECT * FROM " + table);
            var write = SimpleStatement.newInstance("INSERT INTO " + table + " (id) VALUES (1)");
            var nodes = guest.getMetadata().getNodes().values();
            assertThat(nodes).hasSize(2).allSatisfy(node -> guest.execute(read.setNode(node)));

            admin.execute("REVOKE SELECT ON notes FROM guest");
            for (var node : nodes) {
                awaitDenial(guest, read.setNode(node));
                guest.execute(write.setNode(node));
            }

            admin.execute("DROP ROLE guest");
            for (var node : nodes) {
                awaitDenial(guest, write.setNode(node));
            }
        }
    }

    @Test
    void aRoleWithoutAPasswordCannotLogIn(CqlSession admin) {
        admin.execute("CREATE ROLE mute WITH LOGIN = true");

        assertNoLogin("mute", "x", "Provided username mute and/or password are incorrect");
    }

    @Test
    void rolesSurviveARestartOfAllNodes(CqlSession admin) {
        admin.execute("CREATE USER Bob WITH HASHED PASSWORD '" + HASH + "' NOSUPERUSER");
        admin.execute("GRANT SELECT ON ALL KEYSPACES TO 'Bob'");

        RING.node("n1").stop();
        RING.node("n2").stop();
        RING.node("n2").start();

        try (var bob = logIn("Bob", "tea")) {
            assertThat(names(bob, "LIST USERS")).containsExactly("Bob");
            assertThat(names(bob, "LIST SELECT ON ALL KEYSPACES OF 'Bob'")).containsExactly("Bob");
        }
    }

    @Test
    void onlySuperusersManageOtherRoles(CqlSession admin) {
        admin.execute("CREATE ROLE clerk WITH HASHED PASSWORD = '" + HASH + "' AND LOGIN = true");
        admin.execute("CREATE ROLE other");

        try (var clerk = logIn("clerk", "tea")) {
            assertThat(names(clerk, "LIST ROLES")).containsExactly("clerk");
            for (var refused : List.of(
                    "CREATE ROLE mine",
                    "ALTER ROLE other WITH PASSWORD = 'x'",
                    "ALTER ROLE clerk WITH SUPERUSER = true",
                    "ALTER ROLE clerk WITH LOGIN = false",
                    "DROP ROLE other",
                    "LIST ROLES OF other")) {
                assertThatThrownBy(() -> clerk.execute(refused)).as(refused).isInstanceOf(UnauthorizedException.class);
            }

            admin.execute("ALTER ROLE clerk WITH SUPERUSER = true");
            assertThat(names(clerk, "LIST ROLES")).contains("cassandra", "clerk", "other");
            assertThatThrownBy(() -> clerk.execute("DROP ROLE cassandra"))
                    .hasMessage("cassandra is defined in the nodes' configuration and can only be changed there");
        }
    }

    @Test
    void invalidRoleStatementsAreRejectedWithTheReason(CqlSession admin) {
        admin.execute("CREATE ROLE IF NOT EXISTS cassandra");
        admin.execute("DROP ROLE IF EXISTS nobody");
        String[][] refusals = {
            {"CREATE ROLE cassandra", "cassandra already exists"},
            {"ALTER ROLE nobody WITH LOGIN = true", "Role nobody doesn't exist"},
            {"DROP USER cassandra", "Cannot DROP primary role for current login"},
            {"CREATE ROLE a WITH LOGIN = true AND LOGIN = false", "Multiple definition for property 'LOGIN'"},
            {"CREATE ROLE a WITH HASHED PASSWORD = 'tea'", "Invalid hashed password value"},
            {"CREATE ROLE a WITH PASSWORD = '" + "x".repeat(73) + "'", "A password must not be longer than 72 bytes"},
            {"CREATE ROLE a WITH ACCESS TO DATACENTERS {'dc1'}", "ACCESS is not supported"},
            {"GRANT SELECT ON KEYSPACE test TO a", "Role a doesn't exist"}
        };
        for (var refusal : refusals) {
            assertThatThrownBy(() -> admin.execute(refusal[0])).hasMessageContaining(refusal[1]);
        }
    }
}
