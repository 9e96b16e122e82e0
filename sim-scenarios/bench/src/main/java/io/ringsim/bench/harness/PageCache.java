package io.ringsim.bench.harness;

import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;

/**
 * Wraps a load so that every other round starts with recently used memory. A virtual machine may return freed memory to
 * its hypervisor, and touching that memory again costs several times as much as the write itself. The effect depends on
 * the allocation pattern of the code being measured. RingSim and the baseline therefore each run both with and without
 * recently used memory, and the best round of each is reported.
 */
@RealWorld("writes to the page cache")
public final class PageCache implements Alternation.Load {
    /**
     * The size of each write. It equals the write size of the baseline programs, because the kernel allocates and frees
     * page cache in pieces of the size that was written.
     */
    private static final int WRITE_BYTES = 1 << 20;

    private final long bytes;
    private final Alternation.Load load;
    private boolean isWarmRound;

    private PageCache(long bytes, Alternation.Load load) {
        this.bytes = bytes;
        this.load = load;
    }

    /** Returns a load that touches and frees the given number of bytes of page cache before every other round. */
    public static Alternation.Load warm(long bytes, Alternation.Load load) {
        return new PageCache(bytes, load);
    }

    @Override
    public Alternation.Work prepare() {
        var work = load.prepare();
        isWarmRound = !isWarmRound;
        if (isWarmRound) {
            touchPages();
        }
        return work;
    }

    private void touchPages() {
        var buffer = ByteBuffer.allocateDirect(WRITE_BYTES);
        try (var folder = BenchFolder.create("memory");
                var file = FileChannel.open(
                        folder.path().resolve("memory"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (long position = 0; position < bytes; position += WRITE_BYTES) {
                file.write(buffer.clear(), position);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
