package io.ringsim.host.cluster;

import io.ringsim.host.cluster.ClusterFormation.Absent;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How long this host and its peers have run on their present data directories, kept on disk. Hosts exchange these counters in
 * their greetings. The unit is the tick of {@link ClusterFormation}. Without comparing clocks, a returning host learns:
 *
 * <ul>
 *   <li>whether its directory is an old copy, which is the case if the host has announced a higher counter before;
 *   <li>for how long a peer has run without it, and so for how long it has missed writes and deletions.
 * </ul>
 *
 * <p>Not thread-safe.
 */
public final class RunTimes {
    private static final String FILE = "run-times";

    /** The ticks between two writes of the file. A copy is recognized as old once the host has announced a later write. */
    private static final int SAVE_INTERVAL = 10;

    private static final int PEERS_MAX = 1_024;

    /**
     * A counter that no directory reaches. It is recorded for a directory whose host has since served from another
     * directory, so that the superseded directory always counts as an old copy.
     */
    private static final long SUPERSEDED = 999_999_999_999L;

    /** A line of the file: {@code id host saved seenAt [withHalf]}. The first line is this host's, the others are peers'. */
    private static final Pattern LINE = Pattern.compile("(\\w+) (\\S+) (\\d{1,18}) (\\d{1,18})(?: (\\d{1,18}))?");

    /**
     * The part of a greeting with the counters.
     *
     * @param id the random id of the sender's directory; empty if the sender keeps no counter
     * @param saved the sender's counter as it is on its disk
     * @param recipientId the id to which the next two components apply; empty if the sender does not know the recipient
     * @param recipientSaved the highest counter that the recipient has announced
     * @param withoutRecipient the ticks that the sender has run since the recipient last served beside it
     * @param withHalf those of these ticks in which the sender reached at least half of the ring's hosts, itself included
     */
    record Report(
            String id,
            String host,
            long saved,
            String recipientId,
            long recipientSaved,
            long withoutRecipient,
            long withHalf) {
        private static Report withoutKnownRecipient(String id, String host, long saved) {
            return new Report(id, host, saved, "", 0, 0, 0);
        }
    }

    /**
     * What this host knows about one directory of a peer.
     *
     * @param saved the highest counter that the peer has announced
     * @param seenAt this host's counter when it last reached the peer
     * @param withHalf the ticks since then in which this host reached at least half of the ring's hosts
     */
    private record Peer(String host, long saved, long seenAt, long withHalf) {}

    /** A peer's directory id, and this host's counter when it was announced. */
    private record Announcement(String id, long at) {}

    private final LinesFile file;
    private final String host;
    /** The peers by the ids of their directories. */
    private final SortedMap<String, Peer> peers = new TreeMap<>();

    /** The latest announcement of each cluster member that serves, by the name of its process. */
    private final SortedMap<String, Announcement> serving = new TreeMap<>();

    /**
     * For each peer that is reachable again, the ticks that this host ran without that peer. An entry is kept until the
     * peer reports that it reaches this host again, so that {@link #absence} can still recognize a partition.
     */
    private final SortedMap<String, Long> endedGaps = new TreeMap<>();

    /** The random id of this host's directory. */
    private String id;

    /** The value of {@link #ticks} that is on disk. */
    private long saved;

    /** This host's counter: the ticks for which it has served from its directory. */
    private long ticks;

    /** Reads the counters, or starts a new one with the given id. */
    RunTimes(Disk disk, String host, String newId) throws IOException {
        this.file = new LinesFile(disk, FILE);
        this.host = host;
        this.id = newId;
        var lines = file.read();
        for (int i = 0; i < lines.size(); i++) {
            var line = LINE.matcher(lines.get(i));
            if (line.matches() && i == 0) {
                id = line.group(1);
                saved = Long.parseLong(line.group(3));
            } else if (line.matches()) {
                peers.put(line.group(1), parsePeer(line));
            }
        }
        this.ticks = saved;
    }

    private static Peer parsePeer(Matcher line) {
        long withHalf = line.group(5) == null ? 0 : Long.parseLong(line.group(5));
        return new Peer(line.group(2), Long.parseLong(line.group(3)), Long.parseLong(line.group(4)), withHalf);
    }

    /** Gives a directory a new id at its next start, so that the other hosts accept it as it is. */
    public static void reset(Disk disk) throws IOException {
        disk.delete(FILE);
        disk.syncDirectory("");
    }

    /**
     * Gives this host's directory a new id. No peer knows the new id, so none reports an earlier absence of this host
     * again, including the peers that are down now.
     */
    void renew() throws IOException {
        var previousId = id;
        id = Long.toHexString(Randomness.of(ticks).fork(previousId).nextLong());
        try {
            save();
        } catch (IOException failure) {
            id = previousId; // An id that is announced but not saved would make the directory an old copy.
            throw failure;
        }
    }

    /**
     * Returns whether a report comes from a known peer that serves again after more than {@link #SAVE_INTERVAL} ticks
     * of absence. The caller must ask before {@link #onServing} records the report.
     */
    boolean isReturning(String process, Report report) {
        var peer = peers.get(report.id());
        return peer != null
                && !serving.containsKey(process)
                && report.saved() >= peer.saved()
                && ticks - peer.seenAt() > SAVE_INTERVAL;
    }

    /**
     * Returns the report to send to a host.
     *
     * @param recipientId the id of the recipient's directory, or an empty string if the id is unknown
     */
    Report reportFor(String recipientId) {
        var peer = peers.get(recipientId);
        return peer == null
                ? Report.withoutKnownRecipient(id, host, saved)
                : new Report(id, host, saved, recipientId, peer.saved(), ticks - peer.seenAt(), peer.withHalf());
    }

    /** Records the counter of a host that serves. Only such a host can acknowledge writes. */
    void onServing(String process, Report report) {
        var previous =
                peers.getOrDefault(report.id(), new Peer(report.host(), /* saved= */ 0, ticks, /* withHalf= */ 0));
        if (report.id().isEmpty() || report.saved() < previous.saved()) {
            return; // An old copy that has started alone must not supersede its successor.
        }
        // The host's other directories are old from now on.
        peers.replaceAll((peerId, peer) -> peer.host().equals(report.host()) && !peerId.equals(report.id())
                ? new Peer(peer.host(), SUPERSEDED, peer.seenAt(), peer.withHalf())
                : peer);
        peers.put(report.id(), new Peer(report.host(), report.saved(), previous.seenAt(), previous.withHalf()));
        serving.put(process, new Announcement(report.id(), ticks));
        if (peers.size() > PEERS_MAX) {
            var stalest = Collections.min(
                    peers.entrySet(),
                    Comparator.comparingLong(entry -> entry.getValue().seenAt()));
            peers.remove(stalest.getKey());
        }
    }

    /** Returns whether a report proves that this host has run on a later state of its directory. */
    boolean isOldCopy(Report report) {
        return report.recipientId().equals(id) && report.recipientSaved() > saved;
    }

    /**
     * Returns for how long the sender of a report has run while this host did not run. The time that this host has run
     * without the sender is subtracted, because both sides of a partition would otherwise count as absent. The tick in
     * progress does not count.
     */
    Absent absence(Report report) {
        if (!report.recipientId().equals(id)) {
            return Absent.NONE;
        }
        var peer = peers.get(report.id());
        long withoutSender = peer == null ? 0 : ticks - peer.seenAt();
        boolean isReachedBySender = report.withoutRecipient() <= 1;
        if (isReachedBySender) {
            endedGaps.remove(report.id());
        }
        withoutSender += endedGaps.getOrDefault(report.id(), 0L);
        long missed = Math.min(report.withoutRecipient(), SUPERSEDED) - withoutSender - 1;
        return new Absent(toDuration(missed), toDuration(Math.min(missed, report.withHalf())));
    }

    private static Duration toDuration(long ticks) {
        return ClusterFormation.INTERVAL.multipliedBy(Math.max(0, ticks));
    }

    /**
     * Counts one tick of a host that serves.
     *
     * @param reachable the processes in the cluster that this host reaches
     * @param hostCount the number of hosts in the ring
     * @return whether the counter is due to be saved and announced
     */
    boolean tick(Collection<String> reachable, long hostCount) {
        ticks++;
        // Announcements expire, because an application remains a reachable member after its host has stopped.
        serving.values().removeIf(announcement -> ticks - announcement.at() > 2 * SAVE_INTERVAL);
        var reached = new TreeSet<String>();
        for (var process : reachable) {
            var announcement = serving.get(process);
            var peer = announcement == null ? null : peers.get(announcement.id());
            if (announcement != null && peer != null) {
                endedGaps.merge(announcement.id(), ticks - peer.seenAt() - 1, Long::sum);
                peers.put(announcement.id(), new Peer(peer.host(), peer.saved(), ticks, /* withHalf= */ 0));
                reached.add(announcement.id());
            }
        }
        boolean reachesHalf = 2L * (reached.size() + 1) >= hostCount;
        if (reachesHalf) {
            peers.replaceAll((peerId, peer) -> reached.contains(peerId)
                    ? peer
                    : new Peer(peer.host(), peer.saved(), peer.seenAt(), peer.withHalf() + 1));
        }
        endedGaps.keySet().retainAll(peers.keySet());
        return ticks % SAVE_INTERVAL == 0;
    }

    /** Advances the counter on disk, which makes all earlier copies of the directory old. */
    void save() throws IOException {
        ticks = Math.max(ticks, saved + 1);
        var lines = new ArrayList<String>();
        lines.add(id + " " + host + " " + ticks + " 0");
        peers.forEach((peerId, peer) -> lines.add(
                peerId + " " + peer.host() + " " + peer.saved() + " " + peer.seenAt() + " " + peer.withHalf()));
        file.write(lines);
        saved = ticks;
    }
}
