package io.ringsim.nodetool;

import java.util.List;
import java.util.Optional;

/** The value of nodetool's State column. */
public enum NodetoolState {
    NORMAL("Normal"),
    LEAVING("Leaving"),
    JOINING("Joining"),
    MOVING("Moving");

    private static final List<NodetoolState> ALL = List.of(values());

    private final String word;

    NodetoolState(String word) {
        this.word = word;
    }

    static Optional<NodetoolState> ofWord(String word) {
        for (NodetoolState state : ALL) {
            if (state.word.equals(word)) {
                return Optional.of(state);
            }
        }
        return Optional.empty();
    }

    static Optional<NodetoolState> ofLetter(char letter) {
        for (NodetoolState state : ALL) {
            if (state.letter() == letter) {
                return Optional.of(state);
            }
        }
        return Optional.empty();
    }

    /** Returns true if the word at the given index of the line is a state. */
    static boolean isAt(String line, int index) {
        for (NodetoolState state : ALL) {
            int end = index + state.word.length();
            if (line.startsWith(state.word, index) && (end == line.length() || line.charAt(end) == ' ')) {
                return true;
            }
        }
        return false;
    }

    /** Returns the word that {@code nodetool ring} prints, such as {@code Normal}. */
    public String word() {
        return word;
    }

    /** Returns the letter that {@code nodetool status} prints, such as {@code N}. */
    public char letter() {
        return word.charAt(0);
    }
}
