package io.ringsim.host.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValueFactory;
import java.util.regex.Pattern;

/** Keeps the secrets in a host's configuration out of printed settings and error messages. */
final class ConfigSecrets {
    private static final Pattern SECRET = Pattern.compile("(password|passphrase|secret)$", Pattern.CASE_INSENSITIVE);

    private ConfigSecrets() {}

    /**
     * Masks the values of passwords and of unknown keys, because an unknown key may be a misspelt password key.
     *
     * @param knownKeys the valid keys of the section; empty if the user chooses the names, as in {@code keyspaces}
     */
    static ConfigObject masked(ConfigObject section, ConfigObject knownKeys) {
        var shown = section;
        for (var entry : section.entrySet()) {
            var key = entry.getKey();
            boolean isUnknown = !knownKeys.isEmpty() && !knownKeys.containsKey(key);
            if (!isUnknown && entry.getValue() instanceof ConfigObject deeper) {
                shown = shown.withValue(
                        key, masked(deeper, knownKeys.get(key) instanceof ConfigObject keys ? keys : knownKeys));
            } else if (isUnknown
                    || (SECRET.matcher(key).find()
                            && !entry.getValue().unwrapped().equals(""))) {
                shown = shown.withValue(key, ConfigValueFactory.fromAnyRef("***"));
            }
        }
        return shown;
    }

    /**
     * Returns the message of an error without the text that it quotes from the file. A frequent syntax error is an
     * unquoted password with a reserved character.
     */
    static String withoutQuotedText(ConfigException invalid, String message) {
        if (invalid instanceof ConfigException.WrongType && message.contains("Cannot concatenate")) {
            return "Cannot concatenate text with an object or a list (a value is missing, or needs double quotes)";
        } else if (!(invalid instanceof ConfigException.Parse || invalid instanceof ConfigException.BadPath)) {
            return message;
        }
        var shown = message.replaceFirst("(?s)['\"].*", "...");
        return shown.equals(message) ? message : shown + " (a value with special characters needs double quotes)";
    }
}
