package io.ringsim.run;

import io.ringsim.check.CarriedBytes;
import io.ringsim.check.HostChecks;
import io.ringsim.check.InvariantChecks;
import io.ringsim.check.LogAssertions;
import io.ringsim.check.MetadataChecks;
import io.ringsim.check.ProtocolChecks;
import io.ringsim.check.Quarantines;
import io.ringsim.check.SendWindows;
import io.ringsim.check.SendingRates;
import io.ringsim.check.StrictSources;
import io.ringsim.check.membership.MembershipChecks;
import io.ringsim.history.RunLog;
import io.ringsim.process.RunningRing;
import io.ringsim.scenario.Scenario;
import java.util.List;

/** The checks that follow the events of the nodes and the network throughout a run. */
record RingWatchers(
        HostChecks hosts,
        MetadataChecks metadata,
        LogAssertions log,
        ProtocolChecks protocol,
        MembershipChecks membership,
        Quarantines quarantines,
        StrictSources sources,
        SendingRates sendingRates,
        SendWindows sendWindows,
        CarriedBytes carriedBytes) {
    static RingWatchers of(Scenario scenario, RunningRing ring, RunLog log, InvariantChecks invariants) {
        var settings = ring.settings();
        return new RingWatchers(
                new HostChecks(scenario, ring, log, invariants),
                new MetadataChecks(ring, invariants),
                new LogAssertions(
                        ring,
                        scenario.tunings()
                                .allMatch(tuning -> tuning.operations().consistentRangeMovement())),
                ProtocolChecks.of(ring),
                new MembershipChecks(ring, settings, scenario.model(), log.faults(), invariants),
                new Quarantines(ring),
                new StrictSources(ring, invariants, settings.operations().consistentRangeMovement()),
                new SendingRates(ring),
                new SendWindows(ring),
                new CarriedBytes(settings.streaming().resumesStreams()));
    }

    void subscribe(RunningRing ring, InvariantChecks invariants) {
        List.of(sources, quarantines, membership, hosts, metadata, log).forEach(ring::listen);
        protocol.observers(log, invariants).forEach(ring::listen);
        ring.network().observe(sendingRates);
        ring.network().observe(sendWindows);
        ring.network().observe(carriedBytes);
    }
}
