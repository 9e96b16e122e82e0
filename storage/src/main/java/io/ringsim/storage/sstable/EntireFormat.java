package io.ringsim.storage.sstable;

import io.ringsim.network.wire.MalformedException;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;

/**
 * The wire format for streaming an entire SSTable, component by component.
 *
 * <pre>
 * content     frame of a manifest, components
 * manifest    int 0x52535345, byte version 1, the body of the SSTable's Statistics.db
 * components  CompressionInfo.db, Summary.db, Filter.db, Index.db, Data.db: each if present, exactly as stored
 * </pre>
 *
 * <p>The statistics give the size and checksum of each component. The receiver writes its own Statistics.db, because the
 * sender's commit log positions do not apply to it, and derives Digest.crc32 and TOC.txt from the statistics.
 */
final class EntireFormat {
    static final int MAGIC = 0x52535345;

    /** The order in which SSTable components are sent. If one is needed to verify another, it is sent first. */
    static final List<Component> ORDER =
            List.of(Component.COMPRESSION_INFO, Component.SUMMARY, Component.FILTER, Component.INDEX, Component.DATA);

    private static final byte VERSION = 1;

    private EntireFormat() {}

    static ByteBuffer write(Statistics statistics) {
        var body = statistics.write();
        return SectionFormat.frame(ByteBuffer.allocate(Integer.BYTES + 1 + body.remaining())
                .putInt(MAGIC)
                .put(VERSION)
                .put(body)
                .flip());
    }

    /** Parses a manifest whose magic number has already been checked. */
    static Statistics read(ByteBuffer body) throws MalformedException {
        body.getInt();
        int version = body.hasRemaining() ? body.get() : 0;
        if (version != VERSION) {
            throw new MalformedException("unsupported stream format version " + version + ", expected " + VERSION);
        }
        var statistics = Statistics.read(body.slice());
        if (statistics.part(Component.DATA).isEmpty()
                || statistics.part(Component.INDEX).isEmpty()) {
            throw new MalformedException("the manifest lacks the data or the index component");
        }
        return statistics;
    }

    /** Returns the statistics to store on the receiver: those of the sender, without its {@link SSTableOrigin}. */
    static Statistics withoutOrigin(Statistics sent) {
        return new Statistics(
                sent.partitioner(),
                sent.table(),
                sent.first(),
                sent.last(),
                sent.content().withOrigin(SSTableOrigin.NONE),
                new EnumMap<>(sent.components()));
    }
}
