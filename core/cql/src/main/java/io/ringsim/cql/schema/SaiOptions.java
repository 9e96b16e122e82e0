package io.ringsim.cql.schema;

import io.ringsim.cql.type.Similarity;
import io.ringsim.data.Bytes;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;

/** The options of a storage-attached index (SAI) that decide which rows a query finds. */
public record SaiOptions(boolean isCaseSensitive, boolean normalizes, boolean foldsToAscii, Similarity similarity) {
    /** Normalization can take quadratic time. It is skipped for values that are far too large for the index. */
    private static final int MAX_NORMALIZED_BYTES = 32 << 10;

    /** Reads the options of an index definition, with Cassandra's defaults. */
    public static SaiOptions of(Map<String, String> options) {
        return new SaiOptions(
                !"false".equalsIgnoreCase(options.get("case_sensitive")),
                Boolean.parseBoolean(options.get("normalize")),
                Boolean.parseBoolean(options.get("ascii")),
                Arrays.stream(Similarity.values())
                        .filter(function -> function.name().equalsIgnoreCase(options.get("similarity_function")))
                        .findFirst()
                        .orElse(Similarity.COSINE));
    }

    /** Returns true if different texts can have the same {@link #term}. */
    public boolean transformsText() {
        return !isCaseSensitive || normalizes || foldsToAscii;
    }

    /** Returns the form in which a value is indexed and compared ({@code NonTokenizingAnalyzer#getFilterPipeline}). */
    public Bytes term(Bytes value) {
        if (!transformsText()) {
            return value;
        }
        var cased = isCaseSensitive ? value.toUtf8() : value.toUtf8().toLowerCase(Locale.ROOT);
        var normalized = normalizes && value.size() <= MAX_NORMALIZED_BYTES
                ? Normalizer.normalize(cased, Normalizer.Form.NFC)
                : cased;
        return Bytes.utf8(foldsToAscii ? AsciiFolding.fold(normalized) : normalized);
    }
}
