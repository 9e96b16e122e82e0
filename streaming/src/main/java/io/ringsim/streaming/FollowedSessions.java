package io.ringsim.streaming;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** The latest attempt of each session that a peer has recently opened on this node. Not thread-safe. */
final class FollowedSessions {
    /** Longer than any network delays a message. */
    private static final Duration MEMORY = Duration.ofDays(1);

    private record Latest(int attempt, Duration openedAt) {}

    /** By the id of the first attempt, from the oldest to the newest. */
    private final SequencedMap<SessionId, Latest> sessions = new LinkedHashMap<>();

    /** Returns whether this node has opened the session, or a successor of it. */
    boolean isKnown(SessionId id) {
        var latest = sessions.get(id.withAttempt(0));
        return latest != null && latest.attempt() >= id.attempt();
    }

    /** Records a session that is not known, and returns the id of its latest predecessor that this node has opened. */
    Optional<SessionId> open(SessionId id, Duration now) {
        var predecessor = sessions.putLast(id.withAttempt(0), new Latest(id.attempt(), now));
        while (now.minus(sessions.firstEntry().getValue().openedAt()).compareTo(MEMORY) > 0) {
            sessions.pollFirstEntry();
        }
        return Optional.ofNullable(predecessor).map(latest -> id.withAttempt(latest.attempt()));
    }
}
