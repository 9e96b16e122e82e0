package io.ringsim.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ConfigurationGenerator;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlPath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the written text is the identity of a scenario, whatever its names and drawn keys. */
class WrittenScenariosTest {
    /** Names that look like keys, like other YAML types, or like paths. */
    private static final List<String> NAMES = List.of(
            "racks",
            "num_tokens",
            "replication",
            "consistency",
            "storage",
            "model",
            "expect",
            "timeline",
            "profile",
            "gc_grace",
            "scheduling",
            "no",
            "null",
            "True",
            "e5");

    private static final List<String> PLACES = List.of("eu.west", "us-east-1", "1e3", "007", "racks", "nodes", "off");
    private static final List<String> PROFILES =
            List.of("ringsim", "'5.0'", "'3.11'", "[ringsim, '4.1']", "['4.0', '5.0', ringsim]");

    /** The first keys change the structure of the document, so the scenarios have all their combinations. */
    private static final int STRUCTURAL_KEYS = 9;

    private static final String TEMPLATE = """
            ringsim: 1
            description: "consistency: ALL\\nmodel:\\n  - x"
            profile: %s
            drawn: %s
            ring: { datacenters: { "%s": { nodes: 4 } } }
            keyspaces:
              "%s":
                %s
                tables:
                  "%s": { data_per_node: 1GiB, reads: 10/s, consistency: ALL }
                  probe: { rows: 5, row: 20B }
            workloads: { "%s": { rate: 1/s } }
            model: { %s }
            """;

    private static final List<String> MODELS = List.of(
            "",
            "ring_delay: 5s",
            "ring_delay: 30s, storage: { gc_grace: 1d }",
            "disk: { capacity: 1TiB }, overrides: [{ node: n1, cpu: { cores: 2 } }]",
            "scheduling: priorities");

    private static Scenario read(String text) {
        return ScenarioReader.read(Source.of("test.yaml", text), Path.of("."), List.of(), new Problems());
    }

    private static Scenario generate(int number) {
        var random = Randomness.of(number);
        var drawn = new ArrayList<String>();
        for (int i = 0; i < ConfigurationGenerator.KEYS.size(); i++) {
            if (i < STRUCTURAL_KEYS ? (number >> i) % 2 == 1 : random.nextBoolean()) {
                drawn.add(ConfigurationGenerator.KEYS.get(i));
            }
        }
        var replication = drawn.contains(ConfigurationGenerator.REPLICATION)
                ? ""
                : "replication: { class: SimpleStrategy, replication_factor: 2 }";
        return read(TEMPLATE.formatted(
                random.pick(PROFILES),
                drawn,
                random.pick(PLACES),
                random.pick(NAMES),
                replication,
                random.pick(NAMES),
                random.pick(NAMES),
                random.pick(MODELS)));
    }

    private static void assertReadsBack(Scenario scenario) {
        assertThat(read(ScenarioWriter.write(scenario))).isEqualTo(scenario);
        assertThat(read(BriefScenario.write(scenario))).isEqualTo(scenario);
    }

    @Test
    void aScenarioThatDrawsEverythingReadsBack() {
        assertReadsBack(generate((1 << STRUCTURAL_KEYS) - 1));
    }

    @Tag("full")
    @Test
    void generatedScenariosReadBackInBothForms() {
        int step = TestTier.choose(23, 1);
        for (int number = 0; number < 1_000; number += step) {
            assertReadsBack(generate(number));
        }
    }

    @Test
    void aProblemInAGeneratedDocumentHasAPath() {
        var steps = new Yaml.Flow("[{ at: 1s, do: flush, node: n1 }, { at: 2s, do: flush, node: n9 }]");
        var document = ScenarioWriter.toTree(generate(0)).with(YamlPath.of("timeline"), steps);

        assertThatThrownBy(() -> ScenarioReader.read(document, "edited", List.of(), new Problems()))
                .hasMessageStartingWith("edited, timeline.1.node: unknown node n9");
    }

    @Test
    void aBuilderAcceptsADotInTheNameOfADatacenter() {
        var template =
                RingTemplate.ofNodes(3).withDatacenter("eu.west", 3).set("ring.datacenters.eu.west.num_tokens", "2");

        assertThat(template.read("ring", new Problems()).firstScenario().ring().datacenters())
                .anyMatch(datacenter -> datacenter.name().equals("eu.west") && datacenter.numTokens() == 2);
    }
}
