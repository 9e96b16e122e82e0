package io.ringsim.streaming;

import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.File;

/** A received chunk, with the file that it belongs to, on its way to the disk. */
record ReceivedChunk(File file, Chunk chunk) implements ChunkReceiver.Element {
    /** Returns the file offset just past this chunk. */
    long end() {
        return chunk.offset() + chunk.length();
    }

    boolean isLast() {
        return end() == file.header().bytes();
    }
}
