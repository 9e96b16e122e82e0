package io.ringsim.host.cluster;

import akka.cluster.UniqueAddress;
import io.ringsim.network.wire.FormatVersion;
import java.util.List;
import java.util.Optional;

/**
 * The message by which hosts find each other, found a ring, and compare their clusters and rings. It needs no Akka
 * cluster. Addresses have the form {@code HOST:PORT}.
 *
 * <p>Hosts of any two releases must be able to read it, so its types may gain fields, but no subtypes or constants.
 *
 * @param from the address of the sender
 * @param isAnswer whether this message needs no reply, usually because it replies to another greeting
 * @param alias another address by which the recipient has tried to reach the sender, or an empty string
 * @param members the members of the sender's cluster as {@code address#uid}, sorted; empty if it is in no cluster
 * @param reachable the number of members that the sender can reach, including itself
 * @param cluster see {@link FormationSettings#cluster()}
 * @param ring the identity of the sender's ring, or an empty string if it has none
 * @param remembersRecipient whether a host at the recipient's address has been in the sender's cluster
 * @param offer present if the sender may found a ring
 * @param supportedFormat the {@link FormatVersion} of the sender's release
 * @param agreedFormat the same number, in the field by which a host of format 1 or 2 refuses a newer one
 */
record HostGreeting(
        String from,
        boolean isAnswer,
        String alias,
        List<String> members,
        int reachable,
        String cluster,
        String ring,
        Standing standing,
        boolean remembersRecipient,
        Optional<FoundingOffer> offer,
        int supportedFormat,
        int agreedFormat,
        RunTimes.Report runTimes)
        implements ClusterFormation.Command {
    /** Separates a member's address from its UID. */
    private static final String UID_MARK = "#";

    /** The membership of a host's nodes in its ring. */
    enum Standing {
        /** No node is a member, or the directory has yet to be migrated to the sender's format. */
        NEW,
        /** A node is a member, but has not announced itself since the host started. */
        MEMBER,
        /** A node has announced itself, and with it the members that it knows. */
        SERVING
    }

    HostGreeting {
        members = List.copyOf(members);
    }

    /**
     * Returns the sender's entry in {@link #members}. Returns empty if the sender is in no cluster, or if the entry is
     * ambiguous because a previous incarnation of the sender is still a member.
     */
    Optional<String> process() {
        var senderMembers = members.stream()
                .filter(member -> member.startsWith(from + UID_MARK))
                .toList();
        return senderMembers.size() == 1 ? Optional.of(senderMembers.get(0)) : Optional.empty();
    }

    /** Returns whether a node of the sender is a member of the ring. This is unrelated to the Akka {@link #members}. */
    boolean hasMembers() {
        return standing != Standing.NEW;
    }

    /** Returns whether the sender and a host of the given ring are known to belong to different rings. */
    boolean hasOtherRingThan(String other) {
        return !ring.isEmpty() && !other.isEmpty() && !ring.equals(other);
    }

    /** Returns why the formats of the sender and of the host with the given greeting keep them apart, or empty. */
    Optional<String> formatConflictWith(HostGreeting localGreeting) {
        if (supportedFormat == localGreeting.supportedFormat) {
            return Optional.empty();
        }
        return Optional.of(
                from + " runs format " + supportedFormat + ", and this host format " + localGreeting.supportedFormat
                        + ", but a ring runs only one. To upgrade, stop all hosts of format "
                        + Math.min(supportedFormat, localGreeting.supportedFormat)
                        + ", and then start them with the newer release");
    }

    /** Returns why the sender cannot be in the ring of the host with the given greeting, if their cluster names differ. */
    Optional<String> nameConflictWith(HostGreeting localGreeting) {
        boolean isSameRing = !ring.isEmpty() && ring.equals(localGreeting.ring);
        return isSameRing || cluster.equals(localGreeting.cluster)
                ? Optional.empty()
                : Optional.of(from + " has the cluster-name and partitioner " + cluster + ", and this host has "
                        + localGreeting.cluster + "; correct those settings, or the seeds");
    }

    /**
     * Returns whether the sender's cluster must dissolve in favour of the cluster of the other greeting. If only one of
     * the hosts has ring members, the other host yields. Otherwise the smaller cluster yields, and the member lists
     * break a tie.
     */
    boolean yieldsTo(HostGreeting other) {
        if (hasMembers() != other.hasMembers()) {
            return other.hasMembers();
        }
        return reachable != other.reachable
                ? reachable < other.reachable
                : members.toString().compareTo(other.members.toString()) > 0;
    }

    boolean listsMember(String host) {
        return members.stream().anyMatch(member -> member.startsWith(host + UID_MARK));
    }

    boolean listsMember(UniqueAddress process) {
        return members.contains(nameOf(process));
    }

    /** Returns whether the process that sent another greeting is a member of this sender's cluster. */
    boolean listsSenderOf(HostGreeting other) {
        return other.members.stream()
                .anyMatch(member -> member.startsWith(other.from + UID_MARK) && members.contains(member));
    }

    static String nameOf(UniqueAddress process) {
        return SeedList.addressOf(process.address()) + UID_MARK + process.longUid();
    }
}
