package io.ringsim.streaming.files;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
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
public record FileStreamingSettings(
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
    public FileStreamingSettings {
        require(window >= 1 << 20 && window <= 64 << 20, "window must be from 1 MiB to 64 MiB", window);
        require(maxRetries >= 0, "max-retries must not be negative", maxRetries);
        require(!resumeTimeout.isNegative(), "resume-timeout must not be negative", resumeTimeout);
        require(idleTimeout.toSeconds() >= 1, "idle-timeout must be at least 1s", idleTimeout);
        long lowest = CHECKS_PER_TIMEOUT * (long) FileTail.CONTENT_BYTES / idleTimeout.toSeconds();
        require(
                throughput == 0 || throughput >= lowest,
                "throughput must be 0 (no limit) or, with this idle-timeout, at least " + lowest + " bytes per second",
                throughput);
    }

    private static void require(boolean valid, String rule, Object value) {
        if (!valid) {
            throw new IllegalArgumentException(PATH + "." + rule + ", but is " + value);
        }
    }

    /**
     * {@return the settings in the configuration of an actor system}
     *
     * @throws ConfigException if a key is unknown or a value has the wrong type
     * @throws IllegalArgumentException if a value is out of range
     */
    public static FileStreamingSettings create(ActorSystem<?> system) {
        return from(system.settings().config());
    }

    static FileStreamingSettings from(Config root) {
        var config = root.getConfig(PATH);
        new TreeMap<>(config.root()).forEach((key, value) -> {
            if (!KEYS.contains(key)) {
                throw new ConfigException.BadValue(
                        value.origin(), PATH + "." + key, "unknown key; " + Suggestion.remedy(key, KEYS));
            }
        });
        return new FileStreamingSettings(
                config.getBytes("throughput"),
                config.getBytes("window"),
                config.getInt("max-retries"),
                config.getDuration("resume-timeout"),
                config.getDuration("idle-timeout"));
    }

    /**
     * {@return a copy with another {@link #throughput()}}
     *
     * @param changed the bytes per second that this member sends over all transfers, or 0 for no limit
     * @throws IllegalArgumentException if the value is out of range
     */
    public FileStreamingSettings withThroughput(long changed) {
        return new FileStreamingSettings(changed, window, maxRetries, resumeTimeout, idleTimeout);
    }

    /**
     * {@return a copy with another {@link #window()}}
     *
     * @param changed the bytes in flight to this member per transfer, from 1 MiB to 64 MiB
     * @throws IllegalArgumentException if the value is out of range
     */
    public FileStreamingSettings withWindow(long changed) {
        return new FileStreamingSettings(throughput, changed, maxRetries, resumeTimeout, idleTimeout);
    }

    /**
     * {@return a copy with another {@link #maxRetries()}}
     *
     * @param changed how many times one stream session may request corrupt content again; at least 0
     * @throws IllegalArgumentException if the value is out of range
     */
    public FileStreamingSettings withMaxRetries(int changed) {
        return new FileStreamingSettings(throughput, window, changed, resumeTimeout, idleTimeout);
    }

    /**
     * {@return a copy with another {@link #resumeTimeout()}}
     *
     * @param changed how long an interrupted transfer keeps trying to resume; not negative
     * @throws IllegalArgumentException if the value is out of range
     */
    public FileStreamingSettings withResumeTimeout(Duration changed) {
        return new FileStreamingSettings(throughput, window, maxRetries, changed, idleTimeout);
    }

    /**
     * {@return a copy with another {@link #idleTimeout()}}
     *
     * @param changed how long a session or a write may make no progress; at least 1 second
     * @throws IllegalArgumentException if the value is out of range
     */
    public FileStreamingSettings withIdleTimeout(Duration changed) {
        return new FileStreamingSettings(throughput, window, maxRetries, resumeTimeout, changed);
    }

    StreamingSettings forSessions() {
        return StreamingSettings.defaults()
                .withThroughput(throughput, 0)
                .withMaxStreamingRetries(maxRetries)
                .withResumeRetries(true)
                .withChunks(new StreamingSettings.Chunks(FileTail.CHUNK_BYTES, FileTail.CHUNK_BYTES, window))
                .withTimeouts(new StreamingSettings.Timeouts(
                        idleTimeout, idleTimeout.dividedBy(CHECKS_PER_TIMEOUT), idleTimeout));
    }
}
