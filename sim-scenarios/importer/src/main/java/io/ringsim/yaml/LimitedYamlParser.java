package io.ringsim.yaml;

import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import io.ringsim.input.SourceSpan;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * SnakeYAML's parser with limits on size, nesting and the expansion of aliases. It throws {@link BadInputException} at the event
 * that exceeds a limit, before the composer has recursed or allocated any further.
 */
final class LimitedYamlParser implements Parser {
    /** The maximum number of nodes. A node uses about 500 bytes of heap while the document is read. */
    private static final long MAX_NODES = Source.MAX_BYTES / 128;

    /** The maximum text length. SnakeYAML retains four bytes for each character. */
    private static final long MAX_CHARACTERS = Source.MAX_BYTES / 4;

    /** The maximum line length. SnakeYAML needs quadratic time for a long scalar. */
    private static final int MAX_LINE_LENGTH = 1 << 20;

    /**
     * The maximum total size of the nodes that aliases refer to. In this class, a size is the number of nodes plus the
     * number of characters in scalars.
     */
    private static final long MAX_EXPANSION = 200_000;

    private record OpenCollection(Optional<Anchor> anchor, long start) {}

    private final Source source;
    private final Parser parser;
    private final Deque<OpenCollection> openCollections = new ArrayDeque<>();

    /** The expanded size of each anchored node. An open collection counts as too large, since it cannot contain itself. */
    private final Map<Anchor, Long> anchorSizes = new LinkedHashMap<>();

    private long nodeCount;
    /** The size of the document so far, with its aliases expanded. */
    private long size;

    /** The part of {@link #size} that comes from aliases. */
    private long expansion;

    LimitedYamlParser(LoadSettings settings, Source source) {
        this.source = source.checkLimits(MAX_CHARACTERS, MAX_LINE_LENGTH);
        this.parser = new ParserImpl(settings, new StreamReader(settings, source.text()));
    }

    @Override
    public boolean checkEvent(Event.ID choice) {
        return parser.checkEvent(choice);
    }

    @Override
    public Event peekEvent() {
        return parser.peekEvent();
    }

    @Override
    public boolean hasNext() {
        return parser.hasNext();
    }

    @Override
    public Event next() {
        var event = parser.next();
        if (event instanceof NodeEvent) {
            nodeCount++;
            if (nodeCount > MAX_NODES) {
                throw tooLarge(event, "the document has more than " + MAX_NODES + " values", "specify another file");
            }
        }

        if (event instanceof AliasEvent alias) {
            long expanded = anchorSizes.getOrDefault(alias.getAlias(), 0L);
            size += expanded;
            expansion += expanded;
            if (expansion > MAX_EXPANSION) {
                throw tooLarge(
                        event,
                        "aliases expand to more than " + MAX_EXPANSION + " values and characters",
                        "use fewer aliases, and none that contains itself");
            }
        } else if (event instanceof ScalarEvent scalar) {
            long scalarSize = 1L + scalar.getValue().length();
            size += scalarSize;
            scalar.getAnchor().ifPresent(anchor -> anchorSizes.put(anchor, scalarSize));
        } else if (event instanceof CollectionStartEvent start) {
            if (openCollections.size() > Yaml.Reader.MAX_DEPTH) {
                throw tooLarge(event, "is nested too deeply", "the maximum is " + Yaml.Reader.MAX_DEPTH + " levels");
            }
            openCollections.push(new OpenCollection(start.getAnchor(), size));
            size++;
            start.getAnchor().ifPresent(anchor -> anchorSizes.put(anchor, MAX_EXPANSION + 1));
        } else if (event instanceof CollectionEndEvent) {
            var closed = openCollections.pop();
            // If a nested node has redefined the anchor, this overestimates its size.
            closed.anchor().ifPresent(anchor -> anchorSizes.put(anchor, size - closed.start()));
        }
        return event;
    }

    private BadInputException tooLarge(Event event, String problem, String remedy) {
        var mark = event.getStartMark().orElseThrow();
        return BadInputException.at(
                new SourceSpan(source, mark.getLine() + 1, mark.getColumn() + 1, 1), problem, remedy);
    }
}
