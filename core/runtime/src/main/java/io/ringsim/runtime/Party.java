package io.ringsim.runtime;

import akka.actor.ActorCell;
import akka.dispatch.Envelope;
import io.ringsim.runtime.inspect.ActorNames;
import io.ringsim.runtime.library.AkkaNames;
import java.util.ArrayDeque;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A possible target of delays: one actor, the tasks of one actor, or the test. */
final class Party {
    /** Determines which delays a party may get. */
    enum Kind {
        /** The test, its threads and the actors of its test kit, which are never delayed. */
        TEST,
        /** The internal actors of Akka, which get only short delays, and those of an embedded ring. */
        INTERNAL,
        /** A persistence plugin, which may be paused, but not until its own circuit breaker times out. */
        PLUGIN,
        APPLICATION
    }

    private static final String TEST_KIT = AkkaNames.PACKAGE + "actor.testkit.";
    private static final Pattern PROBE = Pattern.compile("/system/[^/]+-\\d+"); // the kits number all their probes
    private static final Pattern PLUGIN = Pattern.compile("/system/[^/]*(journal|snapshot)[^/]*");

    private record Sent(Envelope envelope, Cause cause) {}

    /** Whether the party belongs to an embedded ring, and gets no delays. See {@link Simulation#includeRingActors}. */
    boolean isHidden;

    final String name;
    final ActorId id;
    long lastWork; // the kind of work of the party's last turn, as DelayedTurns defines it
    private final ArrayDeque<Sent> queuedMessages = new ArrayDeque<>(1);
    private Kind kind;
    private @Nullable Party tasks;

    Party(String name, ActorId id, Kind kind) {
        this.name = name;
        this.id = id;
        this.kind = kind;
    }

    static Party of(ActorCell actor, World world) {
        var name = VirtualScheduler.nameOf(actor);
        var party = new Party(name, ActorId.of(actor), world.hides(name) ? Kind.INTERNAL : kindOf(actor));
        party.isHidden = world.hides(name);
        return party;
    }

    private static Kind kindOf(ActorCell actor) {
        if (actor.dispatcher() instanceof VirtualDispatcher dispatcher && dispatcher.isAkkaInternal()) {
            return Kind.INTERNAL;
        }
        var path = actor.self().path().toStringWithoutAddress();
        if (PROBE.matcher(path).matches()) {
            return Kind.TEST;
        }
        return PLUGIN.matcher(path).matches() ? Kind.PLUGIN : Kind.APPLICATION;
    }

    /**
     * Remembers the cause of a message that is about to enter the mailbox. This also recognizes the guardian of a test
     * kit, which has an ordinary path.
     */
    void onSent(Envelope envelope, Cause cause, boolean isMailboxEmpty) {
        if (envelope.message().getClass().getName().startsWith(TEST_KIT)) {
            kind = Kind.TEST;
        }
        if (isMailboxEmpty) {
            queuedMessages.clear();
        }
        queuedMessages.add(new Sent(envelope, cause));
    }

    /** Returns the cause of the next message, or null if the mailbox was reordered. */
    @Nullable
    @SuppressWarnings("ReferenceEquality") // equal messages have different causes
    Cause causeOf(@Nullable Envelope next) {
        var first = queuedMessages.peek();
        return first != null && first.envelope == next ? first.cause : null;
    }

    /** Forgets the message for which {@link #causeOf} has returned a cause. */
    void onReceived() {
        queuedMessages.remove();
    }

    Kind kind() {
        return kind;
    }

    boolean mayPause() {
        return kind == Kind.APPLICATION || kind == Kind.PLUGIN;
    }

    /** Returns the party of the tasks that this party submits, and of the tasks that those submit. */
    Party tasks() {
        if (tasks == null) {
            tasks = new Party(
                    ActorNames.TASK_OF + name,
                    new ActorId(~id.hash, ~id.role),
                    kind == Kind.TEST ? Kind.APPLICATION : kind);
            tasks.tasks = tasks;
            tasks.isHidden = isHidden;
        }
        return tasks;
    }
}
