package io.ringsim.outside;

import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;

import io.ringsim.agent.Rules;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.IllegalClassFormatException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Generates a call site for each public method and constructor of a type, and lets the agent rewrite a copy of it. */
final class CallSites {
    private static final ClassLoader LOADER = CallSites.class.getClassLoader();

    private final ClassFileTransformer observing;
    private final ClassFileTransformer redirecting;

    /** A call in two versions. Both are static methods that take the receiver, if any, as their first argument. */
    record Call(Class<?> owner, Executable target, Method plain, Method rewritten) {
        /** Returns the call in the notation of {@link Rules#all}. */
        String name() {
            return internalName(owner) + "." + nameOf(target) + typeOf(target).descriptorString();
        }

        boolean hasReceiver() {
            return CallSites.hasReceiver(target);
        }
    }

    CallSites() throws ReflectiveOperationException {
        this.observing = transformer("ObservingTransformer");
        this.redirecting = transformer("CallSiteTransformer");
    }

    private static ClassFileTransformer transformer(String name) throws ReflectiveOperationException {
        var scope = agentMethod("RewrittenClasses", "parse", String.class).invoke(null, "");
        var constructor = Class.forName("io.ringsim.agent." + name).getDeclaredConstructor(scope.getClass());
        constructor.setAccessible(true);
        return (ClassFileTransformer) constructor.newInstance(scope);
    }

    private static Method agentMethod(String type, String name, Class<?> parameter)
            throws ReflectiveOperationException {
        var method = Class.forName("io.ringsim.agent." + type).getDeclaredMethod(name, parameter);
        method.setAccessible(true);
        return method;
    }

    /** Returns the names of the calls in the agent's table, whatever their hooks do to them. */
    static List<String> table() throws ReflectiveOperationException {
        var calls = read(Rules.class, "CALLS", /* object= */ null);
        var targets = (Map<?, ?>) read(calls.getClass(), "targets", calls);
        return targets.keySet().stream().map(String::valueOf).toList();
    }

    private static Object read(Class<?> type, String name, Object object) throws ReflectiveOperationException {
        var field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(object);
    }

    /** Returns the calls that the agent redirects: those of its table, and those that its other rules select. */
    List<Call> redirected() throws Exception {
        var owners = new TreeSet<String>();
        table().forEach(call -> owners.add(call.substring(0, call.indexOf('.'))));
        var mayRedirect = agentMethod("Rules", "mayRedirect", String.class);
        for (var name : jdkClasses()) {
            boolean mayWriteFiles = name.matches("java/(io|nio/file|nio/channels)/\\w*(File|Print)\\w*");
            if (mayWriteFiles || (boolean) mayRedirect.invoke(null, name)) {
                owners.add(name);
            }
        }
        var calls = new ArrayList<Call>();
        for (var name : owners) {
            var owner = Class.forName(name.replace('/', '.'), /* initialize= */ false, LOADER);
            if (isPublic(owner)) {
                calls.addAll(generate(owner, /* onlyRedirected= */ true));
            }
        }
        return calls;
    }

    private static List<String> jdkClasses() throws IOException {
        var names = new ArrayList<String>();
        for (var folder : List.of("java.base/java", "java.base/javax", "java.net.http/java")) {
            var root = Path.of(URI.create("jrt:/" + folder));
            try (var files = Files.walk(root)) {
                files.map(file -> root.getParent().relativize(file).toString())
                        .filter(file -> file.endsWith(".class") && !file.matches(".*\\$\\d.*"))
                        .forEach(file -> names.add(file.replace(".class", "")));
            }
        }
        return names;
    }

    static boolean isPublic(Class<?> type) {
        return Modifier.isPublic(type.getModifiers()) && type.getModule().isExported(type.getPackageName());
    }

    /** Returns the calls of a type's instance methods, whether or not the agent redirects them. */
    List<Call> instanceMethodsOf(Class<?> owner) throws IllegalClassFormatException {
        return generate(owner, /* onlyRedirected= */ false).stream()
                .filter(call -> call.hasReceiver() && !Modifier.isFinal(call.target.getModifiers()))
                .toList();
    }

    private List<Call> generate(Class<?> owner, boolean onlyRedirected) throws IllegalClassFormatException {
        var targets = Stream.<Executable>concat(Stream.of(owner.getMethods()), Stream.of(owner.getConstructors()))
                .filter(target -> target instanceof Method || !Modifier.isAbstract(owner.getModifiers()))
                .sorted(Comparator.comparing(Executable::toString))
                .toList();
        // The agent redirects a counter only in the classes of Akka that generate names.
        boolean isCounter = owner == AtomicInteger.class || owner == AtomicLong.class;
        var caller = isCounter ? "akka/testkit/TestKitBase" : "application/Caller";
        var plain = ClassFile.of().build(ClassDesc.ofInternalName(caller), type -> {
            type.withFlags(ACC_PUBLIC);
            for (int i = 0; i < targets.size(); i++) {
                var target = targets.get(i);
                var site = siteType(owner, target);
                type.withMethodBody(
                        "call" + i, describe(site), ACC_PUBLIC | ACC_STATIC, code -> emit(code, owner, target, site));
            }
        });
        var observed = Objects.requireNonNullElse(observing.transform(LOADER, caller, null, null, plain), plain);
        var redirected = redirecting.transform(LOADER, caller, null, null, observed);
        var calls = new ArrayList<Call>();
        if (onlyRedirected && redirected == null) {
            return calls;
        }

        var rewritten = Objects.requireNonNullElse(redirected, observed);
        var plainClass = define(plain);
        var rewrittenClass = define(rewritten);
        var methodsBefore = ClassFile.of().parse(observed).methods();
        var methodsAfter = ClassFile.of().parse(rewritten).methods();
        for (int i = 0; i < targets.size(); i++) {
            boolean differs = !invocations(methodsBefore.get(i)).equals(invocations(methodsAfter.get(i)));
            if (differs || !onlyRedirected) {
                var target = targets.get(i);
                var site = siteType(owner, target);
                calls.add(new Call(owner, target, find(plainClass, i, site), find(rewrittenClass, i, site)));
            }
        }
        return calls;
    }

    private static void emit(CodeBuilder code, Class<?> owner, Executable target, MethodType site) {
        var type = describe(owner);
        if (!(target instanceof Method)) {
            code.new_(type).dup();
        }
        for (int i = 0; i < site.parameterCount(); i++) {
            code.loadLocal(TypeKind.from(site.parameterType(i)), code.parameterSlot(i));
        }
        var descriptor = describe(typeOf(target));
        if (!(target instanceof Method)) {
            code.invokespecial(type, nameOf(target), descriptor);
        } else if (!hasReceiver(target)) {
            code.invokestatic(type, nameOf(target), descriptor, owner.isInterface());
        } else if (owner.isInterface()) {
            code.invokeinterface(type, nameOf(target), descriptor);
        } else {
            code.invokevirtual(type, nameOf(target), descriptor);
        }
        code.return_(TypeKind.from(site.returnType()));
    }

    private static List<String> invocations(MethodModel method) {
        return method.code()
                .orElseThrow()
                .elementStream()
                .filter(InvokeInstruction.class::isInstance)
                .map(InvokeInstruction.class::cast)
                .map(call -> call.owner().asInternalName() + call.name() + call.type())
                .toList();
    }

    private static Method find(Class<?> caller, int index, MethodType site) {
        try {
            return caller.getMethod("call" + index, site.parameterArray());
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Defines a class in a class loader of its own. */
    static Class<?> define(byte[] bytes) {
        return new ClassLoader(LOADER) {
            Class<?> define() {
                return defineClass(null, bytes, 0, bytes.length);
            }
        }.define();
    }

    private static MethodType siteType(Class<?> owner, Executable target) {
        var type = typeOf(target);
        if (hasReceiver(target)) {
            return type.insertParameterTypes(0, owner);
        }
        return target instanceof Method ? type : type.changeReturnType(owner);
    }

    private static boolean hasReceiver(Executable target) {
        return target instanceof Method && !Modifier.isStatic(target.getModifiers());
    }

    private static String nameOf(Executable target) {
        return target instanceof Method ? target.getName() : "<init>";
    }

    static MethodType typeOf(Executable target) {
        var result = target instanceof Method method ? method.getReturnType() : void.class;
        return MethodType.methodType(result, target.getParameterTypes());
    }

    private static String internalName(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    static ClassDesc describe(Class<?> type) {
        return type.describeConstable().orElseThrow();
    }

    static MethodTypeDesc describe(MethodType type) {
        return type.describeConstable().orElseThrow();
    }
}
