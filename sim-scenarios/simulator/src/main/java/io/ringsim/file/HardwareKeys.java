package io.ringsim.file;

import static io.ringsim.scenario.syntax.FormKey.inherited;

import io.ringsim.host.setting.Profile;
import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.Model.Disk;
import io.ringsim.scenario.Model.Network;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.setup.ServiceCosts;
import io.ringsim.yaml.BlockYaml;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads and writes the sections of {@code model} that describe the simulated hardware. Values are read on top of a base
 * model, so an absent key keeps the value that it has in the base.
 */
public final class HardwareKeys {
    private static final int CORES_MAX = 1024;
    private static final String UNKNOWN = "unknown";
    private static final String OTHERS = "others";
    private static final KeyType<Long> IOPS = KeyType.count(1, 1_000_000_000).map(Integer::longValue, Long::intValue);
    private static final KeyType<Long> READ_SIZE =
            KeyType.of("size", text -> Units.size(text, 0, 1L << 30), Units::formatSize);
    private static final String CAPACITY = MappingSchema.either("size", "{ \"const\": \"unknown\" }");

    /**
     * A section of {@code model}.
     *
     * @param form given a base model, returns the form that reads the section into a copy of that model
     */
    private record Section(String key, Function<Model, Form<Model>> form) {}

    /** The sections, in the order in which they are written. */
    private static final List<Section> SECTIONS = List.of(
            new Section("network", HardwareKeys::networkForm),
            new Section("disk", HardwareKeys::diskForm),
            new Section("cpu", HardwareKeys::cpuForm));

    private HardwareKeys() {}

    /** Returns the base with the values of the sections that the mapping has. */
    static Model read(Keys keys, Model base, ScenarioSymbols symbols) {
        var model = base;
        var statedKeys = new ArrayList<>(base.statedKeys().names());
        for (var section : SECTIONS) {
            var form = section.form().apply(model);
            model = OverrideReader.readSection(keys, section.key())
                    .flatMap(sectionKeys -> form.readAll(sectionKeys, symbols))
                    .orElse(model);
            if (keys.peek(section.key()).orElse(null) instanceof Yaml.Mapping stated) {
                stated.entries().keySet().forEach(key -> statedKeys.add(section.key() + "." + key));
            }
        }
        return model.withStatedKeys(new Model.StatedKeys(List.copyOf(statedKeys)));
    }

    /**
     * Returns a hardware key with its value, as in {@code model.cpu.cores: 8}, or empty if a user has set that key.
     *
     * @param key the path below {@code model}, such as {@code cpu.cores}
     */
    public static Optional<String> describeDefault(String key, Model model, Profile profile) {
        String entry = entryOf(key, model);
        boolean isDefault =
                !model.statedKeys().names().contains(key) && entry.equals(entryOf(key, Model.defaults(profile)));
        return isDefault ? Optional.of("model." + entry) : Optional.empty();
    }

    private static String entryOf(String key, Model model) {
        return SECTIONS.stream()
                .flatMap(section -> section.form().apply(model).write(model).entries().stream()
                        .map(entry -> section.key() + "." + entry))
                .filter(entry -> entry.startsWith(key + ":"))
                .findFirst()
                .orElseThrow();
    }

    static MappingSchema schema() {
        var defaults = Model.defaults(Profile.RINGSIM);
        var schema = MappingSchema.EMPTY;
        for (var section : SECTIONS) {
            schema = schema.optionalKey(
                    section.key(), section.form().apply(defaults).schema().json());
        }
        return schema;
    }

    static void write(Model model, BlockYaml yaml) {
        SECTIONS.forEach(section ->
                yaml.section(section.key(), section.form().apply(model).write(model)));
    }

    private static Form<Model> networkForm(Model model) {
        var base = model.network();
        return Form.of(
                        Network::new,
                        inherited("latency", Latencies.TYPE, base, Network::latency),
                        inherited("inter_dc_latency", Latencies.TYPE, base, Network::interDcLatency),
                        inherited("bandwidth", KeyType.RATE, base, Network::bandwidth),
                        inherited("loss", KeyType.SHARE, base, Network::loss))
                .map(model::withNetwork, Model::network);
    }

    private static Form<Model> cpuForm(Model model) {
        var base = model.costs();
        return Form.of(
                        (cores, request, streamCost, rewriteCost) -> new ServiceCosts(
                                cores, request, streamCost, rewriteCost, base.iops(), base.readBytes()),
                        inherited("cores", KeyType.count(1, CORES_MAX), base, ServiceCosts::cores),
                        inherited("per_request", Latencies.TYPE, base, ServiceCosts::request),
                        inherited("per_streamed_mib", KeyType.TIME, base, ServiceCosts::perMebibyte),
                        inherited("per_rewritten_mib", KeyType.TIME, base, ServiceCosts::perRewrittenMebibyte))
                .map(model::withCosts, Model::costs);
    }

    private static Form<Model> diskForm(Model model) {
        var base = model.costs();
        var device = Form.of(
                (read, write, sizedDisk) -> new Disk(read, write, sizedDisk.capacity(), sizedDisk.capacities()),
                inherited("read", KeyType.DISK_RATE, model.disk(), Disk::read),
                inherited("write", KeyType.RATE, model.disk(), Disk::write),
                inherited("capacity", capacityType(model.disk()), model.disk(), disk -> disk));
        return Form.of(
                (disk, iops, bytes) -> model.withDisk(disk)
                        .withCosts(new ServiceCosts(
                                base.cores(),
                                base.request(),
                                base.perMebibyte(),
                                base.perRewrittenMebibyte(),
                                iops,
                                bytes)),
                device.asField(Model::disk),
                inherited(
                        "iops",
                        IOPS,
                        model,
                        modelToWrite -> modelToWrite.costs().iops()),
                inherited(
                        "read_size",
                        READ_SIZE,
                        model,
                        modelToWrite -> modelToWrite.costs().readBytes()));
    }

    /**
     * Returns the type of {@code capacity}, which is either one size, or a mapping from node names to sizes. The value
     * that is read is a copy of the base disk with those capacities.
     */
    private static KeyType<Disk> capacityType(Disk base) {
        var schema =
                MappingSchema.either(CAPACITY, "{ \"type\": \"object\", \"additionalProperties\": " + CAPACITY + " }");
        return new KeyType<>(schema, (keys, key, symbols) -> readCapacities(keys, base, symbols), HardwareKeys::format);
    }

    private static Optional<Disk> readCapacities(Keys keys, Disk base, ScenarioSymbols symbols) {
        var capacities = new TreeMap<>(base.capacities());
        var byNode =
                keys.value("capacity").filter(Yaml.Mapping.class::isInstance).flatMap(any -> keys.map("capacity"));
        var capacity = byNode.isPresent()
                ? byNode.get().read(OTHERS, HardwareKeys::parseCapacity)
                : keys.read("capacity", HardwareKeys::parseCapacity);
        byNode.ifPresent(map -> capacities.putAll(readNodeCapacities(map, symbols)));
        return Optional.of(new Disk(base.read(), base.write(), capacity.orElse(base.capacity()), capacities));
    }

    private static Map<NodeId, Long> readNodeCapacities(Keys byNode, ScenarioSymbols symbols) {
        var capacities = new TreeMap<NodeId, Long>();
        byNode.forEach((name, size) -> {
            if (name.equals(OTHERS)) {
                return;
            }
            var nameValue = Scalars.string(byNode.placeOf(name), name);
            symbols.checkLater(() -> symbols.resolveNode(nameValue, "capacity"));
            var node = Keys.read(nameValue, "capacity", NodeId::new, symbols.problems());
            if (node.isPresent()) {
                byNode.read(name, HardwareKeys::parseCapacity).ifPresent(bytes -> capacities.put(node.get(), bytes));
            }
        });
        return capacities;
    }

    private static long parseCapacity(String text) {
        return text.equals(UNKNOWN) ? Disk.UNKNOWN : Units.size(text);
    }

    private static String format(Disk disk) {
        var byNode = new InlineYaml().put(OTHERS, format(disk.capacity()));
        disk.capacities().forEach((node, bytes) -> byNode.put(KeyType.NODE.format(node), format(bytes)));
        return disk.capacities().isEmpty() ? format(disk.capacity()) : byNode.toString();
    }

    private static String format(long capacity) {
        return capacity == Disk.UNKNOWN ? UNKNOWN : Units.formatSize(capacity);
    }
}
