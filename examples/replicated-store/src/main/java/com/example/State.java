package com.example;

import java.io.Serializable;
import java.util.TreeMap;

/** The whole content of the store, as the primary of an epoch wrote it. Real stores replicate changes instead. */
record State(long epoch, long version, TreeMap<String, Integer> values) implements Serializable {
    static final State EMPTY = new State(0, 0, new TreeMap<>());

    static State newer(State one, State other) {
        boolean isNewer = one.epoch == other.epoch ? one.version > other.version : one.epoch > other.epoch;
        return isNewer ? one : other;
    }

    State next(long primaryEpoch) {
        return new State(primaryEpoch, version + 1, values);
    }

    State with(String key, int value) {
        var changed = new TreeMap<>(values);
        changed.put(key, value);
        return new State(epoch, version, changed);
    }

    @Override
    public String toString() {
        return epoch + "." + version + values;
    }
}
