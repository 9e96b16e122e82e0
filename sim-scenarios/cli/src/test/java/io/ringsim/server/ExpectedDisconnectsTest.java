package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpectedDisconnectsTest {
    private static final String OUTBOUND =
            "[outbound connection to [akka://ringsim@10.0.0.2:25520], control stream] Upstream failed, cause: ";
    private static final String RESTART =
            "Outbound control stream to [akka://ringsim@10.0.0.2:25520] failed. Restarting it. ";

    /** Returns the events that a warning of Akka becomes. */
    private static List<ILoggingEvent> logged(String warning) {
        var context = new LoggerContext();
        var appender = new ListAppender<ILoggingEvent>();
        appender.start();
        context.addTurboFilter(new ExpectedDisconnects());
        context.getLogger("ROOT").addAppender(appender);
        context.getLogger("akka.stream.Materializer").warn(warning);
        return appender.list;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OUTBOUND + "StreamTcpException: The connection has been aborted",
                OUTBOUND + "Association$OutboundStreamStopQuarantinedSignal$: ",
                "Outbound message stream to [akka://ringsim@10.0.0.2:25520] failed after shutdown. akka.remote.artery.Association$OutboundStreamStopQuarantinedSignal$: ",
                OUTBOUND
                        + "StreamTcpException: Tcp command [Connect(10.0.0.2)] failed because of java.net.ConnectException: Connection refused",
                OUTBOUND + "StreamTcpException: The connection closed with error: Connection reset",
                RESTART + "akka.remote.artery.OutboundHandshake$HandshakeTimeoutException: Handshake did not complete",
                "Outbound control stream to [akka://ringsim@10.0.0.2:25520] failed after shutdown. akka.remote.artery.OutboundHandshake$HandshakeTimeoutException: Handshake did not complete",
                "Quarantine of [akka://ringsim@10.0.0.2:25520] ignored because unknown UID. Reason: Outbound control stream restarted. akka.stream.StreamTcpException: Tcp command [Connect(10.0.0.2)] failed because of java.net.ConnectException: Connection refused"
            })
    void aHostThatIsNotRunningIsLoggedBelowWarn(String warning) {
        assertThat(logged(warning)).singleElement().satisfies(event -> {
            assertThat(event.getLevel()).isIn(Level.DEBUG, Level.INFO);
            assertThat(event.getFormattedMessage()).isEqualTo(warning);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OUTBOUND + "SSLHandshakeException: Received fatal alert: bad_certificate",
                OUTBOUND
                        + "StreamTcpException: Tcp command [Connect(10.0.0.2)] failed because of java.net.NoRouteToHostException: No route to host",
                RESTART + "java.lang.IllegalStateException: a bug",
                "Marking node as UNREACHABLE [Member(akka://ringsim@10.0.0.2:25520, Up)]."
            })
    void otherWarningsRemain(String warning) {
        assertThat(logged(warning)).extracting(ILoggingEvent::getLevel).containsExactly(Level.WARN);
    }
}
