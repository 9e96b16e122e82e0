package io.ringsim.runtime.copy;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;
import org.immutables.value.Value;

/**
 * The style of the code that Immutables generates for a record {@code R} with {@code @Value.Builder}. The generated
 * types are package-private, need no library at run time, and pass each component on as it is.
 *
 * <p>An internal record implements {@code WithR}, which has a {@code with} method for each component. A record of the
 * public API declares and documents its own methods instead, and copies itself with {@code RBuilder}.
 */
@Target(ElementType.TYPE)
@Value.Style(
        visibilityString = "PACKAGE",
        builderVisibilityString = "PACKAGE",
        builtinContainerAttributes = false,
        jdkOnly = true,
        allowedClasspathAnnotations = SuppressWarnings.class)
public @interface CopyStyle {}
