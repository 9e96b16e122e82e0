package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.FOR;
import static io.ringsim.scenario.fault.FaultKeys.NODE;

import io.ringsim.process.RunningNode;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Injection;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Pauses the node's process, as a long GC pause does. When the node resumes, it processes everything that was queued
 * meanwhile.
 */
public record Pause(NodeId node, Optional<Duration> duration) implements NodeFault {
    static final String NAME = "pause";
    static final FaultKind<Pause> KIND = new FaultKind<>(
            NAME,
            Pause.class,
            Form.of(Pause::new, NODE.asField(Pause::node), FOR.asField(Pause::duration)),
            Pause::generate,
            Faults.Scope.PROCESS);

    static Optional<Pause> generate(FaultDraw faultDraw) {
        return Optional.of(new Pause(faultDraw.pickNode(), faultDraw.duration()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shorterVariants(duration, time -> new Pause(node, time));
    }

    @Override
    public Fault withDuration(Duration time) {
        return new Pause(node, Optional.of(time));
    }

    @Override
    public Impact impact() {
        return Impact.PAUSED;
    }

    @Override
    public void inject(InjectionContext context) {
        context.findTarget(this, node).ifPresent(target -> pause(target, context));
    }

    private void pause(RunningNode target, InjectionContext context) {
        if (!target.isRunning() || target.isPaused()) {
            var reason = target.isPaused() ? " was already paused" : " was not running";
            context.recordInstant(this, node + reason, Injection.NO_TARGET);
            return;
        }

        int startCountAtPause = target.startCount();
        target.pause();
        Runnable resume = () -> {
            // If the node has restarted since, any current pause belongs to another fault.
            if (target.startCount() == startCountAtPause) {
                target.resume();
            }
        };
        for (var member : target.nodesInProcess()) {
            context.recordStart(new Pause(member.id(), duration), member.toString(), duration, resume);
        }
    }
}
