package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The choice of the node that runs an operation. The nodes a and b are members. */
class HostedNodesTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final Request REMOVAL = new RemoveNode(new NodeId("dead"));

    private final HostedNodes nodes = new HostedNodes(List.of(A, B), false);
    private final TestInbox<Node.Command> a = TestInbox.create("a");
    private final TestInbox<Node.Command> b = TestInbox.create("b");

    @BeforeEach
    void start() {
        nodes.recordStarted(A, a.getRef());
        nodes.recordStarted(B, b.getRef());
        nodes.onEvent(new Node.ModeChanged(A, Mode.NORMAL));
        nodes.onEvent(new Node.ModeChanged(B, Mode.NORMAL));
    }

    @Test
    void aNodeRunsItsOwnOperation() {
        assertThat(nodes.executorOf(new Decommission(B, false))).contains(b.getRef());
    }

    @Test
    void anotherMemberRunsTheOperationOnADeadNode() {
        assertThat(nodes.executorOf(REMOVAL)).contains(a.getRef());
        assertThat(nodes.executorOf(new RemoveNode(A))).contains(b.getRef());
    }

    @Test
    void aForcedRemovalGoesToItsCoordinator() {
        nodes.onEvent(new Node.OperationProgressed(
                A, new Decommission(A, false), new Operation.Step("removenode: not at all")));
        nodes.onEvent(new Node.OperationProgressed(B, REMOVAL, new Operation.Step("waiting")));

        assertThat(nodes.forceRemoval()).isInstanceOf(Operation.Completed.class);
        b.expectMessage(new Node.ForceRemoval());
        assertThat(a.hasMessages()).isFalse();

        nodes.onEvent(
                new Node.OperationProgressed(B, REMOVAL, new Operation.Ended(new Operation.Completed(List.of()))));
        assertThat(nodes.forceRemoval())
                .isEqualTo(
                        new Operation.Refused("No nodes to force removal on, start the removal without force first"));
    }
}
