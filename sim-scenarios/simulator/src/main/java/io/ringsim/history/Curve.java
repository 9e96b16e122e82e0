package io.ringsim.history;

import java.util.ArrayList;
import java.util.List;

/**
 * A piecewise linear approximation of a time series. A point is stored only where the rate of change differs, and no
 * sample deviates from the line by more than twice the tolerance.
 */
final class Curve {
    private final List<Long> corners = new ArrayList<>();
    private final double tolerance;
    private long cornerAt;
    private long cornerValue;
    private long lastAt;
    private long lastValue;

    // The slopes from the last corner that pass all later samples within the tolerance.
    private double minSlope = Double.NEGATIVE_INFINITY;
    private double maxSlope = Double.POSITIVE_INFINITY;

    /** Creates a curve that starts with the given sample. */
    Curve(long at, long value, double tolerance) {
        this.tolerance = tolerance;
        this.lastAt = at;
        this.lastValue = value;
        addCorner();
    }

    /** Adds a later sample, or corrects the sample at the same time. */
    void add(long at, long value) {
        if (at > cornerAt) {
            double lowerSlope = (value - tolerance - cornerValue) / (at - cornerAt);
            double upperSlope = (value + tolerance - cornerValue) / (at - cornerAt);
            if (lowerSlope > maxSlope || upperSlope < minSlope) {
                addCorner();
                lowerSlope = (value - tolerance - cornerValue) / Math.max(1, at - cornerAt);
                upperSlope = (value + tolerance - cornerValue) / Math.max(1, at - cornerAt);
            }
            minSlope = Math.max(minSlope, lowerSlope);
            maxSlope = Math.min(maxSlope, upperSlope);
        }
        lastAt = at;
        lastValue = value;
    }

    /** Adds the final sample. A decrease is recorded as a sudden drop, not as a gradual decline. */
    void end(long at, long value) {
        if (value < lastValue) {
            add(Math.max(lastAt, at - 1), lastValue);
            addCorner();
        }
        add(at, value);
    }

    private void addCorner() {
        corners.addAll(List.of(lastAt, lastValue));
        cornerAt = lastAt;
        cornerValue = lastValue;
        minSlope = Double.NEGATIVE_INFINITY;
        maxSlope = Double.POSITIVE_INFINITY;
    }

    long last() {
        return lastValue;
    }

    /** Returns the corners and the last value, each as a time in milliseconds followed by the value. */
    List<Long> points() {
        var points = new ArrayList<>(corners);
        if (lastAt != cornerAt || lastValue != cornerValue) {
            points.addAll(List.of(lastAt, lastValue));
        }
        return points;
    }
}
