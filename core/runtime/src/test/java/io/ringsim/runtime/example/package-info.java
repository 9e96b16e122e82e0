/** The examples that the README and the guides show of testing actors. */
@NullMarked
package io.ringsim.runtime.example;

import org.jspecify.annotations.NullMarked;
