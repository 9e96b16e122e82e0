package io.ringsim.nodetool;

/** The value of nodetool's Status column: whether the queried node sees a node as up or down. */
public enum UpOrDown {
    UP("Up"),
    DOWN("Down"),
    UNKNOWN("?");

    private final String word;

    UpOrDown(String word) {
        this.word = word;
    }

    static UpOrDown ofLetter(char letter) {
        return switch (letter) {
            case 'U' -> UP;
            case 'D' -> DOWN;
            default -> UNKNOWN;
        };
    }

    /** Returns the word that {@code nodetool ring} prints, such as {@code Up}. */
    String word() {
        return word;
    }

    /** Returns the letter that {@code nodetool status} prints, such as {@code U}. */
    public char letter() {
        return word.charAt(0);
    }
}
