package io.ringsim.runtime.inspect;

import akka.actor.ActorRef;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Classifies and abbreviates the names of actors for reports. A full name is a process name followed by a path.
 *
 * @param processes the distinct process names that occur in a report
 */
public record ActorNames(List<String> processes) {
    public static final String TEST = "the test";
    public static final String NOBODY = "nobody";
    public static final String ASK = "(ask)";
    public static final String TASK_OF = "a task of ";

    private static final Pattern STREAM =
            Pattern.compile("/(?:system/Materializers/)?StreamSupervisor-[^/]*/([^/]*?-\\d+)-\\d+-[^/]*");
    private static final Pattern ENTITY = Pattern.compile(
            "/system/sharding/([^/]+)(?<!Coordinator|[rR]eplicator)/[^/]+/(?!RememberEntitiesStore|HandOffStopper)");
    private static final Pattern SINGLETON = Pattern.compile("/system/singletonManager[^/]*/");
    private static final Pattern PLUGIN = Pattern.compile("/system/[^/]*?(journal|snapshot-store).*");
    private static final Pattern RING =
            Pattern.compile("[^/]*/system/(ring-|ringsim-|ringsim\\.persistence\\.[^/]*/).*");
    private static final Pattern USER = Pattern.compile("^[^/]*/user(/|$)");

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
        var stream = STREAM.matcher(name);
        if (isStream(name)) {
            return stream.find() && !stream.group(1).matches("remote(Control)?-\\d+");
        }
        return name.equals(TEST)
                || USER.matcher(name).find()
                || isProbe(name)
                || ENTITY.matcher(name).find()
                || SINGLETON.matcher(name).find();
    }

    /** Returns whether a full name or a path is that of an internal actor of an embedded ring. */
    public static boolean isRing(String name) {
        return RING.matcher(name).matches();
    }

    public static boolean isStream(String name) {
        return name.contains("/StreamSupervisor-");
    }

    public static boolean isProbe(String name) {
        return name.contains("testProbe-") || name.contains("testActor-");
    }

    /** Abbreviates a full name. The process is omitted if it is the only one, and the port if it is not needed. */
    public String display(String name) {
        if (name.startsWith(TASK_OF)) {
            return TASK_OF + display(name.substring(TASK_OF.length()));
        }
        var process = process(name);
        var host = withoutPort(process);
        boolean needsPort = processes.stream()
                .anyMatch(other -> !other.equals(process) && withoutPort(other).equals(host));
        var prefix = needsPort ? process : host;
        var path = name.substring(process.length());
        path = STREAM.matcher(path).replaceFirst("/$1");
        path = ENTITY.matcher(path).replaceFirst("/$1/");
        path = SINGLETON.matcher(path).replaceFirst("/");
        path = PLUGIN.matcher(path).replaceFirst("/$1");
        path = path.replaceFirst("^/(user$|(user|system)(?=/))", "");
        return path.isEmpty() || processes.stream().anyMatch(other -> !other.equals(process))
                ? prefix + path
                : path.substring(1);
    }

    private static String withoutPort(String process) {
        return process.replaceFirst("(@.*):\\d+$", "$1");
    }
}
