package io.ringsim.bench.runtime;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.BareLoop;
import io.ringsim.bench.harness.Quiet;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A workload of many actors, each with a one-second timer. On every tick, an actor sends a message to a random peer,
 * which replies.
 */
record GossipLoad(int actors, int seconds) {
    private static final int CHILDREN_PER_PARENT = 1_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private sealed interface Command {}

    private record Peers(List<ActorRef<Command>> refs, Randomness random) implements Command {}

    private record Ping(ActorRef<Command> from) implements Command {}

    private enum Tick implements Command {
        INSTANCE
    }

    private enum Ack implements Command {
        INSTANCE
    }

    /** Returns the workload as actors with typed timers in a simulation. */
    Alternation.Load simulated() {
        return () -> {
            var simulation = Simulation.seeded(42);
            var refs = new ArrayList<ActorRef<Command>>();
            simulation.start("gossip", guardian(refs), Quiet.CONFIG);
            simulation.run();
            var random = simulation.randomness().fork("peers");
            refs.forEach(ref -> ref.tell(new Peers(refs, random)));
            simulation.runFor(Duration.ofSeconds(2));
            return new Alternation.Work() {
                @Override
                public long run() {
                    long before = simulation.trace().events();
                    simulation.runFor(Duration.ofSeconds(seconds));
                    return simulation.trace().events() - before;
                }

                @Override
                public void finish() {
                    simulation.leave();
                }
            };
        };
    }

    private Behavior<Void> guardian(List<ActorRef<Command>> refs) {
        return Behaviors.setup(context -> {
            for (int i = 0; i < actors; i += CHILDREN_PER_PARENT) {
                context.spawn(parent(Math.min(CHILDREN_PER_PARENT, actors - i), refs), "parent-" + i);
            }
            return Behaviors.empty();
        });
    }

    private static Behavior<Void> parent(int children, List<ActorRef<Command>> refs) {
        return Behaviors.setup(context -> {
            for (int i = 0; i < children; i++) {
                refs.add(context.spawn(gossiper(), "g-" + i));
            }
            return Behaviors.empty();
        });
    }

    private static Behavior<Command> gossiper() {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            var gossiper = new Gossiper(context.getSelf(), timers);
            return Behaviors.receiveMessage(message -> {
                gossiper.receive(message);
                return Behaviors.same();
            });
        }));
    }

    /** The state of one gossiping actor. */
    private static final class Gossiper {
        private final ActorRef<Command> self;
        private final TimerScheduler<Command> timers;
        private List<ActorRef<Command>> peers = List.of();
        private Randomness random = Randomness.of(0);

        @SuppressWarnings("UnusedVariable") // incrementing it is the work being measured
        private int acknowledged;

        Gossiper(ActorRef<Command> self, TimerScheduler<Command> timers) {
            this.self = self;
            this.timers = timers;
        }

        void receive(Command command) {
            if (command == Ack.INSTANCE) {
                acknowledged++;
            } else if (command instanceof Ping ping) {
                ping.from().tell(Ack.INSTANCE);
            } else if (command == Tick.INSTANCE) {
                random.pick(peers).tell(new Ping(self));
            } else if (command instanceof Peers update) {
                peers = update.refs();
                random = update.random();
                var phase = Duration.ofNanos(random.nextLong(NANOS_PER_SECOND));
                timers.startTimerWithFixedDelay(Tick.INSTANCE, Tick.INSTANCE, phase, Duration.ofSeconds(1));
            }
        }
    }

    /** Returns the workload as tasks of a bare priority queue. */
    Alternation.Load bare() {
        return () -> {
            var loop = new BareLoop();
            var random = Randomness.of(42);
            var gossipers = new ArrayList<BareGossiper>();
            for (int i = 0; i < actors; i++) {
                gossipers.add(new BareGossiper(loop, gossipers, random));
            }
            gossipers.forEach(gossiper -> loop.schedule(random.nextLong(NANOS_PER_SECOND), gossiper::tick));
            loop.runUntil(2 * NANOS_PER_SECOND);
            return () -> loop.runUntil((2 + seconds) * NANOS_PER_SECOND);
        };
    }

    /** The counterpart of {@link Gossiper} on a {@link BareLoop}. */
    private static final class BareGossiper {
        private final BareLoop loop;
        private final List<BareGossiper> peers;
        private final Randomness random;

        @SuppressWarnings("UnusedVariable") // incrementing it is the work being measured
        private int acknowledged;

        BareGossiper(BareLoop loop, List<BareGossiper> peers, Randomness random) {
            this.loop = loop;
            this.peers = peers;
            this.random = random;
        }

        void tick() {
            var peer = random.pick(peers);
            loop.schedule(0, () -> peer.ping(this));
            loop.schedule(NANOS_PER_SECOND, this::tick);
        }

        void ping(BareGossiper from) {
            loop.schedule(0, from::onAck);
        }

        void onAck() {
            acknowledged++;
        }
    }
}
