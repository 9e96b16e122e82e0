package io.ringsim.cql.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.cql.statement.Login;
import io.ringsim.schema.Schema;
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
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final List<String> log = new ArrayList<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final CqlAuthenticator logins = new CqlAuthenticator(
            new Passwords(new TreeMap<>(Map.of("alice", "tea", "bob", AuthorizationTest.HASH))),
            () -> CompletableFuture.completedFuture(new Schema("", List.of())),
            work::add,
            new FailedLoginLog(log::add, (delay, task) -> timers.add(task)));

    private CompletableFuture<Login> logIn(String user, String password) {
        return logins.authenticate(("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8), "10.0.0.7")
                .toCompletableFuture();
    }

    @Test
    void passwordGuessingUsesOneThreadAndABoundedQueueAndDoesNotBlockConfiguredUsers() {
        for (int i = 0; i < CqlAuthenticator.MAX_PENDING; i++) {
            assertThat(logIn("shop", "guess")).isNotDone();
        }
        assertThat(work).hasSize(1);
        assertThatThrownBy(logIn("shop", "guess")::join).hasMessageContaining("Too many pending login attempts");
        assertThat(logIn("alice", "tea")).isCompleted();

        while (!work.isEmpty()) {
            work.remove().run();
        }
        var later = logIn("shop", "guess");
        work.remove().run();
        assertThatThrownBy(later::join).hasMessageContaining("username shop and/or password are incorrect");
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
        assertThat(logIn("eve\nERROR forged", "guess")).isNotDone();
        work.remove().run();
        for (int i = 1; i < FailedLoginLog.LINES_PER_INTERVAL + 90; i++) {
            assertThat(logIn("alice", "guess")).isCompletedExceptionally();
        }
        timers.remove().run();
        assertThat(logIn("alice", "guess")).isCompletedExceptionally();

        assertThat(log)
                .hasSize(FailedLoginLog.LINES_PER_INTERVAL + 2)
                .startsWith("Failed login of user 'eve?ERROR forged' from 10.0.0.7: unknown user or wrong password")
                .contains("90 more failed logins in the last 10s; the last was from 10.0.0.7")
                .noneMatch(line -> line.contains("guess"));
    }
}
