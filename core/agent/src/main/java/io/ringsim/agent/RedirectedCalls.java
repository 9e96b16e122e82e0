package io.ringsim.agent;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The table of redirected calls and their hooks. In all methods, {@code hooks} is the internal name of the class that
 * declares the hook, and {@code owner} is the type that the call instruction names.
 */
final class RedirectedCalls {
    /** The types outside {@code java.util.concurrent} whose redirected methods an application's class can inherit. */
    private static final List<String> EXTENSIBLE_TYPES = List.of(
            "java/util/TimerTask",
            "java/util/Calendar",
            "java/math/BigInteger",
            "java/time/Clock",
            "java/time/chrono/Chronology",
            "java/security/SecureRandom");

    private final Map<String, Rules.Target> targets = new LinkedHashMap<>();
    private final Set<String> inspectedOwners = new HashSet<>();
    private final Set<String> inheritableMethods = new HashSet<>();

    /** Redirects a static method to the hook with the same name and descriptor. */
    void addStatic(String hooks, String owner, String name, String descriptor) {
        addStaticAs(hooks, owner, name, descriptor, name);
    }

    /** Redirects a static method to the hook named {@code hook}. */
    void addStaticAs(String hooks, String owner, String name, String descriptor, String hook) {
        add(owner, name, descriptor, new Rules.Target(hooks, hook, descriptor));
    }

    /** Redirects an instance method to the hook with the same name, which takes the receiver first. */
    void addVirtual(String hooks, String owner, String name, String descriptor) {
        add(owner, name, descriptor, new Rules.Target(hooks, name, withReceiver(owner, descriptor)));
    }

    /** Like {@link #addVirtual}, for several methods. Each is a name followed by a descriptor. */
    void addVirtuals(String hooks, String owner, String... methods) {
        for (String method : methods) {
            addInherited(hooks, owner, owner, method);
        }
    }

    /**
     * Redirects an instance method to the hook with the same name, which takes the receiver as {@code receiverType}.
     *
     * @param method a name followed by a descriptor, such as {@code join(J)V}
     */
    void addInherited(String hooks, String owner, String receiverType, String method) {
        addInheritedAs(hooks, owner, receiverType, method, method.substring(0, method.indexOf('(')));
    }

    /** Like {@link #addInherited}, for the hook named {@code hook}. */
    void addInheritedAs(String hooks, String owner, String receiverType, String method, String hook) {
        int nameLength = method.indexOf('(');
        String descriptor = method.substring(nameLength);
        var target = new Rules.Target(hooks, hook, withReceiver(receiverType, descriptor));
        add(owner, method.substring(0, nameLength), descriptor, target);
    }

    /**
     * Keeps calls of methods or constructors, and has a hook adapt them.
     *
     * @param methods each a name followed by a descriptor
     */
    void addAdapted(Rules.Target hook, String owner, String... methods) {
        for (String method : methods) {
            int nameLength = method.indexOf('(');
            add(owner, method.substring(0, nameLength), method.substring(nameLength), hook);
        }
    }

    /** Returns the descriptor with an additional first parameter of type {@code receiverType}. */
    static String withReceiver(String receiverType, String descriptor) {
        return "(L" + receiverType + ";" + descriptor.substring(1);
    }

    private void add(String owner, String name, String descriptor, Rules.Target target) {
        targets.put(owner + "." + name + descriptor, target);
        inspectedOwners.add(owner);
        if (isRedirectedInSubtypes(owner, name)) {
            inheritableMethods.add(name + descriptor);
        }
    }

    private static boolean isRedirectedInSubtypes(String owner, String name) {
        if (owner.equals(TypeNames.THREAD)) {
            return !name.equals("start"); // ClassRewriter gives each subclass an override of start
        }
        boolean isConcurrencyType = owner.startsWith(TypeNames.CONCURRENT) && !owner.endsWith("Random");
        return isConcurrencyType || (EXTENSIBLE_TYPES.contains(owner) && !name.equals("<init>"));
    }

    /** Marks a type whose call sites have to be inspected, even if none of its methods is redirected. */
    void markForInspection(String owner) {
        inspectedOwners.add(owner);
    }

    boolean isInspected(String owner) {
        return inspectedOwners.contains(owner);
    }

    Rules.@Nullable Target find(String owner, String name, String descriptor) {
        return isInspected(owner) ? targets.get(owner + "." + name + descriptor) : null;
    }

    /** Returns whether the method is also redirected when it is called on a subtype of its JDK type. */
    boolean isInheritable(String name, String descriptor) {
        return inheritableMethods.contains(name + descriptor);
    }

    Map<String, String> hooksByCall() {
        var hooksByCall = new LinkedHashMap<String, String>();
        targets.forEach((call, hook) -> {
            if (hook.role() == Rules.Role.REPLACEMENT) {
                hooksByCall.put(call, hook.owner().replace('/', '.') + "." + hook.name() + hook.descriptor());
            }
        });
        return hooksByCall;
    }
}
