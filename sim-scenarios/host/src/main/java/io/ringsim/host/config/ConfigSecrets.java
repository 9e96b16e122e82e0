package io.ringsim.host.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.regex.Pattern;

/** Keeps the secrets in a host's configuration out of printed settings and error messages. */
final class ConfigSecrets {
    private static final Pattern SECRET = Pattern.compile("(password|passphrase|secret)$", Pattern.CASE_INSENSITIVE);

    private ConfigSecrets() {}

    /** Masks the values of passwords. */
    static ConfigObject maskSecrets(ConfigObject section) {
        var result = section;
        for (var entry : section.entrySet()) {
            var key = entry.getKey();
            if (entry.getValue() instanceof ConfigObject subsection) {
                result = result.withValue(key, maskSecrets(subsection));
            } else if (isSecret(key, entry.getValue())) {
                result = result.withValue(key, ConfigValueFactory.fromAnyRef("***"));
            }
        }
        return result;
    }

    private static boolean isSecret(String key, ConfigValue value) {
        return SECRET.matcher(key).find() && !value.unwrapped().equals("");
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
        var truncated = message.replaceFirst("(?s)['\"].*", "...");
        return truncated.equals(message)
                ? message
                : truncated + " (a value with special characters needs double quotes)";
    }
}
