package io.ringsim.verification;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import com.tngtech.archunit.core.domain.JavaClass;
import io.ringsim.node.Node;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.ring.RingEvent;
import io.ringsim.ring.Token;
import io.ringsim.streaming.SessionMessage;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The public API: every public type and member that is not {@code @API(status = INTERNAL)}. A member has the status of its
 * class, and a class that of its enclosing class or package, unless it declares one.
 */
@Tag("full")
class PublicApiTest {
    private static final String LISTING = "docs/reference/api.txt";

    /** The JDK, Akka, Config, JUnit and the Java driver: libraries that the user of an artifact has anyway. */
    private static final Pattern ALLOWED_LIBRARIES = Pattern.compile(
            "(java|javax|akka|com\\.typesafe\\.config|org\\.junit|com\\.datastax\\.oss\\.driver\\.api)\\..*");

    private static final Pattern TYPE_NAME = Pattern.compile("(?:[a-z]\\w*\\.)+[A-Z][\\w$]*");

    private static final Pattern QUALIFIED_NAME = Pattern.compile("\\w+(\\.\\w+)+");
    private static final Pattern CODE = Pattern.compile("(?s:```.*?```)|`[^`\n]+`");

    /**
     * The types that still have a supertype, or a member marked as internal, whose signature names an internal type.
     * {@code Request} stands for its records too. This list may only shrink.
     */
    private static final List<String> TYPES_WITH_INTERNAL_SIGNATURES = List.of(
            "History",
            "HostSettings",
            "Node",
            "Node.State",
            "Operation.Event",
            "Request",
            "RequestStats",
            "RingHost.State",
            "Simulation",
            "SnapshotScope",
            "VirtualNetwork",
            "Workload");

    /** The sealed types that may have internal subtypes: users only send the commands, and only call methods of the others. */
    private static final List<String> TYPES_THAT_USERS_DO_NOT_MATCH_ON = List.of(
            "Node.Command",
            "Partitioner",
            "ReplicationStrategy",
            "RingHost.Command",
            "RingHost.CommandWithOutcome",
            "TestRing",
            "Token",
            "WorkloadRequest");

    static final List<Class<?>> TYPES = MainClasses.ALL.stream()
            .filter(type -> !type.getSimpleName().equals("package-info"))
            .<Class<?>>map(JavaClass::reflect)
            .filter(PublicApiTest::isApi)
            .sorted(comparing(Class::getName))
            .toList();

    /** The pages that teach the API. */
    static final List<String> GUIDES = Repository.files()
            .filter(file -> file.matches("README\\.md|docs/guides/.*\\.md"))
            .toList();

    @Test
    void everyTypeAppearsInAGuideOrAnExampleOrInTheSignatureOfOneThatDoes() {
        var shown = shownCode();
        var unreached = new TreeMap<String, Class<?>>();
        TYPES.forEach(type -> unreached.put(type.getName(), type));
        var reached = TYPES.stream()
                .filter(type -> appearsIn(shown, type))
                .map(Class::getName)
                .collect(toCollection(ArrayDeque::new));

        while (!reached.isEmpty()) {
            var type = unreached.remove(reached.remove());
            if (type != null) {
                namedBy(type).forEach(reached::add);
            }
        }

        assertThat(unreached.keySet())
                .as("types to show in a guide or an example, or to make internal")
                .isEmpty();
    }

    /** Returns the Java blocks and the inline code of the guides, and the examples' imports and qualified names. */
    private static String shownCode() {
        var inGuides = GUIDES.stream()
                .flatMap(page -> CODE.matcher(Repository.read(page)).results())
                .map(MatchResult::group)
                .filter(code -> !code.startsWith("```") || code.startsWith("```java"));
        var inExamples = Repository.files()
                .filter(file -> file.matches("examples/.*\\.java"))
                .flatMap(file -> QUALIFIED_NAME.matcher(Repository.read(file)).results())
                .map(MatchResult::group);
        return Stream.concat(inGuides, inExamples).collect(joining("\n"));
    }

    /** A nested type must be named with its owner, because names such as {@code Event} occur in many types. */
    private static boolean appearsIn(String code, Class<?> type) {
        return Pattern.compile("(?<![\\w.])(" + type.getPackageName() + "\\.)?" + localName(type) + "\\b")
                .matcher(code)
                .find();
    }

    /** Returns the types in the declaration, the {@code permits} clause and the members of a type. */
    private static Stream<String> namedBy(Class<?> type) {
        var named = Stream.concat(Stream.of(declaration(type)), signatures(type))
                .flatMap(signature -> TYPE_NAME.matcher(signature).results())
                .map(MatchResult::group);
        return type.isSealed()
                ? Stream.concat(named, Stream.of(type.getPermittedSubclasses()).map(Class::getName))
                : named;
    }

    @Test
    void everyPackageDeclaresWhetherItIsApi() {
        var undeclared = MainClasses.ALL.stream()
                .filter(type -> !type.getPackage().isAnnotatedWith(API.class))
                .map(JavaClass::getPackageName)
                .distinct();

        assertThat(undeclared).isEmpty();
    }

    @Test
    void theApiIsAsListed() throws IOException {
        var listing = new StringBuilder("# The public API of RingSim. PublicApiTest generates this file.\n");
        for (var type : TYPES) {
            listing.append('\n').append(declaration(type)).append('\n');
            signatures(type)
                    .map(signature -> signature
                            .replaceAll("(?:[a-z]\\w*\\.)+(?=[A-Z])", "")
                            .replace('$', '.'))
                    .sorted()
                    .forEach(signature ->
                            listing.append("    ").append(signature).append('\n'));
        }

        Repository.assertGenerated(LISTING, listing);
    }

    @Test
    void signaturesNameOnlyApiTypesAndTheUsersOwnLibraries() {
        var leaks = new TreeSet<String>();
        for (var type : TYPES) {
            leaks.addAll(leaks(type, type.toGenericString()));
            signatures(type).forEach(signature -> leaks.addAll(leaks(type, signature)));
        }

        assertThat(leaks).isEmpty();
    }

    /** The compiler and the Javadoc show all supertypes, and all public members, whatever their status is. */
    @Test
    void anInternalMarkHidesNoInternalType() {
        var leaksByType = new TreeMap<String, List<String>>();
        for (var type : TYPES) {
            var leaks = new ArrayList<String>();
            for (var supertype : type.getGenericInterfaces()) {
                leaks.addAll(leaks(type, supertype.getTypeName()));
            }
            if (type.getGenericSuperclass() != null) {
                leaks.addAll(leaks(type, type.getGenericSuperclass().getTypeName()));
            }
            visibleMembers(type).forEach(member -> leaks.addAll(leaks(type, genericString(member))));
            if (!leaks.isEmpty()) {
                var owner = Request.class.isAssignableFrom(type) ? Request.class : type;
                leaksByType.putIfAbsent(localName(owner), leaks);
            }
        }

        assertThat(leaksByType).containsOnlyKeys(TYPES_WITH_INTERNAL_SIGNATURES);
    }

    @Test
    void aUserCanNameEachSubtypeOfASealedType() {
        var typesWithInternalSubtypes = new TreeSet<String>();
        for (var type : TYPES) {
            if (type.isSealed() && !type.isEnum() && !TYPES.containsAll(List.of(type.getPermittedSubclasses()))) {
                typesWithInternalSubtypes.add(localName(type));
            }
        }

        assertThat(typesWithInternalSubtypes).isSubsetOf(TYPES_THAT_USERS_DO_NOT_MATCH_ON);
    }

    /** Returns a description of each type in a signature that is neither API nor part of an allowed library. */
    private static List<String> leaks(Class<?> owner, String signature) {
        var leaks = new ArrayList<String>();
        for (var match : TYPE_NAME.matcher(signature).results().toList()) {
            var name = match.group();
            boolean isApi = TYPES.stream().anyMatch(type -> type.getName().equals(name));
            if (!isApi && !ALLOWED_LIBRARIES.matcher(name).matches()) {
                leaks.add(name + " in " + owner.getSimpleName() + ": " + signature);
            }
        }
        return leaks;
    }

    /** Returns the name without the package, such as {@code Node.State}. */
    private static String localName(Class<?> type) {
        return type.getCanonicalName().substring(type.getPackageName().length() + 1);
    }

    /** A subscriber distinguishes messages by their types, so it must be able to name each type that it can receive. */
    @Test
    void noInternalTypeReachesASubscriberOrAReplyAddress() {
        var received = new TreeMap<String, Class<?>>();
        collect(RingEvent.class, received);
        for (var type : TYPES) {
            apiComponents(type)
                    .filter(component -> component.getType() == ActorRef.class)
                    .map(component -> (ParameterizedType) component.getGenericType())
                    .forEach(address -> collect(address.getActualTypeArguments()[0], received));
        }

        assertThat(received.values())
                .contains(Operation.Step.class, SessionMessage.Type.class, Decommission.class, Node.State.class);
        assertThat(received.values()).filteredOn(type -> !isApi(type)).isEmpty();
    }

    /** Collects a type, its subtypes, and the types of their components. */
    private static void collect(Type type, Map<String, Class<?>> found) {
        if (type instanceof WildcardType wildcard) {
            Stream.of(wildcard.getLowerBounds(), wildcard.getUpperBounds())
                    .flatMap(Stream::of)
                    .forEach(bound -> collect(bound, found));
        } else if (type instanceof ParameterizedType generic && generic.getRawType() != ActorRef.class) {
            collect(generic.getRawType(), found);
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> collect(argument, found));
        } else if (type instanceof Class<?> ours
                && ours.getName().startsWith("io.ringsim.")
                && found.put(ours.getName(), ours) == null) {
            apiComponents(ours).forEach(component -> collect(component.getGenericType(), found));
            // A token is an opaque value, which only its partitioner takes apart.
            if (ours.isInterface() && ours != Token.class) {
                MainClasses.ALL.get(ours).getSubclasses().forEach(subtype -> collect(subtype.reflect(), found));
            }
        }
    }

    private static Stream<RecordComponent> apiComponents(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type.getRecordComponents()).filter(component -> !isInternal(component.getAccessor()))
                : Stream.empty();
    }

    private static boolean isApi(Class<?> type) {
        for (Class<?> outer = type; outer != null; outer = outer.getEnclosingClass()) {
            if (!Modifier.isPublic(outer.getModifiers())) {
                return false;
            }
        }
        for (Class<?> outer = type; outer != null; outer = outer.getEnclosingClass()) {
            if (outer.isAnnotationPresent(API.class)) {
                return !isInternal(outer);
            }
        }
        return !isInternal(type.getPackage());
    }

    private static boolean isInternal(AnnotatedElement element) {
        var mark = element.getAnnotation(API.class);
        return mark != null && mark.status() == API.Status.INTERNAL;
    }

    /** Leaves out internal supertypes, which {@link #anInternalMarkHidesNoInternalType} reports. */
    private static String declaration(Class<?> type) {
        var kind = type.isAnnotation()
                ? "@interface"
                : type.isInterface() ? "interface" : type.isEnum() ? "enum" : type.isRecord() ? "record" : "class";
        var supertypes = Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(parent -> parent.getName().startsWith("io.ringsim.")
                        ? isApi(parent)
                        : !parent.getName().matches("java\\.lang\\.(Object|Record|Enum|annotation\\.Annotation)"))
                .map(Type::getTypeName)
                .collect(joining(", "));
        return (type.isSealed() && !type.isEnum() ? "sealed " : "") + kind + " " + type.getName()
                + (supertypes.isEmpty() ? "" : " : " + supertypes);
    }

    /** A user reads such a record, and cannot construct it. */
    private static boolean hasInternalComponent(Class<?> type) {
        return type.isRecord()
                && Stream.of(type.getRecordComponents()).anyMatch(component -> isInternal(component.getAccessor()));
    }

    private static Stream<Member> visibleMembers(Class<?> type) {
        return Stream.of(type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
                .<Member>flatMap(Stream::of)
                .filter(member ->
                        Modifier.isPublic(member.getModifiers()) || Modifier.isProtected(member.getModifiers()))
                .filter(member -> !member.isSynthetic());
    }

    private static String genericString(Member member) {
        return member instanceof Field field ? field.toGenericString() : ((Executable) member).toGenericString();
    }

    private static Stream<String> signatures(Class<?> type) {
        return visibleMembers(type)
                .filter(member -> !isInternal((AnnotatedElement) member))
                .filter(member -> !(member instanceof Constructor && hasInternalComponent(type)))
                .map(PublicApiTest::genericString)
                .map(signature -> signature
                        .replaceFirst("^public ", "")
                        .replaceFirst("(?<= )" + Pattern.quote(type.getName() + "."), ""))
                .filter(signature ->
                        !signature.matches(".* (toString\\(\\)|hashCode\\(\\)|equals\\(java.lang.Object\\))"))
                .filter(signature -> !(type.isEnum() && signature.matches("static .* (values|valueOf)\\(.*")));
    }
}
