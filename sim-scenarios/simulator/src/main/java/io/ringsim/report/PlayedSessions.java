package io.ringsim.report;

import static java.util.Objects.requireNonNullElse;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunActivity.Session;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunEvent.SessionEnded.State;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.history.SessionLog;
import io.ringsim.report.player.Recording;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.SessionRecord.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the stream sessions of a run: their outcomes, their messages, and their files. */
final class PlayedSessions {
    /** The number of uneventful files that a page lists, which all sessions share. */
    private static final int FILES_MAX = 4_000;

    private static final int FILES_PER_SESSION_MIN = 5;

    private record FileId(Optional<NodeId> sender, String table, int sequence) {}

    private final StoredRun stored;
    private final List<PlayedFaults.Fault> faults;
    private final Map<Recording.Link, List<RunEvent.FaultHit>> hits;
    private final Map<String, String> successors;
    private final Map<String, List<Session>> sessionsById;

    private PlayedSessions(StoredRun stored, List<PlayedFaults.Fault> faults) {
        this.stored = stored;
        this.faults = faults;
        this.hits = Groups.groupBy(stored.recording().hits(), Recording.Link::of);
        this.successors = StreamTable.successors(stored.result());
        this.sessionsById = Groups.groupBy(stored.recording().sessions(), Session::id);
    }

    static List<Play.PlayedSession> of(StoredRun stored, List<PlayedFaults.Fault> faults) {
        return stored.recording().sessions().stream()
                .map(new PlayedSessions(stored, faults)::played)
                .toList();
    }

    /** Returns the end that sends more data. */
    static NodeId sender(Session session) {
        var start = session.start();
        boolean onlySends = start.filesToSend() > 0 && start.filesToReceive() == 0;
        return onlySends || start.bytesToSend() > start.bytesToReceive() ? start.node() : start.peer();
    }

    static NodeId receiver(Session session) {
        var start = session.start();
        return sender(session).equals(start.node()) ? start.peer() : start.node();
    }

    /** Returns the bytes that flow from the receiver to the sender, as in a repair. */
    static long returnedBytes(Session session) {
        return Math.min(session.start().bytesToSend(), session.start().bytesToReceive());
    }

    static long totalBytes(Session session) {
        return Math.max(session.start().bytesToReceive() + session.start().bytesToSend(), session.transferredBytes());
    }

    /** Returns the part of the total that the receiver does not have from earlier sessions. */
    static long bytesToCarry(Session session) {
        return totalBytes(session) - session.start().bytesReused();
    }

    /** Returns the bytes that the session has carried, with its repeats, as {@code streams.csv} counts them. */
    static long carriedBytes(Session session) {
        return session.end()
                .map(end -> end.bytesSent() + end.bytesReceived())
                .orElseGet(() -> session.transferredBytes() - session.start().bytesReused());
    }

    static State state(Session session) {
        return session.end().map(RunEvent.SessionEnded::state).orElse(State.STREAMING);
    }

    static String describeProgress(Session session) {
        return Amounts.bytes(session.transferredBytes()) + " of " + Amounts.bytes(totalBytes(session));
    }

    /** Says how much of a failed session its initiator knew to be durable, and how much more had been transferred. */
    static String describeFailedProgress(Session session) {
        if (totalBytes(session) == 0) {
            return "No data had been offered";
        }
        boolean isCut = session.files().size() >= SessionLog.MAX_FILES_LOGGED;
        long durable = isCut ? session.transferredBytes() : bytesOf(session, Outcome.DURABLE, Outcome.VISIBLE);
        long pending = bytesOf(session, Outcome.TRANSFERRED);
        return (isCut ? "About " : "") + Amounts.bytes(durable) + " of " + Amounts.bytes(totalBytes(session))
                + " had been acknowledged"
                + (pending == 0 ? "" : ", and another " + Amounts.bytes(pending) + " had been transferred");
    }

    private static long bytesOf(Session session, Outcome... outcomes) {
        return session.files().stream()
                .filter(file -> List.of(outcomes).contains(file.outcome()))
                .mapToLong(RunEvent.FileEnded::bytes)
                .sum();
    }

    /** Returns whether a session had been prepared, and had not ended, at a time. */
    static boolean isOpenAt(Session session, Duration time) {
        return session.start().at().compareTo(time) <= 0
                && (state(session) == State.STREAMING
                        || session.end().orElseThrow().at().compareTo(time) > 0);
    }

    /** Returns {@code n3 is still streaming to n4, at 24 MiB of 31.1 MiB}. The curve is linear between its points. */
    static String describeOpenAt(Session session, Duration time) {
        var curve = session.curve();
        long millis = time.toMillis();
        int next = 0;
        while (next < curve.size() && curve.get(next) <= millis) {
            next += 2;
        }
        long bytes = next == 0 ? 0 : curve.get(next - 1);
        if (next > 0 && next < curve.size()) {
            double share = (double) (millis - curve.get(next - 2)) / (curve.get(next) - curve.get(next - 2));
            bytes += Math.round(share * (curve.get(next + 1) - bytes));
        }
        return sender(session) + " is still streaming to " + receiver(session) + ", at " + Amounts.bytes(bytes) + " of "
                + Amounts.bytes(totalBytes(session));
    }

    /**
     * Returns how a session has ended: {@code completed at 31s, with 1 retry: shop.orders file 0, SSTable 3}.
     *
     * @param successors see {@link StreamTable#successors}
     */
    static String describeOutcome(Session session, Map<String, String> successors) {
        if (session.end().isEmpty()) {
            return "is streaming, at " + describeProgress(session);
        }
        var end = session.end().get();
        var at = " at " + Amounts.timestamp(end.at());
        var outcome = switch (end.state()) {
            case COMPLETE -> "completed" + at;
            case FAILED -> "failed" + at + ": " + end.failure();
            case STREAMING -> "was still streaming when the run ended, at " + describeProgress(session);
        };
        var repeated = session.files().stream()
                .filter(file -> file.attempts() > 1)
                .map(file -> file.table() + " file " + file.sequence() + ", SSTable " + file.sstable())
                .toList();
        var retries = "; " + end.retries() + (end.retries() == 1 ? " retry" : " retries");
        var files = repeated.isEmpty() ? "" : ", of " + repeated.get(0);
        var others = repeated.size() > 1 ? " and " + Amounts.count(repeated.size() - 1L, "other file") : "";
        var predecessor = successors.entrySet().stream()
                .filter(link -> link.getValue().equals(session.id()))
                .map(link -> ", continues " + link.getKey())
                .collect(Collectors.joining());
        var attempt = end.attempt() == 0 ? "" : "; attempt " + (end.attempt() + 1) + predecessor;
        var successor = successors.containsKey(session.id()) ? "; continued by " + successors.get(session.id()) : "";
        return outcome
                + attempt
                + describeReuse(session)
                + (end.retries() == 0 ? "" : retries + files + others)
                + successor;
    }

    /** Returns {@code ; reused 314 KiB, with 2 whole files}, or an empty string. */
    private static String describeReuse(Session session) {
        return session.end()
                .filter(end -> end.bytesReused() > 0)
                .map(end -> "; reused " + Amounts.bytes(end.bytesReused()) + ", with "
                        + Amounts.count(end.filesReused(), "whole file"))
                .orElse("");
    }

    /**
     * Returns the sessions that did not complete, followed by those that retried a file. Those with a node that their
     * operation blames come first.
     */
    static List<Session> troubled(StoredRun stored) {
        var operations = stored.result().operations();
        return stored.recording().sessions().stream()
                .filter(session ->
                        session.end().stream().anyMatch(end -> end.state() != State.COMPLETE || end.retries() > 0))
                .sorted(Comparator.comparing((Session session) -> state(session) == State.COMPLETE)
                        .thenComparing(session -> !isBlamed(session, operations))
                        .thenComparing(session -> session.end().orElseThrow().at()))
                .toList();
    }

    /** Returns the time that a link to a session shows: the first retry of a session that has completed, or else its end. */
    static Duration momentOf(Session session, Recording recording) {
        var end = session.end().orElseThrow();
        return recording.messagesOf(session).stream()
                .filter(message -> message.isRetry() && end.state() == State.COMPLETE)
                .map(message -> Duration.ofMillis(message.at()))
                .findFirst()
                .orElse(end.at());
    }

    private static boolean isBlamed(Session session, List<OperationRun> operations) {
        int index = session.operation();
        return index >= 0
                && index < operations.size()
                && operations.get(index).failure().stream()
                        .anyMatch(failure ->
                                failure.nodes().contains(session.start().peer()));
    }

    private Play.PlayedSession played(Session session) {
        var start = session.start();
        var ownHits = hits.getOrDefault(Recording.Link.of(session), List.of());
        long end = session.end()
                .map(RunEvent::at)
                .orElse(stored.result().virtualTime())
                .toMillis();
        int limit = Math.max(
                FILES_PER_SESSION_MIN, FILES_MAX / stored.recording().sessions().size());
        var files = files(session, ownHits, limit);
        // A sender does not know how much of its last file has arrived. The successor finds that out.
        long progress = Math.max(session.transferredBytes(), keptBytes(session));
        var curve = new ArrayList<>(session.curve());
        curve.set(curve.size() - 1, Math.min(progress, totalBytes(session)));
        return new Play.PlayedSession(
                session.id(),
                session.operation(),
                sender(session),
                receiver(session),
                start.at().toMillis(),
                // An open session is still active in the last millisecond of the run.
                end + (state(session) == State.STREAMING ? 1 : 0),
                totalBytes(session),
                Math.max(0, carriedBytes(session) + start.bytesReused() - curve.getLast()),
                (double) returnedBytes(session) / Math.max(1, totalBytes(session)),
                start.bytesReused(),
                start.attempt(),
                state(session),
                describeOutcome(session, successors),
                curve,
                talk(session),
                files,
                describeFiles(session, files.size()));
    }

    /** Returns what the next successor that was prepared has reused, or 0. */
    private long keptBytes(Session session) {
        return Stream.ofNullable(successors.get(session.id()))
                .flatMap(id -> sessionsById.getOrDefault(id, List.of()).stream())
                .mapToLong(next -> totalBytes(next) > 0 ? next.start().bytesReused() : keptBytes(next))
                .sum();
    }

    /** Returns the first files, all eventful ones, and those whose announcement was lost, of which a receiver has no record. */
    private static List<Play.PlayedFile> files(Session session, List<RunEvent.FaultHit> ownHits, int limit) {
        var files = new ArrayList<Play.PlayedFile>();
        var hitsByFile = Groups.groupBy(ownHits, hit -> new FileId(hit.sender(), hit.table(), hit.sequence()));
        for (var file : session.files()) {
            var id = new FileId(Optional.of(file.sender()), file.table(), file.sequence());
            var touches = requireNonNullElse(hitsByFile.remove(id), List.<RunEvent.FaultHit>of());
            if (files.size() < limit || !file.isUneventful() || !touches.isEmpty()) {
                boolean isLost =
                        !file.isUneventful() && findLostAnnouncement(touches).isPresent();
                var outcome =
                        isLost ? "lost" : RunJson.lowerCaseName(file.outcome()).replace('_', ' ');
                files.add(new Play.PlayedFile(
                        file.sender(),
                        file.table(),
                        file.sequence(),
                        file.sstable(),
                        file.bytes(),
                        file.attempts(),
                        outcome + describeReuse(file),
                        describe(touches)));
            }
        }
        hitsByFile.forEach((id, touches) -> findLostAnnouncement(touches)
                .ifPresent(lost -> files.add(new Play.PlayedFile(
                        id.sender().orElseThrow(),
                        id.table(),
                        id.sequence(),
                        lost.sstable(),
                        lost.bytes(),
                        /* attempts= */ 1,
                        "lost",
                        describe(touches)))));
        return files;
    }

    private static String describeReuse(RunEvent.FileEnded file) {
        if (file.bytesReused() == 0) {
            return "";
        }
        return file.bytesReused() == file.bytes() ? ", reused" : ", " + Amounts.bytes(file.bytesReused()) + " reused";
    }

    private static Optional<RunEvent.FaultHit> findLostAnnouncement(List<RunEvent.FaultHit> hits) {
        return hits.stream()
                .filter(hit -> hit.isLoss() && !hit.sstable().isEmpty())
                .findFirst();
    }

    private static String describe(List<RunEvent.FaultHit> hits) {
        return hits.stream().map(RunEvent.FaultHit::text).collect(Collectors.joining("; "));
    }

    /** Says which files the page lists. An entire SSTable is one row, but counts as several files in the totals. */
    private static String describeFiles(Session session, int listed) {
        if (session.end().isEmpty()) {
            return "The files are listed when the session has ended.";
        }
        if (listed == 0) {
            return "No file was recorded.";
        }
        boolean isCut = listed < session.files().size() || listed >= SessionLog.MAX_FILES_LOGGED;
        if (isCut) {
            return "The first files, and all that were repeated or did not arrive. ringsim trace lists every file.";
        }
        var end = session.end().get();
        return "The files that had started, as they were when the session ended."
                + (end.filesSent() + end.filesReceived() > listed
                        ? " An entire SSTable is one row here, and the totals count each of its components."
                        : "");
    }

    /** Returns the messages, the faults and the failure of a session, in time order. */
    private List<Play.Talk> talk(Session session) {
        var rows = new ArrayList<Play.Talk>();
        for (var fault : faults) {
            if (fault.meets(session)) {
                rows.add(note(fault.run().started(), fault.words().start()));
            }
        }
        var failure = session.end().map(RunEvent.SessionEnded::failure).orElse("");
        for (var message : stored.recording().messagesOf(session)) {
            boolean isOffer = message.isPrepare() && message.from().equals(sender(session));
            rows.add(row(message, failure, isOffer ? describeReuse(session) : ""));
        }
        session.end()
                .filter(end -> end.state() == State.FAILED)
                .ifPresent(end -> rows.add(note(end.at(), end.failure())));
        rows.sort(Comparator.comparingLong(Play.Talk::at));
        return rows;
    }

    /** Returns the row of a message. It omits a reason that the note on the session's failure has too. */
    private static Play.Talk row(Recording.SessionMessage message, String failure, String suffix) {
        boolean repeatsFailure = message.isFailure() && failure.contains(message.text());
        var label = repeatsFailure ? message.message() : message.label() + suffix;
        var from = message.from().value();
        var plain = message.isFile() ? Play.Talk.Style.FILE : Play.Talk.Style.PLAIN;
        return switch (message.fate()) {
            case SENT -> new Play.Talk(message.at(), from, label, message.isRetry() ? Play.Talk.Style.RETRY : plain);
            case LOST -> new Play.Talk(message.at(), from, label + " (lost)", Play.Talk.Style.LOST);
            case HIT -> note(Duration.ofMillis(message.at()), message.text());
        };
    }

    private static Play.Talk note(Duration at, String text) {
        return new Play.Talk(at.toMillis(), /* from= */ "", text, Play.Talk.Style.NOTE);
    }
}
