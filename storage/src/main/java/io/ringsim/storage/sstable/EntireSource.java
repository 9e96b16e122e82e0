package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;

/** The byte stream of an entire SSTable, in {@link EntireFormat}. */
final class EntireSource implements ContentSource {
    private final Disk disk;
    private final String directory;
    private final SSTableId id;
    private final Statistics statistics;
    private final BooleanSupplier isReleased;
    private final ByteBuffer manifest;
    private final long length;

    /** @param isReleased whether the SSTable's last reference is gone, so that its files may be deleted */
    EntireSource(Disk disk, String directory, SSTableId id, Statistics statistics, BooleanSupplier isReleased) {
        this.disk = disk;
        this.directory = directory;
        this.id = id;
        this.statistics = statistics;
        this.isReleased = isReleased;
        this.manifest = EntireFormat.write(statistics);
        this.length = manifest.remaining()
                + statistics.components().values().stream()
                        .mapToLong(Statistics.Part::size)
                        .sum();
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void transfer(long offset, long count, ContentSink to) throws IOException {
        var filter = new ByteRangeFilter(offset, count, length, to);
        filter.forward(manifest);
        for (var component : EntireFormat.ORDER) {
            var part = statistics.part(component);
            if (part.isPresent() && !filter.trySkip(part.get().size())) {
                forwardComponent(component, part.get().size(), filter);
            }
        }
    }

    private void forwardComponent(Component component, long size, ByteRangeFilter filter) throws IOException {
        var path = SSTableFiles.path(directory, id, component);
        if (!disk.exists(path)) {
            throw isReleased.getAsBoolean()
                    ? new IOException(path + " was deleted after its stream had ended")
                    : Header.corrupt(path, 0, "the file is missing");
        }
        try (var file = disk.openRead(path)) {
            if (file.size() != size) {
                throw Header.corrupt(
                        path, Math.min(file.size(), size), "the file has " + file.size() + " bytes, expected " + size);
            }
            filter.forward(file, 0, size);
        }
    }
}
