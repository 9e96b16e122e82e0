package io.ringsim.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.node.SmallRing;
import io.ringsim.operation.OperationPreconditions.Role;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.NodeRecord.Stage;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The behavior common to all operations, and the preconditions that do not depend on the ring. */
class RequestTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Location HERE = SmallRing.RACK;

    private static Stream<Request> entering() {
        return Stream.of(
                new Join(N1, HERE, SmallRing.tokens(5)),
                new Bootstrap(N1, HERE, SmallRing.tokens(5)),
                new Replace(N1, N2, HERE));
    }

    private static Stream<Request> ofMembers() {
        return Stream.of(
                new Decommission(N1, false),
                new RemoveNode(N2),
                new Rebuild(N1, Optional.empty(), Optional.empty()),
                new Move(N1, SmallRing.tokens(5).get(0)),
                new Assassinate(N2),
                new Cleanup(N1),
                new Drain(N1),
                new Alter(N1, Optional.empty(), 3, Optional.empty()),
                new Repair(N1, RepairOptions.ALL));
    }

    private static Stream<Request> all() {
        return Stream.concat(entering(), ofMembers());
    }

    private static OperationPreconditions n1(Role part, Stage stage) {
        return new OperationPreconditions(N1, HERE, part, stage, Optional.empty());
    }

    @ParameterizedTest
    @MethodSource("all")
    void aNodeRunsOneOperationAtATime(Request request) {
        var busy = new OperationPreconditions(
                N1, HERE, Role.MEMBER, Stage.COMPLETED, Optional.of(new Decommission(N1, false)));

        assertThat(busy.rejectionReason(request)).contains("n1 is already running decommission");
    }

    @ParameterizedTest
    @MethodSource("entering")
    void onlyANonMemberMayJoin(Request request) {
        assertThat(n1(Role.NONE, Stage.NEEDS_BOOTSTRAP).rejectionReason(request))
                .isEmpty();
        assertThat(n1(Role.NONE, Stage.IN_PROGRESS).rejectionReason(request)).isEmpty();
        assertThat(n1(Role.MEMBER, Stage.COMPLETED).rejectionReason(request).orElseThrow())
                .contains("already");
        assertThat(n1(Role.NONE, Stage.DECOMMISSIONED).rejectionReason(request))
                .contains("n1 was decommissioned and will not rejoin the ring; start it with an empty disk");
    }

    @ParameterizedTest
    @MethodSource("ofMembers")
    void memberOperationsRequireMembership(Request request) {
        assertThat(n1(Role.MEMBER, Stage.COMPLETED).rejectionReason(request)).isEmpty();
        assertThat(n1(Role.JOINING, Stage.IN_PROGRESS).rejectionReason(request))
                .contains("local node is not a member of the token ring yet");
        assertThat(n1(Role.NONE, Stage.REMOVED).rejectionReason(request))
                .contains("Node has already been removed from the ring.");
    }

    @ParameterizedTest
    @MethodSource("all")
    void aRequestForAnotherNodeIsRejectedWithThatNodesName(Request request) {
        var other = new OperationPreconditions(N2, HERE, Role.MEMBER, Stage.COMPLETED, Optional.empty());

        if (!request.isRunByAnotherNode()) {
            assertThat(other.rejectionReason(request))
                    .contains("n2 cannot " + request.name() + " n1: run the operation on n1 instead");
        }
    }

    @Test
    void aNodeJoinsOnlyInItsOwnLocation() {
        var elsewhere = new Bootstrap(N1, new Location("dc2", "r7"), SmallRing.tokens(5));

        assertThat(n1(Role.NONE, Stage.NEEDS_BOOTSTRAP).rejectionReason(elsewhere))
                .contains("n1 is located in dc1:r1, not in dc2:r7");
    }

    @Test
    void fixedDelaysFollowTheSettings() {
        var settings = OperationSettings.defaults().withTopologyByGossip().withRingDelay(Duration.ofSeconds(1));

        assertThat(all().map(request ->
                        request.name() + " " + request.fixedDelay(settings).toSeconds()))
                .containsExactly(
                        "join 0",
                        "bootstrap 1",
                        "replace 61",
                        "decommission 5",
                        "remove 1",
                        "rebuild 0",
                        "move 1",
                        "assassinate 1",
                        "cleanup 0",
                        "drain 2",
                        "alter 2",
                        "repair 0");
    }

    private static Stream<Arguments> fieldsOfAllForms() {
        return RequestForms.ALL.stream()
                .flatMap(form -> form.fields().stream()
                        .map(field -> Arguments.argumentSet(form.name() + " " + field.name(), form, field)));
    }

    @ParameterizedTest
    @MethodSource("fieldsOfAllForms")
    void aRequestReturnsTheTextOfEachFieldThatItWasMadeFrom(RequestForm form, RequestForm.Field field) {
        var texts = new TreeMap<String, String>();
        form.fields().stream()
                .filter(other -> other.isRequired() || other.equals(field))
                .forEach(given -> texts.put(given.name(), given.example()));

        var request = form.request(new RequestForm.Arguments(N1, Partitioner.MURMUR3, texts));

        assertThat(FormValues.textsOf(request)).isEqualTo(texts);
    }

    @Test
    void eachFormMakesTheRequestOfItsName() {
        var values = new TreeMap<String, String>();
        values.put("token", "5");
        values.put("tag", "monday");
        values.put("target", "n2");
        values.put("keyspace", "ks");

        for (var form : RequestForms.ALL) {
            var request = form.request(new RequestForm.Arguments(N1, Partitioner.MURMUR3, values));

            assertThat(request.name()).isEqualTo(form.name());
            assertThat(request.node()).isEqualTo(N1);
            assertThat(request.isRunByAnotherNode()).isEqualTo(form.isRunByAnotherNode());
        }
    }

    @Test
    void aNodeMustRestartAfterAFailedMove() {
        var moving = n1(Role.MOVING, Stage.COMPLETED);

        assertThat(moving.rejectionReason(new Decommission(N1, false)))
                .contains("n1 is in MOVING state after a failed move; restart it first");
        assertThat(moving.rejectionReason(new Rebuild(N1, Optional.empty(), Optional.empty())))
                .isEmpty();
    }

    @Test
    void everyKindOfRefusalIsACause() {
        assertThat(Stream.of(Operation.Cause.values()).map(Enum::name))
                .containsAll(Stream.of(Refusal.Kind.values()).map(Enum::name).toList());
    }
}
