/** The statistics of metrics over the seeds of each variant, and the files of an experiment. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.experiment;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
