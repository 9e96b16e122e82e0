package io.ringsim.verification;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import io.ringsim.network.wire.FormatVersion;
import io.ringsim.network.wire.SchemaCachingWriter;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the messages and stored records with the golden file of each {@linkplain FormatVersion format}. A file has the
 * layout of every type, and the bytes of a sample of every record. The current format must equal its file. Of an earlier
 * one, the code must still read the stored types and the greeting.
 *
 * <p>{@code -Dringsim.golden=write} writes the file of the current format, unless that is released. See "Change a format" in
 * CONTRIBUTING.md.
 */
@Tag("full")
class FormatsTest {
    /** The newest format that users run. */
    private static final int RELEASED = 2;

    /** Each class that stores data with the codec or sends it to any release, with the types that it writes. */
    private static final Map<String, List<String>> LASTING_USERS = new TreeMap<>(Map.of(
            "GreetingSerializer", List.of("host.cluster.HostGreeting"),
            "KeptDirectory", List.of("storage.KeptDirectory$Label"),
            "KeyRequests", List.of("data.Mutation"),
            "Manifest", List.of("spi.Snapshots$OldCopy", "storage.table.IncompleteRanges", "storage.table.RepairTimes"),
            "NodeRecordFile", List.of("spi.NodeRecord"),
            "PaxosTask", List.of("coordinator.PaxosTask$Stored"),
            "PeerTable", List.of("data.Mutation", "coordinator.BatchlogEntry$Batch"),
            "SnapshotFiles", List.of("spi.Snapshots$Manifest")));

    /** Each other class that uses the codec, with the types that it writes, other than messages between nodes. */
    private static final Map<String, List<String>> TRANSIENT_USERS = new TreeMap<>(Map.of(
            "EndpointStatesSerializer", List.of("gossip.cluster.EndpointStatesSerializer$Form"),
            "HostNetwork", List.of(),
            "PacketCodec", List.of(),
            "Port", List.of(),
            "ResultStore", List.of(), // reads only what the same build has written
            "PreparedSchemaStatement", List.of(), // only measures the schema
            "SweepSerializer", List.of("sweep.cluster.SweepSerializer$Any")));

    private static final SerializedTypes LASTING_TYPES = SerializedTypes.of(typesOf(LASTING_USERS));
    private static final SerializedTypes TYPES =
            SerializedTypes.ofMessagesAnd(Stream.concat(typesOf(LASTING_USERS), typesOf(TRANSIENT_USERS)));
    private static final SortedMap<String, Layout> LAYOUTS = TYPES.layouts();
    private static final WireCodec CODEC = new WireCodec(1 << 20);

    /** One type of a golden file. */
    private record Golden(Layout layout, Optional<String> sample) {}

    private static String fileOf(int format) {
        return "sim-scenarios/verification/src/test/resources/formats/" + format + ".txt";
    }

    private static Stream<String> typesOf(Map<String, List<String>> users) {
        return users.values().stream().flatMap(List::stream);
    }

    static IntStream releasedFormats() {
        return IntStream.rangeClosed(1, RELEASED);
    }

    @ParameterizedTest
    @MethodSource("releasedFormats")
    void theStoredTypesOfAReleasedFormatCanBeRead(int format) {
        var golden = read(format);
        golden.keySet().retainAll(LASTING_TYPES.classes.keySet());

        assertThat(golden).containsKeys("spi.NodeRecord", "data.Mutation", "metadata.ClusterMetadata");
        assertThat(problemsOf(golden))
                .as("changes that break the data of format %d; see 'Change a format' in CONTRIBUTING.md", format)
                .isEmpty();
    }

    @Test
    void everyTypeIsAsInTheGoldenFileOfTheCurrentFormat() throws IOException {
        int current = FormatVersion.current();
        if (current > RELEASED && System.getProperty("ringsim.golden", "").equals("write")) {
            Files.writeString(Repository.ROOT.resolve(fileOf(current)), generate());
        }
        var golden = read(current);
        var layouts = new TreeMap<String, Layout>();
        golden.forEach((name, type) -> layouts.put(name, type.layout()));

        assertThat(LAYOUTS)
                .as(
                        "the types of format %d. Raise FormatVersion.current() if it is released, and run this test with -Dringsim.golden=write",
                        current)
                .containsExactlyInAnyOrderEntriesOf(layouts);
        assertThat(problemsOf(golden)).isEmpty();
    }

    @Test
    void everyUserOfTheCodecListsItsTypes() {
        List<JavaClass> codecs =
                List.of(MainClasses.ALL.get(WireCodec.class), MainClasses.ALL.get(SchemaCachingWriter.class));
        var users = codecs.stream()
                .flatMap(codec -> codec.getMethods().stream())
                .flatMap(method -> method.getAccessesToSelf().stream())
                .map(access -> access.getOriginOwner())
                .filter(user -> !codecs.contains(user))
                .map(JavaClass::getName)
                .map(name -> name.replaceAll(".*\\.|\\$.*", ""))
                .distinct();

        assertThat(users)
                .as("the keys of LASTING_USERS and TRANSIENT_USERS")
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(LASTING_USERS.keySet().stream(), TRANSIENT_USERS.keySet().stream())
                                .toList());
    }

    /** Each case claims that the earlier release had another layout or other bytes for {@code Location(datacenter, rack)}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ring.Location | record(String datacenter, String rack, int floor) | 836161616201 | was record(
        ring.Location | record(String rack, String datacenter)            | 8261616162   | was record(
        ring.Location | record(String datacenter, int rack)               | 82616101     | was record(
        ring.Location | record(String datacenter)                         | 816161       | keep the constructor
        ring.Location | record(String datacenter, String rack)            | 6161         | cannot be read
        ring.Place    | record(String datacenter, String rack)            | 8261616162   | was removed or renamed
        ring.Status   | enum(ASLEEP, NORMAL)                              |              | was enum(
        ring.Token    | sealed(LongToken, ShortToken)                     |              | was sealed(
        storage       | channel(DATAGRAM, coordinator.StorageMessage)     |              | was channel(
        """)
    void anIncompatibleChangeIsFound(String name, String layout, @Nullable String sample, String problem) {
        var golden = new Golden(Layout.parse(layout), Optional.ofNullable(sample));

        assertThat(problemOf(name, golden, false)).get().asString().contains(problem);
    }

    @Test
    void anAddedFieldOrConstantIsCompatible() {
        var fields = LAYOUTS.get("spi.NodeRecord").members();
        var withoutMetadata = new Layout(Layout.Kind.RECORD, fields.subList(0, 5));

        assertThat(problemOf("spi.NodeRecord", new Golden(withoutMetadata, Optional.empty()), false))
                .isEmpty();
        assertThat(problemOf("ring.Status", new Golden(Layout.parse("enum(NORMAL)"), Optional.empty()), false))
                .isEmpty();
    }

    private static List<String> problemsOf(SortedMap<String, Golden> golden) {
        boolean isUnchanged = golden.entrySet().stream()
                .allMatch(type -> type.getValue().layout().equals(LAYOUTS.get(type.getKey())));
        var problems = new ArrayList<String>();
        golden.forEach((name, type) ->
                problemOf(name, type, isUnchanged).ifPresent(problem -> problems.add(name + " " + problem)));
        return problems;
    }

    /** Returns why a type of a golden file is incompatible with the code. If no layout has changed, no bytes may have. */
    private static Optional<String> problemOf(String name, Golden golden, boolean isUnchanged) {
        var layout = LAYOUTS.get(name);
        if (layout == null) {
            return Optional.of("was removed or renamed");
        }
        var conflict = layout.conflictWith(golden.layout());
        if (conflict.isPresent() || layout.kind() != Layout.Kind.RECORD) {
            return conflict;
        }
        var type = requireNonNull(TYPES.classes.get(name));
        var earlierFields = SerializedTypes.fieldsOf(type).stream()
                .limit(golden.layout().members().size())
                .map(Field::getType)
                .toList();
        if (Stream.of(type.getDeclaredConstructors())
                .noneMatch(each -> List.of(each.getParameterTypes()).equals(earlierFields))) {
            return Optional.of("has gained a field, and must keep the constructor " + golden.layout());
        }
        return golden.sample().flatMap(sample -> sampleProblem(type, sample, isUnchanged));
    }

    private static Optional<String> sampleProblem(Class<?> type, String sample, boolean isUnchanged) {
        try {
            var written = hex(CODEC.read(type, HexFormat.of().parseHex(sample)));
            return isUnchanged && !written.equals(sample)
                    ? Optional.of("was written as " + sample + ", and is written as " + written)
                    : Optional.empty();
        } catch (UnreadableException unreadable) {
            return Optional.of("cannot be read from its sample: " + unreadable.getMessage());
        }
    }

    private static String hex(Object value) {
        return HexFormat.of().formatHex(CODEC.write(value));
    }

    private static SortedMap<String, Golden> read(int format) {
        var types = new TreeMap<String, Golden>();
        for (var entry : Repository.read(fileOf(format)).split("\\R(?=\\S)", -1)) {
            var parts = entry.strip().split(": |\\R +", -1);
            if (!entry.startsWith("#")) {
                types.put(
                        parts[0],
                        new Golden(
                                Layout.parse(parts[1]), Stream.of(parts).skip(2).findFirst()));
            }
        }
        return types;
    }

    /** A generic record has no sample, because it is only written as a field of another record. */
    private static String generate() {
        var problems = new ArrayList<String>();
        var text = new StringBuilder("# The messages and stored records of format " + FormatVersion.current()
                + ", with a sample of each in CBOR. FormatsTest checks this file.\n");
        for (var entry : LAYOUTS.entrySet()) {
            text.append(entry.getKey() + ": " + entry.getValue() + "\n");
            var type = TYPES.classes.get(entry.getKey());
            if (type != null && entry.getValue().kind() == Layout.Kind.RECORD && type.getTypeParameters().length == 0) {
                try {
                    text.append("    " + sampleOf(type) + "\n");
                } catch (IllegalArgumentException | UnreadableException | AssertionError failed) {
                    problems.add(entry.getKey() + ": " + failed.getMessage() + "\n");
                }
            }
        }
        assertThat(problems).as("types without a sample").isEmpty();
        return text.toString();
    }

    private static String sampleOf(Class<?> type) throws UnreadableException {
        var sample = GoldenSamples.of(type);
        assertThat(CODEC.read(type, CODEC.write(sample)))
                .as("after a round trip")
                .usingRecursiveComparison()
                .isEqualTo(sample);
        return hex(sample);
    }
}
