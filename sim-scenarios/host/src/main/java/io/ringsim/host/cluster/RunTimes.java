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
import java.util.regex.Pattern;

/**
 * How long this host and its peers have run on their present data directories, kept on disk. Hosts exchange these counters in
 * their greetings, and need no clocks to tell a host that returns two things:
 *
 * <ul>
 *   <li>Its directory is an old copy, because it has announced a higher counter before.
 *   <li>For how long a peer has run without it, and so for how long it has missed writes and deletions.
 * </ul>
 *
 * <p>Not thread-safe.
 */
public final class RunTimes {
    private static final String FILE = "run-times";

    /** The ticks between two writes of the file. A copy is recognized as old once the host has announced a later write. */
    private static final int SAVE_INTERVAL = 10;

    private static final int PEERS_MAX = 1_024;

    /** The counter that no directory reaches, for one whose host has since served from another directory. */
    private static final long SUPERSEDED = 999_999_999_999L;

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
        static final Report NONE = new Report("", "", 0, "", 0, 0, 0);
    }

    /** A peer's highest counter, this host's counter when it last reached that peer, and {@link Report#withHalf}. */
    private record Peer(String host, long saved, long seenAt, long withHalf) {}

    /** A peer's directory id, and this host's counter when it was announced. */
    private record Announcement(String id, long at) {}

    private final LinesFile file;
    private final String host;
    private final SortedMap<String, Peer> peers = new TreeMap<>();

    /** The latest announcement of each cluster member that serves, by the name of its process. */
    private final SortedMap<String, Announcement> serving = new TreeMap<>();

    /** The ticks that this host has run without a peer that it reaches again, until that peer has noticed the return too. */
    private final SortedMap<String, Long> endedGaps = new TreeMap<>();

    private String id;
    private long saved;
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
                peers.put(
                        line.group(1),
                        new Peer(
                                line.group(2),
                                Long.parseLong(line.group(3)),
                                Long.parseLong(line.group(4)),
                                line.group(5) == null ? 0 : Long.parseLong(line.group(5))));
            }
        }
        this.ticks = saved;
    }

    /** Gives a directory a new id at its next start, so that the other hosts accept it as it is. */
    public static void reset(Disk disk) throws IOException {
        disk.delete(FILE);
        disk.syncDirectory("");
    }

    /** Changes the id, so that no peer reports an earlier absence again, not even one that is down now. */
    void renew() throws IOException {
        var former = id;
        id = Long.toHexString(Randomness.of(ticks).fork(former).nextLong());
        try {
            save();
        } catch (IOException failed) {
            id = former; // An id that is announced but not saved would make the directory an old copy.
            throw failed;
        }
    }

    /** Returns whether a process that has been silent serves again. The next tick ends its absence. */
    boolean isReturning(String process, Report report) {
        var peer = peers.get(report.id());
        return peer != null
                && !serving.containsKey(process)
                && report.saved() >= peer.saved()
                && ticks - peer.seenAt() > SAVE_INTERVAL;
    }

    /** Returns the report for the host with a directory id, which is empty if it is unknown. */
    Report reportFor(String theirId) {
        var peer = peers.get(theirId);
        return peer == null
                ? new Report(id, host, saved, "", 0, 0, 0)
                : new Report(id, host, saved, theirId, peer.saved(), ticks - peer.seenAt(), peer.withHalf());
    }

    /** Records the counter of a host that serves. Only such a host can acknowledge writes. */
    void onServing(String process, Report report) {
        var previous = peers.getOrDefault(report.id(), new Peer(report.host(), 0, ticks, 0));
        if (report.id().isEmpty() || report.saved() < previous.saved()) {
            return; // An old copy that has started alone must not supersede its successor.
        }
        peers.replaceAll((other, peer) -> peer.host().equals(report.host()) && !other.equals(report.id())
                ? new Peer(peer.host(), SUPERSEDED, peer.seenAt(), peer.withHalf())
                : peer);
        peers.put(report.id(), new Peer(report.host(), report.saved(), previous.seenAt(), previous.withHalf()));
        serving.put(process, new Announcement(report.id(), ticks));
        if (peers.size() > PEERS_MAX) {
            peers.remove(Collections.min(
                            peers.entrySet(),
                            Comparator.comparingLong(entry -> entry.getValue().seenAt()))
                    .getKey());
        }
    }

    /** Returns whether a report proves that this host has run on a later state of its directory. */
    boolean isOldCopy(Report report) {
        return report.recipientId().equals(id) && report.recipientSaved() > saved;
    }

    /**
     * Returns for how long the sender of a report has run while this host did not. A partition is no absence: each side would
     * blame itself. The tick in progress does not count.
     */
    Absent absence(Report report) {
        if (!report.recipientId().equals(id)) {
            return Absent.NONE;
        }
        var peer = peers.get(report.id());
        long withoutSender = peer == null ? 0 : ticks - peer.seenAt();
        if (report.withoutRecipient() <= 1) {
            endedGaps.remove(report.id());
        }
        withoutSender += endedGaps.getOrDefault(report.id(), 0L);
        long missed = Math.min(report.withoutRecipient(), SUPERSEDED) - withoutSender - 1;
        return new Absent(duration(missed), duration(Math.min(missed, report.withHalf())));
    }

    private static Duration duration(long ticks) {
        return ClusterFormation.INTERVAL.multipliedBy(Math.max(0, ticks));
    }

    /**
     * Counts one tick of a host that serves.
     *
     * @param reachable the processes in the cluster that this host reaches
     * @param hosts the number of hosts in the ring
     * @return whether the counter is due to be saved and announced
     */
    boolean tick(Collection<String> reachable, long hosts) {
        ticks++;
        // An application stays in its cluster after its host has stopped.
        serving.values().removeIf(last -> ticks - last.at() > 2 * SAVE_INTERVAL);
        var reached = new TreeSet<String>();
        for (var process : reachable) {
            var last = serving.get(process);
            var peer = last == null ? null : peers.get(last.id());
            if (last != null && peer != null) {
                endedGaps.merge(last.id(), ticks - peer.seenAt() - 1, Long::sum);
                peers.put(last.id(), new Peer(peer.host(), peer.saved(), ticks, 0));
                reached.add(last.id());
            }
        }
        if (2L * (reached.size() + 1) >= hosts) {
            peers.replaceAll((other, peer) -> reached.contains(other)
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
        peers.forEach((other, peer) -> lines.add(
                other + " " + peer.host() + " " + peer.saved() + " " + peer.seenAt() + " " + peer.withHalf()));
        file.write(lines);
        saved = ticks;
    }
}
