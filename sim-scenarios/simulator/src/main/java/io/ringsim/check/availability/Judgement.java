package io.ringsim.check.availability;

import io.ringsim.check.exemption.Assessment;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.Rule;
import java.util.Optional;

/**
 * Whether a request had to succeed and, if not, why.
 *
 * @param shortage the precondition of success that was not met, such as enough healthy replicas; empty if all were
 *     met
 * @param exemption the rule that allowed the request to fail although all preconditions were met
 * @param replicas the health of the replicas; empty if the request was judged without assessing them
 */
record Judgement(Optional<String> shortage, Optional<Exemption> exemption, Optional<Assessment> replicas) {
    static Judgement lacking(String shortage, Optional<Assessment> replicas) {
        return new Judgement(Optional.of(shortage), Optional.empty(), replicas);
    }

    static Judgement of(Optional<Exemption> exemption, Assessment replicas) {
        return new Judgement(Optional.empty(), exemption, Optional.of(replicas));
    }

    boolean isRequired() {
        return shortage.isEmpty() && exemption.isEmpty();
    }

    boolean isUnder(Rule rule) {
        return exemption.isPresent() && exemption.get().rule() == rule;
    }
}
