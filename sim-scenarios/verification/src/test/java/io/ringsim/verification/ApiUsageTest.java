package io.ringsim.verification;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The examples and the Java blocks of the guides use only the {@linkplain PublicApiTest public API}. The compiler resolves
 * their names. Names that it cannot resolve, such as those of an example's other libraries, are not checked.
 */
@Tag("full")
class ApiUsageTest {
    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();
    private static final StandardJavaFileManager FILES = COMPILER.getStandardFileManager(null, null, UTF_8);
    private static final Set<String> API_TYPES =
            PublicApiTest.TYPES.stream().map(Class::getName).collect(toSet());

    /** A Java block that is not quoted from an example. {@link ExamplesTest} compares the others with their files. */
    private static final Pattern BLOCK = Pattern.compile("(?<!-->)\n```java\n(.*?)```", Pattern.DOTALL);

    /** A name that exists both in these libraries and in an internal package is ambiguous, and so is not reported. */
    private static final List<String> LIBRARIES = List.of(
            "java.lang",
            "java.time",
            "java.util",
            "akka.actor.typed",
            "akka.actor.typed.javadsl",
            "akka.stream.javadsl",
            "com.typesafe.config");

    /** The variables that the guides use without a declaration. */
    private static final String VARIABLES = "Simulation simulation; SimulatedRing ring; RingHost host; TestRing RING;";

    @AfterAll
    static void closeFiles() throws IOException {
        FILES.close();
    }

    @Test
    void theExamplesUseNothingInternal() throws IOException {
        var projects = Repository.files()
                .filter(file -> file.matches("examples/.*\\.java"))
                .collect(groupingBy(file -> file.replaceFirst("/src/.*", "")));

        assertThat(projects).containsKey("examples/embedding");
        for (var files : new TreeMap<>(projects).values()) {
            var sources = files.stream()
                    .map(file -> source(file, Repository.read(file)))
                    .toList();
            assertThat(internalUses(sources)).isEmpty();
        }
    }

    @Test
    void theGuidesUseNothingInternal() throws IOException {
        var blocks = new ArrayList<JavaFileObject>();
        for (var page : PublicApiTest.GUIDES) {
            for (var block : BLOCK.matcher(Repository.read(page)).results().toList()) {
                blocks.add(asClass(page, "Block" + blocks.size(), block.group(1)));
            }
        }

        assertThat(internalUses(blocks)).isEmpty();
    }

    @Test
    void internalTypesMembersAndConstructorsAreFound() throws IOException {
        var block = asClass("page", "Block", """
                var settings = RingSettings.defaults();
                ring.nodeStates().stream().map(state -> state.knowledge());
                List.of(ring.clients().history()).stream().map(History::attempts);
                new History(null, null, null, null, null);
                ring.node("n1").decommission();
                """);

        assertThat(internalUses(List.of(block)))
                .map(use -> use.replaceFirst("\\(.*", ""))
                .containsExactly(
                        "page: io.ringsim.node.Node$State#knowledge",
                        "page: io.ringsim.setup.RingSettings",
                        "page: io.ringsim.workload.History#History",
                        "page: io.ringsim.workload.History#attempts");
    }

    /** Wraps a block of members or statements in a class that imports all of RingSim, preferring the API types. */
    private static JavaFileObject asClass(String page, String name, String block) throws IOException {
        var packages =
                MainClasses.ALL.stream().map(JavaClass::getPackageName).sorted().distinct();
        var types = PublicApiTest.TYPES.stream()
                .filter(type -> type.getEnclosingClass() == null)
                .map(Class::getName);
        var imports = Stream.concat(Stream.concat(LIBRARIES.stream(), packages).map(any -> any + ".*"), types)
                .map(any -> "import " + any + ";")
                .collect(joining());
        var ownImports = block.lines().filter(line -> line.startsWith("import "));
        var start = ownImports.collect(joining()) + imports + "class " + name + " {" + VARIABLES;
        var code = block.replaceAll("(?m)^(import|package) .*", "");
        for (var body : List.of("void run() {" + code + "}", code, code + "void annotated() {}")) {
            var source = source(page, start + body + "}");
            var errors = new DiagnosticCollector<JavaFileObject>();
            task(List.of(source), errors).parse();
            if (errors.getDiagnostics().isEmpty()) {
                return source;
            }
        }
        throw new AssertionError(page + " has a Java block that is neither statements nor members:\n" + block);
    }

    private static JavaFileObject source(String file, String code) {
        return new SimpleJavaFileObject(URI.create(file), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return code;
            }
        };
    }

    private static JavacTask task(List<JavaFileObject> sources, DiagnosticCollector<JavaFileObject> errors) {
        var options = List.of(
                "-proc:none", "--should-stop=ifError=FLOW", "-classpath", System.getProperty("java.class.path"));
        return (JavacTask) COMPILER.getTask(null, FILES, errors, options, null, sources);
    }

    private static SortedSet<String> internalUses(List<JavaFileObject> sources) throws IOException {
        var uses = new TreeSet<String>();
        if (sources.isEmpty()) {
            return uses;
        }
        var task = task(sources, new DiagnosticCollector<>());
        var units = task.parse();
        task.analyze();
        for (var unit : units) {
            new TreePathScanner<@Nullable Void, @Nullable Void>() {
                @Override
                public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                    if (tree == null || tree instanceof ImportTree) {
                        return null;
                    }
                    var used = Trees.instance(task).getElement(new TreePath(getCurrentPath(), tree));
                    if (used instanceof TypeElement type && isApi(task, type) && tree instanceof MemberSelectTree) {
                        return null; // an internal type such as Operation may qualify the name of an API type
                    } else if (used != null && used.asType().getKind() != TypeKind.ERROR) {
                        internalName(task, used)
                                .forEach(name -> uses.add(unit.getSourceFile().getName() + ": " + name));
                    }
                    return super.scan(tree, null);
                }
            }.scan(new TreePath(unit), null);
        }
        return uses;
    }

    /** Returns the name of an internal type or member, the type of a member that is internal with it, or nothing. */
    private static Stream<String> internalName(JavacTask task, Element used) {
        if (!((used instanceof TypeElement ? used : used.getEnclosingElement()) instanceof TypeElement type)) {
            return Stream.empty();
        }
        var name = task.getElements().getBinaryName(type).toString();
        if (!isApi(task, type)) {
            return Stream.of(name).filter(any -> name.startsWith("io.ringsim."));
        }
        boolean hasInternalComponent = used.getKind() == ElementKind.CONSTRUCTOR
                && type.getRecordComponents().stream().anyMatch(component -> isInternal(component.getAccessor()));
        return isInternal(used) || hasInternalComponent ? Stream.of(name + "#" + used) : Stream.empty();
    }

    private static boolean isApi(JavacTask task, TypeElement type) {
        return API_TYPES.contains(task.getElements().getBinaryName(type).toString());
    }

    private static boolean isInternal(Element element) {
        var mark = element.getAnnotation(API.class);
        return mark != null && mark.status() == API.Status.INTERNAL;
    }
}
