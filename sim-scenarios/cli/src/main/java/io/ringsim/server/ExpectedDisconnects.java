package io.ringsim.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.ringsim.storage.disk.SystemErrors;
import java.util.regex.Pattern;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/**
 * A log filter that lowers the level of Artery's warnings about a peer that is not running, which occur at each start
 * and stop of a host. Akka has no setting for these warnings and logs no exception with them, so they are recognized by
 * their text. Connection failures with other causes, such as a failed TLS handshake, remain warnings, and so does Akka's
 * report that a member is unreachable. {@code logback.xml} installs this filter.
 */
@API(status = API.Status.INTERNAL)
public final class ExpectedDisconnects extends TurboFilter {
    private static final String OUTBOUND = "\\[outbound connection to .*] Upstream failed, cause: .*";

    /** This host has closed the connection itself, because it stops, or because the peer's process has left the cluster. */
    private static final Pattern CLOSED_HERE = Pattern.compile(
            OUTBOUND + "The connection has been aborted" + "|(" + OUTBOUND
                    + "|Outbound \\w+ stream to .* failed after shutdown\\. .*)OutboundStreamStopQuarantinedSignal\\$: ?");

    private static final Pattern PEER_NOT_RUNNING =
            Pattern.compile(OUTBOUND + "(Connection refused|Connection reset( by peer)?|Broken pipe)"
                    + "|Outbound \\w+ stream to .* failed(\\. Restarting it| after shutdown)\\. \\S+HandshakeTimeoutException: .*"
                    + "|Quarantine of .* ignored because unknown UID\\. .*Connection refused"
                    + "|Association to .* Reason: SystemMessageDelivery stopped with .*");

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable cause) {
        boolean isAkkaWarning = level == Level.WARN && logger.getName().startsWith("akka.");
        if (!isAkkaWarning || format == null) {
            return FilterReply.NEUTRAL;
        }
        var text = SystemErrors.inEnglish(MessageFormatter.basicArrayFormat(format, arguments));
        var log = logger.getLoggerContext().getLogger(ExpectedDisconnects.class);
        if (CLOSED_HERE.matcher(text).matches()) {
            log.debug("{}", text);
        } else if (PEER_NOT_RUNNING.matcher(text).matches()) {
            log.info("{}", text);
        } else {
            return FilterReply.NEUTRAL;
        }
        return FilterReply.DENY;
    }
}
