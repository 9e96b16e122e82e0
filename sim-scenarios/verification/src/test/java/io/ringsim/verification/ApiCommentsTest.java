package io.ringsim.verification;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Requires a Javadoc comment on each package and type of the {@linkplain PublicApiTest public API}, and on all public
 * and protected members of those types. Doclint cannot do that without also requiring every tag.
 */
@Tag("full")
class ApiCommentsTest {
    private static final Set<String> API_TYPES =
            PublicApiTest.TYPES.stream().map(Class::getName).collect(toSet());

    private final List<String> uncommented = new ArrayList<>();
    private final List<String> checkedTypes = new ArrayList<>();

    @Test
    void everyPublicMemberHasAComment() throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, null, UTF_8)) {
            var sources = files.getJavaFileObjectsFromPaths(sourceFiles());
            var task = (JavacTask) compiler.getTask(null, files, null, null, null, sources);
            var trees = DocTrees.instance(task);
            for (var unit : task.parse()) {
                var file = new TreePath(unit);
                if (unit.getSourceFile().getName().endsWith("package-info.java")) {
                    require(trees, new TreePath(file, unit.getPackage()), "package " + unit.getPackageName());
                }
                for (var declaration : unit.getTypeDecls()) {
                    if (declaration instanceof ClassTree type) {
                        var name = unit.getPackageName() + "." + type.getSimpleName();
                        checkType(trees, new TreePath(file, type), name, false);
                    }
                }
            }
        }

        assertThat(checkedTypes).containsAll(API_TYPES);
        assertThat(uncommented).as("public API without a Javadoc comment").isEmpty();
    }

    /** Returns the files that declare the API types and their packages. */
    static List<Path> sourceFiles() {
        var names = API_TYPES.stream()
                .map(type -> type.replaceFirst("\\$.*", "").replace('.', '/') + ".java")
                .flatMap(file -> Stream.of(file, file.replaceFirst("\\w+\\.java", "package-info.java")))
                .collect(toSet());
        return Repository.files()
                .filter(file -> names.contains(file.replaceFirst(".*/src/main/java/", "")))
                .map(Repository.ROOT::resolve)
                .toList();
    }

    /** Checks the internal members of an API type too, because its Javadoc page shows them. */
    private void checkType(DocTrees trees, TreePath path, String name, boolean isMemberOfApi) throws IOException {
        var type = (ClassTree) path.getLeaf();
        boolean isApi = isMemberOfApi || API_TYPES.contains(name);
        if (isApi) {
            checkedTypes.add(name);
            require(trees, path, name);
        }
        for (var member : type.getMembers()) {
            var at = new TreePath(path, member);
            if (member instanceof ClassTree nested) {
                var nestedName = name + "$" + nested.getSimpleName();
                checkType(trees, at, nestedName, isApi && isVisible(nested.getModifiers(), type));
            } else if (isApi && member instanceof VariableTree field && isVisible(field.getModifiers(), type)) {
                require(trees, at, name + "#" + field.getName());
            } else if (isApi && member instanceof MethodTree method && isVisible(method.getModifiers(), type)) {
                if (!overrides(method) && !isCompactConstructor(trees, at, type)) {
                    require(trees, at, name + "#" + method.getName() + "(" + method.getParameters() + ")");
                }
            }
        }
    }

    private static boolean isVisible(ModifiersTree member, ClassTree owner) {
        var flags = member.getFlags();
        boolean isInterface = owner.getKind() == Tree.Kind.INTERFACE || owner.getKind() == Tree.Kind.ANNOTATION_TYPE;
        return isInterface
                ? !flags.contains(Modifier.PRIVATE)
                : flags.contains(Modifier.PUBLIC) || flags.contains(Modifier.PROTECTED);
    }

    /** An overriding method inherits its comment. Error Prone ensures that it has the annotation. */
    private static boolean overrides(MethodTree method) {
        return method.getModifiers().getAnnotations().stream()
                .anyMatch(
                        annotation -> annotation.getAnnotationType().toString().equals("Override"));
    }

    /** The parser adds the parameters to a compact constructor, so only the source text identifies it. */
    private static boolean isCompactConstructor(DocTrees trees, TreePath method, ClassTree owner) throws IOException {
        if (owner.getKind() != Tree.Kind.RECORD) {
            return false;
        }
        var unit = method.getCompilationUnit();
        long body = trees.getSourcePositions().getStartPosition(unit, ((MethodTree) method.getLeaf()).getBody());
        var beforeBody = unit.getSourceFile().getCharContent(true).subSequence(0, (int) body);
        return beforeBody.toString().endsWith("public " + owner.getSimpleName() + " ");
    }

    private void require(DocTrees trees, TreePath path, String name) {
        var comment = trees.getDocCommentTree(path);
        if (comment == null || comment.getFullBody().isEmpty()) {
            var unit = path.getCompilationUnit();
            long start = trees.getSourcePositions().getStartPosition(unit, path.getLeaf());
            uncommented.add(
                    unit.getSourceFile().getName() + ":" + unit.getLineMap().getLineNumber(start) + ": " + name);
        }
    }
}
