package io.ringsim.agent;

import java.util.regex.Pattern;

/** The effect of a method call on mutable state, judged by the names of the method and its class. */
enum StateCall {
    NONE,
    /** Queries a collection. */
    READ,
    /** Adds or sets an element of a collection. This does not count as a read of the collection's contents. */
    WRITE,
    /** Modifies a collection in a way that depends on its contents. */
    UPDATE,
    /** May establish a happens-before relation from another thread to the caller. */
    SYNCHRONIZE,
    /** Uses the timers, the stash or the context of an actor, which only that actor may do. */
    ACTOR_ONLY;

    private static final Pattern ACTOR_ONLY_METHOD = Pattern.compile(
            "akka/actor/(typed/(java|scala)dsl/)?(TimerScheduler|StashBuffer)\\.(?!toString|hashCode|equals).*"
                    + "|akka/actor/typed/(java|scala)dsl/ActorContext\\.(spawn(Anonymous)?|stop|(un)?watch(With)?|log|getLog|child(ren)?|getChild(ren)?|(set|cancel)ReceiveTimeout|messageAdapter)");
    private static final Pattern COLLECTION_TYPE = Pattern.compile(
            "java/util/\\w*(Collection|List|Set|Map|Queue|Deque)|java/lang/(Iterable|StringBuilder)|scala/collection/(mutable/)?\\w+");
    private static final Pattern CONCURRENCY_TYPE =
            Pattern.compile("(java/util/concurrent/|scala/concurrent/(?!duration)|akka/pattern/).*|java/lang/Thread");
    private static final Pattern SUBMITTING_METHOD =
            Pattern.compile("<init>|supplyAsync|runAsync|execute|submit|completedFuture");
    private static final Pattern WRITING_METHOD = Pattern.compile(
            "(add|offer|put|push|append|prepend|enqueue|insert)(All|One|First|Last)?|set|update|(\\$plus)+\\$eq.*");
    private static final Pattern UPDATING_METHOD = Pattern.compile(
            "(remove|retain|replace|compute|poll|pop|clear|dequeue|subtract|delete).*|merge|sort|putIfAbsent"
                    + "|getOrElseUpdate|updateWith|.*InPlace|(\\$minus)+\\$eq");

    static StateCall of(String owner, String method) {
        if (method.equals("pipeToSelf") || CONCURRENCY_TYPE.matcher(owner).matches()) {
            return SUBMITTING_METHOD.matcher(method).matches() ? NONE : SYNCHRONIZE;
        }
        if (!isCollection(owner)) {
            return ACTOR_ONLY_METHOD.matcher(owner + "." + method).matches() ? ACTOR_ONLY : NONE;
        }
        if (WRITING_METHOD.matcher(method).matches()) {
            return WRITE;
        }
        return UPDATING_METHOD.matcher(method).matches() ? UPDATE : READ;
    }

    static boolean isCollection(String type) {
        return COLLECTION_TYPE.matcher(type).matches();
    }

    boolean reads() {
        return this == READ || this == UPDATE;
    }

    boolean writes() {
        return this == WRITE || this == UPDATE;
    }
}
