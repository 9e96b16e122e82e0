package io.ringsim.file;

import io.ringsim.check.expectation.Expectations;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.nodetool.ImportedRing;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.CustomInvariant;
import io.ringsim.scenario.CustomMetric;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Limits;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.setup.MembershipKind;
import io.ringsim.setup.RingSettings;
import io.ringsim.workload.Workload;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads scenario files. They are YAML 1.2, use the names of cassandra.yaml, and have a unit on every size, rate and
 * time. All errors are reported together, each with its line, column and a suggested fix.
 */
public final class ScenarioReader {
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}._-]{0,99}");

    /** Leaves room for a variant and a seed within the 255 bytes of a file name. */
    private static final int MAX_NAME_BYTES = 150;

    private static final KeyType<Duration> TIME_LIMIT = KeyType.TIME.withConstraint(
            time -> !time.isZero(), "the virtual time limit must be greater than zero", "use virtual: 24h");
    private static final KeyType<Long> EVENT_LIMIT = KeyType.COUNT
            .withSchema("{ \"$ref\": \"#/$defs/count\", \"minimum\": 1 }")
            .withConstraint(count -> count > 0, "the event limit must be greater than zero", "use events: 50M");
    static final FormKey<Limits> LIMITS = FormKey.withDefault(
            "limits",
            KeyType.mapping(Form.of(
                    Limits::new,
                    FormKey.inherited("virtual", TIME_LIMIT, Limits.DEFAULTS, Limits::virtual),
                    FormKey.inherited("events", EVENT_LIMIT, Limits.DEFAULTS, Limits::events),
                    FormKey.inherited("after", KeyType.TIME, Limits.DEFAULTS, Limits::after))),
            Limits.DEFAULTS);

    /** The top-level keys that are read after the ring. */
    private static final List<String> SECTIONS = List.of(
            "keyspaces",
            "model",
            "workload",
            "workloads",
            "timeline",
            "operations",
            "faults",
            "dense",
            "invariants",
            "metrics",
            "expect");

    /** The top-level values that do not depend on any section. */
    private record Header(String name, String description, List<String> tags, long seed, Limits limits) {}

    private final Problems problems;
    private final ScenarioSymbols symbols;
    private final Path folder;

    private ScenarioReader(Problems problems, Path folder) {
        this.problems = problems;
        this.folder = folder;
        symbols = new ScenarioSymbols(problems);
    }

    /**
     * Reads a scenario from a file.
     *
     * @throws io.ringsim.input.BadInputException if the file is invalid; the exception lists all errors
     */
    public static Scenario read(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        return read(Source.read(file), folder == null ? file : folder, List.of(), new Problems());
    }

    /**
     * Reads one scenario from text. If the text describes several runs, this method reports a warning and returns the
     * first variant with the first seed.
     *
     * @param folder the directory against which imported files are resolved
     * @param overrides values that replace those of the file, such as {@code model.ring_delay=10s}
     * @param problems collects the warnings and the errors
     * @throws io.ringsim.input.BadInputException if the text is invalid; the exception lists all errors
     */
    public static Scenario read(Source source, Path folder, List<String> overrides, Problems problems) {
        var experiment = ExperimentReader.read(source, folder, overrides, List.of(), problems);
        if (experiment.runCount() > 1) {
            problems.warning(
                    source,
                    "the file describes " + experiment.runCount() + " runs, but this command uses only "
                            + experiment.variants().get(0).label("one"),
                    "use ringsim run for all of them");
        }
        return experiment.firstScenario().withSeed(experiment.seedRange().first());
    }

    /**
     * Reads a generated document, such as an edited {@link ScenarioWriter#toTree}. Its problems have paths in place of lines.
     *
     * @param name the name of the document in messages
     * @throws io.ringsim.input.BadInputException if the document is invalid; the exception lists all errors
     */
    public static Scenario read(Yaml.Mapping generated, String name, List<String> overrides, Problems problems) {
        return ExperimentReader.read(generated.withLocations(name), Path.of("."), overrides, List.of(), problems)
                .firstScenario();
    }

    /**
     * Reads the scenario of a mapping to which all overrides and varied values have been applied. If the mapping lists
     * several profiles, it is read once for each, because the defaults depend on the profile.
     */
    static Scenario read(Yaml document, Source source, Path folder, Problems problems) {
        Keys keys = Keys.of(document, "", problems).orElseThrow();
        List<Profile> profiles = readProfiles(keys, problems);
        Scenario firstScenario = new ScenarioReader(problems, folder).readScenario(keys, source, profiles.get(0));
        problems.throwIfAny();
        keys.map("model").ifPresent(model -> PluginChecks.warnIfIdle(firstScenario, model, problems));
        var alternatives = new ArrayList<Scenario.Alternative>();
        for (Profile profile : profiles.subList(1, profiles.size())) {
            Scenario alternative = readWithProfile(document, source, folder, profile);
            if (!alternative.ring().equals(firstScenario.ring())
                    || !alternative.timeline().equals(firstScenario.timeline())) {
                keys.error(
                        "profile",
                        "the ring differs between profiles " + firstScenario.profile() + " and " + profile
                                + ", whose defaults differ",
                        "use explicit values for num_tokens and partitioner");
                problems.throwIfAny();
            }
            alternatives.add(new Scenario.Alternative(profile, alternative.membership(), alternative.model()));
        }
        return firstScenario.withAlternatives(alternatives);
    }

    /** Reads the document with the defaults of another profile. Drops the warnings, which the first read has reported. */
    private static Scenario readWithProfile(Yaml document, Source source, Path folder, Profile profile) {
        var problems = new Problems();
        Scenario scenario = new ScenarioReader(problems, folder)
                .readScenario(Keys.of(document, "", problems).orElseThrow(), source, profile);
        problems.throwIfAny();
        return scenario;
    }

    /** Returns the profiles among which the seed chooses; at least one. */
    private static List<Profile> readProfiles(Keys keys, Problems problems) {
        var profiles = new ArrayList<Profile>();
        List<Yaml> items = keys.list("profile");
        for (Yaml item : items) {
            Keys.read(item, "profile", ScenarioReader::parseProfile, problems).ifPresent(profiles::add);
        }
        if (items.isEmpty() && keys.value("profile").orElse(null) instanceof Yaml.Sequence) {
            keys.error("profile", "the list of profiles is empty", "use profile: [ringsim, \"4.1\"]");
        }
        return profiles.isEmpty() ? List.of(Profile.RINGSIM) : profiles;
    }

    /** Reads the sections in the order of their references: each may refer only to the symbols of the earlier ones. */
    private Scenario readScenario(Keys keys, Source source, Profile profile) {
        Header header = readHeader(keys, source);

        MembershipKind membership = keys.read("membership", ScenarioReader::parseMembership)
                .orElse(RingSettings.of(profile).membership());
        symbols.setMembership(membership);
        List<String> drawnKeys = DrawnReader.read(keys, problems);
        symbols.setDrawnKeys(drawnKeys);
        boolean isProfileOverridden = isOverridden(keys, "profile", source);
        var ringReader = new RingReader(symbols, profile, isProfileOverridden);
        Optional<ImportedRing> imported = readRing(keys, ringReader, profile);
        List<KeyspaceSpec> keyspaces = readKeyspaces(keys, imported, profile);

        Optional<Keys> modelKeys = keys.map("model");
        Model model = modelKeys
                .map(map -> new ModelReader(symbols).read(map, profile, membership, keyspaces))
                .orElse(Model.defaults(profile));
        symbols.setModel(model);
        List<Workload> workloads = readWorkloads(keys, keyspaces);
        var metrics = CustomMetric.read(keys.list("metrics"), symbols);

        var timeline = new ArrayList<Step>();
        imported.ifPresent(ring -> timeline.addAll(ImportReader.initialSteps(ring)));
        var declaredTimeline = new TimelineReader(symbols, ringReader).read(keys.list("timeline"));
        timeline.addAll(declaredTimeline.steps());
        symbols.setTimeline(timeline);
        Optional<RandomSteps> operations =
                keys.map("operations").flatMap(map -> RandomStepsReader.OPERATIONS.readAll(map, symbols));
        Optional<RandomSteps> faults =
                keys.map("faults").flatMap(map -> RandomStepsReader.FAULTS.readAll(map, symbols));
        double dense = readDense(keys, timeline, profile, isProfileOverridden);
        var invariants = CustomInvariant.read(keys.list("invariants"), symbols);
        List<Expectation> expectations = readExpectations(keys);

        var scenario = new Scenario(
                header.name(),
                header.description(),
                header.tags(),
                profile,
                membership,
                header.seed(),
                symbols.ring(),
                keyspaces,
                model,
                workloads,
                timeline,
                operations,
                faults,
                expectations,
                header.limits(),
                invariants,
                metrics,
                drawnKeys,
                dense,
                /* alternatives= */ List.of());
        checkAcrossSections(scenario, keys, modelKeys, declaredTimeline.checks());
        return scenario;
    }

    private Header readHeader(Keys keys, Source source) {
        if (keys.require("ringsim", "use ringsim: 1, the version of this format")) {
            keys.read("ringsim", ScenarioReader::parseVersion);
        }
        String name = keys.read("name", ScenarioReader::parseName).orElseGet(() -> nameOf(Path.of(source.name())));
        KnownKeys.mark(keys, List.of(BaseFiles.KEY)); // BaseFiles has removed the key, but a misspelling suggests it
        String description = keys.text("description").orElse("");
        var tags = new ArrayList<String>();
        for (Yaml item : keys.list("tags")) {
            Keys.read(item, "tags", ScenarioReader::parseTag, problems).ifPresent(tags::add);
        }
        // ExperimentReader and readProfiles have read these keys, possibly through another instance of Keys.
        KnownKeys.mark(keys, List.of("profile", "seeds", "vary", MessageTrial.KEY, NamedVariants.KEY, Variant.KEY));
        long seed = keys.read("seed", ScenarioReader::parseSeed).orElse(Scenario.DEFAULT_SEED);
        return new Header(name, description, tags, seed, LIMITS.readOrDefault(keys, symbols));
    }

    /** Runs the checks that need all sections to have been read. */
    private void checkAcrossSections(
            Scenario scenario, Keys keys, Optional<Keys> modelKeys, TimelineChecks timelineChecks) {
        keys.finish();
        Names.checkNodes(symbols);
        symbols.runDeferredChecks();
        CapacityCheck.check(keys, scenario.keyspaces(), scenario.model(), scenario.ring());
        if (!problems.hasErrors()) {
            CapacityCheck.checkHeap(
                    keys,
                    scenario.keyspaces(),
                    scenario.ring(),
                    Runtime.getRuntime().maxMemory());
        }
        modelKeys.ifPresent(map -> ModelReader.checkAllocator(
                map, scenario.model(), scenario.ring().partitioner()));

        timelineChecks.checkPreconditions(scenario.timeline(), scenario.expect());
        timelineChecks.checkTimes(scenario.limits().virtual());
        boolean hasProfileList = keys.value("profile").orElse(null) instanceof Yaml.Sequence;
        timelineChecks.checkNeeds(
                scenario.membership(), /* isOnlyProfile= */ !hasProfileList || keys.has("membership"));
    }

    private List<Workload> readWorkloads(Keys keys, List<KeyspaceSpec> keyspaces) {
        boolean hasClients = keys.has("workload") || keys.has("workloads");
        if (hasClients) {
            long tableCount = keyspaces.stream()
                    .mapToLong(keyspace ->
                            keyspace.tables().size() + keyspace.rowTables().size())
                    .sum();
            stopIfIncomplete(keys, keys.peekAll("keyspaces.*.tables.*").size(), tableCount);
        }
        List<Workload> workloads = WorkloadReader.readAll(keys, symbols);
        if (hasClients) {
            symbols.setWorkloads(workloads);
        }
        return workloads;
    }

    /** Reads {@code dense:}, the fraction of the seeds that run a small, short form of the scenario. */
    private double readDense(Keys keys, List<Step> timeline, Profile profile, boolean isProfileOverridden) {
        double dense = keys.read("dense", Units::fraction).orElse(0.0);
        if (dense > 0) {
            boolean hasOnlyRandomSteps = timeline.isEmpty() && (keys.has("operations") || keys.has("faults"));
            if (!hasOnlyRandomSteps) {
                keys.error("dense", "dense needs random operations or faults, and an empty timeline", "use dense: 0%");
            } else if (profile != Profile.RINGSIM && !isProfileOverridden) {
                problems.warning(keys.placeOf("dense"), "profile " + profile + " has no dense seeds", "remove dense");
            }
        }
        return dense;
    }

    private List<Expectation> readExpectations(Keys keys) {
        var expectations = new ArrayList<Expectation>();
        for (Yaml item : keys.list("expect")) {
            Keys.of(item, "expect", problems)
                    .ifPresent(entry -> expectations.addAll(Expectations.readAll(entry, symbols)));
        }
        return expectations;
    }

    /** Stops reading if errors have left datacenters or tables undefined, because each reference to them would be a false error. */
    private void stopIfIncomplete(Keys root, long declaredCount, long definedCount) {
        if (problems.hasErrors() && definedCount < Math.max(1, declaredCount)) {
            KnownKeys.mark(root, SECTIONS);
            root.finish();
            problems.throwIfAny();
        }
    }

    /** Returns whether a value comes from the command line or a base file. */
    private static boolean isOverridden(Keys keys, String key, Source source) {
        return keys.peek(key)
                .filter(value -> !value.place().source().equals(source))
                .isPresent();
    }

    /** Reads {@code ring:} or {@code import:} into the symbol table. Returns the imported ring, if there is one. */
    private Optional<ImportedRing> readRing(Keys keys, RingReader ringReader, Profile profile) {
        List<String> ringKeys = keys.presentKeys(List.of("ring", "import"));
        if (ringKeys.isEmpty()) {
            keys.require("ring", "use either ring: or import:");
        } else if (ringKeys.size() > 1) {
            problems.error(
                    keys.placeOf(ringKeys.get(1)),
                    ringKeys.get(0) + " and " + ringKeys.get(1) + " cannot be used together",
                    "use either " + ringKeys.get(0) + ": or " + ringKeys.get(1) + ":");
        }
        Optional<ImportedRing> imported =
                keys.map("import").flatMap(map -> ImportReader.read(map, folder, symbols, profile));
        imported.ifPresent(ring -> {
            ring.nodes().forEach(node -> symbols.addNode(node.node(), keys.placeOf("import")));
            symbols.setRing(ImportReader.toRingSpec(ring));
            keys.map("import").flatMap(map -> map.map("datacenters")).ifPresent(ringReader::addEmptyDatacenters);
        });
        keys.map("ring").ifPresent(ringReader::read);

        long datacenterCount = symbols.ring().nodes().stream()
                .map(node -> node.location().datacenter())
                .distinct()
                .count();
        stopIfIncomplete(keys, keys.peekAll("ring.datacenters.*").size(), datacenterCount);
        return imported;
    }

    private List<KeyspaceSpec> readKeyspaces(Keys keys, Optional<ImportedRing> imported, Profile profile) {
        Map<NodeId, Long> loads = imported.map(ImportedRing::loads).orElse(new TreeMap<>());
        List<KeyspaceSpec> keyspaces = keys.map("keyspaces")
                .map(map -> new KeyspaceReader(symbols, loads).read(map))
                .orElse(List.of());
        keys.require("keyspaces", "use keyspaces: with a replication and tables");
        symbols.setKeyspaces(keyspaces, profile);
        return keyspaces;
    }

    private static int parseVersion(String text) {
        if (!text.equals("1")) {
            throw new MalformedTextException("format version '" + text + "' is not supported", "use ringsim: 1");
        }
        return 1;
    }

    static String parseName(String text) {
        if (!isName(text)) {
            throw new MalformedTextException(
                    "'" + text + "' is not a valid folder name", "use letters, digits, '.', '_' and '-'");
        }
        return text;
    }

    /** Returns whether a file's name marks it as a base, which may be incomplete and is not run by itself. */
    public static boolean isBase(Path file) {
        return String.valueOf(file.getFileName()).startsWith("_");
    }

    private static boolean isName(String text) {
        return NAME.matcher(text).matches() && text.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME_BYTES;
    }

    private static String parseTag(String text) {
        if (!isName(text)) {
            throw new MalformedTextException(
                    "'" + text + "' is not a valid tag", "use a list of words, such as [smoke, scale-out]");
        }
        return text;
    }

    /** Returns the default name of a scenario, which is derived from its file name. */
    public static String nameOf(Path path) {
        Path file = path.getFileName();
        String name = file == null ? "" : file.toString();
        if (name.matches("(?i).*\\.ya?ml")) {
            name = name.substring(0, name.lastIndexOf('.'))
                    .replaceAll("^[^\\p{L}\\p{N}]+|[^\\p{L}\\p{M}\\p{N}._-]+$", "")
                    .replaceAll("[^\\p{L}\\p{M}\\p{N}._-]+", "-");
        }
        return isName(name) ? name : "scenario";
    }

    private static Profile parseProfile(String text) {
        return Profile.of(text)
                .orElseThrow(() -> new MalformedTextException(
                        "profile '" + text + "' is not known", "use one of " + Profile.names()));
    }

    private static MembershipKind parseMembership(String text) {
        var names = Arrays.stream(MembershipKind.values())
                .map(MembershipKind::toString)
                .toList();
        return MembershipKind.of(text)
                .orElseThrow(() -> new MalformedTextException(
                        "membership '" + text + "' is not known", Suggestion.remedy(text, names)));
    }

    private static long parseSeed(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException invalid) {
            throw new MalformedTextException(
                    "'" + text + "' is not a valid seed", "use a 64-bit integer, such as 42", invalid);
        }
    }
}
