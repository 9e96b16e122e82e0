package io.ringsim.verification;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The serialized structure of a type or channel.
 *
 * @param members a record's fields with their types, in order; the names of subtypes or constants; or a channel's guarantee
 *     and type
 */
record Layout(Kind kind, List<String> members) {
    enum Kind {
        RECORD,
        SEALED,
        ENUM,
        CHANNEL
    }

    /** Parses the result of {@link #toString}. */
    static Layout parse(String text) {
        int open = text.indexOf('(');
        var members = text.substring(open + 1, text.length() - 1);
        return new Layout(
                Kind.valueOf(text.substring(0, open).toUpperCase(Locale.ROOT)),
                members.isEmpty() ? List.of() : List.of(members.split(", ", -1)));
    }

    /** Returns why this layout cannot follow an earlier one, or empty if it only adds to it. */
    Optional<String> conflictWith(Layout earlier) {
        boolean isCompatible = kind == earlier.kind
                && switch (kind) {
                    case RECORD ->
                        members.stream().limit(earlier.members.size()).toList().equals(earlier.members);
                    case SEALED, ENUM -> members.containsAll(earlier.members);
                    case CHANNEL -> equals(earlier);
                };
        return isCompatible ? Optional.empty() : Optional.of("was " + earlier + ", and is " + this);
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + "(" + String.join(", ", members) + ")";
    }
}
