package io.ringsim.host;

import io.ringsim.data.Amounts;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.SessionRecord;
import io.ringsim.streaming.StreamingSettings;
import org.slf4j.Logger;

/** Logs a host's stream policy, and the start and the end of each session of its nodes. */
final class StreamLog {
    private StreamLog() {}

    static void logPolicy(Logger log, StreamingSettings settings) {
        var policy = settings.policy()
                .map(plugin -> plugin.name() + (plugin.options().isEmpty() ? "" : " " + plugin.options()));
        log.info("stream policy: {}", policy.orElse("default"));
    }

    static void logEvent(Logger log, RangeStreamer.Event event) {
        if (event instanceof RangeStreamer.Prepared(var session)) {
            var toSend = Amounts.bytes(session.sent().totalBytes());
            var toReceive = Amounts.bytes(session.received().totalBytes());
            var reused = session.reusedBytes() == 0
                    ? ""
                    : ", of which " + Amounts.bytes(session.reusedBytes()) + " are reused";
            log.info("{} has started: {} to send, {} to receive{}", title(session), toSend, toReceive, reused);
        } else if (event instanceof RangeStreamer.SessionEnded ended) {
            var session = ended.session();
            var totals = Amounts.bytes(session.sent().bytes()) + " sent, "
                    + Amounts.bytes(session.received().bytes()) + " received, " + session.retries()
                    + (session.retries() == 1 ? " retry" : " retries");
            session.failure()
                    .ifPresentOrElse(
                            failure -> log.warn("{} has failed: {}; {}", title(session), totals, failure.reason()),
                            () -> log.info("{} has completed: {}", title(session), totals));
        }
    }

    private static String title(SessionRecord session) {
        var id = session.id();
        var attempt = id.attempt() == 0 ? "" : " (attempt " + (id.attempt() + 1) + ")";
        return id.node() + ": stream session " + id.plan() + "#" + id.index() + attempt + " with " + id.peer();
    }
}
