package io.ringsim.storage.table;

import io.ringsim.ring.TokenRange;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableSection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The SSTables that have data in some token ranges. The selection holds references to them, so compaction does not
 * delete their files until it is closed.
 */
public final class Selection implements AutoCloseable {
    /**
     * One selected SSTable.
     *
     * @param sections the sections that lie in the ranges
     * @param whole whether all partitions of the SSTable lie in the ranges
     */
    public record Part(SSTableReader sstable, List<SSTableSection> sections, boolean whole) {
        public Part {
            sections = List.copyOf(sections);
        }

        /**
         * Returns the part of an SSTable in normalised ranges, or empty if it has no live data in them. Takes no
         * reference.
         */
        public static Optional<Part> of(SSTableReader sstable, List<TokenRange> normalised) throws IOException {
            var sections = sstable.sections(sstable.liveParts(normalised));
            if (sections.isEmpty()) {
                return Optional.empty();
            }
            long partitions =
                    sections.stream().mapToLong(SSTableSection::partitions).sum();
            boolean isWhole = partitions == sstable.stats().partitions();
            return Optional.of(new Part(sstable, sections, isWhole));
        }
    }

    private final List<Part> parts;
    private boolean isOpen = true;

    private Selection(List<Part> parts) {
        this.parts = List.copyOf(parts);
    }

    static Selection of(TableStore store, List<TokenRange> normalised) throws IOException {
        var parts = new ArrayList<Part>();
        try (var snapshot = Snapshot.of(store)) {
            for (var sstable : snapshot.sstables()) {
                var part = Part.of(sstable, normalised);
                if (part.isPresent() && sstable.tryAcquire()) {
                    parts.add(part.get());
                }
            }
        } catch (IOException failure) {
            new Selection(parts).close();
            throw failure;
        }
        return new Selection(parts);
    }

    public List<Part> parts() {
        return parts;
    }

    @Override
    public synchronized void close() {
        if (isOpen) {
            isOpen = false;
            parts.forEach(part -> part.sstable().release());
        }
    }
}
