package io.ringsim.scenario.fault;

import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import java.util.Optional;

/**
 * Clears all active faults immediately. Crashed nodes stay down, and stuck disks recover only when their
 * duration ends.
 */
public record Heal() implements Fault {
    static final String NAME = "heal";
    static final FaultKind<Heal> KIND = new FaultKind<>(
            NAME,
            Heal.class,
            new Form.Builder<Heal>().build((keys, symbols) -> Optional.of(new Heal())),
            /* generator= */ null);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public FaultTarget target() {
        return FaultTarget.ALL;
    }

    @Override
    public Impact impact() {
        return Impact.NONE;
    }

    @Override
    public boolean ends(Fault other) {
        boolean stopsOrStartsNodes =
                !other.crashedNodes().isEmpty() || !other.restartedNodes().isEmpty();
        return !stopsOrStartsNodes && !other.hasFixedDuration() && !equals(other);
    }

    @Override
    public void inject(InjectionContext context) {
        context.endFaults(this::ends);
    }
}
