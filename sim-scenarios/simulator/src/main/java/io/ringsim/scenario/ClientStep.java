package io.ringsim.scenario;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.yaml.InlineYaml;
import java.util.List;
import java.util.Optional;

/** A step that changes neither the topology nor the health of the ring: a single request, a move of clients, or a wait. */
public sealed interface ClientStep extends Step.Action {
    List<String> NAMES = List.of("read", "write", "wait", Move.NAME);

    /** Writes the keys that follow {@code do}. */
    default void write(InlineYaml step) {}

    @Override
    default Optional<String> findProblem(List<Step> timeline) {
        return Optional.empty();
    }

    /**
     * Sends one request to a coordinator.
     *
     * @param value the text to write, or empty for a read
     */
    record Send(NodeId node, TableId table, String key, Optional<String> value, ConsistencyLevel level)
            implements ClientStep {
        @Override
        public String name() {
            return value.isPresent() ? "write" : "read";
        }

        @Override
        public void write(InlineYaml step) {
            step.text("node", node.value()).text("table", table.toString()).text("key", key);
            value.ifPresent(text -> step.text("value", text));
            step.put("consistency", level.name());
        }

        /** Returns a text such as {@code write alice = 1 at QUORUM}. */
        public String text() {
            return name() + " " + key + value.map(text -> " = " + text).orElse("") + " at " + level;
        }
    }

    /**
     * Makes clients send their next requests to the nodes of a datacenter.
     *
     * @param workload the name of the workload, or of the table whose declared traffic moves; empty for all
     * @param from the datacenter whose clients move, or empty for all
     * @param datacenter the new datacenter, or empty for an even split among the others that have replicas
     */
    record Move(Optional<String> workload, Optional<String> from, Optional<String> datacenter) implements ClientStep {
        public static final String NAME = "move-clients";

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public void write(InlineYaml step) {
            workload.ifPresent(name -> step.text("workload", name));
            from.ifPresent(name -> step.text("from", name));
            datacenter.ifPresent(name -> step.text("dc", name));
        }

        /** Returns whether this step moves the clients of a workload or table. */
        public boolean appliesTo(String name) {
            return workload.map(name::equals).orElse(true);
        }
    }

    /** Keeps the run and its workloads going until the step's trigger. */
    record Wait() implements ClientStep {
        @Override
        public String name() {
            return "wait";
        }
    }
}
