package io.ringsim.host.cluster;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a host knows about the other hosts: the members of its Akka cluster, its seeds, the hosts that it has met before, and their
 * recent greetings. All hosts are named by address, as {@code host:port}. The components belong to the {@link ClusterFormation}.
 *
 * @param process the address and uid of this actor system
 * @param self the address of this host
 * @param founder has the ring of this host
 * @param isApplication whether an application forms the cluster, with Akka's seed nodes or otherwise
 */
record FormationPeers(
        FormationSettings settings,
        Cluster cluster,
        UniqueAddress process,
        String self,
        RingFounder founder,
        SeedList seeds,
        KnownHosts knownHosts,
        HeardHosts heardHosts,
        RunTimes runTimes,
        boolean isApplication) {
    static FormationPeers of(ActorSystem<?> system, FormationSettings settings, Disk disk) throws IOException {
        // Hosts may share a fixed random seed, and an embedded host may restart with another directory.
        var process = akka.cluster.Cluster.get(system).selfUniqueAddress();
        var random = Randomness.of(
                system, "ring identity of " + process + " " + Clock.of(system).nanos());
        var founder = new RingFounder(disk, settings, random);
        var config = system.settings().config();
        var akkaSeeds = config.getStringList("akka.cluster.seed-nodes").stream()
                .map(seed -> SeedList.addressOf(AddressFromURIString.parse(seed)))
                .toList();
        var hostSeeds = config.getStringList("ringsim.host.seeds");
        boolean isApplication = settings.isGuest() || !akkaSeeds.isEmpty() || hostSeeds.isEmpty();
        var self = SeedList.addressOf(process.address());
        var seeds = new SeedList(isApplication ? akkaSeeds : hostSeeds, self);
        var knownHosts = new KnownHosts(disk);
        var runTimes = new RunTimes(
                disk, settings.name(), Long.toHexString(random.fork("run times").nextLong()));
        return new FormationPeers(
                settings,
                Cluster.get(system),
                process,
                self,
                founder,
                seeds,
                knownHosts,
                new HeardHosts(),
                runTimes,
                isApplication);
    }

    /** Forgets the hosts that have been silent for too long, and their aliases. */
    void expire(Duration now) {
        var members = otherMembers();
        heardHosts.expire(now);
        seeds.retainAliases(other -> members.contains(other) || heardHosts.contains(other));
    }

    /** Returns the hosts that receive a greeting at every tick. */
    Collection<String> greetingRecipients(boolean hasJoined) {
        var members = otherMembers();
        boolean isSearching = !hasJoined || founder.ring().isEmpty();
        if (settings.isGuest()) {
            // A guest that has started only needs to learn whether a new host has adopted its ring.
            return members.stream()
                    .filter(member -> isSearching || lacksRing(member))
                    .toList();
        }
        var recipients = contacts();
        recipients.removeAll(members);
        recipients.removeAll(seeds.isResolved() ? seeds.unresolvedEntries() : seeds.entries());
        // A member that takes no part in gossip may have restarted in another cluster, or may have removed this host.
        var state = cluster.state();
        recipients.addAll(othersAmong(
                state.getMembers(),
                member -> state.getUnreachable().contains(member)
                        || !state.getSeenBy().contains(member.address())));
        if (isSearching) {
            recipients.addAll(members);
            heardHosts.greetings().forEach(greeting -> recipients.add(greeting.from()));
        }
        return recipients;
    }

    private boolean lacksRing(String member) {
        return heardHosts
                .greetings()
                .anyMatch(greeting ->
                        greeting.from().equals(member) && greeting.ring().isEmpty());
    }

    /**
     * Returns the other hosts that this host looks for: its seeds, and the hosts that it knows from earlier runs. The
     * known hosts are omitted once this host's cluster contains a seed, because they find that seed by themselves.
     */
    SortedSet<String> contacts() {
        var contacts = seeds.hosts();
        boolean hasSeed = isMember() && (contacts.contains(self) || !Collections.disjoint(contacts, otherMembers()));
        if (!hasSeed && !isApplication) {
            contacts.addAll(knownHosts.addresses());
        }
        contacts.remove(self);
        return contacts;
    }

    /** Returns all addresses at which another host of the ring may run. */
    SortedSet<String> expectedHosts() {
        var expected = contacts();
        expected.addAll(knownHosts.addresses());
        expected.addAll(otherMembers());
        expected.remove(self);
        return expected;
    }

    /** Returns the other members of the cluster that may run a host. */
    SortedSet<String> otherMembers() {
        return othersAmong(cluster.state().getMembers(), this::hasRole);
    }

    SortedSet<String> othersAmong(Iterable<Member> members, Predicate<Member> filter) {
        var others = new TreeSet<String>();
        for (var member : members) {
            if (filter.test(member)) {
                others.add(SeedList.addressOf(member.address()));
            }
        }
        others.remove(self);
        return others;
    }

    boolean hasRole(Member member) {
        return settings.role().map(member::hasRole).orElse(true);
    }

    /**
     * Returns the other members that are known to run a host of this ring. Unless this host is a guest, all members do.
     */
    Collection<String> otherHosts() {
        return settings.isGuest()
                ? greetingsOfThisRing()
                        .filter(greeting -> !greeting.ring().isEmpty())
                        .map(HostGreeting::from)
                        .toList()
                : otherMembers();
    }

    Stream<HostGreeting> greetingsOfThisRing() {
        return heardHosts.greetings().filter(greeting -> !greeting.hasOtherRingThan(founder.ring()));
    }

    /**
     * Returns whether this host is up in its cluster. For a guest, weakly up suffices: if the application downs no
     * member, one unreachable member keeps every new member weakly up.
     */
    boolean isUp() {
        var status = cluster.selfMember().status();
        return status.equals(MemberStatus.up()) || (settings.isGuest() && status.equals(MemberStatus.weaklyUp()));
    }

    boolean isMember() {
        return !cluster.selfMember().status().equals(MemberStatus.removed());
    }

    boolean isOldest() {
        var selfMember = cluster.selfMember();
        for (var member : cluster.state().getMembers()) {
            boolean isHost = !settings.isGuest() || heardHosts.contains(SeedList.addressOf(member.address()));
            if (isHost && !member.equals(selfMember) && member.isOlderThan(selfMember)) {
                return false;
            }
        }
        return true;
    }

    Address akkaAddress(String other) {
        int colon = other.lastIndexOf(':');
        return new Address(
                process.address().protocol(),
                process.address().system(),
                other.substring(0, colon),
                Integer.parseInt(other.substring(colon + 1)));
    }

    String describeRingMismatch(HostGreeting greeting) {
        return "the directory of this host belongs to the ring " + founder.ring() + ", but " + greeting.from()
                + " belongs to the ring " + greeting.ring() + ", which has the same cluster-name";
    }
}
