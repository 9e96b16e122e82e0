package io.ringsim.ordinary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the calls that read a clock or draw a random number in the running JDK. Reflection lists the public members of
 * the time and random classes, and their bytecode shows which of them reach a source.
 */
final class JdkSources {
    private static final Pattern EXAMINED = Pattern.compile("java/time/.*|java/util/random/.*"
            + "|java/(util|util/concurrent|security)/\\w*(Random|Calendar|Date|TimeZone|UUID)(\\$.*)?"
            + "|java/util/(Collections|Arrays)|java/lang/(System|Math|StrictMath)|java/math/Big\\w+");
    private static final Pattern CLOCK = Pattern.compile(
            "java/lang/System\\.(nanoTime|currentTimeMillis).*|java/time/Clock(\\$System|\\.currentInstant).*");
    private static final Pattern RANDOMNESS = Pattern.compile("java/[\\w/]*Random[\\w$]*\\..*");

    /** Methods that create a current date or calendar only to overwrite its time, or to read its era. */
    private static final Set<String> IGNORE_THE_TIME = Set.of(
            "java/time/chrono/HijrahEra.getDisplayName",
            "java/time/chrono/JapaneseChronology.range",
            "java/time/chrono/JapaneseDate.getLong",
            "java/time/chrono/JapaneseDate.lengthOfYear",
            "java/time/chrono/JapaneseDate.range",
            "java/util/Calendar$Builder.build",
            "java/util/Date.normalize",
            "java/util/GregorianCalendar.from");

    /** The methods that use each method or field. A method is its class, a dot, its name and its descriptor. */
    private final Map<String, List<String>> users = new HashMap<>();

    private final List<JdkCall> calls = new ArrayList<>();

    JdkSources() {
        var base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base");
        try (var files = Files.walk(base.resolve("java"))) {
            for (var file : files.sorted().toList()) {
                var name = base.relativize(file).toString().replace(".class", "");
                if (EXAMINED.matcher(name).matches() && file.toString().endsWith(".class")) {
                    examine(name, file);
                }
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(missing);
        }
    }

    private void examine(String name, Path file) throws IOException, ClassNotFoundException {
        for (var method : ClassFile.of().parse(file).methods()) {
            var user = name + "." + method.methodName() + method.methodType();
            users.putIfAbsent(user, new ArrayList<>());
            usesOf(method)
                    .forEach(used ->
                            users.computeIfAbsent(used, _ -> new ArrayList<>()).add(user));
        }
        var type = Class.forName(name.replace('/', '.'), /* initialize= */ false, /* loader= */ null);
        if (Modifier.isPublic(type.getModifiers())) {
            Stream.concat(Stream.of(type.getConstructors()), Stream.of(type.getMethods()))
                    .filter(member -> member.getDeclaringClass() != Object.class && !member.isSynthetic())
                    .forEach(member -> calls.add(new JdkCall(type, member)));
        }
    }

    private static List<String> usesOf(MethodModel method) {
        return method.code().stream()
                .flatMap(code -> code.elementStream())
                .flatMap(JdkSources::useOf)
                .toList();
    }

    private static Stream<String> useOf(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call -> Stream.of(call.owner().asInternalName() + "." + call.name() + call.type());
            case FieldInstruction field -> Stream.of(field.owner().asInternalName() + "." + field.name());
            default -> Stream.empty();
        };
    }

    /** Returns the calls that reach the system clock, other than to seed a generator. */
    List<JdkCall> clockReads() {
        var reads = new ArrayList<>(callsThatReach(CLOCK));
        reads.removeAll(new HashSet<>(randomDraws()));
        return reads;
    }

    /** Returns the calls that belong to a generator or factory, or that reach one. */
    List<JdkCall> randomDraws() {
        return callsThatReach(RANDOMNESS);
    }

    private List<JdkCall> callsThatReach(Pattern source) {
        var reaching = new HashSet<String>();
        users.keySet().stream().filter(source.asMatchPredicate()).forEach(used -> addWithUsers(used, reaching));
        return calls.stream()
                .filter(call -> reaching.contains(declarationOf(call)))
                .toList();
    }

    private void addWithUsers(String used, Set<String> reaching) {
        if (!IGNORE_THE_TIME.contains(used.replaceFirst("\\(.*", "")) && reaching.add(used)) {
            users.getOrDefault(used, List.of()).forEach(user -> addWithUsers(user, reaching));
        }
    }

    private static String declarationOf(JdkCall call) {
        var owner = call.member().getDeclaringClass().getName().replace('.', '/');
        return owner + "." + call.name() + call.type().descriptorString();
    }
}
