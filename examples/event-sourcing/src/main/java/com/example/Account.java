package com.example;

import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A bank account. The payer stores a debit, then sends the credit until the payee confirms it. The payee ignores
 * duplicates, so each transfer is credited exactly once.
 */
public final class Account extends EventSourcedBehavior<Account.Command, Account.Event, Account.State> {
    public static final EntityTypeKey<Command> KEY = EntityTypeKey.create(Command.class, "account");
    public static final String TAG = "accounts";

    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final int OPENING_BALANCE = 100;

    public sealed interface Command extends Serializable {}

    public record Transfer(int id, String from, String to, int amount) implements Command {}

    private record Credit(Transfer transfer) implements Command {}

    private record Confirm(Transfer transfer) implements Command {}

    private record Retry(Transfer transfer) implements Command {}

    public sealed interface Event extends Serializable {
        Transfer transfer();
    }

    public record Debited(Transfer transfer) implements Event {}

    public record Credited(Transfer transfer) implements Event {}

    public record Confirmed(Transfer transfer) implements Event {}

    record State(int balance, List<Transfer> booked, List<Transfer> unconfirmed) {
        private State apply(Event event) {
            var transfer = event.transfer();
            if (event instanceof Debited) {
                return new State(balance - transfer.amount, with(booked, transfer), with(unconfirmed, transfer));
            }
            if (event instanceof Credited) {
                return new State(balance + transfer.amount, with(booked, transfer), unconfirmed);
            }
            return new State(balance, booked, unconfirmed.stream().filter(open -> !open.equals(transfer)).toList());
        }

        private static List<Transfer> with(List<Transfer> transfers, Transfer added) {
            return Stream.concat(transfers.stream(), Stream.of(added)).toList();
        }
    }

    private final ClusterSharding sharding;
    private final TimerScheduler<Command> timers;
    private final Bank.Version version;

    static Behavior<Command> create(String name, ClusterSharding sharding, Bank.Version version) {
        return Behaviors.withTimers(timers -> new Account(name, sharding, timers, version));
    }

    private Account(String name, ClusterSharding sharding, TimerScheduler<Command> timers, Bank.Version version) {
        super(
                PersistenceId.of(KEY.name(), name),
                SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), RETRY, 0.2));
        this.sharding = sharding;
        this.timers = timers;
        this.version = version;
    }

    @Override
    public State emptyState() {
        return new State(OPENING_BALANCE, List.of(), List.of());
    }

    @Override
    public EventHandler<State, Event> eventHandler() {
        return State::apply;
    }

    @Override
    public CommandHandler<Command, Event, State> commandHandler() {
        return newCommandHandlerBuilder()
                .forAnyState()
                .onCommand(Transfer.class, this::onTransfer)
                .onCommand(Credit.class, (state, credit) -> onCredit(state, credit.transfer))
                .onCommand(Confirm.class, (state, confirm) -> onConfirm(state, confirm.transfer))
                .onCommand(Retry.class, retry -> Effect().none().thenRun(() -> sendCredit(retry.transfer)))
                .build();
    }

    @Override
    public Set<String> tagsFor(Event event) {
        return Set.of(TAG);
    }

    @Override
    public SignalHandler<State> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.instance(), this::onRecovered)
                .build();
    }

    private void onRecovered(State state) {
        // The planted bug is the lack of this step: recovery replays events, but not thenRun or timers.
        if (version == Bank.Version.FIXED) {
            state.unconfirmed.forEach(this::sendCredit);
        }
    }

    private Effect<Event, State> onTransfer(State state, Transfer transfer) {
        if (state.booked.contains(transfer) || state.balance < transfer.amount || transfer.to.equals(transfer.from)) {
            return Effect().none();
        }
        return Effect().persist(new Debited(transfer)).thenRun(() -> sendCredit(transfer));
    }

    private void sendCredit(Transfer transfer) {
        sharding.entityRefFor(KEY, transfer.to).tell(new Credit(transfer));
        timers.startSingleTimer(transfer, new Retry(transfer), RETRY);
    }

    private Effect<Event, State> onCredit(State state, Transfer transfer) {
        var effect = state.booked.contains(transfer) ? Effect().none() : Effect().persist(new Credited(transfer));
        return effect.thenRun(() -> sharding.entityRefFor(KEY, transfer.from).tell(new Confirm(transfer)));
    }

    private Effect<Event, State> onConfirm(State state, Transfer transfer) {
        timers.cancel(transfer);
        return state.unconfirmed.contains(transfer) ? Effect().persist(new Confirmed(transfer)) : Effect().none();
    }
}
