package io.ringsim.streaming.files;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.ringsim.data.Amounts;
import io.ringsim.input.Suggestion;
import io.ringsim.streaming.StreamingSettings;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/**
 * The settings of {@link FileStreaming}, as in {@code ringsim.file-streaming}. Immutable.
 *
 * @param throughput the bytes per second that this member sends over all transfers, or 0 for no limit
 *     (default 24 MiB)
 * @param window the bytes in flight to this member per transfer, from 1 MiB to 64 MiB
 *     (default 4 MiB)
 * @param maxRetries how many times one stream session may request corrupt content again; at least 0
 *     (default 3)
 * @param resumeTimeout how long an interrupted transfer keeps trying to resume; not negative
 *     (default 1 minute)
 * @param idleTimeout how long a session or a write may make no progress; at least 1 second
 *     (default 1 minute)
 */
record FileStreamingSettings(
        long throughput, long window, int maxRetries, Duration resumeTimeout, Duration idleTimeout) {
    static final String PATH = "ringsim.file-streaming";
    private static final List<String> KEYS =
            List.of("throughput", "window", "max-retries", "resume-timeout", "idle-timeout", "dispatcher");
    private static final int CHECKS_PER_TIMEOUT = 4;

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if a value is out of range, or the throughput is so low that sessions time out
     */
    FileStreamingSettings {
        require(window >= 1 << 20 && window <= 64 << 20, "window must be from 1 MiB to 64 MiB", window);
        require(maxRetries >= 0, "max-retries must not be negative", maxRetries);
        require(!resumeTimeout.isNegative(), "resume-timeout must not be negative", Amounts.duration(resumeTimeout));
        require(idleTimeout.toSeconds() >= 1, "idle-timeout must be at least 1s", Amounts.duration(idleTimeout));
        long minThroughput = CHECKS_PER_TIMEOUT * (long) FileTail.CONTENT_BYTES / idleTimeout.toSeconds();
        require(
                throughput == 0 || throughput >= minThroughput,
                "throughput must be 0 (no limit) or, with this idle-timeout, at least " + minThroughput
                        + " bytes per second",
                throughput);
    }

    private static void require(boolean isValid, String rule, Object value) {
        if (!isValid) {
            throw new IllegalArgumentException(PATH + "." + rule + ", but is " + value);
        }
    }

    static FileStreamingSettings from(Config root) {
        var config = root.getConfig(PATH);
        for (var entry : new TreeMap<>(config.root()).entrySet()) {
            String key = entry.getKey();
            if (!KEYS.contains(key)) {
                throw new ConfigException.BadValue(
                        entry.getValue().origin(), PATH + "." + key, "unknown key; " + Suggestion.remedy(key, KEYS));
            }
        }
        return new FileStreamingSettings(
                config.getBytes("throughput"),
                config.getBytes("window"),
                config.getInt("max-retries"),
                config.getDuration("resume-timeout"),
                config.getDuration("idle-timeout"));
    }

    StreamingSettings forSessions() {
        return StreamingSettings.defaults()
                .withThroughput(throughput, /* interDc= */ 0)
                .withMaxStreamingRetries(maxRetries)
                .withResumeRetries(true)
                .withChunks(new StreamingSettings.Chunks(FileTail.CHUNK_BYTES, FileTail.CHUNK_BYTES, window))
                .withTimeouts(new StreamingSettings.Timeouts(
                        idleTimeout, idleTimeout.dividedBy(CHECKS_PER_TIMEOUT), idleTimeout));
    }
}
