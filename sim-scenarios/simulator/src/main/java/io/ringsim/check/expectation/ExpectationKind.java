package io.ringsim.check.expectation;

import io.ringsim.input.Units;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.yaml.InlineYaml;
import java.util.Optional;

/**
 * The scenario file syntax of one kind of expectation.
 *
 * @param form its keys, the first of which identifies the kind
 */
record ExpectationKind<E extends Expectation>(Class<E> type, Form<E> form) {
    /** The type of a key that only names its expectation. */
    static final KeyType<Boolean> TRUE = KeyType.of("{ \"const\": true }", Units::flag, String::valueOf)
            .withCheck((value, symbols) ->
                    KeyType.require(value, "this expectation cannot be false", "use true, or remove the expectation"));

    /**
     * Returns the key that identifies a kind. It needs no remedy for being absent, because its presence selects the
     * kind.
     */
    static <T> FormKey<T> key(String name, KeyType<T> type) {
        return FormKey.required(name, type, "");
    }

    String key() {
        return form.schema().keys().keySet().iterator().next();
    }

    /** Returns the keys of an expectation, or empty if it is of another kind. */
    Optional<InlineYaml> write(Expectation expectation) {
        return Optional.of(expectation).filter(type::isInstance).map(type::cast).map(form::write);
    }
}
