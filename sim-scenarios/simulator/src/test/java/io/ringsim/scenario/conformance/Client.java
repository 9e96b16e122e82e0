package io.ringsim.scenario.conformance;

import static java.util.Objects.requireNonNull;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.workload.ClientPolicy;
import io.ringsim.workload.KeyChoice;
import io.ringsim.workload.RequestGenerator;
import io.ringsim.workload.Workload;
import io.ringsim.workload.WorkloadRequest;
import io.ringsim.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The client of the real ring. It chose a random coordinator for each request, and never retried.
 *
 * @param requests {@code reads and writes}, {@code conditional writes} or {@code writes}
 * @param levels the levels, of which each request picks one at random
 * @param rate the requests per second
 */
record Client(
        String requests,
        String table,
        List<ConsistencyLevel> levels,
        double rate,
        int keys,
        int valueBytes,
        List<NodeId> coordinators) {
    private static final List<String> KEYS =
            List.of("requests", "table", "levels", "rate", "keys", "value", "coordinators");

    /** The conditional writes of a workload all use one key. The real ones did not contend, so these must be rare. */
    private static final double CONDITIONAL_RATE = 4;

    static Client of(Map<String, Yaml> entries) {
        Recording.requireKnown(entries.keySet(), KEYS, "a client");
        return new Client(
                get(entries, "requests").inline(),
                get(entries, "table").inline(),
                words(entries, "levels").map(ConsistencyLevel::valueOf).toList(),
                Double.parseDouble(get(entries, "rate").inline().replace("/s", "")),
                Integer.parseInt(get(entries, "keys").inline()),
                Math.toIntExact(Units.size(get(entries, "value").inline())),
                words(entries, "coordinators").map(NodeId::new).toList());
    }

    private static Stream<String> words(Map<String, Yaml> entries, String key) {
        return ((Yaml.Sequence) get(entries, key)).items().stream().map(Yaml::inline);
    }

    /** Returns a client with a tenth of the keys. Workloads cannot share keys, and a later one must add few bytes. */
    Client overwriting() {
        return new Client(requests, table, levels, rate, keys / 10, valueBytes, coordinators);
    }

    private static Yaml get(Map<String, Yaml> entries, String key) {
        return requireNonNull(entries.get(key), "a client needs " + key);
    }

    /** Returns a type of request as {@code requests.csv} names it. */
    static String typeAt(String type, ConsistencyLevel level) {
        return level == ConsistencyLevel.ALL ? type + " at ALL" : type;
    }

    /** Returns a workload that runs until it is stopped. */
    Workload workload(String keyspace, String name) {
        var workload = Workload.on(keyspace, table).named(name);
        var mixed = switch (requests) {
            case "reads and writes" -> workload.withRate(rate).withMix(mix(0.5, 0));
            case "conditional writes" -> workload.withRate(CONDITIONAL_RATE).withMix(mix(0.5, 1));
            default -> throw new IllegalArgumentException("a client cannot keep sending " + requests);
        };
        return complete(mixed, Workload.UNLIMITED, Optional.empty());
    }

    /** Returns a workload that writes each of so many rows once. */
    Workload writing(long rows, String keyspace, String name) {
        var workload = Workload.on(keyspace, table).named(name).withClients(1).withRate(rate);
        return complete(workload.withMix(mix(1, 0)), rows, Optional.of(NextRow::new));
    }

    private static Workload.Mix mix(double writes, double adds) {
        return new Workload.Mix(writes, 0, 0, 0, adds, 0, 0);
    }

    private Workload complete(Workload base, long limit, Optional<Supplier<RequestGenerator>> generator) {
        return new Workload(
                base.table(),
                base.clients(),
                base.rate(),
                base.mix(),
                new KeyChoice(keys, KeyChoice.Spread.UNIFORM),
                levels,
                levels,
                base.timeout(),
                new ClientPolicy(ClientPolicy.Routing.RANDOM, coordinators, 0, 0),
                base.equalTimestamps(),
                base.clockSkew(),
                valueBytes,
                base.duration(),
                limit,
                generator,
                base.name(),
                base.datacenter(),
                base.arrivals(),
                base.transport());
    }

    private static final class NextRow implements RequestGenerator {
        private int next;

        @Override
        public String name() {
            return "next-row";
        }

        @Override
        public WorkloadRequest next(RequestGenerator.Client client) {
            return client.write(next++ % client.keys());
        }
    }
}
