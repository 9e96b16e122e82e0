package io.ringsim.history;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult.SessionRun;
import java.util.List;

/** Counts the stream sessions of a run, and their files. */
public final class SessionCounts {
    private SessionCounts() {}

    /** Returns a text such as {@code 6 sessions (3 failed, 3 successors), 9 files}. A reused file counts once. */
    public static String describe(List<SessionRun> sessions) {
        var failed = sessions.stream()
                .filter(session -> !session.failure().isEmpty())
                .toList();
        long successors =
                sessions.stream().filter(session -> session.attempt() > 0).count();
        long reused = sessions.stream().mapToLong(SessionRun::filesReused).sum();
        // A file can be reused although its session broke before acknowledging it, and so has not counted it.
        long files = filesOf(sessions) - Math.min(reused, filesOf(failed));
        var continued = successors == 0 ? "" : ", " + Amounts.count(successors, "successor");
        return Amounts.count(sessions.size(), "session")
                + (failed.isEmpty() ? "" : " (" + failed.size() + " failed" + continued + ")") + ", "
                + Amounts.count(files, "file");
    }

    private static long filesOf(List<SessionRun> sessions) {
        return sessions.stream()
                .mapToLong(session -> session.filesSent() + session.filesReceived())
                .sum();
    }
}
