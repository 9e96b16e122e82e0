package io.ringsim.host.schema;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.node.Node;
import io.ringsim.schema.Definition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates the missing keyspaces and column families of a {@link SchemaFile} in one schema change when the host starts,
 * and then logs the differences from the live schema. A definition that is dropped later stays dropped until the next
 * start, so that an operator can choose the host whose file creates it again.
 */
public final class SchemaFileUpdater extends AbstractBehavior<SchemaFileUpdater.Command> {
    /** The configuration key with the path of the {@code storage-conf.xml} that the configuration was made from, if any. */
    public static final String STORAGE_CONF = "ringsim.storage-conf";

    public sealed interface Command {}

    /** The schema of a node in mode NORMAL. */
    public record Observed(ActorRef<Node.Command> node, Schema schema) implements Command {}

    private record Answered(List<Definition> created, SchemaOutcome outcome) implements Command {}

    private enum Retry implements Command {
        INSTANCE
    }

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final String path;
    private final SchemaFile file;
    private @Nullable Observed observed;
    /** True until the live schema has been seen with all definitions of the file. Nothing is created after that. */
    private boolean isStarting = true;

    /** True from the request of a schema change until the {@link Retry} that follows its outcome or timeout. */
    private boolean isProposing;

    private List<String> loggedWarnings = List.of();

    /** Returns the behavior for the {@code storage-conf.xml} at the path. */
    public static Behavior<Command> create(String path, SchemaFile file) {
        return Behaviors.setup(context -> new SchemaFileUpdater(context, path, file));
    }

    private SchemaFileUpdater(ActorContext<Command> context, String path, SchemaFile file) {
        super(context);
        context.setLoggerName(SchemaFile.class);
        this.path = path;
        this.file = file;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Observed.class, this::onObserved)
                .onMessage(Answered.class, this::onAnswered)
                .onMessageEquals(Retry.INSTANCE, this::onRetry)
                .build();
    }

    private Behavior<Command> onObserved(Observed latest) {
        boolean isChanged = !latest.equals(observed);
        observed = latest;
        return isChanged && !isProposing ? createMissingOrWarn() : this;
    }

    private Behavior<Command> onRetry() {
        isProposing = false;
        return createMissingOrWarn();
    }

    private Behavior<Command> createMissingOrWarn() {
        if (observed == null) {
            return this;
        }
        var live = observed.schema();
        var missing = file.missingFrom(live);
        if (isStarting && !missing.isEmpty()) {
            propose(observed.node(), live, missing);
        } else {
            isStarting = false;
            logNewWarnings(file.differencesFrom(live));
        }
        return this;
    }

    private void propose(ActorRef<Node.Command> node, Schema live, List<Definition> missing) {
        isProposing = true;
        getContext()
                .ask(
                        SchemaOutcome.class,
                        node,
                        TIMEOUT,
                        replyTo -> new Node.ChangeSchema(live, withDefinitions(live, missing), replyTo),
                        (outcome, timeout) -> outcome == null ? Retry.INSTANCE : new Answered(missing, outcome));
    }

    private static Schema withDefinitions(Schema live, List<Definition> added) {
        var schema = live;
        for (var definition : added) {
            schema = schema.withDefinition(definition);
        }
        return schema;
    }

    private Behavior<Command> onAnswered(Answered answer) {
        if (answer.outcome() instanceof SchemaOutcome.Changed) {
            answer.created()
                    .forEach(created -> getContext().getLog().info("{}: created {}", path, SchemaFile.title(created)));
        } else if (answer.outcome() instanceof SchemaOutcome.Failure failure) {
            logNewWarnings(List.of("the new keyspaces and column families are not created yet, and the host retries: "
                    + failure.reason()));
        }
        // The delay also lets the node report its new schema.
        getContext().scheduleOnce(RETRY_DELAY, getContext().getSelf(), Retry.INSTANCE);
        return this;
    }

    /** Logs each warning unless the previous call included it, so that a lasting problem is logged once. */
    private void logNewWarnings(List<String> warnings) {
        for (var warning : warnings) {
            if (!loggedWarnings.contains(warning)) {
                getContext().getLog().warn("{}: {}", path, warning);
            }
        }
        loggedWarnings = warnings;
    }
}
