package com.example.valkey;

import com.example.valkey.Valkey.Servers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What one member knows of the cluster: its answers to {@code CLUSTER NODES} and {@code CLUSTER INFO}.
 *
 * @param serves whether the member accepts commands for keys
 */
record ClusterNodes(List<Node> nodes, boolean serves) {
    /** The ID, the address with the announced name of the pod, the flags, five other fields, and the slots. */
    private static final Pattern LINE =
            Pattern.compile("(\\w+) ([^ ,]*):\\d+@\\d+(?:,([^ ,]*))?\\S* (\\S+)(?: \\S+){5}(.*)");

    private static final Pattern RANGE = Pattern.compile(" (\\d+)(?:-(\\d+))?");

    /** A member keeps its ID for as long as it keeps its volume, but each of its pods has another address. */
    record Node(String id, String address, int member, boolean myself, BitSet slots) {}

    static ClusterNodes parse(String lines, String info) throws IOException {
        var nodes = new ArrayList<Node>();
        for (String text : lines.lines().toList()) {
            Matcher line = LINE.matcher(text);
            if (!line.matches()) {
                throw new IOException("CLUSTER NODES has an unknown line: " + text);
            }
            var slots = new BitSet(Ring.SLOTS);
            RANGE.matcher(line.group(5))
                    .results()
                    .forEach(range -> slots.set(
                            Integer.parseInt(range.group(1)),
                            Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)) + 1));
            String pod = Optional.ofNullable(line.group(3)).orElse("");
            if (!pod.isEmpty()) {
                nodes.add(new Node(
                        line.group(1),
                        line.group(2),
                        Servers.ordinal(pod),
                        line.group(4).contains("myself"),
                        slots));
            } else if (!slots.isEmpty()) {
                throw new IOException("a member with slots has not told its name yet");
            }
        }
        return new ClusterNodes(nodes, info.contains("cluster_state:ok"));
    }

    Node myself() {
        return nodes.stream().filter(Node::myself).findFirst().orElseThrow();
    }

    /** False for a member that is new, or has been removed. */
    boolean knowsSlots() {
        return nodes.stream().anyMatch(node -> !node.slots().isEmpty());
    }

    /** There are two if the member has got a new ID. */
    List<Node> find(int member) {
        return nodes.stream().filter(node -> node.member() == member).toList();
    }

    /** Tells whether this member knows another as that one knows itself. */
    boolean agreesWith(Node other) {
        List<Node> known = find(other.member());
        return known.size() == 1
                && known.getFirst().id().equals(other.id())
                && known.getFirst().address().equals(other.address())
                && known.getFirst().slots().equals(other.slots());
    }
}
