package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.FILES;
import static io.ringsim.scenario.fault.FaultKeys.NODE;

import io.ringsim.data.Amounts;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import java.util.Optional;

/** Permanently flips bits in up to {@code files} random SSTables of a node. Only tables with rows have such files. */
public record BitRot(NodeId node, int files) implements NodeFault {
    public static final String NAME = "bit-rot";

    /** The error for a ring in which no table has rows. */
    public static final String NEEDS_ROWS = "bit-rot damages stored rows, but no table has any";

    /** The remedy for {@link #NEEDS_ROWS}. */
    public static final String REMEDY = "give a table rows: 1000, or use corrupt-file to damage a streamed file";

    static final FaultKind<BitRot> KIND = new FaultKind<>(
            NAME,
            BitRot.class,
            Form.of(BitRot::new, NODE.asField(BitRot::node), FILES.asField(BitRot::files)),
            // The fault needs a repair, so BitRotGenerator adds both.
            draw -> Optional.empty());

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
            int damaged = target.disk().corruptSSTables(files);
            if (damaged == 0) {
                context.recordInstant(this, node + " had no SSTable with rows", Injection.NO_MATCH);
                return;
            }
            context.recordInstant(this, node + ", " + Amounts.count(damaged, "file"), Injection.INSTANT);
            if (damaged < files) {
                var detail =
                        node + " damaged only " + damaged + " of " + files + " files, because it had no more SSTables";
                context.recordInstant(this, detail, Injection.NO_MATCH);
            }
        });
    }
}
