package io.ringsim.host.cluster;

import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * How long this host and its peers have run on their present data directories, kept on disk. Hosts exchange these counters in
 * their greetings. The unit is the tick of {@link ClusterFormation}. Without comparing clocks, a returning host learns
 * whether its directory is an old copy, which is the case if the host has announced a higher counter before.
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

    /** A line of the file: {@code id host saved seenAt}. The first line is this host's, the others are peers'. */
    private static final Pattern LINE =
            Pattern.compile("(\\w+) (\\S+) (\\d{1,18}) (\\d{1,18})(?: \\d+)?"); // earlier builds wrote a fifth column

    /**
     * The part of a greeting with the counters.
     *
     * @param id the random id of the sender's directory; empty if the sender keeps no counter
     * @param saved the sender's counter as it is on its disk
     * @param recipientId the id to which {@code recipientSaved} applies; empty if the sender does not know the recipient
     * @param recipientSaved the highest counter that the recipient has announced
     */
    record Report(String id, String host, long saved, String recipientId, long recipientSaved) {}

    /**
     * What this host knows about one directory of a peer.
     *
     * @param saved the highest counter that the peer has announced
     * @param seenAt this host's counter at the last announcement of the peer
     */
    private record Peer(String host, long saved, long seenAt) {}

    private final LinesFile file;
    private final String host;
    /** The peers by the ids of their directories. */
    private final SortedMap<String, Peer> peers = new TreeMap<>();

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
                var peer = new Peer(line.group(2), Long.parseLong(line.group(3)), Long.parseLong(line.group(4)));
                peers.put(line.group(1), peer);
            }
        }
        this.ticks = saved;
    }

    /** Gives a directory a new id at its next start, so that the other hosts accept it as it is. */
    public static void reset(Disk disk) throws IOException {
        disk.delete(FILE);
        disk.syncDirectory("");
    }

    /**
     * Returns the report to send to a host.
     *
     * @param recipientId the id of the recipient's directory, or an empty string if the id is unknown
     */
    Report reportFor(String recipientId) {
        var peer = peers.get(recipientId);
        return peer == null
                ? new Report(id, host, saved, "", 0)
                : new Report(id, host, saved, recipientId, peer.saved());
    }

    /** Records the counter of a host that serves. Only such a host can acknowledge writes. */
    void onServing(Report report) {
        var previous = peers.getOrDefault(report.id(), new Peer(report.host(), /* saved= */ 0, ticks));
        if (report.id().isEmpty() || report.saved() < previous.saved()) {
            return; // An old copy that has started alone must not supersede its successor.
        }
        // The host's other directories are old from now on.
        peers.replaceAll((peerId, peer) -> peer.host().equals(report.host()) && !peerId.equals(report.id())
                ? new Peer(peer.host(), SUPERSEDED, peer.seenAt())
                : peer);
        peers.put(report.id(), new Peer(report.host(), report.saved(), ticks));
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

    /** Counts one tick of a host that serves. Returns whether the counter is due to be saved and announced. */
    boolean tick() {
        ticks++;
        return ticks % SAVE_INTERVAL == 0;
    }

    /** Advances the counter on disk, which makes all earlier copies of the directory old. */
    void save() throws IOException {
        ticks = Math.max(ticks, saved + 1);
        var lines = new ArrayList<String>();
        lines.add(id + " " + host + " " + ticks + " 0");
        peers.forEach(
                (peerId, peer) -> lines.add(peerId + " " + peer.host() + " " + peer.saved() + " " + peer.seenAt()));
        file.write(lines);
        saved = ticks;
    }
}
