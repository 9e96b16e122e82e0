package io.ringsim.runtime.inspect;

import akka.actor.ActorRef;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Classifies and abbreviates the names of actors for reports. A full name is the name of a simulated process followed
 * by an actor path, such as {@code shop/user/cart}.
 *
 * @param processes the distinct process names that occur in a report
 */
public record ActorNames(List<String> processes) {
    public static final String TEST = "the test";
    /** The recipient of a message that no actor receives. */
    public static final String NOBODY = "nobody";
    /** The name of the temporary actor reference of an ask. */
    public static final String ASK = "(ask)";
    /** The prefix that turns the name of an actor into the name of a task that the actor has started. */
    public static final String TASK_OF = "a task of ";

    /** Matches the path of a stream's actor, and captures the name of the stream, such as {@code flow-3}. */
    private static final Pattern STREAM_PATH =
            Pattern.compile("/(?:system/Materializers/)?StreamSupervisor-[^/]*/([^/]*?-\\d+)-\\d+-[^/]*");
    /** Matches the part of a sharded entity's path before the entity ID, and captures the entity type. */
    private static final Pattern ENTITY_PATH = Pattern.compile(
            "/system/sharding/([^/]+)(?<!Coordinator|[rR]eplicator)/[^/]+/(?!RememberEntitiesStore|HandOffStopper)");

    private static final Pattern SINGLETON_PATH = Pattern.compile("/system/singletonManager[^/]*/");
    private static final Pattern PLUGIN_PATH = Pattern.compile("/system/[^/]*?(journal|snapshot-store).*");
    private static final Pattern RING_PATH =
            Pattern.compile("[^/]*/system/(ring-|ringsim-|ringsim\\.persistence\\.[^/]*/).*");
    private static final Pattern USER_PATH = Pattern.compile("^[^/]*/user(/|$)");

    /** Returns an instance for a report in which the given full names occur. */
    public static ActorNames of(Stream<String> names) {
        return new ActorNames(names.filter(name -> name.contains("/"))
                .map(name -> process(name.replace(TASK_OF, "")))
                .distinct()
                .toList());
    }

    /** Returns the full name of a reference that is used in the given process. */
    public static String of(ActorRef actor, String process) {
        var address = actor.path().address();
        return (address.hasGlobalScope() ? address.hostPort() : process)
                + StableNames.of(actor.path().toStringWithoutAddress());
    }

    public static String process(String name) {
        return name.contains("/") ? name.substring(0, name.indexOf('/')) : name;
    }

    /** Returns whether the name is that of the test, or of an actor, entity, singleton or stream of the application. */
    public static boolean isApplication(String name) {
        if (isStream(name)) {
            var stream = STREAM_PATH.matcher(name);
            return stream.find() && !stream.group(1).matches("remote(Control)?-\\d+");
        }
        return name.equals(TEST)
                || USER_PATH.matcher(name).find()
                || isProbe(name)
                || ENTITY_PATH.matcher(name).find()
                || SINGLETON_PATH.matcher(name).find();
    }

    /** Returns whether a full name or a path is that of an internal actor of an embedded ring. */
    public static boolean isRing(String name) {
        return RING_PATH.matcher(name).matches();
    }

    public static boolean isStream(String name) {
        return name.contains("/StreamSupervisor-");
    }

    public static boolean isProbe(String name) {
        return name.contains("testProbe-") || name.contains("testActor-");
    }

    /**
     * Abbreviates a full name. The process is omitted if the report has no other process. The port of the process is
     * omitted unless another process differs from it only in the port.
     */
    public String display(String name) {
        if (name.startsWith(TASK_OF)) {
            return TASK_OF + display(name.substring(TASK_OF.length()));
        }
        var process = process(name);
        var host = withoutPort(process);
        boolean needsPort = processes.stream()
                .anyMatch(other -> !other.equals(process) && withoutPort(other).equals(host));
        var prefix = needsPort ? process : host;
        var path = abbreviatePath(name.substring(process.length()));
        boolean hasOtherProcesses = processes.stream().anyMatch(other -> !other.equals(process));
        return path.isEmpty() || hasOtherProcesses ? prefix + path : path.substring(1);
    }

    /** Removes the guardians, and the actors that Akka puts above streams, entities, singletons and plugins. */
    private static String abbreviatePath(String fullPath) {
        var path = STREAM_PATH.matcher(fullPath).replaceFirst("/$1");
        path = ENTITY_PATH.matcher(path).replaceFirst("/$1/");
        path = SINGLETON_PATH.matcher(path).replaceFirst("/");
        path = PLUGIN_PATH.matcher(path).replaceFirst("/$1");
        return path.replaceFirst("^/(user$|(user|system)(?=/))", "");
    }

    private static String withoutPort(String process) {
        return process.replaceFirst("(@.*):\\d+$", "$1");
    }
}
