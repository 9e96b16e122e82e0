package io.ringsim.ring;

/**
 * The datacenter and rack of a node. Immutable.
 *
 * @param rack the rack name within the datacenter
 */
public record Location(String datacenter, String rack) {
    /**
     * Validates the names.
     *
     * @throws IllegalArgumentException if a name is blank
     */
    public Location {
        if (datacenter.isBlank() || rack.isBlank()) {
            throw new IllegalArgumentException("datacenter and rack names must not be blank");
        }
    }

    @Override
    public String toString() {
        return datacenter + ":" + rack;
    }
}
