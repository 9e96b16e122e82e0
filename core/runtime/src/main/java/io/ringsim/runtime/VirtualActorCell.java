package io.ringsim.runtime;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorSystemImpl;
import akka.actor.Cell;
import akka.actor.FunctionRef;
import akka.actor.InternalActorRef;
import akka.actor.Props;
import akka.dispatch.Envelope;
import akka.dispatch.MessageDispatcher;
import io.ringsim.runtime.inspect.StableNames;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import scala.Function2;
import scala.runtime.BoxedUnit;

/**
 * An actor cell whose function references (message adapters and stream stage actors) get UIDs generated from the seed.
 * Akka takes these UIDs from {@code ThreadLocalRandom}, and they determine the order of hash sets, for example in the
 * receptionist.
 */
@API(status = API.Status.INTERNAL)
public final class VirtualActorCell extends ActorCell {
    private @Nullable Map<String, FunctionRef> seededRefs;
    private @Nullable VirtualMailbox queue;
    private long nameHash; // 0 until it is first needed

    @Nullable
    Party party; // only in a run with delays

    @Nullable
    ActorId id;

    public VirtualActorCell(
            ActorSystemImpl system,
            InternalActorRef self,
            Props props,
            MessageDispatcher dispatcher,
            InternalActorRef parent) {
        super(system, self, props, dispatcher, parent);
    }

    /** Sets the mailbox that receives this actor's messages until the actor stops. */
    void attachMailbox(VirtualMailbox queue) {
        this.queue = queue;
    }

    /** Returns the hash of the actor's name that is used in the trace. */
    static long nameHashOf(Cell actor) {
        if (!(actor instanceof VirtualActorCell virtualCell)) {
            return StableNames.hash(VirtualScheduler.nameOf(actor));
        }
        if (virtualCell.nameHash == 0) {
            virtualCell.nameHash = virtualCell.hashName();
        }
        return virtualCell.nameHash;
    }

    /** Continues the parent's hash if possible, because building the whole path is costly for a short-lived actor. */
    private long hashName() {
        var path = self().path();
        return parent() instanceof VirtualLocalRef parent && parent.path().equals(path.parent())
                ? StableNames.append(nameHashOf(parent.underlying()), "/" + StableNames.of(path.name()))
                : StableNames.hash(VirtualScheduler.nameOf(this));
    }

    /** Enqueues the message directly if possible, bypassing the dispatcher. */
    @Override
    public void sendMessage(Envelope envelope) {
        if (queue == null || !queue.send(this, envelope)) {
            super.sendMessage(envelope);
        }
    }

    /** Records the messages from other mailboxes than {@link VirtualMailbox}. Akka calls this before each message. */
    @Override
    public void currentMessage_$eq(@Nullable Envelope envelope) {
        super.currentMessage_$eq(envelope);
        if (queue == null && envelope != null) {
            var world = ((VirtualScheduler) system().scheduler()).world();
            if (world.observer != null && world.isRunningThread()) {
                world.observer.onReceived(this, envelope, envelope);
            }
        }
    }

    /** Lets Akka name and register the reference, then returns a copy with a seeded UID. */
    @Override
    public FunctionRef addFunctionRef(Function2<ActorRef, Object, BoxedUnit> receive, String name) {
        var unseededRef = super.addFunctionRef(receive, name);
        var scheduler = (VirtualScheduler) system().scheduler();
        var path = unseededRef.path().withUid(scheduler.world().nextUid());
        var ref = new FunctionRef(path, provider(), system(), receive);
        if (seededRefs == null) {
            seededRefs = new LinkedHashMap<>();
        }
        seededRefs.put(path.name(), ref);
        return ref;
    }

    @Override
    public boolean removeFunctionRef(FunctionRef ref) {
        if (seededRefs != null) {
            seededRefs.remove(ref.path().name());
        }
        return super.removeFunctionRef(ref);
    }

    @Override
    public InternalActorRef getFunctionRefOrNobody(String name, int uid) {
        var ref = seededRefs == null ? null : seededRefs.get(name);
        if (ref != null && (uid == undefinedUid() || uid == ref.path().uid())) {
            return ref;
        }
        return super.getFunctionRefOrNobody(name, uid);
    }

    @Override
    public void stopFunctionRefs() {
        super.stopFunctionRefs();
        if (seededRefs != null) {
            seededRefs.values().forEach(FunctionRef::stop);
            seededRefs = null;
        }
    }
}
