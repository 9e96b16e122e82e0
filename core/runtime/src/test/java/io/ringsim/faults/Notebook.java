package io.ringsim.faults;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** An event-sourced actor that stores each list of notes atomically, and then reports the text of all its notes. */
final class Notebook extends EventSourcedBehavior<List<Object>, Object, String> {
    static final String ID = "notebook";
    static final int SNAPSHOT_EVERY = 100;

    private final Consumer<String> stored;

    private Notebook(Consumer<String> stored) {
        super(PersistenceId.ofUniqueId(ID));
        this.stored = stored;
    }

    static Behavior<List<Object>> create(Consumer<String> stored) {
        return Behaviors.setup(context -> new Notebook(stored));
    }

    @Override
    public String emptyState() {
        return "";
    }

    @Override
    public CommandHandler<List<Object>, Object, String> commandHandler() {
        return (text, notes) -> Effect().persist(new ArrayList<>(notes)).thenRun((String all) -> stored.accept(all));
    }

    @Override
    public EventHandler<String, Object> eventHandler() {
        return (text, note) -> text + note;
    }

    @Override
    public Set<String> tagsFor(Object note) {
        return note instanceof Integer ? Set.of("number") : Set.of();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, 1).withDeleteEventsOnSnapshot();
    }
}
