package io.ringsim.runtime;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Deploy;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.io.ChannelRegistry;
import akka.io.SelectionHandler;
import akka.io.SelectionHandler$;
import io.ringsim.runtime.socket.VirtualChannel;
import java.nio.channels.SelectableChannel;
import org.apiguardian.api.API;

/**
 * The replacement for Akka's {@code SelectionHandler}, which runs a selector on a real thread. It is the parent of
 * Akka's {@code akka.io.Tcp} connection actors, and registers them for readiness notifications from simulated channels.
 */
@API(status = API.Status.INTERNAL)
public final class VirtualSelectionHandler extends AbstractActor implements ChannelRegistry {
    private static final String NO_AGENT =
            "a real socket was opened in a simulation: start Java with -javaagent:ringsim-agent.jar to simulate sockets";

    private long children;

    /** Returns the props to use in place of those of Akka's {@code SelectionHandler}. */
    public static Props replacing(Props original) {
        return Props.create(VirtualSelectionHandler.class, VirtualSelectionHandler::new)
                .withDispatcher(original.dispatcher())
                .withDeploy(Deploy.local());
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(SelectionHandler.WorkerForCommand.class, this::spawnWorker)
                .build();
    }

    private void spawnWorker(SelectionHandler.WorkerForCommand command) {
        var props = command.childProps()
                .apply(this)
                .withDeploy(Deploy.local())
                .withDispatcher(getContext().props().dispatcher());
        var name = String.valueOf(children);
        children++;
        getContext().actorOf(props, name);
    }

    @Override
    public SupervisorStrategy supervisorStrategy() {
        return SelectionHandler$.MODULE$.connectionSupervisorStrategy();
    }

    @Override
    public void register(SelectableChannel channel, int interestOps, ActorRef actor) {
        if (!(channel instanceof VirtualChannel simulated)) {
            var scheduler = (VirtualScheduler) getContext().getSystem().scheduler();
            throw scheduler.world().violation(NO_AGENT);
        }
        simulated.interest().register(actor, interestOps);
    }
}
