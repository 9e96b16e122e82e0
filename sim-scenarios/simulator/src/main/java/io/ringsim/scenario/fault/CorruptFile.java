package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.FILES;
import static io.ringsim.scenario.fault.FaultKeys.NODE;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import java.util.Optional;

/** Damages the next {@code files} files that a node streams, once each. Unlike {@link BitRot}, it changes no SSTable. */
public record CorruptFile(NodeId node, int files) implements NodeFault {
    static final FaultKind<CorruptFile> KIND = new FaultKind<>(
            "corrupt-file",
            CorruptFile.class,
            Form.of(CorruptFile::new, NODE.asField(CorruptFile::node), FILES.asField(CorruptFile::files)),
            draw -> Optional.of(new CorruptFile(draw.pickNodeIndependently(), /* files= */ 1)));

    @Override
    public String name() {
        return KIND.name();
    }

    @Override
    public Impact impact() {
        return Impact.SENT_FILES;
    }

    @Override
    public void inject(InjectionContext context) {
        context.findTarget(this, node).ifPresent(target -> {
            var unmatched = node + " sent no file; name a sender, such as a source of a bootstrap";
            var onMatch = context.recordPending(this, node + ", " + files + " files", unmatched);
            target.disk().corruptSentFiles(files, onMatch);
        });
    }
}
