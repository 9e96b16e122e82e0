package io.ringsim.streaming.files;

import io.ringsim.storage.StreamStore;
import io.ringsim.streaming.files.FileStreamingException.Reason;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The subject of a stream session, which travels in place of a keyspace name.
 *
 * @param digest the digest of the listing whose content is requested; empty to request the listing itself
 */
record FileSetRequest(String set, String digest) {
    /** A source's reason not to serve a request, which travels within the failure message of the session. */
    record Rejection(Reason reason, String detail) {
        private static final Pattern FORMAT = Pattern.compile("\\[(UNKNOWN_SET|SOURCE_FAILED)] (.*)", Pattern.DOTALL);

        static Optional<Rejection> findIn(String sessionFailure) {
            return FORMAT.matcher(sessionFailure)
                    .results()
                    .findFirst()
                    .map(found -> new Rejection(Reason.valueOf(found.group(1)), found.group(2)));
        }

        StreamStore.IoFailed toReply() {
            return new StreamStore.IoFailed("[" + reason + "] " + detail);
        }
    }

    static FileSetRequest parse(String keyspace) {
        int colon = keyspace.indexOf(':');
        return new FileSetRequest(keyspace.substring(colon + 1), keyspace.substring(0, Math.max(0, colon)));
    }

    String keyspace() {
        return digest + ":" + set;
    }
}
