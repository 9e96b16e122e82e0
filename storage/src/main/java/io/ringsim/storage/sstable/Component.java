package io.ringsim.storage.sstable;

import java.util.Arrays;
import java.util.Optional;

/** One of the files that make up an SSTable. */
public enum Component {
    /** The partition data. */
    DATA("Data.db", 'D'),
    /** The position of each partition, and the column indexes of wide partitions. */
    INDEX("Index.db", 'I'),
    /** Every 128th partition key, used to find the index block to read. */
    SUMMARY("Summary.db", 'S'),
    /** The Bloom filter of the partition keys. Absent if {@code bloom_filter_fp_chance} is 1. */
    FILTER("Filter.db", 'F'),
    /** Statistics of the content, and the sizes and checksums of the other components. */
    STATISTICS("Statistics.db", 'M'),
    /**
     * The lengths of the chunks of {@link #DATA}. Absent if the data is uncompressed and all chunks have the regular
     * length.
     */
    COMPRESSION_INFO("CompressionInfo.db", 'C'),
    /** The CRC-32 of {@link #DATA} as a decimal number. */
    DIGEST("Digest.crc32", 'G'),
    /** The table of contents, which lists all components. An SSTable is complete once this file exists. */
    TOC("TOC.txt", 'T');

    private final String suffix;
    private final char letter;

    Component(String suffix, char letter) {
        this.suffix = suffix;
        this.letter = letter;
    }

    /** Returns the file name suffix, such as {@code Data.db}. */
    public String suffix() {
        return suffix;
    }

    byte letter() {
        return (byte) letter;
    }

    static Optional<Component> fromSuffix(String suffix) {
        return Arrays.stream(values())
                .filter(component -> component.suffix.equals(suffix))
                .findFirst();
    }

    static Optional<Component> fromLetter(int letter) {
        return Arrays.stream(values())
                .filter(component -> component.letter == letter)
                .findFirst();
    }
}
