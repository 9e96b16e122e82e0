package io.ringsim.report.player;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Bundles small JavaScript modules into one script. Each module becomes an immediately invoked function, placed after
 * the modules that it imports. Blank lines, indentation and single-line block comments are removed.
 *
 * <p>A module must follow three rules: an import is on one line and has no aliases, {@code export} directly precedes a
 * declaration, and no string spans several lines.
 */
public final class Script {
    private static final Pattern IMPORT = Pattern.compile("import (\\{[^}]*}) from '\\./(\\w+)\\.js';");
    private static final Pattern EXPORT = Pattern.compile("export ((?:const|function|class) (\\w+).*)");

    private final Set<String> bundledModules = new LinkedHashSet<>();
    private final StringBuilder bundle = new StringBuilder("'use strict';\n");

    private Script() {}

    /**
     * Returns a script with the named module and its dependencies. The exports of module {@code x} are in the constant
     * {@code $x}.
     */
    public static String of(String module) {
        var script = new Script();
        script.add(module);
        return script.bundle.toString();
    }

    private void add(String module) {
        if (!bundledModules.add(module)) {
            return;
        }
        String source = resource(module + ".js");
        IMPORT.matcher(source).results().forEach(dependency -> add(dependency.group(2)));
        var exportedNames = new LinkedHashSet<String>();
        bundle.append("const $").append(module).append(" = (() => {\n");
        var body = new StringJoiner("\n");
        for (String line : source.lines().map(String::strip).toList()) {
            boolean isComment = line.startsWith("/*") && line.endsWith("*/");
            if (!line.isEmpty() && !isComment) {
                body.add(stripModuleSyntax(line, exportedNames));
            }
        }
        bundle.append(body);
        bundle.append("\nreturn { ").append(String.join(", ", exportedNames)).append(" };\n})();\n");
    }

    /** Rewrites an import or export line to plain JavaScript, and adds an exported name to {@code exportedNames}. */
    private static String stripModuleSyntax(String line, Set<String> exportedNames) {
        Matcher imports = IMPORT.matcher(line);
        if (imports.matches()) {
            return "const " + imports.group(1) + " = $" + imports.group(2) + ";";
        }
        Matcher exports = EXPORT.matcher(line);
        if (exports.matches()) {
            exportedNames.add(exports.group(2));
            return exports.group(1);
        }
        return line;
    }

    /** Returns the content of a resource in the directory of the modules. */
    public static String resource(String name) {
        try (InputStream file = Script.class.getResourceAsStream(name)) {
            if (file == null) {
                throw new IllegalStateException(name + " is missing from the jar");
            }
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
