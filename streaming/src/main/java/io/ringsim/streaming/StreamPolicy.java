package io.ringsim.streaming;

import io.ringsim.plugin.Plugin;
import io.ringsim.spi.SessionRecord;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The plug-in interface for the decisions of a node's stream sessions: the order of files, the response to a damaged
 * file, and the rate. Scenarios select it with {@code model.stream_policy}, and hosts with
 * {@code ringsim.host.stream-policy}. The default methods are the default policy.
 *
 * <p>Each start of a node creates one instance, which all of its sessions share. A host calls it on one dedicated thread, so
 * an instance may keep state in plain fields. A method must not block. If it throws, breaks a rule stated here, or has not
 * returned after half of {@code streaming_socket_timeout}, the session that called it fails with the name of the policy. No
 * result can skip a file or a checksum.
 */
@API(status = API.Status.EXPERIMENTAL)
public interface StreamPolicy extends Plugin {
    /**
     * Orders the files of one table on their sender, once per session. The session then numbers them in that order.
     *
     * @param files an unmodifiable list of the files in the default order; none of them has started
     * @return each of the files exactly once
     */
    default List<SessionRecord.File> order(List<SessionRecord.File> files, SessionRecord session, Measurements node) {
        return files;
    }

    /**
     * Chooses the response of a receiver to a file that has failed its checksum. By default, a session retries at once,
     * up to {@code max_streaming_retries} times. A session may retry at most 1,000 times. The protocol of profiles 4.0 and
     * later has no Retry, so their sessions fail without this call.
     */
    default Response onDamagedFile(DamagedFile file, SessionRecord session, Measurements node) {
        if (session.received().retries() >= file.maxRetries()) {
            return Response.fail("max_streaming_retries is " + file.maxRetries());
        }
        return file.resumesRetries() ? Response.resume() : Response.restart();
    }

    /**
     * Chooses the rate that all outgoing files of the node share. Called about once per second while the node has a session
     * that sends files, and first before the first file. The node's throttles still apply, so a policy can only lower the rate.
     *
     * @param sessions an unmodifiable list of the open sessions that send files; never empty
     * @return bytes per second; {@link Long#MAX_VALUE} (the default) for no further limit; or 0 for a pause, which fails the
     *     sessions if it lasts for {@code streaming_socket_timeout}. A rate below {@link Measurements#throttle} at
     *     which a session cannot send its largest chunk in half of that timeout may last for half of that timeout
     */
    default long rate(List<SessionRecord> sessions, Measurements node) {
        return Long.MAX_VALUE;
    }

    /**
     * The state of a node, and the client requests that it has coordinated in the last full second. Immutable.
     *
     * @param now the monotonic time, which is virtual in a simulation; only differences are meaningful
     * @param throttle the current {@code stream_throughput_outbound} in bytes per second, or {@link Long#MAX_VALUE} if
     *     there is no limit
     * @param requests the number of reads and writes that have ended
     * @param failedRequests the part of them that did not succeed
     * @param latencyP99 the 99th percentile of the latencies of the last 1,024 of them; zero if there was no request
     */
    record Measurements(Duration now, long throttle, int requests, int failedRequests, Duration latencyP99) {}

    /**
     * A file that has arrived damaged, and the node's settings for retries. Immutable.
     *
     * @param table the table, as {@code keyspace.table}
     * @param sequence the number of the file within its table and session, from 0
     * @param attempts how often the file has arrived damaged in this session; at least 1
     * @param validBytes the number of leading bytes that have passed their checksums, and that the receiver has kept
     * @param maxRetries {@code max_streaming_retries}
     * @param resumesRetries {@code resume_streaming_retries}
     */
    record DamagedFile(
            String table, int sequence, int attempts, long validBytes, int maxRetries, boolean resumesRetries) {}

    /**
     * The response to a damaged file. Immutable. Use the static methods to create one.
     *
     * @param resumes whether the retry starts at {@link DamagedFile#validBytes} instead of at offset 0
     * @param delay the time before the receiver sends its Retry; other files continue meanwhile
     * @param failure why the session fails; empty for a retry
     */
    record Response(boolean resumes, Duration delay, Optional<String> failure) {
        /** Creates a response. Throws {@link NullPointerException} if a component is null. */
        public Response {
            Objects.requireNonNull(delay, "delay");
            Objects.requireNonNull(failure, "failure");
        }

        /** {@return a response that requests the whole file again} */
        public static Response restart() {
            return new Response(/* resumes= */ false, Duration.ZERO, Optional.empty());
        }

        /** {@return a response that requests the file from the offset {@link DamagedFile#validBytes}} */
        public static Response resume() {
            return new Response(/* resumes= */ true, Duration.ZERO, Optional.empty());
        }

        /**
         * {@return a response that fails the session}
         *
         * @param reason a phrase for the session's failure, such as {@code five attempts were damaged}
         */
        public static Response fail(String reason) {
            return new Response(/* resumes= */ false, Duration.ZERO, Optional.of(reason));
        }

        /**
         * {@return a copy that retries later} A failure is never delayed.
         *
         * @param time from zero to half of {@code streaming_socket_timeout}, because a longer wait would stall the session
         */
        public Response after(Duration time) {
            return new Response(resumes, time, failure);
        }
    }
}
