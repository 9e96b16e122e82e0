package io.ringsim.sim;

import io.ringsim.plugin.Plugin;

/**
 * The plug-in interface for faults, selected by {@code fault: NAME} in the timeline. The other keys of the step are its
 * options. Each step has its own instance, which is called on the simulation's thread.
 *
 * <pre>{@code
 * class PauseAMember implements FaultPlugin {
 *     public String name() {
 *         return "pause-a-member";
 *     }
 *
 *     public void inject(FaultContext context) {
 *         String member = context.random().pick(context.ring().members());
 *         context.inject(Duration.ZERO, "{ fault: pause, for: 20s, node: " + member + " }");
 *     }
 * }
 * }</pre>
 */
public interface FaultPlugin extends Plugin {
    /**
     * Injects the fault when its step is due. Must not advance virtual time.
     *
     * @param context the running ring, and the means to inject other faults now or later
     */
    void inject(FaultContext context);
}
