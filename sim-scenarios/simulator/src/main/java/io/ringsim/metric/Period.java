package io.ringsim.metric;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** An interval of virtual time, including both ends. */
public record Period(Duration from, Duration until) {
    /** Returns the time from the start of a run until an instant, as the one period of a list. */
    public static List<Period> fromStart(Duration until) {
        return List.of(new Period(Duration.ZERO, until));
    }

    public Duration length() {
        return until.minus(from);
    }

    public double seconds() {
        return length().toNanos() / 1e9;
    }

    public boolean contains(Duration time) {
        return time.compareTo(from) >= 0 && time.compareTo(until) <= 0;
    }

    /** Returns the time that both periods cover. Its length is negative if there is none. */
    Period intersect(Period other) {
        return new Period(max(from, other.from), until.compareTo(other.until) < 0 ? until : other.until);
    }

    /** Returns the time that both lists cover. */
    public static List<Period> intersect(List<Period> periods, List<Period> otherPeriods) {
        var common = new ArrayList<Period>();
        for (var period : periods) {
            otherPeriods.forEach(other -> common.add(period.intersect(other)));
        }
        common.removeIf(period -> period.length().isNegative());
        return common;
    }

    /** Returns the period from the earliest start to the latest end, or empty if there is no period. */
    public static Optional<Period> spanOf(List<Period> periods) {
        var union = union(periods);
        return union.stream().findFirst().map(first -> new Period(first.from, union.get(union.size() - 1).until));
    }

    /** Returns the fraction of this period that lies in another one. An instant lies in it wholly, or not at all. */
    public double fractionIn(Period other) {
        if (length().isZero()) {
            return other.contains(from) ? 1 : 0;
        }
        return Math.max(0, intersect(other).seconds() / seconds());
    }

    /** Returns the time that any of the periods covers, as disjoint periods in time order. */
    public static List<Period> union(List<Period> periods) {
        var sorted = new ArrayList<>(periods);
        sorted.sort(Comparator.comparing(Period::from));
        var union = new ArrayList<Period>();
        for (var next : sorted) {
            int last = union.size() - 1;
            if (last >= 0 && union.get(last).contains(next.from)) {
                union.set(last, new Period(union.get(last).from, max(union.get(last).until, next.until)));
            } else {
                union.add(next);
            }
        }
        return union;
    }

    /** Returns the sum of the lengths. */
    public static Duration totalLength(List<Period> periods) {
        return periods.stream().map(Period::length).reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration max(Duration first, Duration second) {
        return first.compareTo(second) > 0 ? first : second;
    }
}
