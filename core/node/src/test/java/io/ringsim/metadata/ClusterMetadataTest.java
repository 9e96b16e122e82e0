package io.ringsim.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.network.wire.SampleValues;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.schema.Definitions;
import io.ringsim.schema.Schema;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterMetadataTest {
    private static final Location RACK = new Location("dc1", "r1");

    /** Founds a ring whose nodes are named {@code HOST-NUMBER}. */
    private static ClusterMetadata founded(Function<String, Location> locations, String... nodes) {
        var founders = Stream.of(nodes)
                .map(name -> new Founding.Founder(new NodeId(name), locations.apply(name), hostOf(name)))
                .toList();
        return ClusterMetadata.first(
                new Founding("ring", founders), Schema.configured("", List.of(), List.of()), List.of());
    }

    private static String hostOf(String node) {
        return node.substring(0, node.indexOf('-'));
    }

    private static Voter candidate(String name, Location location) {
        return new Voter(new NodeId(name), 5, location, hostOf(name));
    }

    private static List<String> voters(ClusterMetadata entry) {
        return entry.voterNames().stream().map(NodeId::value).toList();
    }

    @Test
    void everyMessageRoundTrips() {
        var entry = founded(any -> RACK, "a-1", "b-1");
        var changed = entry.with(entry.schema()
                        .withDefinition(Definitions.keyspace("shop", 3))
                        .withDefinition(Definitions.table("shop", "t", "")))
                .withDeparture(new NodeId("b-1"), RingTopology.Departure.Reason.REPLACED)
                .next(entry, 7, /* nowSeconds= */ 1);

        new SampleValues(3)
                .with(ClusterMetadata.class, () -> changed)
                .with(
                        Endpoint.class,
                        () -> new Endpoint(
                                new NodeId("c-1"),
                                RACK,
                                1,
                                0,
                                Status.BOOT,
                                List.of(new Token.LongToken(1)),
                                List.of(),
                                "",
                                0))
                .assertKindsRoundTrip(MetadataMessage.class);
    }

    @Test
    void aHostHasOneVoteHoweverManyNodesItRuns() {
        assertThat(voters(founded(any -> RACK, "a-1", "a-2", "a-3", "b-1", "c-1")))
                .containsExactly("a-1", "b-1", "c-1");
    }

    @Test
    void allNodesOfTheOnlyHostVote() {
        assertThat(voters(founded(any -> RACK, "a-1", "a-2", "a-3"))).containsExactly("a-1", "a-2", "a-3");
    }

    @Test
    void aFullGroupAdmitsOnlyACandidateThatSpreadsItBetter() {
        var full = founded(any -> RACK, "a-1", "b-1", "c-1", "d-1", "e-1", "f-1", "g-1", "h-1");

        assertThat(full.voters()).hasSize(Voter.MAX);
        assertThat(full.withCandidate(candidate("h-1", RACK), List.of())).isSameAs(full);
        assertThat(voters(full.withCandidate(candidate("x-1", new Location("dc2", "r1")), List.of())))
                .hasSize(Voter.MAX)
                .contains("x-1");
    }

    @Test
    void aNodeTakesOverFromTheLeavingVoterOfItsHost() {
        var entry = founded(any -> RACK, "a-1", "a-2", "b-1");

        assertThat(entry.withCandidate(candidate("a-2", RACK), List.of())).isSameAs(entry);
        assertThat(voters(entry.withCandidate(candidate("a-2", RACK), List.of(new NodeId("a-1")))))
                .containsExactly("a-2", "b-1");
    }
}
