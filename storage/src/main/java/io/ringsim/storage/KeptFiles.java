package io.ringsim.storage;

import io.ringsim.data.TableId;
import io.ringsim.probe.Probe;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.ReceiveId.Session;
import io.ringsim.storage.StreamStore.ListKept;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides which files of failed sessions a store keeps, and which session may reuse them. Not thread-safe.
 *
 * <p>A file is <em>idle</em> until a session {@linkplain #list lists} it. The file then belongs to that session alone, and
 * nothing else deletes it, because the peer relies on the list. When the session ends, its files are idle again, unless it
 * has {@linkplain #take taken} them, or its peer has selected others.
 *
 * @param <F> the store's handle of a file
 */
public final class KeptFiles<F> {
    /** The time for which an idle file is kept. */
    public static final Duration LIFETIME = Duration.ofDays(1);

    /**
     * A kept file.
     *
     * @param since the time at which its session has ended, on the store's clock
     */
    public record Entry<F>(KeptFile kept, F handle, Duration since) {}

    private final class OpenSession {
        final KeptFile.Origin origin;
        final Map<FileIdentity, Entry<F>> listed = new LinkedHashMap<>();

        /** Each matches files that have become useless while the session was open. */
        final List<Predicate<KeptFile>> forgotten = new ArrayList<>();

        boolean isEnding;

        OpenSession(KeptFile.Origin origin) {
            this.origin = origin;
        }
    }

    private record Commits(SortedMap<TableId, List<TokenRange>> tables, Duration lastAt) {}

    private final Consumer<F> delete;
    private final List<Entry<F>> idle = new ArrayList<>();
    private final SortedMap<Session, OpenSession> sessions = new TreeMap<>();
    private final List<ListKept> waiting = new ArrayList<>();

    /** The tables that the attempts of a session have committed, by the first attempt. */
    private final SortedMap<Session, Commits> commits = new TreeMap<>();

    private long idleBytes;

    /** Creates an empty set, which passes each file that it gives up to {@code delete}. */
    public KeptFiles(Consumer<F> delete) {
        this.delete = delete;
    }

    /** Opens a session and replies with its files, as soon as the sessions that may add to them have ended. */
    public void list(ListKept request) {
        waiting.add(request);
        answerWaiting();
    }

    private void answerWaiting() {
        for (var request : List.copyOf(waiting)) {
            if (!mustWait(request.session())) {
                waiting.remove(request);
                answer(request);
            }
        }
    }

    private boolean mustWait(Session session) {
        return sessions.entrySet().stream().anyMatch(open -> {
            var other = open.getKey();
            boolean isPredecessor = other.first().equals(session.first()) && other.attempt() < session.attempt();
            return isPredecessor || (open.getValue().isEnding && other.peer().equals(session.peer()));
        });
    }

    private void answer(ListKept request) {
        var session = new OpenSession(request.origin());
        sessions.put(request.session(), session);
        for (var entry : takeIdle(entry -> isRequested(entry.kept(), request))) {
            var copy = session.listed.put(entry.kept().file().identity(), entry);
            if (copy != null) {
                delete.accept(copy.handle());
            }
        }
        var committed = commits.get(request.session().first());
        request.replyTo()
                .tell(new StreamStore.Kept(
                        session.listed.values().stream().map(Entry::kept).toList(),
                        committed == null ? Collections.emptySortedMap() : new TreeMap<>(committed.tables())));
    }

    private static boolean isRequested(KeptFile kept, ListKept request) {
        return kept.source().equals(request.session().peer())
                && (request.tables().isEmpty()
                        || request.tables().contains(kept.file().table().withoutIncarnation()))
                && request.ranges().stream().anyMatch(kept::liesIn);
    }

    /** Returns the description of a file that a session receives, or empty if that session keeps no files. */
    public Optional<KeptFile> describe(Session session, StreamableFile file, long validBytes) {
        return Optional.ofNullable(sessions.get(session))
                .map(open -> new KeptFile(session.peer(), open.origin, file, validBytes));
    }

    public boolean keepsFilesOf(Session session) {
        return sessions.containsKey(session);
    }

    /** Deletes the listed files of a session that its peer has not selected again. */
    public void retain(Session session, Collection<FileIdentity> selected) {
        var open = sessions.get(session);
        if (open != null) {
            var unselected = new LinkedHashMap<>(open.listed);
            unselected.keySet().removeAll(new HashSet<>(selected));
            Probe.KEPT_FILE_NOT_SELECTED.reachIf(!unselected.isEmpty());
            unselected.forEach((identity, entry) -> {
                open.listed.remove(identity);
                delete.accept(entry.handle());
            });
        }
    }

    /** Hands a listed file over to its session. Returns empty if the session has ended. */
    public Optional<Entry<F>> take(Session session, FileIdentity identity) {
        return Optional.ofNullable(sessions.get(session)).map(open -> open.listed.remove(identity));
    }

    /** Records that a table is live, so that the successors of its session skip it. */
    public void onCommitted(ReceiveId id, List<TokenRange> incomplete, Duration now) {
        if (keepsFilesOf(id.session())) {
            commits.values().removeIf(old -> now.minus(old.lastAt()).compareTo(LIFETIME) > 0);
            var before = commits.get(id.session().first());
            var tables = before == null ? new TreeMap<TableId, List<TokenRange>>() : before.tables();
            tables.put(id.table(), incomplete);
            commits.put(id.session().first(), new Commits(tables, now));
        }
    }

    /** Makes the later sessions with the peer wait until {@link #end}. */
    public void beginEnding(Session session) {
        waiting.removeIf(request -> request.session().equals(session));
        Optional.ofNullable(sessions.get(session)).ifPresent(open -> open.isEnding = true);
    }

    /** Ends a session, and keeps its uncommitted files. */
    public void end(Session session, List<Entry<F>> uncommitted) {
        beginEnding(session);
        var open = sessions.remove(session);
        var files = new ArrayList<>(uncommitted);
        if (open != null) {
            files.addAll(open.listed.values());
        }
        for (var entry : files) {
            if (open == null
                    || entry.kept().validBytes() == 0
                    || open.forgotten.stream().anyMatch(isUseless -> isUseless.test(entry.kept()))) {
                delete.accept(entry.handle());
            } else {
                add(entry);
            }
        }
        answerWaiting();
    }

    /** Adds an idle file, such as one that an earlier process has left. */
    public void add(Entry<F> entry) {
        Probe.FILE_KEPT.reach();
        idle.add(entry);
        idleBytes += entry.kept().storedBytes();
    }

    /** Deletes the matching files: the idle ones now, and those of the open sessions when these end. */
    public void forget(Predicate<KeptFile> isUseless) {
        sessions.values().forEach(open -> open.forgotten.add(isUseless));
        deleteIdle(entry -> isUseless.test(entry.kept()));
    }

    /** Deletes all idle files, because the disk needs their space. */
    public void evict() {
        Probe.KEPT_FILES_EVICTED.reachIf(!idle.isEmpty());
        deleteIdle(entry -> true);
    }

    /** Deletes the files that have been idle for the {@link #LIFETIME}, and returns the time until the next one has. */
    public Optional<Duration> expire(Duration now) {
        deleteIdle(entry -> entry.since().plus(LIFETIME).compareTo(now) <= 0);
        return idle.stream()
                .map(entry -> entry.since().plus(LIFETIME).minus(now))
                .min(Duration::compareTo);
    }

    private void deleteIdle(Predicate<Entry<F>> filter) {
        takeIdle(filter).forEach(entry -> delete.accept(entry.handle()));
    }

    private List<Entry<F>> takeIdle(Predicate<Entry<F>> filter) {
        var taken = new ArrayList<Entry<F>>();
        idle.removeIf(entry -> filter.test(entry) && taken.add(entry));
        taken.forEach(entry -> idleBytes -= entry.kept().storedBytes());
        return taken;
    }

    /** Returns the estimated space that {@link #evict} would free. */
    public long idleBytes() {
        return idleBytes;
    }

    /** Returns the number of idle files, without those of repairs, which may run at any time. */
    public int countOfOperations() {
        return (int)
                idle.stream().filter(entry -> !entry.kept().origin().isRepair()).count();
    }

    /** Returns the idle files, and the listed ones that their sessions have not taken. */
    public List<Entry<F>> all() {
        var all = new ArrayList<>(idle);
        sessions.values().forEach(open -> all.addAll(open.listed.values()));
        return all;
    }
}
