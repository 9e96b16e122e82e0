package io.ringsim.host.cluster;

import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The addresses of the hosts that have been in a cluster with this one, kept on disk. After a restart, hosts find each
 * other by them even if no seed runs.
 */
final class KnownHosts {
    private static final String FILE = "known-hosts";

    /** Limits the greetings in a large ring, and in a ring whose hosts change their addresses. */
    private static final int HOSTS_MAX = 64;

    private final LinesFile file;
    private List<String> addresses;

    KnownHosts(Disk disk) throws IOException {
        this.file = new LinesFile(disk, FILE);
        this.addresses = file.read();
    }

    List<String> addresses() {
        return addresses;
    }

    /** Adds the other members of the cluster. At the limit, they displace the hosts that were added first. */
    void remember(Collection<String> members) throws IOException {
        var current = members.stream().limit(HOSTS_MAX).toList();
        if (!addresses.containsAll(current)) {
            var next = Stream.concat(current.stream(), addresses.stream())
                    .distinct()
                    .limit(HOSTS_MAX)
                    .toList();
            file.write(next);
            addresses = next;
        }
    }
}
