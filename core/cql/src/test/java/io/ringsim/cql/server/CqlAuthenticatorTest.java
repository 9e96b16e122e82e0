package io.ringsim.cql.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.ringsim.cql.statement.Login;
import io.ringsim.schema.Schema;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CqlAuthenticatorTest {
    /** A password that is rejected without a hash, which keeps the tests fast. */
    private static final String OVERLONG = "guess".repeat(20);

    private final Queue<Runnable> work = new ArrayDeque<>();
    private final List<String> log = new ArrayList<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final CqlAuthenticator logins = new CqlAuthenticator(
            new Passwords(new TreeMap<>(Map.of("alice", "tea", "bob", AuthorizationTest.HASH))),
            () -> CompletableFuture.completedFuture(new Schema("", List.of())),
            work::add,
            new FailedLoginLog(log::add, (delay, task) -> timers.add(task)));

    private boolean isClosed;

    private CompletableFuture<Login> logIn(String user, String password) {
        return logins.authenticate(
                        ("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8), "10.0.0.7", () -> isClosed)
                .toCompletableFuture();
    }

    @Test
    void passwordGuessingUsesOneThreadAndABoundedQueueAndDoesNotBlockConfiguredUsers() {
        for (int i = 0; i < CqlAuthenticator.MAX_PENDING; i++) {
            assertThat(logIn("shop", OVERLONG)).isNotDone();
        }
        assertThat(work).hasSize(1);
        assertThatThrownBy(logIn("shop", OVERLONG)::join).hasMessageContaining("Too many pending login attempts");
        assertThat(logIn("alice", "tea")).isCompleted();

        while (!work.isEmpty()) {
            work.remove().run();
        }
        var later = logIn("shop", OVERLONG);
        work.remove().run();
        assertThatThrownBy(later::join).hasMessageContaining("username shop and/or password are incorrect");
    }

    /** Counts allocated bytes instead of time: bcrypt copies its S-boxes of 4 KiB. */
    @Test
    void aFailedLoginComputesAHashWhetherOrNotTheUserExists() {
        long withoutHash = bytesAllocatedByLogin("nobody", OVERLONG);

        for (var user : List.of("nobody", "alice", "bob")) {
            assertThat(bytesAllocatedByLogin(user, "guess")).as(user).isGreaterThan(withoutHash + 3_000);
        }
    }

    private long bytesAllocatedByLogin(String user, String password) {
        return bytesAllocatedBy(() -> {
            var login = logIn(user, password);
            work.remove().run();
            assertThat(login).isCompletedExceptionally();
        });
    }

    private static long bytesAllocatedBy(Runnable action) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        action.run(); // loads the classes
        long before = threads.getCurrentThreadAllocatedBytes();
        action.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void theCheckOfAClientThatHasDisconnectedIsSkipped() {
        var login = logIn("bob", "tea");
        isClosed = true;
        work.remove().run();

        assertThat(login).isCompletedExceptionally();
    }

    @Test
    void aConfiguredHashAcceptsItsPasswordButNotTheHashItself() {
        var right = logIn("bob", "tea");
        var wrong = logIn("bob", AuthorizationTest.HASH);
        while (!work.isEmpty()) {
            work.remove().run();
        }

        assertThat(right.join().user()).isEqualTo("bob");
        assertThat(wrong).isCompletedExceptionally();
    }

    @Test
    void failedLoginsAreLoggedWithoutPasswordsOrForgedLinesAndAFloodIsCounted() {
        assertThat(logIn("eve\nERROR forged", OVERLONG)).isNotDone();
        work.remove().run();
        for (int i = 1; i < FailedLoginLog.LINES_PER_INTERVAL + 90; i++) {
            assertThat(logIn("alice", OVERLONG)).isNotDone();
            work.remove().run();
        }
        timers.remove().run();
        assertThat(logIn("alice", OVERLONG)).isNotDone();
        work.remove().run();

        assertThat(log)
                .hasSize(FailedLoginLog.LINES_PER_INTERVAL + 2)
                .startsWith("Failed login of user 'eve?ERROR forged' from 10.0.0.7: unknown user or wrong password")
                .contains("90 more failed logins in the last 10s; the last was from 10.0.0.7")
                .noneMatch(line -> line.contains("guess"));
    }
}
