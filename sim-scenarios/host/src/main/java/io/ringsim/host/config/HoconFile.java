package io.ringsim.host.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses a HOCON file and its includes, with limits on their number, total size and nesting. The library has no such
 * limits, so each file is checked before the library reads it. All HOCON from users is parsed here.
 */
public final class HoconFile implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {
    static final int MAX_DEPTH = 50;

    private static final String TOO_DEEP = "is nested too deeply";
    private static final String DEPTH_REMEDY = "the maximum is " + MAX_DEPTH + " levels";

    private static final int MAX_INCLUDES = 100;

    /** The maximum length of all files together. The parser uses up to 200 bytes of heap for a character. */
    private static final long MAX_CHARACTERS = Math.min(Source.MAX_SETTINGS_BYTES, Source.MAX_BYTES / 64);

    /** The suffixes with which the library looks for an included name. */
    private static final List<String> SUFFIXES = List.of("", ".conf", ".json", ".properties");

    /** Matches a string, a comment or a bracket. The quantifiers are possessive, so that the match needs no stack. */
    private static final Pattern TOKEN = Pattern.compile(
            "\"\"\"(?:[^\"]++|\"(?!\"\"))*+\"*+|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"?|(?:#|//)[^\\n]*+|[\\[\\]{}]");

    /** Matches a substitution that could read an environment variable or a system property. */
    private static final Pattern EXTERNAL_SUBSTITUTION = Pattern.compile("\\$\\{(?!\\??akka\\.)");

    private final Path root;
    private final boolean allowsIncludes;
    private @Nullable ConfigIncluder libraryIncluder;
    private int includeCount;
    private long characterCount;

    private HoconFile(Path root, boolean allowsIncludes) {
        this.root = root;
        this.allowsIncludes = allowsIncludes;
    }

    /**
     * Parses a file without resolving its substitutions.
     *
     * @throws BadInputException if a file cannot be read or exceeds a limit
     * @throws com.typesafe.config.ConfigException if the syntax is invalid
     */
    static Config parse(Path file) {
        var includer = new HoconFile(file, /* allowsIncludes= */ true);
        var text = includer.readChecked(file);
        var options = ConfigParseOptions.defaults()
                .setOriginDescription(file.toString())
                .setIncluder(includer);
        try {
            // Includes are resolved relative to the file. A pipe can be read only once.
            return Files.isRegularFile(file)
                    ? ConfigFactory.parseFile(file.toAbsolutePath().toFile(), options)
                    : ConfigFactory.parseString(text, options);
        } catch (StackOverflowError longPath) {
            throw tooDeep(file.toString(), longPath);
        }
    }

    /**
     * Parses HOCON that is part of a scenario, without resolving its substitutions. The text may include nothing, and
     * substitute only Akka's settings, so that it reads nothing from the machine.
     *
     * @param name the name of the text in error messages
     * @throws BadInputException if the text breaks these rules or exceeds a limit
     * @throws com.typesafe.config.ConfigException if the syntax is invalid
     */
    public static Config parseUntrusted(Path name, String text) {
        var includer = new HoconFile(name, /* allowsIncludes= */ false);
        includer.checkLimits(name, text);
        try {
            var config = ConfigFactory.parseString(
                    text, ConfigParseOptions.defaults().setIncluder(includer));
            if (EXTERNAL_SUBSTITUTION
                    .matcher(config.root().render(ConfigRenderOptions.concise()))
                    .find()) {
                throw BadInputException.in(
                        name.toString(),
                        "can substitute only ${akka.*}, not the environment",
                        "write the value itself");
            }
            return config;
        } catch (StackOverflowError longPath) {
            throw tooDeep(name.toString(), longPath);
        }
    }

    static BadInputException tooDeep(String file, int line) {
        return BadInputException.at(file, line, TOO_DEEP, DEPTH_REMEDY);
    }

    private static BadInputException tooDeep(String file, StackOverflowError cause) {
        return BadInputException.at(file, /* line= */ 0, TOO_DEEP, DEPTH_REMEDY, cause);
    }

    private String readChecked(Path file) {
        String text;
        try {
            text = new String(Source.readBytes(file, Source.MAX_SETTINGS_BYTES), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw BadInputException.in(file.toString(), "cannot be read", "specify a readable HOCON file", unreadable);
        }
        if (text.indexOf(0) >= 0) {
            throw BadInputException.in(file.toString(), "is binary or UTF-16", "save the file as UTF-8");
        }
        checkLimits(file, text);
        return text;
    }

    /** Adds a text to the total length of the configuration, and checks that total and the nesting of the text. */
    private void checkLimits(Path file, String text) {
        characterCount += text.length();
        if (characterCount > MAX_CHARACTERS) {
            throw BadInputException.in(
                    file.toString(),
                    "makes the configuration longer than " + MAX_CHARACTERS + " characters",
                    "use fewer or smaller files");
        }
        int depth = 0;
        for (var token = TOKEN.matcher(text); token.find(); ) {
            char first = text.charAt(token.start());
            if (first == '{' || first == '[') {
                depth++;
            } else if (first == '}' || first == ']') {
                depth--;
            }
            if (depth > MAX_DEPTH) {
                int line = (int) text.substring(0, token.end()).lines().count();
                throw tooDeep(file.toString(), line);
            }
        }
    }

    private void checkIncludesAreAllowed(String name) {
        if (!allowsIncludes) {
            throw BadInputException.in(
                    root.toString(), "cannot include " + name, "copy the settings into the scenario");
        }
    }

    /** Counts an include, and checks each file that its name can stand for. */
    private void checkInclude(String name, UnaryOperator<String> locate) {
        checkIncludesAreAllowed(name);
        includeCount++;
        if (includeCount > MAX_INCLUDES) {
            throw BadInputException.in(
                    root.toString(),
                    "has more than " + MAX_INCLUDES + " includes, the last of " + name,
                    "check whether files include each other");
        }
        for (var suffix : SUFFIXES) {
            var file = new File(locate.apply(name + suffix));
            if (file.exists() && !file.isDirectory()) {
                if (!file.isFile()) {
                    throw BadInputException.in(
                            root.toString(), "includes " + file + ", which is not a regular file", "include a file");
                }
                readChecked(file.toPath());
            }
        }
    }

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
        if (libraryIncluder == null) {
            libraryIncluder = fallback;
        }
        return this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
        if (name.matches("(?is)\\s*(url:)?(https?|ftp|file|jar|jrt|jmod|mailto):.*")) {
            throw urlIncludeError(name);
        }
        checkInclude(name, candidate -> locateInclude(context, candidate));
        return Objects.requireNonNull(libraryIncluder).include(context, name);
    }

    /** Returns the path of an included file, or an empty string if the name stands for no file. */
    private static String locateInclude(ConfigIncludeContext context, String name) {
        var included = context.relativeTo(name);
        return included == null
                ? ""
                : Objects.requireNonNullElse(included.origin().filename(), "");
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
        checkInclude(file.getPath(), path -> path);
        return ConfigFactory.parseFileAnySyntax(file, context.parseOptions()).root();
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String resource) {
        checkInclude(resource, any -> "");
        return ConfigFactory.parseResourcesAnySyntax(resource, context.parseOptions())
                .root();
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
        throw urlIncludeError(url.toString());
    }

    /** Returns the error for the include of a URL. Throws a more general error if no include is allowed at all. */
    private BadInputException urlIncludeError(String url) {
        checkIncludesAreAllowed("the URL " + url);
        return BadInputException.in(
                root.toString(),
                "includes the URL " + url + ", whose size cannot be limited",
                "include a local file by its path");
    }
}
