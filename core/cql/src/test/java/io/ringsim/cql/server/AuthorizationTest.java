package io.ringsim.cql.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.ProtocolConstants.BatchType;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.request.Batch;
import com.datastax.oss.protocol.internal.request.Execute;
import com.datastax.oss.protocol.internal.request.Prepare;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.request.query.QueryOptions;
import com.datastax.oss.protocol.internal.response.Error;
import com.datastax.oss.protocol.internal.response.result.Prepared;
import com.datastax.oss.protocol.internal.response.result.Rows;
import io.ringsim.client.TracedRequest;
import io.ringsim.ring.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests permissions, and the handling of passwords in statements, on connections to one node. */
class AuthorizationTest {
    /** The hash of "tea", made by Cassandra's jBCrypt. */
    static final String HASH = "$2a$04$5e9QnWJaSfVfQFYf/6l29unNxx4Ph8N7/tEasLHguzhANFjD3lIri";

    private static final String REPLICATION =
            " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}";
    private static final String TABLE = " (id int PRIMARY KEY, v text)";
    private static final String INSERT = "INSERT INTO t (id, v) VALUES (1, 'a')";

    private final SimulatedConnection admin =
            new SimulatedConnection(Interceptor.NONE, new Passwords(new TreeMap<>(Map.of("admin", "secret"))));
    private final SimulatedConnection guest;

    AuthorizationTest() {
        admin.execute("CREATE TABLE t" + TABLE, "CREATE TABLE u" + TABLE);
        guest = newUser("guest");
    }

    @AfterEach
    void stop() {
        admin.close();
    }

    private SimulatedConnection newUser(String name) {
        admin.execute("CREATE ROLE " + name + " WITH LOGIN = true AND HASHED PASSWORD = '" + HASH + "'");
        return new SimulatedConnection(admin, name, "tea");
    }

    private void assertDenied(String statement, String message) {
        assertDenied(new Query(statement), message);
    }

    private void assertDenied(Message request, String message) {
        assertThat(guest.ask(request)).as("%s", request).isInstanceOfSatisfying(Error.class, error -> {
            assertThat(error.message).contains(message);
            assertThat(error.code).isEqualTo(ErrorCode.UNAUTHORIZED);
        });
    }

    private static List<String> rows(SimulatedConnection connection, String statement) {
        return ((Rows) connection.ask(new Query(statement)))
                .getData().stream()
                        .map(row ->
                                row.stream().map(StandardCharsets.UTF_8::decode).collect(Collectors.joining(" ")))
                        .toList();
    }

    @SuppressWarnings("NullAway") // the native-protocol library uses null for an absent keyspace
    private static Batch batch(Object... statements) {
        var options = QueryOptions.DEFAULT;
        return new Batch(
                BatchType.UNLOGGED,
                List.of(statements),
                Collections.nCopies(statements.length, List.of()),
                options.consistency,
                options.serialConsistency,
                options.defaultTimestamp,
                null,
                options.nowInSeconds);
    }

    @Test
    void eachStatementNeedsItsPermissionAndNoOther() {
        String[][] statements = {
            {"SELECT * FROM t", "SELECT", "t", "<table k.t>"},
            {"SELECT * FROM system.batches", "SELECT", "system.batches", "<table system.batches>"},
            {INSERT, "MODIFY", "TABLE k.t", "<table k.t>"},
            {"UPDATE t SET v = 'b' WHERE id = 1", "MODIFY", "KEYSPACE k", "<table k.t>"},
            {"DELETE FROM t WHERE id = 1", "MODIFY", "ALL KEYSPACES", "<table k.t>"},
            {"TRUNCATE t", "MODIFY", "ALL TABLES IN KEYSPACE k", "<table k.t>"},
            {"ALTER TABLE t ADD w int", "ALTER", "t", "<table k.t>"},
            {"CREATE INDEX i ON t (v)", "ALTER", "t", "<table k.t>"},
            {"DROP INDEX i", "ALTER", "t", "<table k.t>"},
            {"DROP TABLE u", "DROP", "KEYSPACE k", "<table k.u>"},
            {"CREATE TYPE p (x int)", "CREATE", "KEYSPACE k", "<all tables in k>"},
            {"ALTER TYPE p ADD y int", "ALTER", "KEYSPACE k", "<all tables in k>"},
            {"DROP TYPE p", "DROP", "KEYSPACE k", "<all tables in k>"},
            {"CREATE TABLE mine" + TABLE, "CREATE", "KEYSPACE k", "<all tables in k>"},
            {"CREATE KEYSPACE other" + REPLICATION, "CREATE", "ALL KEYSPACES", "<all keyspaces>"},
            {"ALTER KEYSPACE k WITH durable_writes = false", "ALTER", "KEYSPACE k", "<keyspace k>"},
            {"DROP KEYSPACE k", "DROP", "ALL KEYSPACES", "<keyspace k>"}
        };
        guest.execute("SELECT * FROM system.local", "SELECT * FROM system_schema.tables", "DESCRIBE KEYSPACES");
        for (var each : statements) {
            assertDenied(
                    each[0], "User guest has no " + each[1] + " permission on " + each[3] + " or any of its parents");
            admin.execute("GRANT " + each[1] + " ON " + each[2] + " TO guest");
            guest.execute(each[0]);
            admin.execute("REVOKE " + each[1] + " ON " + each[2] + " FROM guest");
        }
    }

    @Test
    void preparedBatchedAndConditionalStatementsAreCheckedAtEachExecution() {
        var id = ((Prepared) admin.ask(new Prepare(INSERT))).preparedQueryId;
        var execute = new Execute(id, QueryOptions.DEFAULT);
        var other = "INSERT INTO u (id) VALUES (1)";
        assertThat(guest.ask(new Prepare(other))).isInstanceOf(Prepared.class);
        assertDenied(execute, "no MODIFY permission on <table k.t>");

        admin.execute("GRANT MODIFY ON t TO guest");
        assertThat(guest.ask(execute)).isNotInstanceOf(Error.class);
        assertThat(guest.ask(batch(id, INSERT))).isNotInstanceOf(Error.class);
        assertDenied(batch(id, other), "no MODIFY permission on <table k.u>");
        assertDenied("BEGIN BATCH " + INSERT + "; " + other + " APPLY BATCH", "<table k.u>");
        assertDenied(INSERT + " IF NOT EXISTS", "no SELECT permission");
        assertDenied(batch("UPDATE t SET v = 'b' WHERE id = 1 IF v = 'a'"), "no SELECT permission");
        assertDenied("DELETE FROM t WHERE id = 1 IF EXISTS", "no SELECT permission");

        admin.execute("REVOKE ALL ON t FROM guest");
        assertDenied(execute, "no MODIFY permission");
        assertDenied(batch((Object) id), "no MODIFY permission");
    }

    @Test
    void permissionsAreInheritedThroughRolesAndListed() {
        admin.execute(
                "CREATE ROLE reader",
                "CREATE ROLE staff",
                "GRANT SELECT ON KEYSPACE k TO reader",
                "GRANT MODIFY, SELECT ON u TO guest",
                "GRANT reader TO staff",
                "GRANT staff TO guest");

        guest.execute("SELECT * FROM t");
        assertThat(guest.texts("LIST ROLES")).containsExactly("guest", "reader", "staff");
        assertThat(admin.texts("LIST ROLES OF guest NORECURSIVE")).containsExactly("guest", "staff");
        assertThat(rows(guest, "LIST ALL PERMISSIONS OF guest"))
                .containsExactly(
                        "guest guest <table k.u> SELECT",
                        "guest guest <table k.u> MODIFY",
                        "reader reader <keyspace k> SELECT");
        assertThat(admin.texts("LIST SELECT ON u")).containsExactly("admin", "admin", "guest", "reader");
        assertThat(admin.texts("LIST SELECT ON u NORECURSIVE")).containsExactly("admin", "guest");
        assertDenied("LIST ALL", "You are not authorized to view everyone's permissions");
        assertThat(admin.error("GRANT guest TO reader").message).isEqualTo("guest is a member of reader");

        admin.execute("DROP ROLE staff", "CREATE ROLE staff", "GRANT reader TO staff");
        assertDenied("SELECT * FROM t", "no SELECT permission");
    }

    @Test
    void aCreatorOwnsItsObjectsAndGrantsEndWithTheirObject() {
        admin.execute("GRANT CREATE ON KEYSPACE k TO guest", "GRANT SELECT ON t TO guest");
        guest.execute("CREATE TABLE mine" + TABLE, "SELECT * FROM mine", "CREATE TABLE IF NOT EXISTS u" + TABLE);
        assertDenied("SELECT * FROM u", "no SELECT permission");

        admin.execute("DROP TABLE t", "CREATE TABLE t" + TABLE);
        assertDenied("SELECT * FROM t", "no SELECT permission");

        admin.execute("DROP KEYSPACE k", "CREATE KEYSPACE k" + REPLICATION, "CREATE TABLE mine" + TABLE);
        assertDenied("SELECT * FROM mine", "no SELECT permission");
        assertDenied("CREATE TABLE t" + TABLE, "no CREATE permission");
    }

    @Test
    void aRoleCannotRaiseItsOwnPermissions() {
        admin.execute(
                "CREATE ROLE boss WITH SUPERUSER = true",
                "GRANT AUTHORIZE, SELECT ON t TO guest",
                "GRANT SELECT ON ALL KEYSPACES TO guest",
                "GRANT CREATE, ALTER, DROP ON ALL ROLES TO guest");

        guest.execute("CREATE ROLE helper", "GRANT SELECT ON t TO helper", "GRANT helper TO guest");
        assertDenied("GRANT MODIFY ON t TO guest", "no MODIFY permission");
        assertDenied("GRANT SELECT ON u TO helper", "no AUTHORIZE permission");
        assertDenied("SELECT * FROM system.batches", "no SELECT permission");
        assertDenied("GRANT boss TO guest", "does not have sufficient privileges");
        assertDenied("CREATE ROLE root WITH SUPERUSER = true", "Only superusers");
        assertDenied("ALTER ROLE helper WITH SUPERUSER = true", "superuser status");
        assertDenied("ALTER ROLE boss WITH PASSWORD = 'mine' AND LOGIN = true", "Only superusers");
        assertDenied("DROP ROLE boss", "Only superusers");

        admin.execute("GRANT boss TO helper");
        guest.execute("DROP TABLE u");
    }

    @Test
    void anOpenConnectionLosesItsAccessWithItsRole() {
        admin.execute("GRANT ALL ON t TO guest", "ALTER ROLE guest WITH LOGIN = false");
        assertDenied(INSERT, "not permitted to log in");
        admin.execute("ALTER ROLE guest WITH LOGIN = true");
        var execute = new Execute(((Prepared) guest.ask(new Prepare(INSERT))).preparedQueryId, QueryOptions.DEFAULT);
        guest.execute(INSERT);

        admin.execute("DROP ROLE guest");
        assertDenied(execute, "its role was dropped");
        assertDenied("SELECT * FROM system_schema.tables", "its role was dropped");

        var successor = newUser("guest");
        assertThat(successor.error(INSERT).message).contains("no MODIFY permission");
        admin.execute("GRANT ALL ON t TO guest");
        successor.execute(INSERT);
        assertDenied(INSERT, "its role was dropped");
    }

    @Test
    void invalidGrantsAreRejectedWithTheReason() {
        String[][] refusals = {
            {"GRANT SELECT ON t TO nobody", "Role nobody doesn't exist"},
            {"GRANT SELECT ON none TO guest", "Resource <table k.none> doesn't exist"},
            {"GRANT CREATE ON t TO guest", "DataResource does not support any of the requested permissions"},
            {"GRANT MODIFY ON KEYSPACE system TO guest", "Granting permissions on system keyspaces is strictly limited"
            },
            {"GRANT EXECUTE ON ALL FUNCTIONS TO guest", "A permission on functions is not supported"},
            {"REVOKE admin FROM guest", "guest is not a member of admin"},
            {"LIST ALL OF nobody", "<role nobody> doesn't exist"}
        };
        for (var refusal : refusals) {
            assertThat(admin.error(refusal[0]).message).contains(refusal[1]);
        }
    }

    @Test
    void passwordsAppearInNoErrorTraceOrDescription() {
        for (var malformed : List.of(
                "CREATE ROLE a WITH PASSWORD 'hunter2'",
                "CREATE ROLE a WITH PASSWORD = hunter2",
                "CREATE ROLE a WITH PASSWORD = 'hunter2' LOGIN = true",
                "CREATE ROLE a WITH PASSWORD = 'it's hunter2'",
                "CREATE ROLE a WITH PASWORD = 'hunter2'",
                "CREATE USER a 'hunter2'",
                "CREATE ROLE 'a WITH PASSWORD = 'hunter2'",
                "alter /* x */ role a with password = $$hunter2$$ and")) {
            assertThat(admin.askTraced(new Query(malformed)))
                    .isInstanceOfSatisfying(
                            Error.class, error -> assertThat(error.message).doesNotContainIgnoringCase("hunter2"));
        }
        admin.askTraced(new Query("CREATE ROLE a WITH PASSWORD = 'hunter2'"));
        var create = "CREATE ROLE b WITH HASHED PASSWORD = '" + HASH + "'";
        admin.askTraced(new Execute(((Prepared) admin.ask(new Prepare(create))).preparedQueryId, QueryOptions.DEFAULT));

        for (var table : List.of("sessions", "events")) {
            assertThat(String.join("\n", admin.texts("SELECT JSON * FROM system_traces." + table)))
                    .contains("CREATE ROLE a WITH *******")
                    .doesNotContain("hunter2", HASH);
        }
        assertThat(rows(admin, "DESCRIBE FULL SCHEMA WITH INTERNALS")).noneMatch(row -> row.contains(HASH));
    }

    private static void traceQueryFor(SimulatedConnection connection, String literal) {
        connection.askTraced(new Query("SELECT * FROM system.local WHERE key = '" + literal + "'"));
    }

    private static String traces(SimulatedConnection connection, String tableAndCondition) {
        return String.join("\n", connection.texts("SELECT JSON * FROM system_traces." + tableAndCondition));
    }

    @Test
    void aRoleReadsOnlyItsOwnTracesUnlessItIsGrantedMore() {
        admin.execute("GRANT SELECT ON ALL KEYSPACES TO guest", "CREATE ROLE support", "GRANT support TO guest");
        traceQueryFor(admin, "of admin");
        var adminsSession = admin.texts("SELECT toJson(session_id) FROM system_traces.sessions")
                .get(0)
                .replace("\"", "");
        traceQueryFor(guest, "of guest");

        for (var table : List.of("sessions", "events")) {
            assertThat(traces(admin, table)).contains("of admin", "of guest");
            assertThat(traces(guest, table)).contains("of guest").doesNotContain("of admin", "owner");
            assertThat(traces(guest, table + " WHERE session_id = " + adminsSession))
                    .isEmpty();
            var prepared = (Prepared) admin.ask(new Prepare("SELECT JSON * FROM system_traces." + table));
            var rows = (Rows) guest.ask(new Execute(prepared.preparedQueryId, QueryOptions.DEFAULT));
            assertThat(SimulatedConnection.texts(rows)).isNotEmpty().noneMatch(row -> row.contains("of admin"));

            admin.execute("GRANT SELECT ON system_traces." + table + " TO support");
            assertThat(traces(guest, table)).contains("of admin", "of guest");
        }
        admin.execute("REVOKE support FROM guest");
        assertThat(traces(guest, "sessions")).doesNotContain("of admin");
        admin.execute("GRANT SELECT ON KEYSPACE system_traces TO guest");
        assertThat(traces(guest, "sessions")).contains("of admin");
    }

    @Test
    void tracesBelongToAllConnectionsOfARoleButNotToALaterRoleOfItsName() {
        traceQueryFor(guest, "of guest");
        assertThat(traces(new SimulatedConnection(admin, "guest", "tea"), "sessions"))
                .contains("of guest");

        admin.execute("DROP ROLE guest");

        assertThat(traces(newUser("guest"), "sessions")).isEmpty();
    }

    @Test
    void aTraceFromAHostOfAnEarlierReleaseIsFoundOnlyByItsSessionId() {
        var session = "5b6962dd-3f90-1c93-8f61-eabfa4a803e2";
        var query = List.of(new TracedRequest.Parameter("query", "of an old host"));
        admin.storeTrace(new TracedRequest(session, new NodeId("n1"), "127.0.0.1", "request", query, 0, 1, List.of()));

        assertThat(traces(guest, "sessions WHERE session_id = " + session)).contains("of an old host");
        assertThat(traces(guest, "sessions")).isEmpty();
        assertThat(traces(guest, "sessions WHERE duration = 1 ALLOW FILTERING")).isEmpty();
        assertThat(traces(guest, "sessions WHERE session_id >= " + session + " ALLOW FILTERING"))
                .isEmpty();
    }

    @Test
    void withAccessPropertiesOnlyTheUsersListedForSystemTracesReadTheTracesOfOthers() {
        var levels = new TreeMap<String, SortedMap<String, Permissions.Level>>();
        levels.put("k", new TreeMap<>(Map.of("ann", Permissions.Level.FULL)));
        levels.get("k").put("bob", Permissions.Level.READ);
        levels.put("system_traces", new TreeMap<>(Map.of("ann", Permissions.Level.READ)));
        var passwords = new TreeMap<>(Map.of("ann", "secret"));
        passwords.put("bob", "secret");
        var access = CqlAccessSettings.of(new Passwords(passwords)).withPermissions(new Permissions(levels));
        try (var ann = new SimulatedConnection(Interceptor.NONE, access)) {
            var bob = new SimulatedConnection(ann, "bob", "secret");
            traceQueryFor(ann, "of ann");
            traceQueryFor(bob, "of bob");

            assertThat(traces(ann, "sessions")).contains("of ann", "of bob");
            assertThat(traces(bob, "sessions")).contains("of bob").doesNotContain("of ann");
        }
    }

    @Test
    void noSystemTableShowsTheStatementsValuesOrHashesOfOtherRoles() {
        newUser("private_role");
        var insert = "INSERT INTO t (id, v) VALUES (1, 'private_value')";
        admin.askTraced(new Query(insert));
        admin.askTraced(new Prepare(insert));

        var readable = new ArrayList<String>();
        for (var schema : List.of("system_schema", "system_virtual_schema")) {
            for (var table : rows(guest, "SELECT keyspace_name, table_name FROM " + schema + ".tables")) {
                var select = "SELECT JSON * FROM " + table.replace(" ", ".\"") + "\"";
                if (guest.ask(new Query(select)) instanceof Rows rows) {
                    readable.add(table);
                    assertThat(String.join("\n", SimulatedConnection.texts(rows)))
                            .as(table)
                            .doesNotContain("private_role", "private_value", HASH);
                } else {
                    assertDenied(select, "no SELECT permission");
                }
            }
        }
        assertThat(readable).contains("system local", "system_traces events", "system_virtual_schema tables");
    }

    @Test
    void theTermSizeGuardrailExemptsSuperusersWhoseLargeValuesAreIndexed() {
        var value = "'" + "x".repeat(8_193) + "'";
        var update = "UPDATE t SET v = " + value + " WHERE id = 1";

        admin.execute("CREATE INDEX ON t (v) USING 'sai'", "GRANT MODIFY ON t TO guest", update);

        assertThat(admin.texts("SELECT v FROM t WHERE v = " + value)).hasSize(1);
        assertThat(guest.error(update).message).startsWith("Guardrail sai_string_term_size violated");
        guest.execute(update.replaceFirst("x", ""));
    }

    @Test
    void systemAuthShowsRolesAndGrantsToPermittedUsersOnly() {
        admin.execute("CREATE ROLE staff", "GRANT staff TO guest", "GRANT SELECT ON ALL KEYSPACES TO staff");

        assertThat(admin.texts("SELECT role FROM system_auth.roles"))
                .containsExactlyInAnyOrder("admin", "guest", "staff");
        assertThat(rows(admin, "SELECT * FROM system_auth.role_members")).containsExactly("staff guest");
        assertThat(rows(
                        admin,
                        "SELECT resource, toJson(permissions) FROM system_auth.role_permissions WHERE role = 'staff'"))
                .containsExactly("data [\"SELECT\"]");
        assertDenied("SELECT salted_hash FROM system_auth.roles", "no SELECT permission");
        assertDenied("SELECT * FROM system_views.clients", "no SELECT permission");
    }
}
