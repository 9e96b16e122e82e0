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
    private long corner;
    private long lastAt;
    private long last;
    private double slowest = Double.NEGATIVE_INFINITY;
    private double fastest = Double.POSITIVE_INFINITY;

    /** Creates a curve that starts with the given sample. */
    Curve(long at, long value, double tolerance) {
        this.tolerance = tolerance;
        this.lastAt = at;
        this.last = value;
        bend();
    }

    /** Adds a later sample, or corrects the sample at the same time. */
    void add(long at, long value) {
        if (at > cornerAt) {
            double slow = (value - tolerance - corner) / (at - cornerAt);
            double fast = (value + tolerance - corner) / (at - cornerAt);
            if (slow > fastest || fast < slowest) {
                bend();
                slow = (value - tolerance - corner) / Math.max(1, at - cornerAt);
                fast = (value + tolerance - corner) / Math.max(1, at - cornerAt);
            }
            slowest = Math.max(slowest, slow);
            fastest = Math.min(fastest, fast);
        }
        lastAt = at;
        last = value;
    }

    /** Adds the final sample. A decrease is recorded as a sudden drop, not as a gradual decline. */
    void end(long at, long value) {
        if (value < last) {
            add(Math.max(lastAt, at - 1), last);
            bend();
        }
        add(at, value);
    }

    private void bend() {
        corners.addAll(List.of(lastAt, last));
        cornerAt = lastAt;
        corner = last;
        slowest = Double.NEGATIVE_INFINITY;
        fastest = Double.POSITIVE_INFINITY;
    }

    long last() {
        return last;
    }

    /** Returns the corners and the last value, each as a time in milliseconds followed by the value. */
    List<Long> points() {
        var points = new ArrayList<>(corners);
        if (lastAt != cornerAt || last != corner) {
            points.addAll(List.of(lastAt, last));
        }
        return points;
    }
}
