package io.ringsim.scenario.file;

import io.ringsim.check.Check;
import io.ringsim.input.MalformedText;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.HostsSpec;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.expectation.ClientThreshold;
import io.ringsim.scenario.expectation.Expectations;
import io.ringsim.scenario.expectation.SettlesWithin;
import io.ringsim.scenario.expectation.Violated;
import io.ringsim.scenario.generate.HostStepGenerator;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads and writes the {@code hosts:} section, and reads the expectations of a scenario that has one. */
final class HostsReader {
    static final int ROWS_MAX = 100_000;

    private static final int HOSTS_MAX = 16;
    private static final int NODES_MAX = 8;
    private static final int TOKENS_MAX = 256;
    private static final String MIX = MappingSchema.enumOf(
            Stream.concat(Stream.of("all"), HostStepGenerator.KINDS.stream()).toList());

    static final MappingSchema SHAPE = MappingSchema.EMPTY
            .requiredKey("count", integer(HostsSpec.REPLICATION_FACTOR, HOSTS_MAX))
            .optionalKey("seeds", integer(HostsSpec.REPLICATION_FACTOR, HOSTS_MAX))
            .optionalKey("nodes", integer(1, NODES_MAX))
            .optionalKey("num_tokens", integer(1, TOKENS_MAX))
            .optionalKey("token_allocator", MappingSchema.enumOf(List.of("cassandra", "random")))
            .optionalKey("ring_delay", "time")
            .optionalKey("stream_throughput_outbound", "finite_rate")
            .optionalKey(
                    "clients",
                    MappingSchema.EMPTY
                            .requiredKey("for", "time")
                            .optionalKey("every", "time")
                            .optionalKey("keys", "count")
                            .json())
            .optionalKey(
                    "random",
                    MappingSchema.EMPTY
                            .requiredKey(
                                    "mix",
                                    "{ \"anyOf\": [ " + MIX + ", { \"type\": \"array\", \"minItems\": 1, \"items\": "
                                            + MIX + " } ] }")
                            .optionalKey("from", "time")
                            .requiredKey("until", "time")
                            .json());

    private HostsReader() {}

    private static String integer(int least, int most) {
        return "{ \"type\": \"integer\", \"minimum\": " + least + ", \"maximum\": " + most + " }";
    }

    static HostsSpec read(Keys keys, ScenarioSymbols known) {
        int least = HostsSpec.REPLICATION_FACTOR;
        keys.require("count", "use count: 3");
        int count = keys.read("count", between(least, HOSTS_MAX)).orElse(HOSTS_MAX);
        var hosts = new HostsSpec(
                count,
                keys.read("seeds", between(least, count)).orElse(least),
                keys.read("nodes", between(1, NODES_MAX)).orElse(2),
                keys.read("num_tokens", between(1, TOKENS_MAX)).orElse(16),
                keys.read("token_allocator", HostsReader::isRandom).orElse(false),
                keys.read("ring_delay", HostsReader::positive).orElse(Duration.ofSeconds(10)),
                keys.read("stream_throughput_outbound", HostsReader::throughput).orElse(24L << 20),
                keys.map("clients").flatMap(HostsReader::clients),
                keys.map("random").flatMap(map -> RandomStepsReader.ofHosts(map, known)));
        keys.finish();
        return hosts;
    }

    private static Optional<HostsSpec.Clients> clients(Keys keys) {
        keys.require("for", "use for: 3m");
        var duration = keys.read("for", HostsReader::positive);
        var every = keys.read("every", HostsReader::positive).orElse(Duration.ofMillis(200));
        int count = keys.read("keys", between(1, ROWS_MAX)).orElse(100);
        keys.finish();
        return duration.map(time -> new HostsSpec.Clients(every, count, time));
    }

    /** Returns a parser of the integers from {@code least} to {@code most}, inclusive. */
    static Function<String, Integer> between(int least, int most) {
        return text -> {
            long number = Units.count(text);
            if (number < least || number > most) {
                throw new MalformedText(text + " is out of range", "use a number from " + least + " to " + most);
            }
            return (int) number;
        };
    }

    static Duration positive(String text) {
        var time = Units.time(text);
        if (time.toMillis() == 0) {
            throw new MalformedText(text + " is too short", "use at least 1ms");
        }
        return time;
    }

    private static boolean isRandom(String allocator) {
        return switch (allocator) {
            case "random" -> true;
            case "cassandra" -> false;
            default ->
                throw new MalformedText("hosts have no token allocator '" + allocator + "'", "use cassandra or random");
        };
    }

    private static long throughput(String text) {
        long rate = Units.rate(text);
        if (rate <= 0 || rate == Long.MAX_VALUE) {
            throw new MalformedText(text + " is not a finite, positive rate", "use for example 24MiB/s");
        }
        return rate;
    }

    /** Reads {@code expect:}. The other kinds of expectation need a ring whose nodes the simulator starts itself. */
    static List<Expectation> expectations(Keys root, ScenarioSymbols known, List<Step> timeline) {
        var expect = new ArrayList<Expectation>();
        for (var item : root.list("expect")) {
            Keys.of(item, "the expectations of hosts", known.problems()).ifPresent(keys -> {
                if (ClientThreshold.isIn(keys)) {
                    Expectations.read(keys, known, timeline).ifPresent(expect::add);
                    return;
                }
                keys.read("violated", HostsReader::violated).ifPresent(expect::add);
                keys.read("settles_within", HostsReader::positive)
                        .map(SettlesWithin::new)
                        .ifPresent(expect::add);
                keys.finish();
            });
        }
        return expect;
    }

    private static Violated violated(String title) {
        var titles = Check.ofHosts().stream().map(Check::title).toList();
        if (!titles.contains(title)) {
            throw new MalformedText("hosts have no check '" + title + "'", Suggestion.remedy(title, titles));
        }
        return new Violated(title);
    }

    static void write(HostsSpec hosts, YamlText yaml) {
        yaml.line(0, "hosts", "")
                .line(1, "count", Integer.toString(hosts.count()))
                .line(1, "seeds", Integer.toString(hosts.seeds()))
                .line(1, "nodes", Integer.toString(hosts.nodes()))
                .line(1, "num_tokens", Integer.toString(hosts.numTokens()))
                .line(1, "token_allocator", hosts.hasRandomTokens() ? "random" : "cassandra")
                .line(1, "ring_delay", Units.formatDuration(hosts.ringDelay()))
                .line(1, "stream_throughput_outbound", Units.formatRate(hosts.streamThroughput()));
        hosts.clients()
                .map(clients -> new InlineYaml()
                        .put("for", Units.formatDuration(clients.duration()))
                        .put("every", Units.formatDuration(clients.every()))
                        .put("keys", Integer.toString(clients.keys())))
                .ifPresent(clients -> yaml.line(1, "clients", clients.toString()));
        hosts.random()
                .map(random -> new InlineYaml()
                        .put("mix", YamlText.list(1, random.kinds()))
                        .put("from", Units.formatDuration(random.from()))
                        .put("until", Units.formatDuration(random.until())))
                .ifPresent(random -> yaml.line(1, "random", random.toString()));
    }
}
