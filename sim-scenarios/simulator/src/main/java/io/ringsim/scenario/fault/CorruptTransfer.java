package io.ringsim.scenario.fault;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultContext;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import java.util.Optional;

/**
 * Corrupts {@code files} files of a node. With size-only tables, the next files that it streams arrive corrupt, once
 * each. With rows, bits flip in SSTables on its disk, and the damage stays.
 */
public record CorruptTransfer(NodeId node, int files) implements Fault {
    static final String NAME = "corrupt-file";
    static final FaultKind KIND = new FaultKind(
            NAME,
            MappingSchema.EMPTY
                    .requiredKey("node", "nodes")
                    .optionalKey("files", "{ \"$ref\": \"#/$defs/count\", \"minimum\": 1, \"maximum\": 1000000 }"),
            CorruptTransfer::read,
            CorruptTransfer::generate);

    static Optional<CorruptTransfer> read(FaultKeys step) {
        int files = step.keys().read("files", FaultKeys::count).orElse(1);
        return step.node().map(node -> new CorruptTransfer(node, files));
    }

    /** Generates no fault for scenarios with real rows, where a corrupt file would have to be restored manually. */
    static Optional<CorruptTransfer> generate(FaultDraw faultDraw) {
        return faultDraw.hasRows() ? Optional.empty() : Optional.of(new CorruptTransfer(faultDraw.node(), 1));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void write(InlineYaml step) {
        step.text("node", node.value()).put("files", Integer.toString(files));
    }

    @Override
    public FaultTarget target() {
        return FaultTarget.of(node);
    }

    @Override
    public Impact impact() {
        return Impact.FILES;
    }

    @Override
    public void inject(FaultContext context) {
        context.find(this, node).ifPresent(found -> {
            found.disk().corruptFiles(files);
            context.recordInstant(this, node + ", " + files + " files", Injection.INSTANT);
        });
    }
}
