package io.ringsim.streaming;

import io.ringsim.storage.StreamableFile;

/**
 * A selected file of which the receiver has a part or all from an earlier session.
 *
 * @param offset the number of leading bytes that the receiver has
 */
record ReusedFile(StreamableFile file, long offset) {
    boolean isWhole() {
        return offset == file.bytes();
    }
}
