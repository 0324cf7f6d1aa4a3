package io.operatorlib.benchmarks.etcd;

import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdAuth;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.MemberIds;
import io.operatorlib.etcd.Membership;
import io.operatorlib.tls.Certificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** The steps of the operator on a {@link ManualCluster}: the same restarts in the same order, each right after the one before. */
final class SecuredByHand implements SecuredCluster {
    private static final List<Integer> NUMBERS = List.of(1, 2, 3);

    private final ManualCluster three;
    private final Etcd etcd;
    private final Path folder;
    private final List<String> members = new CopyOnWriteArrayList<>();
    private Credentials credentials = Credentials.NONE;
    private boolean encryptedPeers;
    private int runs;

    SecuredByHand(ManualCluster three, Etcd etcd, Path folder) {
        this.three = three;
        this.etcd = etcd;
        this.folder = folder;
        NUMBERS.forEach(number -> members.add(ManualCluster.host(number) + ":2379/0"));
    }

    @Override
    public List<String> members() {
        return members;
    }

    /** Changes all files at once, by a link, as the kubelet does. */
    @Override
    public void store(Certificate certificate, String authorities) throws IOException {
        Path files = Files.createTempDirectory(folder, "files");
        Files.writeString(files.resolve("tls.crt"), certificate.chain());
        Files.writeString(files.resolve("tls.key"), certificate.key());
        Files.writeString(files.resolve("ca.crt"), authorities);
        Files.move(
                Files.createSymbolicLink(folder.resolve("next"), files),
                folder.resolve("tls"),
                StandardCopyOption.ATOMIC_MOVE);
        credentials = new Credentials(authorities, certificate.chain(), certificate.key(), "", "");
    }

    @Override
    public void acceptTls() throws Exception {
        restartAll(true);
        for (int number : NUMBERS) {
            client().updatePeerUrl(
                            endpoint(number % 3 + 1),
                            ManualCluster.idOf(number),
                            peer(number, true),
                            Etcd.CHANGE_DEADLINE);
        }
        encryptedPeers = true;
        restartAll(true);
    }

    @Override
    public void requireTls() throws Exception {
        restartAll(false);
    }

    @Override
    public void trust(Certificate certificate, String authorities) throws Exception {
        store(certificate, authorities);
        restartAll(false);
    }

    @Override
    public void requireUsers(String prefix) {
        List.of(
                        new EtcdAuth.AddUser("root", "measured"),
                        new EtcdAuth.GrantRole("root", "root"),
                        new EtcdAuth.AddRole(USER),
                        new EtcdAuth.Grant(USER, EtcdAuth.Permission.ofPrefix(prefix, true, true)),
                        new EtcdAuth.AddUser(USER, "unused"),
                        new EtcdAuth.GrantRole(USER, USER),
                        new EtcdAuth.Enable(true))
                .forEach(change -> client().auth(endpoint(1)).change(change, Etcd.CHANGE_DEADLINE));
    }

    /** The followers first, and the leader after it has handed over. */
    private void restartAll(boolean plainClients) throws Exception {
        var left = new ArrayList<>(NUMBERS);
        while (!left.isEmpty()) {
            long leader = leaderWhenAllServe();
            int next = left.stream()
                    .filter(number -> ManualCluster.idOf(number) != leader)
                    .findFirst()
                    .orElse(left.get(0));
            if (ManualCluster.idOf(next) == leader) {
                client().moveLeader(endpoint(next), ManualCluster.idOf(next % 3 + 1), Etcd.CHANGE_DEADLINE);
            }
            three.restartWith(next, options(next, plainClients));
            members.set(next - 1, ManualCluster.host(next) + ":2379/" + ++runs);
            left.remove(Integer.valueOf(next));
        }
        leaderWhenAllServe();
    }

    private long leaderWhenAllServe() throws Exception {
        long cluster =
                MemberIds.cluster(NUMBERS.stream().map(ManualCluster::idOf).toList());
        var leader = new AtomicLong();
        Timing.until("all members by hand serve", () -> {
            try {
                var seen = client().observe(
                                cluster, NUMBERS.stream().map(this::endpoint).toList());
                leader.set(seen.leader());
                return seen.members().stream().allMatch(Membership.Member::serving);
            } catch (EtcdException e) {
                return false;
            }
        });
        return leader.get();
    }

    private List<String> options(int number, boolean plainClients) {
        String clients = "://" + ManualCluster.host(number) + ":2379";
        var options = new ArrayList<>(List.of(
                "--listen-client-urls=" + (plainClients ? "http" + clients + "," : "") + "https" + clients,
                "--advertise-client-urls=https" + clients,
                "--listen-peer-urls=" + (encryptedPeers ? "" : peer(number, false) + ",") + peer(number, true)));
        for (String side : List.of("--", "--peer-")) {
            options.addAll(List.of(
                    side + "cert-file=" + folder.resolve("tls/tls.crt"),
                    side + "key-file=" + folder.resolve("tls/tls.key"),
                    side + "trusted-ca-file=" + folder.resolve("tls/ca.crt"),
                    side + "client-cert-auth=true"));
        }
        return options;
    }

    private Etcd client() {
        return etcd.with(credentials);
    }

    private Etcd.Endpoint endpoint(int number) {
        return new Etcd.Endpoint(
                peer(number, encryptedPeers),
                (encryptedPeers ? "https://" : "http://") + ManualCluster.host(number) + ":2379");
    }

    private static String peer(int number, boolean encrypted) {
        return encrypted
                ? "https://" + ManualCluster.host(number) + ":2382"
                : "http://" + ManualCluster.host(number) + ":2380";
    }
}
