package io.ringsim.history;

import java.util.ArrayList;
import java.util.List;

/**
 * A piecewise linear approximation of a time series. A point is stored only where the rate of change differs, and no
 * sample deviates from the line by more than twice the tolerance. This is the swinging door algorithm: each sample narrows
 * the range of possible slopes, and the previous sample becomes a corner when that range is empty.
 */
final class Curve {
    /** The corners of the line, as alternating times in milliseconds and values. */
    private final List<Long> corners = new ArrayList<>();

    private final double tolerance;
    private long cornerMillis;
    private long cornerValue;
    private long lastMillis;
    private long lastValue;

    // The slopes from the last corner that pass all later samples within the tolerance.
    private double minSlope = Double.NEGATIVE_INFINITY;
    private double maxSlope = Double.POSITIVE_INFINITY;

    /** Creates a curve that starts with the given sample. */
    Curve(long millis, long value, double tolerance) {
        this.tolerance = tolerance;
        this.lastMillis = millis;
        this.lastValue = value;
        makeLastSampleCorner();
    }

    /** Adds a later sample, or corrects the sample at the same time. */
    void add(long millis, long value) {
        if (millis > cornerMillis) {
            double lowerSlope = (value - tolerance - cornerValue) / (millis - cornerMillis);
            double upperSlope = (value + tolerance - cornerValue) / (millis - cornerMillis);
            if (lowerSlope > maxSlope || upperSlope < minSlope) {
                makeLastSampleCorner();
                lowerSlope = (value - tolerance - cornerValue) / Math.max(1, millis - cornerMillis);
                upperSlope = (value + tolerance - cornerValue) / Math.max(1, millis - cornerMillis);
            }
            minSlope = Math.max(minSlope, lowerSlope);
            maxSlope = Math.min(maxSlope, upperSlope);
        }
        lastMillis = millis;
        lastValue = value;
    }

    /** Adds the final sample. A decrease is recorded as a sudden drop, not as a gradual decline. */
    void finish(long millis, long value) {
        if (value < lastValue) {
            add(Math.max(lastMillis, millis - 1), lastValue);
            makeLastSampleCorner();
        }
        add(millis, value);
    }

    private void makeLastSampleCorner() {
        corners.addAll(List.of(lastMillis, lastValue));
        cornerMillis = lastMillis;
        cornerValue = lastValue;
        minSlope = Double.NEGATIVE_INFINITY;
        maxSlope = Double.POSITIVE_INFINITY;
    }

    long lastValue() {
        return lastValue;
    }

    /** Returns the corners and the last value, each as a time in milliseconds followed by the value. */
    List<Long> points() {
        var points = new ArrayList<>(corners);
        if (lastMillis != cornerMillis || lastValue != cornerValue) {
            points.addAll(List.of(lastMillis, lastValue));
        }
        return points;
    }
}
