package io.ringsim.run;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Amounts;
import io.ringsim.node.Mode;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.process.RunningNode;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.ExpectedResult;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.fault.ClockSkew;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.scenario.fault.Pause;
import io.ringsim.scenario.fault.Start;
import io.ringsim.sim.CqlResult;
import io.ringsim.sim.InjectedFault;
import io.ringsim.sim.RunningOperation;
import io.ringsim.sim.SimulatedNode;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The implementation of {@link SimulatedNode}. It turns each change into the action of a step. */
record NodeHandle(RingHandle ring, NodeId id) implements SimulatedNode {
    private Optional<RunningNode> startedNode() {
        return ring.findStartedNode(id);
    }

    @Override
    public Location location() {
        return ring.findAddedNode(id).map(AddedNode::location).orElseGet(() -> node().location());
    }

    @Override
    public List<Token> tokens() {
        return ring.findAddedNode(id).map(AddedNode::tokens).orElseGet(() -> node().tokens());
    }

    @Override
    public long diskBytes() {
        return startedNode().map(node -> node.disk().bytes()).orElse(0L);
    }

    @Override
    public Mode mode() {
        return startedNode().map(RunningNode::mode).orElse(Mode.STARTING);
    }

    @Override
    public boolean isRunning() {
        return startedNode().filter(RunningNode::isRunning).isPresent();
    }

    @Override
    public boolean isPaused() {
        return startedNode().filter(RunningNode::isPaused).isPresent();
    }

    @Override
    public boolean isUp() {
        return startedNode().filter(RunningNode::isUp).isPresent();
    }

    @Override
    public int starts() {
        return startedNode().map(RunningNode::startCount).orElse(0);
    }

    @Override
    public RunningOperation operate(Request request) {
        return ring.handleOf(ring.runForOperation().operate(request, Optional.of(id)));
    }

    @Override
    public RunningOperation bootstrap() {
        boolean rejoins = startedNode().filter(RunningNode::mayRejoin).isPresent();
        return operate(new Bootstrap(id, location(), rejoins ? List.of() : tokens()));
    }

    @Override
    public RunningOperation replace(String dead) {
        var replaced = new NodeId(dead);
        boolean takesRack =
                ring.findAddedNode(id).filter(node -> !node.isRackFixed()).isPresent();
        var location = ring.findStartedNode(replaced).filter(any -> takesRack).map(RunningNode::location);
        return operate(new Replace(id, replaced, location.orElseGet(this::location)));
    }

    @Override
    public CqlResult cql(String statement, ConsistencyLevel level) {
        var result = tryCql(statement, level);
        if (result.error().isPresent()) {
            throw ring.control()
                    .createFailure(statement + " on " + id + " failed with "
                            + result.error().get() + ": " + result.message());
        }
        return result;
    }

    @Override
    public CqlResult tryCql(String statement, ConsistencyLevel level) {
        var run = ring.control().requireScriptedRun("run a statement");
        var keys = new InlineYaml().put("do", ClientStep.Cql.NAME);
        new ClientStep.Cql(node().id(), statement, level, /* first= */ 0, /* last= */ 0, ExpectedResult.ANYTHING)
                .write(keys);
        run.inject(String.join(", ", keys.entries()));
        var result = run.parts().stepClient.resultOfLastStep();
        run.runUntil(() -> result.get().isPresent(), Optional.empty());
        return result.get().orElseThrow();
    }

    @Override
    public RunningOperation resumeOperation() {
        return operate(node().resumeRequest());
    }

    @Override
    public RunningOperation remove() {
        return ring.operate(new RemoveNode(id));
    }

    @Override
    public void forceRemoval() {
        ring.runForOperation().execute(List.of(new OperatorAction.Requested(new RemoveNode(node().id()).withForce())));
    }

    @Override
    public RunningOperation restart(Duration downtime) {
        if (downtime.isNegative()) {
            throw new IllegalArgumentException(
                    "the downtime must not be negative, but is " + Amounts.duration(downtime));
        }
        return ring.handleOf(ring.runForOperation().start(new OperatorAction.DrainAndRestart(node().id(), downtime)));
    }

    @Override
    public InjectedFault pause() {
        require(isRunning(), "is not running");
        require(!isPaused(), "is already paused");
        return ring.inject(new Pause(id(), Optional.empty()));
    }

    @Override
    public void resume() {
        ring.control()
                .clear(fault -> fault instanceof Pause pause && processNodes().contains(pause.node()));
    }

    @Override
    public void set(String key, String value) {
        ring.control()
                .changeSettings("do: set, node: " + YamlText.quoteIfNeeded(id().value()) + ", " + key + ": " + value);
    }

    @Override
    public void setClock(Duration ahead) {
        ring.control()
                .clear(fault ->
                        fault instanceof ClockSkew skew && processNodes().contains(skew.node()));
        if (!ahead.isZero()) {
            ring.inject(new ClockSkew(node().id(), ahead, Optional.empty()));
        }
    }

    @Override
    public InjectedFault crash() {
        require(isRunning(), "is not running");
        return ring.inject(new Crash(processNodes(), Optional.empty()));
    }

    @Override
    public void loseDisk() {
        require(!isRunning(), "is running; crash it first");
        ring.inject(new Crash(Crash.Kind.LOSE_DISK, processNodes(), Optional.empty()));
    }

    @Override
    public void start() {
        require(!isRunning(), "is already running");
        ring.inject(new Start(node().id()));
    }

    private RunningNode node() {
        return startedNode()
                .orElseThrow(
                        () -> new IllegalStateException(id + " has not started yet; call bootstrap or replace first"));
    }

    /** Returns the nodes that start, pause and stop together with this one. */
    private List<NodeId> processNodes() {
        return node().nodesInProcess().stream().map(RunningNode::id).toList();
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalStateException(id + " " + problem);
        }
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
