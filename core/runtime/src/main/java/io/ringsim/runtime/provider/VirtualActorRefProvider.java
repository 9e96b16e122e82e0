package io.ringsim.runtime.provider;

import akka.actor.ActorPath;
import akka.actor.ActorRefWithCell;
import akka.actor.ActorSystem;
import akka.actor.ActorSystemImpl;
import akka.actor.Deploy;
import akka.actor.Deployer;
import akka.actor.DynamicAccess;
import akka.actor.InternalActorRef;
import akka.actor.LocalActorRef;
import akka.actor.LocalActorRefProvider;
import akka.actor.Props;
import akka.event.EventStream;
import akka.io.SelectionHandler;
import akka.routing.NoRouter;
import io.ringsim.runtime.VirtualLocalRef;
import io.ringsim.runtime.VirtualSelectionHandler;
import io.ringsim.runtime.World;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * A local actor ref provider that generates actor UIDs from the seed. A UID is the hash code of an actor reference, so
 * it determines the iteration order of sets of references.
 */
final class VirtualActorRefProvider extends LocalActorRefProvider {
    private static final String USER = "user";
    /** The dispatcher ID with which Akka denotes the dispatcher of the parent actor. */
    private static final String SAME_AS_PARENT = "..";

    private static final String DEFAULT_DISPATCHER = "akka.actor.default-dispatcher";

    private final World world;
    private @Nullable LocalActorRef guardian;

    VirtualActorRefProvider(
            String systemName, ActorSystem.Settings settings, EventStream eventStream, DynamicAccess dynamicAccess) {
        super(systemName, settings, eventStream, dynamicAccess);
        this.world = World.withId(settings.config().getLong(World.CONFIG_KEY));
    }

    /** Creates the local provider of an actor system that uses remoting or a cluster. */
    VirtualActorRefProvider(
            String systemName,
            ActorSystem.Settings settings,
            EventStream eventStream,
            DynamicAccess dynamicAccess,
            Deployer deployer,
            InternalActorRef deadLetters) {
        super(systemName, settings, eventStream, dynamicAccess, deployer, Option.apply(path -> deadLetters));
        this.world = World.withId(settings.config().getLong(World.CONFIG_KEY));
    }

    @Override
    public void init(ActorSystemImpl system) {
        RecordedDeadLetters.subscribe(this, eventStream(), world);
        super.init(system);
    }

    @Override
    public LocalActorRef guardian() {
        if (guardian == null) {
            guardian = createGuardian();
        }
        return guardian;
    }

    /** Creates the user guardian as {@code LocalActorRefProvider} does, but with a simulated reference. */
    private LocalActorRef createGuardian() {
        var root = rootGuardian().underlying();
        var system = root.system();
        var props = system.guardianProps();
        if (props.isEmpty()) {
            return super.guardian(); // a classic system
        }
        root.reserveChild(USER);
        var actorProps = props.get();
        var ref = new VirtualLocalRef(
                system,
                actorProps,
                system.dispatchers().lookup(isSameAsParent(actorProps) ? DEFAULT_DISPATCHER : actorProps.dispatcher()),
                system.mailboxes().lookup(actorProps.mailbox()),
                rootGuardian(),
                rootPath().child(USER));
        root.initChild(ref);
        ref.start();
        return ref;
    }

    /**
     * Creates an actor as {@code LocalActorRefProvider} does, but with simulated references, a seeded UID, and a
     * replacement for the socket selector actor.
     */
    @Override
    public InternalActorRef actorOf(
            ActorSystemImpl system,
            Props requestedProps,
            InternalActorRef supervisor,
            ActorPath path,
            boolean systemService,
            Option<Deploy> deploy,
            boolean lookupDeploy,
            boolean async) {
        var props = requestedProps.actorClass() == SelectionHandler.class
                ? VirtualSelectionHandler.replacing(requestedProps)
                : requestedProps;
        var pathWithUid = path.withUid(world.nextUid());
        var deployment = lookupDeploy ? deployer().lookup(path) : deploy;
        boolean isRouter = !(props.deploy().routerConfig() instanceof NoRouter);
        // Akka's own code creates routers, and reports a dispatcher that is not configured.
        if (isRouter || !hasDispatcher(system, applyDeployment(props, deployment, supervisor))) {
            return super.actorOf(system, props, supervisor, pathWithUid, systemService, deploy, lookupDeploy, async);
        }
        var deployedProps = applyDeployment(props, deployment, supervisor);
        var dispatcher = system.dispatchers().lookup(deployedProps.dispatcher());
        var mailbox = system.mailboxes()
                .getMailboxType(deployedProps, dispatcher.configurator().config());
        return async
                ? new VirtualRepointableRef(system, deployedProps, dispatcher, mailbox, supervisor, pathWithUid)
                        .initialize(/* async= */ true)
                : new VirtualLocalRef(system, deployedProps, dispatcher, mailbox, supervisor, pathWithUid);
    }

    /** Applies the deployment configuration, whose dispatcher and mailbox take precedence over those in the props. */
    private static Props applyDeployment(Props props, Option<Deploy> deployment, InternalActorRef supervisor) {
        if (deployment.isEmpty()) {
            return isSameAsParent(props) ? props.withDispatcher(dispatcherOf(supervisor)) : props;
        }
        var dispatcher = deployment.get().dispatcher();
        var mailbox = deployment.get().mailbox();
        var deployedProps = props;
        if (dispatcher.equals(SAME_AS_PARENT)) {
            deployedProps = deployedProps.withDispatcher(dispatcherOf(supervisor));
        } else if (!dispatcher.equals(Deploy.NoDispatcherGiven())) {
            deployedProps = deployedProps.withDispatcher(dispatcher);
        }
        return mailbox.equals(Deploy.NoMailboxGiven()) ? deployedProps : deployedProps.withMailbox(mailbox);
    }

    private static boolean hasDispatcher(ActorSystemImpl system, Props props) {
        return system.dispatchers().hasDispatcher(props.dispatcher());
    }

    private static boolean isSameAsParent(Props props) {
        return props.deploy().dispatcher().equals(SAME_AS_PARENT);
    }

    private static String dispatcherOf(InternalActorRef parent) {
        return parent instanceof ActorRefWithCell ref
                ? ref.underlying().props().dispatcher()
                : Deploy.NoDispatcherGiven();
    }
}
