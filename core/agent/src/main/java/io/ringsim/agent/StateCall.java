package io.ringsim.agent;

import java.util.regex.Pattern;

/** The effect of a method call on mutable state, judged by the names of the method and its class. */
enum StateCall {
    NONE,
    /** Queries a collection. */
    READ,
    /** Adds to a collection, as code does that only collects results. */
    WRITE,
    /** Modifies a collection in a way that depends on its contents. */
    UPDATE,
    /** May order the caller after another thread. */
    SYNCHRONIZE,
    /** Uses the timers, the stash or the context of an actor, which only that actor may do. */
    ACTOR_ONLY;

    private static final Pattern ACTOR_ONLY_METHOD = Pattern.compile(
            "akka/actor/(typed/(java|scala)dsl/)?(TimerScheduler|StashBuffer)\\.(?!toString|hashCode|equals).*"
                    + "|akka/actor/typed/(java|scala)dsl/ActorContext\\.(spawn(Anonymous)?|stop|(un)?watch(With)?|log|getLog|child(ren)?|getChild(ren)?|(set|cancel)ReceiveTimeout|messageAdapter)");
    private static final Pattern COLLECTION = Pattern.compile(
            "java/util/\\w*(Collection|List|Set|Map|Queue|Deque)|java/lang/(Iterable|StringBuilder)|scala/collection/(mutable/)?\\w+");
    private static final Pattern CONCURRENT =
            Pattern.compile("(java/util/concurrent/|scala/concurrent/(?!duration)|akka/pattern/).*|java/lang/Thread");
    private static final Pattern SUBMITS =
            Pattern.compile("<init>|supplyAsync|runAsync|execute|submit|completedFuture");
    private static final Pattern WRITES = Pattern.compile(
            "(add|offer|put|push|append|prepend|enqueue|insert)(All|One|First|Last)?|set|update|(\\$plus)+\\$eq.*");
    private static final Pattern UPDATES = Pattern.compile(
            "(remove|retain|replace|compute|poll|pop|clear|dequeue|subtract|delete).*|merge|sort|putIfAbsent"
                    + "|getOrElseUpdate|updateWith|.*InPlace|(\\$minus)+\\$eq");

    static StateCall of(String owner, String method) {
        if (method.equals("pipeToSelf") || CONCURRENT.matcher(owner).matches()) {
            return SUBMITS.matcher(method).matches() ? NONE : SYNCHRONIZE;
        }
        if (!isCollection(owner)) {
            return ACTOR_ONLY_METHOD.matcher(owner + "." + method).matches() ? ACTOR_ONLY : NONE;
        }
        if (WRITES.matcher(method).matches()) {
            return WRITE;
        }
        return UPDATES.matcher(method).matches() ? UPDATE : READ;
    }

    static boolean isCollection(String type) {
        return COLLECTION.matcher(type).matches();
    }

    boolean reads() {
        return this == READ || this == UPDATE;
    }

    boolean writes() {
        return this == WRITE || this == UPDATE;
    }
}
