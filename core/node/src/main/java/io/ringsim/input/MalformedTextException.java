package io.ringsim.input;

/** Thrown when a value cannot be parsed. Carries a description of the error and a suggested fix. */
public final class MalformedTextException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final String description;
    private final String remedy;

    public MalformedTextException(String description, String remedy) {
        super(description + "; " + remedy);
        this.description = description;
        this.remedy = remedy;
    }

    public MalformedTextException(String description, String remedy, Throwable cause) {
        this(description, remedy);
        initCause(cause);
    }

    public String description() {
        return description;
    }

    public String remedy() {
        return remedy;
    }
}
