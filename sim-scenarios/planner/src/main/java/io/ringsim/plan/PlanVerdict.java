package io.ringsim.plan;

/** The predicted outcome of a change. */
public enum PlanVerdict {
    WILL_WORK("will work"),
    WITH_RISKS("will work, with risks"),
    /** The operation starts, but does not complete. */
    WILL_FAIL("will fail"),
    /** The operation is rejected before it changes the ring. */
    REFUSED("refused");

    private final String text;

    PlanVerdict(String text) {
        this.text = text;
    }

    public boolean works() {
        return this == WILL_WORK || this == WITH_RISKS;
    }

    @Override
    public String toString() {
        return text;
    }
}
