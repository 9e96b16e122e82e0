package io.ringsim.storage.sized;

/**
 * The parameters that estimate the bytes streamed for SSTable sections when only SSTable sizes are known. Immutable.
 *
 * <p>The model was validated against a measured bootstrap of Cassandra 5.0.5 (3 nodes with 7 to 8 SSTables each, 16
 * vnodes, RF 2). It predicts the bytes that each peer sent within 0.4 %, which is about the random variation in the
 * number of rows per range.
 *
 * @param dataPerMille the share of an SSTable's size that is in its Data component, in thousandths, from 1 to 1000.
 *     Sections carry only this component. The measured value was 981 with 1 KiB rows; the remainder is the Index,
 *     Filter, Statistics and other components.
 * @param chunkBytes the uncompressed size of a compression chunk, in bytes; positive. Chunks are sent whole, so each section
 *     boundary inside a file adds half a chunk on average. The default chunk length is 16 KiB since Cassandra 4.0, and
 *     was 64 KiB before.
 * @param entireSSTables whether an SSTable that lies entirely within the requested ranges is sent with all its
 *     components (Cassandra 4.0 and later) instead of as sections
 * @param components the number of component files per SSTable; positive. An SSTable that is sent entire counts as this
 *     many files.
 */
public record SizeModel(int dataPerMille, int chunkBytes, boolean entireSSTables, int components) {
    /**
     * Validates the parameters.
     *
     * @throws IllegalArgumentException if {@code dataPerMille} is not from 1 to 1000, or {@code chunkBytes} or
     *     {@code components} is not positive
     */
    public SizeModel {
        if (dataPerMille < 1 || dataPerMille > 1000) {
            throw new IllegalArgumentException("dataPerMille must be 1 to 1000, but is " + dataPerMille);
        }
        if (chunkBytes < 1 || components < 1) {
            throw new IllegalArgumentException("chunkBytes and components must be positive");
        }
    }

    /** {@return the default model: 98.1 % data, 16 KiB chunks, 7 components, and no streaming of entire SSTables} */
    public static SizeModel defaults() {
        return new SizeModel(981, 16 * 1024, /* entireSSTables= */ false, 7);
    }

    /** {@return a copy with streaming of entire SSTables enabled or disabled} */
    public SizeModel withEntireSSTables(boolean entire) {
        return new SizeModel(dataPerMille, chunkBytes, entire, components);
    }
}
