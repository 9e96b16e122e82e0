package io.ringsim.agent;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The table of redirected calls and their hooks. */
final class RedirectedCalls {
    private final Map<String, Rules.Target> targets = new LinkedHashMap<>();
    private final Set<String> owners = new HashSet<>();
    private final Set<String> inheritable = new HashSet<>();

    void statics(String hooks, String owner, String name, String descriptor) {
        put(hooks, owner, name, descriptor, name, descriptor);
    }

    void named(String hooks, String owner, String name, String descriptor, String hook) {
        put(hooks, owner, name, descriptor, hook, descriptor);
    }

    void virtual(String hooks, String owner, String name, String descriptor) {
        put(hooks, owner, name, descriptor, name, receiver(owner, descriptor));
    }

    /** Redirects an inherited method. The hook takes the receiver as the declaring type. */
    void inherited(String hooks, String owner, String declaring, String method) {
        int bracket = method.indexOf('(');
        String descriptor = method.substring(bracket);
        put(
                hooks,
                owner,
                method.substring(0, bracket),
                descriptor,
                method.substring(0, bracket),
                receiver(declaring, descriptor));
    }

    static String receiver(String owner, String descriptor) {
        return "(L" + owner + ";" + descriptor.substring(1);
    }

    void put(String hooks, String owner, String name, String descriptor, String hook, String hookDescriptor) {
        targets.put(owner + "." + name + descriptor, new Rules.Target(hooks, hook, hookDescriptor));
        owners.add(owner);
        if (owner.equals(TypeNames.THREAD)
                ? !name.equals("start")
                : isExtended(owner)) { // subclasses get their own start
            inheritable.add(name + descriptor);
        }
    }

    private static boolean isExtended(String owner) {
        return owner.equals("java/util/TimerTask")
                || (owner.startsWith(TypeNames.CONCURRENT) && !owner.endsWith("Random"));
    }

    /** Marks a type whose call sites have to be inspected. */
    void inspect(String owner) {
        owners.add(owner);
    }

    boolean isInspected(String owner) {
        return owners.contains(owner);
    }

    Rules.@Nullable Target find(String owner, String name, String descriptor) {
        return isInspected(owner) ? targets.get(owner + "." + name + descriptor) : null;
    }

    /** Returns whether the method is also redirected when it is called on a subtype of its JDK type. */
    boolean isInheritable(String name, String descriptor) {
        return inheritable.contains(name + descriptor);
    }

    Map<String, String> all() {
        var hooksByCall = new LinkedHashMap<String, String>();
        targets.forEach((call, hook) ->
                hooksByCall.put(call, hook.owner().replace('/', '.') + "." + hook.name() + hook.descriptor()));
        return hooksByCall;
    }
}
