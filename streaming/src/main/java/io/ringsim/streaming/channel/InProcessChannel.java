package io.ringsim.streaming.channel;

import io.ringsim.runtime.BlockingCode;
import io.ringsim.storage.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * An in-process data channel, which hands buffers from the sender to the receiver without copying. The sender reads a
 * file into one buffer while the receiver consumes another. This is cheaper than memory-mapping, whose page faults are
 * expensive on some virtual machines.
 */
@BlockingCode("blocks each end until the other is ready")
final class InProcessChannel implements OutboundChannel, InboundChannel {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final PageBuffers buffers;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /** The buffer that the sender is handing over. It is in use until the receiver has consumed it and reads again. */
    private ByteBuffer offered = NOTHING;

    private boolean isOffering;
    private boolean isClosed;

    InProcessChannel(PageBuffers buffers) {
        this.buffers = buffers;
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        if (bytes.hasRemaining()) {
            offer(bytes);
            awaitTaken();
        }
    }

    @Override
    public void write(DiskFile file, long position, long count) throws IOException {
        var next = buffers.take();
        var previous = buffers.take();
        for (long bytesOffered = 0; bytesOffered < count; ) {
            int partLength = (int) Math.min(next.capacity(), count - bytesOffered);
            file.readFully(next.clear().limit(partLength), position + bytesOffered);
            offer(next.flip());
            bytesOffered += partLength;
            var swapped = previous;
            previous = next;
            next = swapped;
        }
        awaitTaken();
        // Not in a finally block: if the channel was closed, the receiver may still be using one of the buffers.
        buffers.release(next);
        buffers.release(previous);
    }

    /** Blocks until the receiver has finished with the previous buffer, then offers this one. */
    private void offer(ByteBuffer bytes) throws IOException {
        lock.lock();
        try {
            awaitTaken();
            offered = bytes;
            isOffering = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void awaitTaken() throws IOException {
        lock.lock();
        try {
            waitUntil(() -> !isOffering || isClosed);
            if (isOffering) {
                throw new IOException("the receiver closed the data channel");
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public ByteBuffer read(int atMost) throws IOException {
        lock.lock();
        try {
            if (isOffering && !offered.hasRemaining()) {
                isOffering = false;
                changed.signalAll();
            }
            waitUntil(() -> isOffering || isClosed);
            if (!isOffering) {
                return NOTHING;
            }
            int partLength = Math.min(atMost, offered.remaining());
            var part = offered.slice(offered.position(), partLength);
            offered.position(offered.position() + partLength);
            return part;
        } finally {
            lock.unlock();
        }
    }

    private void waitUntil(BooleanSupplier condition) throws IOException {
        try {
            while (!condition.getAsBoolean()) {
                changed.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the other end of the data channel", e);
        }
    }

    @Override
    public void abort() {
        close();
    }

    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
