package io.ringsim.streaming;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Units;
import io.ringsim.plugin.ConfiguredPlugin;
import io.ringsim.plugin.PluginKind;
import io.ringsim.runtime.copy.CopyStyle;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;
import org.immutables.value.Value;

/**
 * The streaming settings of a node, named after their cassandra.yaml equivalents where those exist. Immutable. Start
 * from {@link #defaults}, or from a Cassandra version's defaults, such as {@link #profile41}.
 *
 * @param protocol the streaming protocol, which must be the same on both ends of a session
 * @param maxStreamingRetries how many times a session may request corrupt files again, in total, before it fails; at
 *     least 0
 * @param resumeRetries whether a retry resumes after the last valid byte instead of resending the whole file; not a
 *     Cassandra feature (default false)
 * @param failsIdleSessions whether the socket timeout also ends a session that has received only keep-alive
 *     messages for at least 10 minutes; not a Cassandra feature (default true)
 * @param failsStalledTransfers whether a session fails after {@link Timeouts#streamTransferTaskTimeout}, as in
 *     {@code StreamTransferTask#timeout} since Cassandra 4.1. Before that, {@code StreamTransferTask#scheduleTimeout}
 *     only released the file (default true)
 * @param sendsKeepAlives whether a session sends keep-alive messages, as Cassandra does since 3.10 (CASSANDRA-11841).
 *     Without them, the socket timeout also ends a session whose peer is only busy (default true)
 * @param resumesStreams whether receivers keep the files of failed sessions for later ones, and messages are numbered; not a
 *     Cassandra feature, and only for {@link StreamProtocol#V2_1} (default true)
 * @param resumeTimeout the time after a break within which the node starts new sessions, or zero for none (default 2 minutes)
 * @param levelKeepingOperations the stream operations in which an SSTable of LCS keeps its level: {@code Bootstrap} and
 *     {@code Rebuild} by default. Only size-only tables have levels
 * @param throughput the outbound rate limits
 * @param streamingConnectionsPerHost the maximum number of sessions per peer in one plan; at least 1 (default 1)
 * @param timeouts the session timeouts
 * @param chunks the chunk and window sizes for content sent over the messaging network
 * @param policy the selected {@link StreamPolicy}; empty for the default policy
 */
@Value.Builder
@CopyStyle
public record StreamingSettings(
        StreamProtocol protocol,
        int maxStreamingRetries,
        boolean resumeRetries,
        boolean failsIdleSessions,
        boolean failsStalledTransfers,
        boolean sendsKeepAlives,
        boolean resumesStreams,
        Duration resumeTimeout,
        List<String> levelKeepingOperations,
        Throughput throughput,
        int streamingConnectionsPerHost,
        Timeouts timeouts,
        Chunks chunks,
        Optional<ConfiguredPlugin<StreamPolicy>> policy)
        implements WithStreamingSettings {
    /** The policy that overrides no decision. */
    static final StreamPolicy DEFAULT_POLICY = () -> "default";

    /** The kind of the stream policies. */
    public static final PluginKind<StreamPolicy> POLICIES =
            new PluginKind<>("stream policy", StreamPolicy.class, List.of(), List.of(DEFAULT_POLICY.name()));

    /** 200 Mbit/s in bytes per second. Cassandra 2.1 counts a megabit as 1024 * 1024 bits. */
    private static final long MEGABITS_200 = 200L * 1024 * 1024 / 8;

    private static final long MEBIBYTES_24 = 24L << 20;

    /** Those of Cassandra 2.2 to 4.1 (CASSANDRA-7460): see the constructor of {@code CassandraOutgoingFile}. */
    private static final List<String> LEVEL_KEEPING_OPERATIONS = List.of("Bootstrap", "Rebuild");

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if the retry limit or the resume timeout is negative, or the number of connections is less than 1
     */
    public StreamingSettings {
        if (maxStreamingRetries < 0) {
            throw new IllegalArgumentException("max_streaming_retries must not be negative: " + maxStreamingRetries);
        }
        if (resumeTimeout.isNegative()) {
            throw new IllegalArgumentException("stream_resume_timeout must not be negative: " + resumeTimeout);
        }
        if (streamingConnectionsPerHost < 1) {
            throw new IllegalArgumentException("streaming_connections_per_host must be at least 1");
        }
    }

    /**
     * The timeouts of a stream session. Immutable.
     *
     * @param streamingSocketTimeout how long a session may receive no message from its peer, or transfer no content on
     *     its data channel, before it fails
     * @param streamingKeepAlivePeriod the interval between checks of the timeouts, and between keep-alive messages.
     *     Zero turns those messages off, as in {@code StreamingMultiplexedChannel#scheduleKeepAliveTask} since Cassandra
     *     4.1. It also turns the socket timeout off, because those versions have no timeout for reads
     * @param streamTransferTaskTimeout how long a session may make no progress on any file, if {@link
     *     StreamingSettings#failsStalledTransfers}
     */
    public record Timeouts(
            Duration streamingSocketTimeout, Duration streamingKeepAlivePeriod, Duration streamTransferTaskTimeout) {
        /** An effectively infinite timeout (100 years). */
        static final Duration NO_TIMEOUT = Duration.ofDays(36_500);

        private static final Duration DEFAULT_PERIOD = Duration.ofMinutes(5);

        /**
         * Validates the timeouts.
         *
         * @throws IllegalArgumentException if the keep-alive period is negative, or the socket timeout is not positive
         */
        public Timeouts {
            if (streamingKeepAlivePeriod.isNegative() || streamingSocketTimeout.compareTo(Duration.ofNanos(2)) < 0) {
                throw new IllegalArgumentException(
                        "the keep-alive period must not be negative, and the socket timeout must be positive");
            }
            if (streamingKeepAlivePeriod.isZero()) {
                streamingSocketTimeout = NO_TIMEOUT;
            }
        }

        /** {@return the interval between checks: the keep-alive period, but at most half of the socket timeout} */
        public Duration effectivePeriod() {
            if (streamingKeepAlivePeriod.isZero()) {
                return DEFAULT_PERIOD;
            }
            var half = streamingSocketTimeout.dividedBy(2);
            return half.compareTo(streamingKeepAlivePeriod) < 0 ? half : streamingKeepAlivePeriod;
        }

        /** Returns Cassandra's default keep-alive period and transfer task timeout, with a socket timeout. */
        static Timeouts of(Duration socketTimeout) {
            return new Timeouts(socketTimeout, DEFAULT_PERIOD, Duration.ofHours(12));
        }

        Timeouts withSocketTimeout(Duration timeout) {
            return new Timeouts(
                    timeout.isZero() ? NO_TIMEOUT : timeout, streamingKeepAlivePeriod, streamTransferTaskTimeout);
        }

        /**
         * {@return a copy with another keep-alive period} Cassandra sends at that rate in {@code
         * StreamSession#scheduleKeepAliveTask} (3.11) and {@code StreamingMultiplexedChannel#scheduleKeepAliveTask}.
         */
        public Timeouts withKeepAlivePeriod(Duration period) {
            return new Timeouts(streamingSocketTimeout, period, streamTransferTaskTimeout);
        }
    }

    /**
     * The chunk and window sizes for content sent over the messaging network. Immutable.
     *
     * @param bytesMin the smallest chunk size in bytes, used for files of up to 64 such chunks (default 64 KiB)
     * @param bytesMax the largest chunk size in bytes (default 1 MiB)
     * @param windowBytes the maximum bytes in flight per session, which bounds the receiver's memory and limits
     *     throughput to one window per round trip (default 8 MiB)
     */
    public record Chunks(int bytesMin, int bytesMax, long windowBytes) {
        static final Chunks DEFAULT = new Chunks(64 << 10, 1 << 20, 8 << 20);
        private static final int MAX_CHUNKS_PER_FILE = 64;
        private static final long MIN_CHUNKS_PER_WINDOW = 4;

        /**
         * Validates the sizes.
         *
         * @throws IllegalArgumentException unless {@code 1 <= bytesMin <= bytesMax} and the window holds at least four
         *     chunks of {@code bytesMax}
         */
        public Chunks {
            boolean areSizesValid = 1 <= bytesMin && bytesMin <= bytesMax;
            if (!areSizesValid || windowBytes < MIN_CHUNKS_PER_WINDOW * bytesMax) {
                throw new IllegalArgumentException("invalid chunk sizes: min " + bytesMin + ", max " + bytesMax
                        + " bytes; they must satisfy 1 <= min <= max, and the window must hold four chunks but is "
                        + windowBytes);
            }
        }

        /** Returns a copy with another largest chunk, and with a larger window if four such chunks need one. */
        @API(status = API.Status.INTERNAL)
        public Chunks withChunkBytes(int bytes) {
            return new Chunks(
                    Math.min(DEFAULT.bytesMin, bytes), bytes, Math.max(windowBytes, MIN_CHUNKS_PER_WINDOW * bytes));
        }

        /**
         * Returns a copy with another window.
         *
         * @throws MalformedTextException if the window holds fewer than four chunks
         */
        @API(status = API.Status.INTERNAL)
        public Chunks withWindowBytes(long bytes) {
            if (bytes < MIN_CHUNKS_PER_WINDOW * bytesMax) {
                throw new MalformedTextException(
                        "a window of " + Units.formatSize(bytes) + " holds fewer than four chunks of "
                                + Units.formatSize(bytesMax),
                        "use at least " + Units.formatSize(MIN_CHUNKS_PER_WINDOW * bytesMax)
                                + ", or lower the stream chunk size");
            }
            return new Chunks(bytesMin, bytesMax, bytes);
        }

        /**
         * Returns the chunk size for a file: the minimum size, doubled until the file has at most 64 chunks or the
         * maximum is reached.
         */
        int bytesFor(long fileBytes) {
            int chunk = bytesMin;
            while (chunk < bytesMax && (long) chunk * MAX_CHUNKS_PER_FILE < fileBytes) {
                chunk <<= 1;
            }
            return Math.min(chunk, bytesMax);
        }
    }

    /**
     * {@return the default settings, which are those of profile {@code ringsim}} The protocol is that of Cassandra 2.1,
     * with 3 retries. The throttle (24 MiB/s) and the socket timeout (10 minutes) are those of Cassandra 4.1.
     */
    public static StreamingSettings defaults() {
        return profile21()
                .withFailsIdleSessions(true)
                .withFailsStalledTransfers(true)
                .withSendsKeepAlives(true)
                .withResumesStreams(true)
                .withResumeTimeout(Duration.ofMinutes(2))
                .withLevelKeepingOperations(LEVEL_KEEPING_OPERATIONS)
                .withThroughput(MEBIBYTES_24, MEBIBYTES_24)
                .withTimeouts(profile41().timeouts());
    }

    /**
     * {@return the defaults of Cassandra 2.1} These are 200 Mbit/s, 3 retries and a socket timeout of 24 hours
     * ({@code Config#streaming_socket_timeout_in_ms}, since 2.1.15). There are no keep-alive messages: the timeout is
     * the {@code SO_TIMEOUT} of each read in {@code ConnectionHandler}.
     */
    public static StreamingSettings profile21() {
        return new StreamingSettings(
                StreamProtocol.V2_1,
                /* maxStreamingRetries= */ 3,
                /* resumeRetries= */ false,
                /* failsIdleSessions= */ false,
                /* failsStalledTransfers= */ false,
                /* sendsKeepAlives= */ false,
                /* resumesStreams= */ false,
                /* resumeTimeout= */ Duration.ZERO,
                /* levelKeepingOperations= */ List.of(),
                Throughput.of(MEGABITS_200, MEGABITS_200),
                /* streamingConnectionsPerHost= */ 1,
                Timeouts.of(Duration.ofHours(24)),
                Chunks.DEFAULT,
                /* policy= */ Optional.empty());
    }

    /**
     * {@return the defaults of Cassandra 0.6} Files are sent one at a time, unthrottled. Cassandra 0.6 resent a corrupt
     * file indefinitely; RingSim fails the session after 3 retries, or after an hour without a message.
     */
    public static StreamingSettings profile06() {
        var cassandra21 = profile21();
        return new StreamingSettings(
                StreamProtocol.V0_6,
                cassandra21.maxStreamingRetries(),
                /* resumeRetries= */ false,
                /* failsIdleSessions= */ false,
                /* failsStalledTransfers= */ false,
                /* sendsKeepAlives= */ false,
                /* resumesStreams= */ false,
                /* resumeTimeout= */ Duration.ZERO,
                /* levelKeepingOperations= */ List.of(),
                Throughput.of(0, 0),
                /* streamingConnectionsPerHost= */ 1,
                Timeouts.of(Duration.ofHours(1)),
                Chunks.DEFAULT,
                /* policy= */ Optional.empty());
    }

    /**
     * {@return the defaults of Cassandra 4.1 and later} These are 24 MiB/s, no retries, and a socket timeout of two
     * keep-alive periods (10 minutes). Entire SSTables have a separate limit of 24 MiB/s.
     */
    public static StreamingSettings profile41() {
        return new StreamingSettings(
                StreamProtocol.V4_1,
                /* maxStreamingRetries= */ 0,
                /* resumeRetries= */ false,
                /* failsIdleSessions= */ false,
                /* failsStalledTransfers= */ true,
                /* sendsKeepAlives= */ true,
                /* resumesStreams= */ false,
                /* resumeTimeout= */ Duration.ZERO,
                LEVEL_KEEPING_OPERATIONS,
                new Throughput(MEBIBYTES_24, MEBIBYTES_24, Optional.of(Throughput.of(MEBIBYTES_24, MEBIBYTES_24))),
                /* streamingConnectionsPerHost= */ 1,
                Timeouts.of(Duration.ofMinutes(10)),
                Chunks.DEFAULT,
                /* policy= */ Optional.empty());
    }

    /**
     * Returns a copy with the given rate limits, which SSTable sections and entire SSTables share.
     *
     * @param outbound the total outbound limit in bytes per second, or 0 for no limit
     * @param interDc the limit to other datacenters in bytes per second, or 0 for no limit
     * @throws IllegalArgumentException if a limit is negative
     */
    public StreamingSettings withThroughput(long outbound, long interDc) {
        return withThroughput(Throughput.of(outbound, interDc));
    }

    /** Returns whether a plug-in replaces the default policy, which needs no measurements and never changes the rate. */
    boolean hasPolicyPlugin() {
        return policy.isPresent();
    }

    /** Returns whether the protocol has keep-alive messages, and their period has not turned them off. */
    boolean hasKeepAlivesOn() {
        return sendsKeepAlives && !timeouts.streamingKeepAlivePeriod().isZero();
    }

    /** Returns whether a receiver keeps the valid part of a damaged file, because the policy may resume after it. */
    boolean keepsValidBytes() {
        return resumeRetries || hasPolicyPlugin();
    }

    /** {@return the socket timeout, or zero if there is none} */
    public Duration socketTimeout() {
        var timeout = timeouts.streamingSocketTimeout();
        return timeout.equals(Timeouts.NO_TIMEOUT) ? Duration.ZERO : timeout;
    }

    /**
     * Returns a copy with the given socket timeout.
     *
     * @param timeout the new socket timeout, or zero for no timeout
     */
    public StreamingSettings withSocketTimeout(Duration timeout) {
        return withTimeouts(timeouts.withSocketTimeout(timeout));
    }
}
