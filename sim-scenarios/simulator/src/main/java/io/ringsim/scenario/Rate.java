package io.ringsim.scenario;

/** A data rate in bytes per second. Zero means unlimited. */
public record Rate(long bytesPerSecond) {
    public static final Rate UNLIMITED = new Rate(0);

    public Rate {
        if (bytesPerSecond < 0) {
            throw new IllegalArgumentException("a rate must not be negative: " + bytesPerSecond);
        }
    }

    public boolean isUnlimited() {
        return bytesPerSecond == 0;
    }
}
