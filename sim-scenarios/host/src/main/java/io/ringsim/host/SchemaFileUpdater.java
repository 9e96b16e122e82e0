package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.host.cluster.LinesFile;
import io.ringsim.host.config.HostConfig;
import io.ringsim.node.Node;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the edits of a {@link SchemaFile} as one schema change, and logs the differences that remain. The file
 * {@value #APPLIED} in the data directory holds the values that the host applied last, or those of its first start.
 */
final class SchemaFileUpdater extends AbstractBehavior<SchemaFileUpdater.Command> {
    sealed interface Command {}

    /** The schema of a node in mode NORMAL. */
    record Observed(ActorRef<Node.Command> node, Schema schema) implements Command {}

    private record Answered(SchemaFile.Plan plan, SchemaOutcome outcome) implements Command {}

    private enum Retry implements Command {
        INSTANCE
    }

    private static final String APPLIED = "applied-schema";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final String path;
    private final SchemaFile file;
    private final LinesFile stored;
    private SortedMap<String, String> applied = new TreeMap<>();
    private @Nullable Observed observed;
    private boolean isProposing;
    private List<String> logged = List.of();

    /** Returns the behavior, or empty if the host was not configured from a {@code storage-conf.xml}. */
    static Optional<Behavior<Command>> create(ActorSystem<?> system, HostSettings settings, HostDisks disks) {
        var config = system.settings().config();
        return config.hasPath(HostConfig.STORAGE_CONF)
                ? Optional.of(Behaviors.setup(context -> new SchemaFileUpdater(
                        context, config.getString(HostConfig.STORAGE_CONF), settings, disks.ofHost())))
                : Optional.empty();
    }

    private SchemaFileUpdater(ActorContext<Command> context, String path, HostSettings settings, Disk disk)
            throws IOException {
        super(context);
        context.setLoggerName(SchemaFile.class);
        this.path = path;
        this.file = new SchemaFile(
                settings.ring(), settings.tuning().engine().limits().cacheFractions());
        this.stored = new LinesFile(disk, APPLIED);
        if (!disk.exists(APPLIED)) {
            store(file.values());
        }
        for (var line : stored.read()) {
            var parts = line.split("\t", 2);
            if (parts.length == 2) {
                applied.put(parts[0], parts[1]);
            }
        }
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Observed.class, this::onObserved)
                .onMessage(Answered.class, this::onAnswered)
                .onMessageEquals(Retry.INSTANCE, this::onRetry)
                .build();
    }

    private Behavior<Command> onObserved(Observed now) {
        boolean isChanged = !now.equals(observed);
        observed = now;
        return isChanged && !isProposing ? update() : this;
    }

    private Behavior<Command> onRetry() {
        isProposing = false;
        return update();
    }

    private Behavior<Command> update() {
        if (observed == null) {
            return this;
        }
        var live = observed.schema();
        var plan = file.plan(live, applied);
        if (plan.schema().equals(live) && plan.applied().equals(applied)) {
            warn(plan.warnings());
            return this;
        }
        // An edit without effect is proposed too, because the node's schema may be out of date.
        isProposing = true;
        getContext()
                .ask(
                        SchemaOutcome.class,
                        observed.node(),
                        TIMEOUT,
                        replyTo -> new Node.ChangeSchema(live, plan.schema(), replyTo),
                        (outcome, timeout) -> outcome == null ? Retry.INSTANCE : new Answered(plan, outcome));
        return this;
    }

    private Behavior<Command> onAnswered(Answered answer) {
        if (answer.outcome() instanceof SchemaOutcome.Changed) {
            answer.plan().changes().forEach(change -> getContext().getLog().info("{}: {}", path, change));
            store(answer.plan().applied());
        } else if (answer.outcome() instanceof SchemaOutcome.Failure failure) {
            warn(List.of("the schema edits are not applied yet, and are retried: " + failure.reason()));
        }
        // The delay also lets the node report its new schema.
        getContext().scheduleOnce(RETRY_DELAY, getContext().getSelf(), Retry.INSTANCE);
        return this;
    }

    private void store(SortedMap<String, String> values) {
        applied = values;
        try {
            stored.write(values.entrySet().stream()
                    .map(entry -> entry.getKey() + "\t" + entry.getValue())
                    .toList());
        } catch (IOException failed) {
            getContext()
                    .getLog()
                    .warn(
                            "cannot write {} in the data directory, so the next start may repeat or miss edits of {}: {}",
                            APPLIED,
                            path,
                            failed.toString());
        }
    }

    private void warn(List<String> warnings) {
        warnings.stream()
                .filter(warning -> !logged.contains(warning))
                .forEach(warning -> getContext().getLog().warn("{}: {}", path, warning));
        logged = warnings;
    }
}
