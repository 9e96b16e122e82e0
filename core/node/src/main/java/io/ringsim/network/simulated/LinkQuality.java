package io.ringsim.network.simulated;

/**
 * The latency and fault rates of a link in one direction. Each probability is between 0 and 1, and applies to each
 * message independently. Immutable.
 *
 * @param latency the latency distribution
 * @param loss the probability that a message is lost; on a reliable channel, a loss causes a retransmission
 * @param duplication the probability that a datagram is delivered twice
 * @param reordering the probability that a message is delayed, so that later datagrams can overtake it
 */
public record LinkQuality(Latency latency, double loss, double duplication, double reordering) {
    /**
     * Validates the probabilities.
     *
     * @throws IllegalArgumentException if a probability is not between 0 and 1
     */
    public LinkQuality {
        requireProbability("loss", loss);
        requireProbability("duplication", duplication);
        requireProbability("reordering", reordering);
    }

    /** {@return a link quality without loss, duplication or reordering} */
    public static LinkQuality of(Latency latency) {
        return new LinkQuality(latency, 0, 0, 0);
    }

    /**
     * {@return a copy with the given loss probability}
     *
     * @param probability the probability that a message is lost, from 0 to 1
     * @throws IllegalArgumentException if the probability is out of range
     */
    public LinkQuality withLoss(double probability) {
        return new LinkQuality(latency, probability, duplication, reordering);
    }

    private static void requireProbability(String name, double probability) {
        if (!(probability >= 0 && probability <= 1)) {
            throw new IllegalArgumentException(name + " must be from 0 to 1, not " + probability);
        }
    }
}
