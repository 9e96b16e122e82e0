package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.FILES;
import static io.ringsim.scenario.fault.FaultKeys.NODE;

import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.hardware.SentFileDamage;
import io.ringsim.intercept.ArrivingMessage;
import io.ringsim.intercept.Verb;
import io.ringsim.process.StreamLedger;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.streaming.SessionId;
import io.ringsim.streaming.StreamMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Damages files that a node streams. Unlike {@link BitRot}, it changes no SSTable.
 *
 * @param to the receivers; empty for any
 * @param selector selects the damaged chunk of each file, and counts files instead of messages
 * @param times the number of transfers of each file that are damaged
 */
public record CorruptFile(NodeId node, List<NodeId> to, MessageSelector selector, int times) implements NodeFault {
    private static final Form<MessageSelector> SELECTOR = Form.of(
            (part, skip, files) -> new MessageSelector(Verb.CHUNK, part, skip, Optional.of(files)),
            FilePart.FORM.asField(MessageSelector::part),
            MessageSelector.SKIP.asField(MessageSelector::skip),
            FILES.asField(selector -> selector.next().orElseThrow()));

    static final FaultKind<CorruptFile> KIND = new FaultKind<>(
            "corrupt-file",
            CorruptFile.class,
            Form.of(
                    CorruptFile::new,
                    NODE.asField(CorruptFile::node),
                    LinkKeys.TO.asField(CorruptFile::to),
                    SELECTOR.asField(CorruptFile::selector),
                    FormKey.optional("times", KeyType.count(1, FaultKeys.COUNT_MAX), 1)
                            .asField(CorruptFile::times)),
            draw -> Optional.of(new CorruptFile(draw.pickNodeIndependently(), /* files= */ 1)));

    public CorruptFile {
        to = List.copyOf(to);
    }

    /** Creates a fault that damages the start of the next files, once each. */
    public CorruptFile(NodeId node, int files) {
        this(node, List.of(), new MessageSelector(Verb.CHUNK, Optional.of(files)), /* times= */ 1);
    }

    @Override
    public String name() {
        return KIND.name();
    }

    @Override
    public Impact impact() {
        return Impact.SENT_FILES;
    }

    private int files() {
        return selector.next().orElseThrow();
    }

    @Override
    public void inject(InjectionContext context) {
        context.findTarget(this, node).ifPresent(target -> {
            var detail = node + ", " + Amounts.count(files(), "file") + selector.part()
                    + (times > 1 ? ", " + times + " times" : "");
            var onMatch = context.recordPending(this, detail, this::describeShortfall);
            target.disk().corruptSentFiles(new Rule(context.ring().streams(), onMatch));
        });
    }

    private Optional<String> describeShortfall(long damaged) {
        if (damaged >= (long) files() * times) {
            return Optional.empty();
        }
        if (damaged == 0) {
            return Optional.of(
                    equals(new CorruptFile(node, files()))
                            ? node + " sent no file; name a sender, such as a source of a bootstrap"
                            : node + " sent no file that the step selects; check its to, table, file, offset and skip");
        }
        return Optional.of(
                times == 1
                        ? node + " damaged only " + damaged + " of " + files()
                                + " files, because it damages each file once; use times to damage a file again"
                        : node + " damaged only " + damaged + " of " + (long) files() * times + " transfers");
    }

    /** The state of one injected fault. */
    private final class Rule implements SentFileDamage.Rule {
        private final StreamLedger streams;
        private final Predicate<ArrivingMessage> onMatch;

        /** For each file that has matched, the number of its transfers that are still to be damaged. */
        private final Map<SentFileDamage.SentFile, Integer> timesLeft = new HashMap<>();

        Rule(StreamLedger streams, Predicate<ArrivingMessage> onMatch) {
            this.streams = streams;
            this.onMatch = onMatch;
        }

        @Override
        public long offset() {
            return selector.part().offset().orElse(0L);
        }

        @Override
        public boolean damages(SentFileDamage.SentFile file, boolean wasDamaged) {
            var chunk = findChunk(file)
                    .filter(message -> selector.matches(message.wire()))
                    .filter(message -> to.isEmpty() || to.contains(message.receiver()));
            if (chunk.isEmpty()) {
                return false;
            }
            // The retry of a file that another step has damaged is no new file.
            if (!wasDamaged && timesLeft.size() < selector.skip() + files()) {
                timesLeft.putIfAbsent(file, timesLeft.size() < selector.skip() ? 0 : times);
            }
            int left = timesLeft.getOrDefault(file, 0);
            timesLeft.replace(file, Math.max(0, left - 1));
            return left > 0 && onMatch.test(chunk.get());
        }

        /** Returns a chunk that stands for the damaged byte, because a data channel has no messages. */
        private Optional<ArrivingMessage> findChunk(SentFileDamage.SentFile file) {
            for (var end : streams.openEnds()) {
                var id = end.record().id();
                var session = SessionId.of(id);
                if (id.node().equals(node) && session.selectionFor(id.peer()).equals(file.selection())) {
                    var chunk = new StreamMessage.Chunk(
                            session,
                            file.table(),
                            file.sequence(),
                            offset(),
                            /* length= */ 1,
                            /* isPaced= */ false,
                            /* corrupt= */ true,
                            Bytes.EMPTY);
                    return Optional.of(new ArrivingMessage(node, id.peer(), chunk));
                }
            }
            return Optional.empty();
        }
    }
}
