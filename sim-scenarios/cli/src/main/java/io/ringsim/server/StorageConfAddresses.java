package io.ringsim.server;

import static io.ringsim.storageconf.StorageConfElement.LISTEN_ADDRESS;
import static io.ringsim.storageconf.StorageConfElement.STORAGE_PORT;
import static io.ringsim.storageconf.StorageConfElement.THRIFT_ADDRESS;
import static io.ringsim.storageconf.StorageConfElement.THRIFT_PORT;

import io.ringsim.input.Problems;
import io.ringsim.input.SourceSpan;
import io.ringsim.runtime.RealWorld;
import io.ringsim.storageconf.StorageConf;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The IPv4 addresses to which the host names of a {@code storage-conf.xml} resolve. If a name cannot be resolved, an
 * error is reported, and its address is an empty string or is missing from the seeds.
 */
@RealWorld("resolves host names")
final class StorageConfAddresses {
    private final StorageConf conf;
    private final Problems problems;
    private final String listenAddress;
    private final String clientAddress;
    private final List<String> seeds;

    /** Resolves the names, and adds the errors and warnings about addresses and ports to {@code problems}. */
    StorageConfAddresses(StorageConf conf, Problems problems) {
        this.conf = conf;
        this.problems = problems;
        var listen = resolve(conf.text(LISTEN_ADDRESS), conf.place(LISTEN_ADDRESS));
        var client =
                conf.isSet(THRIFT_ADDRESS) ? resolve(conf.text(THRIFT_ADDRESS), conf.place(THRIFT_ADDRESS)) : listen;
        this.listenAddress = listen.map(InetAddress::getHostAddress).orElse("");
        this.clientAddress = client.map(InetAddress::getHostAddress).orElse("");
        listen.ifPresent(this::rejectWildcard);

        var resolvedSeeds = resolveSeeds();
        this.seeds = resolvedSeeds.stream()
                .map(seed -> seed.address().getHostAddress())
                .distinct()
                .toList();
        listen.ifPresent(address -> warnIfUnreachable(address, resolvedSeeds));
        checkPorts();
    }

    /** A seed's name as written in the file, and its address. */
    private record Seed(String name, InetAddress address) {}

    String listenAddress() {
        return listenAddress;
    }

    /** Returns the address of ThriftAddress, which defaults to the listen address. */
    String clientAddress() {
        return clientAddress;
    }

    /** Returns the distinct addresses of the seeds, in the order of the file. */
    List<String> seeds() {
        return seeds;
    }

    /** Returns the IPv4 address of a name, or of this machine if the name is empty. Reports an error if there is none. */
    private Optional<InetAddress> resolve(String name, SourceSpan place) {
        try {
            var addresses =
                    name.isEmpty() ? List.of(InetAddress.getLocalHost()) : List.of(InetAddress.getAllByName(name));
            var first =
                    addresses.stream().filter(Inet4Address.class::isInstance).findFirst();
            if (first.isEmpty()) {
                problems.error(
                        place,
                        "'" + addresses.get(0).getHostAddress()
                                + "' is not an IPv4 address, which EndPointSnitch needs",
                        "use an address such as 10.0.0.1");
            }
            return first;
        } catch (UnknownHostException unknown) {
            problems.error(
                    place,
                    name.isEmpty()
                            ? "cannot resolve the name of this machine"
                            : "cannot resolve the host '" + name + "'",
                    name.isEmpty() ? "add <ListenAddress>" : "use an IP address, for example 10.0.0.1");
            return Optional.empty();
        }
    }

    private List<Seed> resolveSeeds() {
        var resolved = new ArrayList<Seed>();
        for (var seed : conf.seeds()) {
            resolve(seed.text(), seed.place()).ifPresent(address -> resolved.add(new Seed(seed.text(), address)));
        }
        return resolved;
    }

    private void rejectWildcard(InetAddress listen) {
        if (listen.isAnyLocalAddress()) {
            problems.error(
                    conf.place(LISTEN_ADDRESS),
                    "other nodes cannot reach 0.0.0.0",
                    "use an address at which they can reach this node");
        }
    }

    private void warnIfUnreachable(InetAddress listen, List<Seed> resolvedSeeds) {
        var remoteSeeds = resolvedSeeds.stream()
                .filter(seed -> !seed.address().isLoopbackAddress())
                .map(Seed::name)
                .toList();
        if (listen.isLoopbackAddress() && !remoteSeeds.isEmpty()) {
            problems.warning(
                    conf.place(LISTEN_ADDRESS),
                    "ListenAddress resolves to the loopback address " + listenAddress + ", which the remote seeds ("
                            + String.join(", ", remoteSeeds) + ") cannot reach",
                    "set it to the address of this machine in their network");
        }
    }

    private void checkPorts() {
        boolean sharesAddress = clientAddress.equals(listenAddress) || clientAddress.equals("0.0.0.0");
        if (conf.integer(THRIFT_PORT) == conf.integer(STORAGE_PORT) && sharesAddress) {
            problems.error(
                    conf.place(conf.isSet(THRIFT_PORT) ? THRIFT_PORT : STORAGE_PORT),
                    "ThriftPort and StoragePort are the same",
                    "use different ports");
        }
    }
}
