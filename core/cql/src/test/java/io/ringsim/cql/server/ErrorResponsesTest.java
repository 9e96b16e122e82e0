package io.ringsim.cql.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.request.Query;
import io.ringsim.cql.response.CqlResponse;
import java.nio.BufferUnderflowException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

class ErrorResponsesTest {
    private static final String SELECT = "SELECT key FROM system.local";

    private final Logger logger = (Logger) LoggerFactory.getLogger(CqlConnection.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Queue<Supplier<CompletionStage<CqlResponse>>> bugs = new ArrayDeque<>();
    private final SimulatedConnection client =
            new SimulatedConnection((request, node) -> (bugs.isEmpty() ? node : bugs.remove()).get());

    @BeforeEach
    void captureTheLog() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void close() {
        logger.detachAppender(log);
        client.close();
    }

    static List<Throwable> exceptions() {
        return List.of(
                new IllegalArgumentException("planted"),
                new NumberFormatException("planted"),
                new BufferUnderflowException(),
                new StackOverflowError());
    }

    @ParameterizedTest
    @MethodSource("exceptions")
    void aBugInAnAsynchronousStepIsLoggedAndAnsweredWithServerError(Throwable bug) {
        bugs.add(() -> CompletableFuture.failedFuture(bug));

        assertIsReportedAsABug(bug.getClass());
    }

    @Test
    void aBugThatIsThrownSynchronouslyIsLoggedAndAnsweredWithServerError() {
        bugs.add(() -> {
            throw new IllegalArgumentException("planted");
        });

        assertIsReportedAsABug(IllegalArgumentException.class);
    }

    @Test
    void aResponseThatCannotBeEncodedIsLoggedAndAnsweredWithServerError() {
        bugs.add(() -> CompletableFuture.completedFuture(CqlResponse.of(new Query("not a response"))));

        assertIsReportedAsABug(IllegalArgumentException.class);
    }

    @Test
    void aRequestToANodeThatHasStoppedIsNoBug() {
        bugs.add(() -> CompletableFuture.failedFuture(new TimeoutException("Recipient had already been terminated")));

        assertThat(client.error(SELECT).code).isEqualTo(ErrorCode.OVERLOADED);
        assertThat(log.list).isEmpty();
    }

    private void assertIsReportedAsABug(Class<?> bug) {
        assertThat(client.error(SELECT).code).isEqualTo(ErrorCode.SERVER_ERROR);
        assertThat(log.list).singleElement().satisfies(entry -> {
            assertThat(entry.getLevel()).isEqualTo(Level.ERROR);
            assertThat(entry.getThrowableProxy().getClassName()).isEqualTo(bug.getName());
            assertThat(entry.getThrowableProxy().getStackTraceElementProxyArray())
                    .isNotEmpty();
        });
        assertThat(client.texts(SELECT)).containsExactly("local");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SELECT * FROM " "                                              | keyspace and table names must not be blank
            DROP TABLE " ".t                                               | keyspace and table names must not be blank
            SELECT * FROM t WHERE k = 'a' AND c > 'LONG'                   | a key value must not be longer than 65535 bytes, got 70000
            CREATE TYPE "LONG" (a int)                                     | A name is longer than 65535 bytes
            ALTER TABLE t DROP d USING TIMESTAMP 99999999999999999999      | For input string: "99999999999999999999"
            INSERT INTO t (k, c, d) VALUES ('a', 'b', cast(NaN AS decimal)) | A NaN cannot be converted into a decimal
            INSERT INTO t (k, c) VALUES ('a', blob_as_varchar(0xff))       | not a valid binary representation for type text
            INSERT INTO t (k, c, d) VALUES ('a', 'b', 'LONG')              | ... (truncated)
            """)
    void badInputIsAnsweredWithInvalidAndNotLogged(String statement, String message) {
        client.execute("CREATE TABLE t (k text, c text, d decimal, PRIMARY KEY (k, c))");

        var error = client.error(statement.replace("LONG", "x".repeat(70_000)));

        assertThat(error.code).isEqualTo(ErrorCode.INVALID);
        assertThat(error.message).endsWith(message);
        assertThat(log.list).isEmpty();
    }

    /** See Cassandra's {@code PropertyDefinitions#parseDouble}. */
    @Test
    void aMalformedNumberInAnOptionIsASyntaxErrorAndNotLogged() {
        var error = client.error("CREATE TABLE t (k int PRIMARY KEY) WITH crc_check_chance = '1.2.3'");

        assertThat(error.code).isEqualTo(ErrorCode.SYNTAX_ERROR);
        assertThat(error.message).isEqualTo("Invalid double value 1.2.3 for 'crc_check_chance'");
        assertThat(log.list).isEmpty();
    }
}
