package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.cli.CommandResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the allocator of a plan chooses only the tokens of the new nodes. */
@Tag("full")
class PresentTokensTest {
    private static final String RING = """
        ringsim: 1
        profile: "5.0"
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 2 }
            tables: { orders: { data_per_node: 10MiB } }
        model: { token_allocator: %s }
        """;

    private static JsonNode plan(String scenario, String line) {
        var ran = CommandResult.piped(scenario, ("plan " + line + " --ring - --free 1GiB -F json").split(" ", -1));
        assertThat(ran.exitCode()).as("%s", ran).isZero();
        return ran.json();
    }

    @ParameterizedTest
    @CsvSource({
        "random,    add,                               --allocation=even",
        "cassandra, add,                               --allocation=random",
        "cassandra, add,                               --allocation=even",
        "random,    bootstrap --node n5,               --allocation=even",
        "random,    add-datacenter --dc dc2 --count 2, --allocation=even",
        "random,    add,                               --set=model.token_allocator=cassandra",
        "cassandra, add,                               --set=model.allocate_tokens_for_local_replication_factor=2"
    })
    void anotherAllocatorKeepsTheTokensOfTheMembers(String allocator, String change, String option) {
        var unchanged = plan(RING.formatted(allocator), change);
        var changed = plan(RING.formatted(allocator), change + " " + option);

        assertThat(changed.get("ownershipBefore")).hasSize(4).isEqualTo(unchanged.get("ownershipBefore"));
        assertThat(changed.get("ownershipAfter")).isNotEqualTo(unchanged.get("ownershipAfter"));
    }

    @ParameterizedTest
    @CsvSource({"random, even", "cassandra, random"})
    void anotherAllocatorKeepsTheTokensOfAJoiningNode(String allocator, String allocation) {
        String ring = RING.formatted(allocator) + "timeline: [{ at: 0s, do: bootstrap, node: n5 }]\n";

        var unchanged = plan(ring, "add");
        var changed = plan(ring, "add --allocation=" + allocation);

        assertThat(changed.at("/steps/0/tokens")).hasSize(4).isEqualTo(unchanged.at("/steps/0/tokens"));
        assertThat(changed.at("/steps/1/tokens")).isNotEqualTo(unchanged.at("/steps/1/tokens"));
    }
}
