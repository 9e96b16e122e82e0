package io.ringsim.cql.schema;

import static io.ringsim.cql.response.CqlError.config;
import static io.ringsim.cql.schema.SubOptions.require;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The validation of the {@code compression} option. It follows {@code CompressionParams#fromMap} and each compressor's
 * {@code create}. Each check takes the sub-options that it knows out of {@link SubOptions}, and any sub-option that
 * remains at the end is rejected as unknown.
 */
final class CompressionOptions {
    static final String PACKAGE = "org.apache.cassandra.io.compress.";
    private static final String CHUNK_LENGTH = "chunk_length_in_kb";
    private static final int DEFAULT_CHUNK_KIB = 16;
    private static final int MIN_ZSTD_LEVEL = -131_072;
    private static final int MAX_ZSTD_LEVEL = 22;

    private CompressionOptions() {}

    /** Returns the validated option as the schema stores it, with the full class name and the chunk length. */
    static SortedMap<String, String> normalize(SortedMap<String, String> requested) {
        var options = new SubOptions(requested);
        var stored = new TreeMap<>(requested);
        boolean isEnabled = options.take("enabled").map(Boolean::parseBoolean).orElse(!requested.isEmpty());
        if (!isEnabled) {
            require(
                    options.remainingNames().isEmpty(),
                    "If the 'enabled' option is set to false no other options must be specified");
            stored.put("enabled", "false");
            return stored;
        }
        var name = options.take("class")
                .orElseThrow(() -> config("Missing sub-option 'class' for the 'compression' option."));
        require(!name.isEmpty(), "The 'class' option must not be empty. To disable compression use 'enabled' : false");
        var compressor = name.contains(".") ? name : PACKAGE + name;
        takeCompressorOptions(compressor, options);
        stored.remove("enabled");
        stored.put("class", compressor);
        stored.put(CHUNK_LENGTH, Integer.toString(takeChunkLength(options)));
        double ratio = options.take(
                        "min_compress_ratio", Double::valueOf, text -> "Invalid value for min_compress_ratio")
                .orElse(0.0);
        require(ratio >= 0, "Invalid negative min_compress_ratio");
        require(ratio == 0 || ratio >= 1, "min_compress_ratio can either be 0 or greater than or equal to 1");
        if (!options.remainingNames().isEmpty()) {
            throw config(
                    "Unknown compression options " + options.remainingNames().get(0));
        }
        return stored;
    }

    private static int takeChunkLength(SubOptions options) {
        int length = options.take(CHUNK_LENGTH, Integer::valueOf, text -> "Invalid value for " + CHUNK_LENGTH)
                .orElse(DEFAULT_CHUNK_KIB);
        require(length <= Integer.MAX_VALUE / 1024, "Value of " + CHUNK_LENGTH + " is too large (" + length + ")");
        require(length > 0, "Invalid negative or null " + CHUNK_LENGTH);
        require(Integer.bitCount(length) == 1, CHUNK_LENGTH + " must be a power of 2");
        return length;
    }

    private static void takeCompressorOptions(String name, SubOptions options) {
        switch (name) {
            case PACKAGE + "LZ4Compressor" -> {
                options.takeMatching(
                        "lz4_compressor_type",
                        "high|fast",
                        text -> "Invalid compressor type '" + text
                                + "' specified for LZ4 parameter 'lz4_compressor_type'. Valid options are [high, fast].");
                options.takeMatching(
                        "lz4_high_compressor_level",
                        "\\+?0*([1-9]|1[0-7])",
                        text -> "Invalid value [" + text
                                + "] for parameter 'lz4_high_compressor_level'. Value must be between 1 and 17.");
            }
            case PACKAGE + "ZstdCompressor" -> {
                var errorPrefix = "ZstdCompressor.create() threw an error: java.lang.";
                int level = options.take(
                                "compression_level",
                                Integer::valueOf,
                                text -> errorPrefix + "NumberFormatException For input string: \"" + text + '"')
                        .orElse(0);
                require(
                        level >= MIN_ZSTD_LEVEL && level <= MAX_ZSTD_LEVEL,
                        errorPrefix + "IllegalArgumentException compression_level=" + level + " is invalid");
                checkZstandardLoads();
            }
            case PACKAGE + "SnappyCompressor", PACKAGE + "DeflateCompressor", PACKAGE + "NoopCompressor" -> {}
            default -> throw config("Could not create Compression for type " + name);
        }
    }

    /**
     * Rejects Zstandard if its library cannot be loaded. The library is an optional dependency, and it unpacks its
     * native code when its class is initialized, which can fail too.
     */
    private static void checkZstandardLoads() {
        try {
            Class.forName("com.github.luben.zstd.Zstd");
        } catch (ClassNotFoundException | LinkageError failure) {
            throw config(
                    "ZstdCompressor cannot be loaded on this node. Use LZ4Compressor, or add com.github.luben:zstd-jni"
                            + " and set java.io.tmpdir to a writable directory that is not mounted noexec. Cause: "
                            + failure,
                    failure);
        }
    }
}
