package io.ringsim.streaming;

/**
 * The number of bytes that the disk would best be given next. The {@link LaneSource} and the {@link AppendSink} of a
 * stream share it; one actor runs both.
 */
final class ReadSizeHint {
    private int bytes = Integer.MAX_VALUE;

    void is(int convenient) {
        bytes = convenient;
    }

    int bytes() {
        return bytes;
    }
}
