package io.ringsim.cql.type;

import io.ringsim.data.Bytes;
import java.util.Optional;
import java.util.stream.IntStream;

/** A measure of how close two float vectors are. A higher score means closer. */
public enum Similarity {
    EUCLIDEAN,
    DOT_PRODUCT,
    COSINE;

    private static final double MAX_COMPONENT = 1e17;

    /** Returns the score of two serialized vectors of the same dimension. */
    public float score(Bytes left, Bytes right) {
        var leftFloats = left.toBuffer().asFloatBuffer();
        var rightFloats = right.toBuffer().asFloatBuffer();
        double dotProduct = 0;
        double distanceSquared = 0;
        double leftNormSquared = 0;
        double rightNormSquared = 0;
        while (leftFloats.hasRemaining()) {
            double a = leftFloats.get();
            double b = rightFloats.get();
            dotProduct += a * b;
            distanceSquared += (a - b) * (a - b);
            leftNormSquared += a * a;
            rightNormSquared += b * b;
        }
        return (float)
                switch (this) {
                    case EUCLIDEAN -> 1 / (1 + distanceSquared);
                    case DOT_PRODUCT -> (1 + dotProduct) / 2;
                    case COSINE -> (1 + dotProduct / Math.sqrt(leftNormSquared * rightNormSquared)) / 2;
                };
    }

    /** Returns false for the cosine of an all-zero vector, which has no direction. */
    public boolean isDefinedFor(Bytes vector) {
        var components = vector.toBuffer().asFloatBuffer();
        return this != COSINE || IntStream.range(0, components.limit()).anyMatch(i -> components.get(i) != 0);
    }

    /**
     * Returns the reason why an index cannot store or search for a vector, or empty if the vector is valid. See
     * Cassandra's {@code OnHeapGraph#validateIndexable}.
     */
    public Optional<String> rejectionReason(Bytes vector) {
        var components = vector.toBuffer().asFloatBuffer();
        for (int i = 0; i < components.limit(); i++) {
            float value = components.get(i);
            if (!Float.isFinite(value) || Math.abs(value) > MAX_COMPONENT) {
                return Optional.of((Float.isFinite(value) ? "Out-of-bounds" : "non-finite") + " value at vector[" + i
                        + "]=" + value);
            }
        }
        return isDefinedFor(vector)
                ? Optional.empty()
                : Optional.of("Zero vectors cannot be indexed or queried with cosine similarity");
    }
}
