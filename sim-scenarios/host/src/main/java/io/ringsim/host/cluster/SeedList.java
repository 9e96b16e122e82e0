package io.ringsim.host.cluster;

import akka.actor.Address;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The hosts that the entries of a seed list stand for. An entry is {@code HOST:PORT}, where the host is an IP address or
 * a DNS name with any number of addresses, which may change.
 */
public final class SeedList {
    private static final Pattern IP = Pattern.compile("[0-9.]+|\\[.*]");
    private static final Pattern ADDRESS = Pattern.compile("[^\\s/]{1,255}:\\d{1,5}");

    /**
     * An address at which a seed is expected.
     *
     * @param entry the entry of the seed list
     * @param ip the IP address that the lookup returned, or an empty string if there is none
     */
    record Contact(String entry, String address, String ip) {}

    /** The result of looking up all entries. */
    record Lookup(List<Contact> contacts) implements ClusterFormation.Command {}

    private final List<String> entries;
    private final String self;

    /** The listen address of each seed that has answered at another address. */
    private final Map<String, String> aliases = new TreeMap<>();

    private List<Contact> contacts;
    private boolean isResolved;

    SeedList(List<String> entries, String self) {
        this.entries = entries.stream().distinct().toList();
        this.self = self;
        this.contacts = this.entries.stream()
                .map(entry -> new Contact(entry, entry, hostOf(entry)))
                .toList();
        this.isResolved = !needsLookups();
    }

    static String addressOf(Address address) {
        return address.getHost().orElse("") + ":" + address.getPort().orElse(0);
    }

    static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    private static String hostOf(String address) {
        return address.substring(0, address.lastIndexOf(':'));
    }

    /** Returns the port of an address with its leading colon. */
    private static String portOf(String address) {
        return address.substring(address.lastIndexOf(':'));
    }

    private static boolean isName(String address) {
        return !IP.matcher(hostOf(address)).matches();
    }

    /** Returns whether an entry is a name that has several addresses now. Blocks during the DNS lookup. */
    public static boolean hasSeveralHosts(String entry) {
        return isAddress(entry) && isName(entry) && lookUp(entry).size() > 1;
    }

    /**
     * Returns the IP addresses of a name, or none if it does not resolve. If the name has IPv4 addresses, its IPv6
     * addresses are ignored, so that no host is counted twice.
     */
    private static List<InetAddress> lookUp(String address) {
        try {
            var resolved = Arrays.asList(InetAddress.getAllByName(hostOf(address)));
            boolean hasV4 = resolved.stream().anyMatch(Inet4Address.class::isInstance);
            return resolved.stream()
                    .filter(ip -> !hasV4 || ip instanceof Inet4Address)
                    .distinct()
                    .toList();
        } catch (UnknownHostException unresolvable) {
            return List.of();
        }
    }

    boolean needsLookups() {
        return entries.stream().anyMatch(entry -> !entry.equals(self) && (isName(entry) || isName(self)));
    }

    /** Looks up all entries. Blocks, and may be called from any thread. */
    Lookup lookUp() {
        var localIps = lookUp(self);
        var contacts = new ArrayList<Contact>();
        for (var entry : entries) {
            var ips = entry.equals(self) ? List.<InetAddress>of() : lookUp(entry);
            if (ips.isEmpty()) {
                contacts.add(new Contact(entry, entry, /* ip= */ ""));
            }
            for (var ip : ips) {
                boolean isSelf = localIps.contains(ip) && portOf(entry).equals(portOf(self));
                var address = isSelf ? self : peerAddress(entry, ip, ips.size());
                contacts.add(new Contact(entry, address, ip.getHostAddress()));
            }
        }
        return new Lookup(contacts);
    }

    private String peerAddress(String entry, InetAddress ip, int ipCount) {
        return ipCount == 1 ? entry : hostAt(ip) + portOf(entry);
    }

    /**
     * Guesses the host part of a peer's listen address, which TLS may verify. The guess is a DNS name if this host
     * listens under a name, and otherwise the IP address.
     */
    private String hostAt(InetAddress ip) {
        var host = isName(self) ? reverseName(ip) : ip.getHostAddress();
        return host.contains(":") ? "[" + host + "]" : host;
    }

    private static String reverseName(InetAddress ip) {
        try {
            return InetAddress.getByAddress(ip.getAddress()).getCanonicalHostName();
        } catch (UnknownHostException illegalLength) {
            return ip.getHostAddress();
        }
    }

    void update(Lookup lookup) {
        for (var contact : contacts) {
            if (!lookup.contacts().contains(contact)) {
                aliases.remove(contact.address());
            }
        }
        contacts = lookup.contacts();
        isResolved = true;
    }

    /** Records that the host with the given listen address has answered at another address. */
    void recordAlias(String contacted, String host) {
        if (contacts.stream().anyMatch(contact -> contact.address().equals(contacted))) {
            aliases.put(contacted, host);
        }
    }

    /** Forgets the aliases of hosts that are gone, because another host may take their place. */
    void retainAliases(Predicate<String> isPresent) {
        aliases.values().removeIf(host -> !host.equals(self) && !isPresent.test(host));
    }

    /** Returns whether every name has been looked up at least once. */
    boolean isResolved() {
        return isResolved;
    }

    List<String> entries() {
        return entries;
    }

    /** Returns the addresses of all seeds, with listen addresses where known. A name without an address is one seed. */
    SortedSet<String> hosts() {
        var hosts = new TreeSet<String>();
        contacts.forEach(contact -> hosts.add(listenAddress(contact)));
        return hosts;
    }

    /** Returns the entries that have no IP address. */
    List<String> unresolvedEntries() {
        return contacts.stream()
                .filter(contact -> contact.ip().isEmpty() && !contact.entry().equals(self))
                .map(Contact::entry)
                .toList();
    }

    private String listenAddress(Contact contact) {
        return aliases.getOrDefault(contact.address(), contact.address());
    }

    /**
     * Returns an <i>open name</i>: an entry that may stand for several hosts. The only entry of a list is open even
     * while it has one address, unless it is a host's listen address. The first host behind a Kubernetes Service sees
     * just one address, although more hosts follow.
     */
    Optional<String> openName() {
        return contacts.stream().filter(this::hasOpenName).map(Contact::entry).findFirst();
    }

    private boolean hasOpenName(Contact contact) {
        var entry = contact.entry();
        if (!isName(entry) || hostOf(entry).equals("localhost")) {
            return false;
        }
        if (entries.size() == 1) {
            return !listenAddress(contact).equals(entry);
        }
        long addressCount =
                contacts.stream().filter(other -> other.entry().equals(entry)).count();
        return addressCount > 1;
    }
}
