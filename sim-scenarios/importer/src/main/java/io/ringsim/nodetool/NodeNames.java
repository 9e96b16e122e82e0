package io.ringsim.nodetool;

import io.ringsim.ring.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the node that a line of pasted output names, such as in a prompt or an ssh command. */
final class NodeNames {
    private final Map<String, NodeId> names = new TreeMap<>();

    NodeNames(List<NodeId> nodes) {
        for (NodeId node : nodes) {
            names.put(node.value(), node);
            names.putIfAbsent(shortHostName(node.value()), node);
        }
    }

    /** Returns the name that a prompt shows: {@code ip-10-0-0-1} for an address, as on EC2, or else the first label. */
    private static String shortHostName(String address) {
        if (Character.isDigit(address.charAt(0))) {
            return "ip-" + address.replace('.', '-');
        }
        return address.split("\\.", -1)[0];
    }

    /** Returns the last node that the text names, because the target of an ssh command follows the host in the prompt. */
    Optional<NodeId> lastIn(String text) {
        return Arrays.stream(text.split("[^\\w.-]+", -1))
                .flatMap(word -> Stream.ofNullable(names.get(word)))
                .reduce((prompt, argument) -> argument);
    }
}
