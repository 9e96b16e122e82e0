package io.ringsim.check.exemption;

import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.setup.RingSettings;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.workload.Contact;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;

/**
 * The rules of a ring whose topology is in the metadata log. Replicas correct a coordinator that has an outdated ring,
 * so an outdated ring excuses no anomaly.
 */
record LogRules(RingSettings settings) implements ProtocolRules {
    /** Changes finish one at a time, so each is planned as if it were the only one. */
    @Override
    public Collection<TokenRing> ringsAfter(RingView view) {
        return view.futureRings().values();
    }

    @Override
    public RingView planningView(RingView first, RingView later) {
        return later;
    }

    @Override
    public Contact withRelevantViewAge(Contact contact) {
        return contact.withoutViewAge();
    }

    @Override
    public LateData lateData() {
        return new LateData(settings.requests().writeRequestTimeout(), "writes in flight");
    }

    @Override
    public Rule ruleAfterRestore() {
        return settings.operations().quorumSources() ? Rule.DEAD_REPLICA : Rule.SINGLE_SOURCE;
    }

    /**
     * A progress barrier gives both ends of a session the same ring, so a session can be cancelled but not rejected.
     */
    @Override
    public Set<FailureCause> causesOfOutdatedRing() {
        return EnumSet.of(FailureCause.CANCELLED);
    }
}
