package io.ringsim.network.simulated;

import java.util.function.DoubleUnaryOperator;
import org.apiguardian.api.API;

/**
 * Samples latencies from precomputed quantile tables. A sample costs two table lookups. The tables are computed with
 * {@link StrictMath}, so results are identical on every machine.
 */
@API(status = API.Status.INTERNAL)
public final class LatencySampler {
    private static final int BIN_BITS = 10;
    private static final int BINS = 1 << BIN_BITS;

    /** The 99th percentile of the standard normal distribution. */
    private static final double Z99 = 2.3263478740408408;

    // The polynomials of Acklam's approximation, highest power first.
    private static final double[] CENTRAL_NUMERATOR = {
        -3.969683028665376e+01,
        2.209460984245205e+02,
        -2.759285104469687e+02,
        1.383577518672690e+02,
        -3.066479806614716e+01,
        2.506628277459239e+00
    };
    private static final double[] CENTRAL_DENOMINATOR = {
        -5.447609879822406e+01,
        1.615858368580409e+02,
        -1.556989798598866e+02,
        6.680131188771972e+01,
        -1.328068155288572e+01,
        1
    };
    private static final double[] TAIL_NUMERATOR = {
        -7.784894002430293e-03,
        -3.223964580411365e-01,
        -2.400758277161838e+00,
        -2.549732539343734e+00,
        4.374664141464968e+00,
        2.938163982698783e+00
    };
    private static final double[] TAIL_DENOMINATOR = {
        7.784695709041462e-03, 3.224671290700398e-01, 2.445134137142996e+00, 3.754408661907416e+00, 1
    };

    /** The probability of each tail in Acklam's approximation. */
    private static final double TAIL_PROBABILITY = 0.02425;

    /** The quantiles from 0/1024 to 1024/1024. */
    private final double[] body = new double[BINS + 1];

    /** The quantiles that subdivide the last bin of {@link #body} in the same way. */
    private final double[] tail = new double[BINS + 1];

    private LatencySampler(DoubleUnaryOperator quantile) {
        // The quantiles at 0 and 1 can be infinite, so the probabilities stay half of the smallest bin away from them.
        double edge = 0.5 / (BINS * (double) BINS);
        for (int i = 0; i <= BINS; i++) {
            body[i] = quantile.applyAsDouble(clamp(i / (double) BINS, edge));
            tail[i] = quantile.applyAsDouble(clamp((BINS - 1 + i / (double) BINS) / BINS, edge));
        }
    }

    public static LatencySampler of(Latency latency) {
        if (latency instanceof Latency.Constant constant) {
            double nanos = constant.value().toNanos();
            return new LatencySampler(p -> nanos);
        }
        if (latency instanceof Latency.Uniform uniform) {
            double min = uniform.min().toNanos();
            double width = uniform.max().toNanos() - min;
            return new LatencySampler(p -> min + p * width);
        }
        if (latency instanceof Latency.Exponential exponential) {
            double mean = (double) exponential.mean().toNanos();
            return new LatencySampler(p -> -mean * StrictMath.log(1 - p));
        }
        var lognormal = (Latency.LogNormal) latency;
        double mu = StrictMath.log((double) lognormal.p50().toNanos());
        double sigma = (StrictMath.log((double) lognormal.p99().toNanos()) - mu) / Z99;
        return new LatencySampler(p -> StrictMath.exp(mu + sigma * normalQuantile(p)));
    }

    /** Maps 64 random bits to a latency in nanoseconds. */
    public long sample(long bits) {
        boolean isInLastBin = binOf(bits) == BINS - 1;
        return isInLastBin ? interpolate(tail, bits << BIN_BITS) : interpolate(body, bits);
    }

    /** Returns the largest possible sample, in nanoseconds. */
    long max() {
        return (long) tail[BINS];
    }

    /** Returns the 99th percentile in nanoseconds. */
    long p99() {
        return (long) body[BINS * 99 / 100];
    }

    /** Returns the mean of the samples, in nanoseconds. */
    public double mean() {
        double sum = 0;
        for (int i = 0; i < BINS; i++) {
            // The trapezoidal rule, with the tail in place of the body's last bin.
            double bodyEdges = i < BINS - 1 ? body[i] + body[i + 1] : 0;
            sum += bodyEdges + (tail[i] + tail[i + 1]) / BINS;
        }
        return sum / (2 * BINS);
    }

    private static int binOf(long bits) {
        return (int) (bits >>> (Long.SIZE - BIN_BITS));
    }

    /** Returns the value that random bits select: the highest bits choose the bin, and the next 32 the position within it. */
    private static long interpolate(double[] quantiles, long bits) {
        int bin = binOf(bits);
        double fraction = ((bits << BIN_BITS) >>> Integer.SIZE) * 0x1p-32;
        double lower = quantiles[bin];
        return (long) (lower + (quantiles[bin + 1] - lower) * fraction);
    }

    private static double clamp(double probability, double edge) {
        return Math.min(1 - edge, Math.max(edge, probability));
    }

    /** The inverse of the normal distribution function (Acklam's approximation, relative error below 1.2e-9). */
    private static double normalQuantile(double p) {
        if (p < TAIL_PROBABILITY) {
            return lowerTailQuantile(p);
        }
        if (p > 1 - TAIL_PROBABILITY) {
            return -lowerTailQuantile(1 - p);
        }
        double q = p - 0.5;
        return q * evaluatePolynomial(CENTRAL_NUMERATOR, q * q) / evaluatePolynomial(CENTRAL_DENOMINATOR, q * q);
    }

    private static double lowerTailQuantile(double p) {
        double q = StrictMath.sqrt(-2 * StrictMath.log(p));
        return evaluatePolynomial(TAIL_NUMERATOR, q) / evaluatePolynomial(TAIL_DENOMINATOR, q);
    }

    /** Evaluates a polynomial by Horner's method. */
    private static double evaluatePolynomial(double[] coefficients, double x) {
        double value = coefficients[0];
        for (int i = 1; i < coefficients.length; i++) {
            value = value * x + coefficients[i];
        }
        return value;
    }
}
