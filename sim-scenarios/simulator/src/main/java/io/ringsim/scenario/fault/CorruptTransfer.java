package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.COUNT_MAX;
import static io.ringsim.scenario.fault.FaultKeys.NODE;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import java.util.Optional;

/**
 * Corrupts {@code files} files of a node. With size-only tables, the next files that the node streams arrive corrupt,
 * once each. With real rows, bits flip in SSTables on the node's disk, and the damage is permanent.
 */
public record CorruptTransfer(NodeId node, int files) implements NodeFault {
    static final String NAME = "corrupt-file";
    static final FaultKind<CorruptTransfer> KIND = new FaultKind<>(
            NAME,
            CorruptTransfer.class,
            Form.of(
                    CorruptTransfer::new,
                    NODE.asField(CorruptTransfer::node),
                    FormKey.withDefault("files", KeyType.count(1, COUNT_MAX), 1).asField(CorruptTransfer::files)),
            CorruptTransfer::generate);

    /** Generates no fault for scenarios with real rows, where a corrupt file would have to be restored manually. */
    static Optional<CorruptTransfer> generate(FaultDraw faultDraw) {
        return faultDraw.hasRows()
                ? Optional.empty()
                : Optional.of(new CorruptTransfer(faultDraw.pickNode(), /* files= */ 1));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Impact impact() {
        return Impact.FILES;
    }

    @Override
    public void inject(InjectionContext context) {
        context.findTarget(this, node).ifPresent(target -> {
            target.disk().corruptFiles(files);
            context.recordInstant(this, node + ", " + files + " files", Injection.INSTANT);
        });
    }
}
