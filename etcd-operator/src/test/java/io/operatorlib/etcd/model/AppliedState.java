package io.operatorlib.etcd.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** The state of a member after it has applied the committed part of its log: the member list and the keys. */
public final class AppliedState {
    /** An entry of the member list. */
    public record Peer(long id, String name, String peerUrl, boolean learner, List<String> clientUrls) {
        public Peer {
            clientUrls = List.copyOf(clientUrls);
        }

        boolean started() {
            return !clientUrls.isEmpty();
        }
    }

    private final Map<Long, Peer> peers = new TreeMap<>();
    private final TreeSet<Long> removed = new TreeSet<>();
    private final Map<String, String> keys = new TreeMap<>();
    private long revision = 1;
    private int minor;
    private int downgradeTo;

    void apply(LogEntry.Change change) {
        if (change instanceof LogEntry.AddMember add) {
            peers.put(add.id(), new Peer(add.id(), add.name(), add.peerUrl(), add.learner(), List.of()));
        } else if (change instanceof LogEntry.PromoteMember promote) {
            peers.computeIfPresent(
                    promote.id(), (id, old) -> new Peer(id, old.name(), old.peerUrl(), false, old.clientUrls()));
        } else if (change instanceof LogEntry.RemoveMember remove) {
            peers.remove(remove.id());
            removed.add(remove.id());
        } else if (change instanceof LogEntry.UpdateMember update) {
            peers.computeIfPresent(
                    update.id(),
                    (id, old) -> new Peer(id, old.name(), update.peerUrl(), old.learner(), old.clientUrls()));
        } else if (change instanceof LogEntry.Publish publish) {
            peers.computeIfPresent(
                    publish.id(),
                    (id, old) -> new Peer(id, publish.name(), old.peerUrl(), old.learner(), publish.clientUrls()));
        } else if (change instanceof LogEntry.SetVersion version) {
            minor = version.minor();
        } else if (change instanceof LogEntry.Downgrade downgrade) {
            downgradeTo = downgrade.minor();
        } else if (change instanceof LogEntry.Put put) {
            keys.put(put.key(), put.value());
            revision++;
        }
    }

    public List<Peer> peers() {
        return List.copyOf(peers.values());
    }

    List<Peer> voters() {
        return peers.values().stream().filter(peer -> !peer.learner()).toList();
    }

    Optional<Peer> peer(long id) {
        return Optional.ofNullable(peers.get(id));
    }

    Optional<Peer> peer(String url) {
        return peers.values().stream()
                .filter(peer -> peer.peerUrl().equals(url))
                .findFirst();
    }

    public boolean votes(long id) {
        var peer = peers.get(id);
        return peer != null && !peer.learner();
    }

    boolean hasRemoved(long id) {
        return removed.contains(id);
    }

    int majority() {
        return voters().size() / 2 + 1;
    }

    /** All keys and values. */
    public Map<String, String> keys() {
        return new TreeMap<>(keys);
    }

    Optional<String> value(String key) {
        return Optional.ofNullable(keys.get(key));
    }

    /** The minor version of the cluster; 0 until the members have agreed on one. */
    public int minor() {
        return minor;
    }

    /** The minor version to which the cluster goes back; 0 if it does not. */
    int downgradeTo() {
        return downgradeTo;
    }

    public long revision() {
        return revision;
    }
}
