package io.ringsim.scenario.hosts;

import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.HostsSpec;
import io.ringsim.sim.SimulatedHosts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The hosts of a run and the network between them. Records the periods in which the ring must be available. */
final class Fleet {
    /** How long a ring must look healthy before its requests must succeed. Longer than detecting and downing a host. */
    static final Duration RECOVERY = Duration.ofSeconds(30);

    /**
     * A period in which requests must succeed. It starts when no partition or pause is active, at most one member is
     * stopped, and all other members have been NORMAL and have seen each other up for {@link #RECOVERY}. Only the next
     * step of the timeline ends it, not a problem that the ring develops by itself.
     *
     * @param serving the numbers of the running members
     * @param isComplete whether no member is stopped
     */
    record Healthy(Duration from, Duration until, List<Integer> serving, boolean isComplete) {}

    private final SimulatedHosts machines;
    private final Agenda agenda;
    private final HostsLog log;
    private final List<Host> hosts;
    private final List<List<Host>> partitions = new ArrayList<>();
    private final List<Healthy> periods = new ArrayList<>();
    private final List<Healthy> recoveries = new ArrayList<>();
    private Optional<Healthy> recovering = Optional.empty();
    private Optional<Healthy> healthy = Optional.empty();
    private Duration lastTrouble = Duration.ZERO;
    private int pauses;

    Fleet(HostsSpec spec, SimulatedHosts machines, Agenda agenda, HostsLog log) {
        this.machines = machines;
        this.agenda = agenda;
        this.log = log;
        this.hosts = spec.numbers().stream()
                .map(number -> new Host(number, spec, machines, log))
                .toList();
    }

    List<Host> hosts() {
        return hosts;
    }

    List<Host> members() {
        return hosts.stream().filter(Host::isMember).toList();
    }

    Host host(int number) {
        return hosts.get(number - 1);
    }

    Host hostOf(NodeId node) {
        return host(HostsSpec.hostOf(node));
    }

    /** Returns the states of the running nodes of all members. */
    List<Node.State> states() {
        return members().stream().flatMap(host -> host.states().stream()).toList();
    }

    /** Cuts some hosts off from all others. */
    void partition(List<Host> side, Duration length) {
        var others = hosts.stream().filter(host -> !side.contains(host)).toList();
        var ended = log.faultStarted("partition", List.of(side, others));
        partitions.add(side);
        applyPartitions();
        agenda.after(length, () -> {
            partitions.remove(side);
            applyPartitions();
            ended.run();
        });
    }

    private void applyPartitions() {
        var network = machines.simulation().network();
        network.heal();
        for (var side : partitions) {
            network.partition(
                    side.stream().map(Host::address).toList(),
                    hosts.stream()
                            .filter(host -> !side.contains(host))
                            .map(Host::address)
                            .toList());
        }
    }

    void pause(Host host, Duration length) {
        var ended = log.faultStarted("pause", List.of(List.of(host)));
        pauses++;
        host.pause(length);
        agenda.after(length, () -> {
            pauses--;
            ended.run();
        });
    }

    /** Ends the current healthy period, because the timeline starts, stops or disconnects a host. */
    void disturb() {
        lastTrouble = agenda.now();
        healthy.map(this::untilNow).ifPresent(periods::add);
        healthy = Optional.empty();
        endRecovery();
    }

    private void endRecovery() {
        recovering.map(this::untilNow).ifPresent(recoveries::add);
        recovering = Optional.empty();
    }

    void tick() {
        hosts.forEach(Host::supervise);
        if (healthy.isPresent()) {
            return;
        }
        var serving = members().stream().filter(Host::isServing).toList();
        var numbers = serving.stream().map(Host::number).toList();
        var fromNow = Optional.of(new Healthy(agenda.now(), agenda.now(), numbers, serving.equals(members())));
        if (!looksHealthy(serving)) {
            lastTrouble = agenda.now();
            endRecovery();
        } else if (agenda.now().minus(lastTrouble).compareTo(RECOVERY) >= 0) {
            healthy = fromNow;
            endRecovery();
        } else if (recovering.isEmpty()) {
            recovering = fromNow;
        }
    }

    private boolean looksHealthy(List<Host> serving) {
        var absent = members().stream().filter(host -> !serving.contains(host)).toList();
        return partitions.isEmpty()
                && pauses == 0
                && absent.size() <= 1
                && absent.stream().allMatch(host -> host.hasJoined() && !host.isWanted())
                && peerMarkedDown(serving).isEmpty();
    }

    /** Describes a node of the given hosts that marks another one down, if there is any. */
    static Optional<String> peerMarkedDown(List<Host> serving) {
        var states = serving.stream().flatMap(host -> host.states().stream()).toList();
        return states.stream()
                .flatMap(state -> states.stream()
                        .map(Node.State::node)
                        .filter(state.knowledge().alive(state.node()).negate())
                        .map(peer -> state.node() + " marks " + peer + " down"))
                .findFirst();
    }

    boolean isHealthy() {
        return healthy.isPresent();
    }

    /** Returns the healthy periods so far, in time order. */
    List<Healthy> healthyPeriods() {
        var all = new ArrayList<>(periods);
        healthy.map(this::untilNow).ifPresent(all::add);
        return all;
    }

    /** Returns the past periods in which the ring looked healthy, but not yet for {@link #RECOVERY}. */
    List<Healthy> recoveryPeriods() {
        return List.copyOf(recoveries);
    }

    private Healthy untilNow(Healthy open) {
        return new Healthy(open.from(), agenda.now(), open.serving(), open.isComplete());
    }
}
