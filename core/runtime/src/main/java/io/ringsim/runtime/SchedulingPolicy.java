package io.ringsim.runtime;

/** The rule that chooses which actor runs next when several are ready at the same virtual instant. */
public enum SchedulingPolicy {
    /** Picks the next actor at random, so each seed produces a different interleaving. */
    SEEDED,
    /** Runs actors in the order in which they became ready. */
    FIFO,
    /**
     * Gives each actor a random priority, and runs the ready actor with the highest priority. At a few random points,
     * that actor drops to the lowest priority. One actor can therefore lag behind the others for many steps, which
     * rarely happens with {@link #SEEDED}.
     */
    PRIORITIES,
    /** Uses one of the other policies, chosen from the seed. */
    MIXED;

    /** Resolves {@link #MIXED} to the policy of one run. Of eight runs, one is FIFO, three use priorities, and four are seeded. */
    SchedulingPolicy resolve(Randomness random) {
        if (this != MIXED) {
            return this;
        }
        return switch (random.nextInt(8)) {
            case 0 -> FIFO;
            case 1, 2, 3 -> PRIORITIES;
            default -> SEEDED;
        };
    }
}
