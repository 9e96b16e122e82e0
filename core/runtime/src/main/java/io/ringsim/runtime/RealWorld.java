package io.ringsim.runtime;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks code that may read the system clock, use unseeded random numbers or start real threads. The Java agent does not
 * instrument such code. RingSim's own build forbids these calls everywhere else.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME) // so that the agent also sees it in a class that is already loaded
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR})
public @interface RealWorld {
    /** {@return the reason why the code must not be simulated} */
    String value();
}
