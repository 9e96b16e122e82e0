@NullMarked
package io.ringsim.sweeps;

import org.jspecify.annotations.NullMarked;
