package io.ringsim.nodetool;

import java.util.regex.Pattern;

/** Recognizes addresses that were anonymized before pasting, such as {@code 10.0.x.x} or {@code <redacted>}. */
final class MaskedAddress {
    static final String REMEDY = "give each node a distinct name without spaces, such as node1 and node2";

    private static final Pattern MASK = Pattern.compile(
            "(?i)[*#<?\u2026]|\\.\\.|xx|\\b[xyz]+\\b|\\dx|redacted|masked|hidden|removed|^\\[?(ip|host)(_?addr\\w*)?\\]?$");

    private MaskedAddress() {}

    /** Returns whether the address contains a placeholder. Several nodes may then share it. */
    static boolean isMasked(String address) {
        return MASK.matcher(address).find();
    }
}
