package io.operatorlib.etcd.internal.takeback;

import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a cluster without objects of its own can do about earlier data of its name.
 *
 * @param stated the spec as the user wrote it
 * @param retired the volume claims of former members
 * @param expected the cluster ID that the EtcdCluster has brought along; empty if it is new
 */
record Choices(
        ClusterView view, ClusterSpec stated, List<EarlierCluster> earlier, List<String> retired, String expected) {
    /** On an EtcdCluster, by a user: the ID of the etcd cluster to continue. */
    static final String TAKE_BACK = EtcdCluster.GROUP + "/take-back";

    /** On an EtcdCluster, by a user. The value is its own UID, so the decision does not pass to a copy. */
    static final String START_ANEW = EtcdCluster.GROUP + "/start-anew";

    /** Keeps the commands within the 1,024 characters of an Event. */
    private static final int MOST_RETIRED = 5;

    /** The cluster that is taken back without a question. */
    Optional<EarlierCluster> evident() {
        return earlier.stream()
                .filter(cluster -> expected.isEmpty() ? earlier.size() == 1 : expected.equals(cluster.id()))
                .filter(cluster -> hindrance(cluster).isEmpty())
                .findFirst();
    }

    /** All reasons for the question, because one answer overrides them all. */
    private Optional<String> hindrance(EarlierCluster cluster) {
        var obstacle = cluster.obstacle(view.seen());
        if (obstacle.isPresent()) {
            return obstacle;
        }
        var reasons = new ArrayList<String>();
        cluster.findDeclinedAt().ifPresent(time -> reasons.add("a user declined it at " + time));
        cluster.doubt().ifPresent(reasons::add);
        if (namesOtherData(cluster)) {
            reasons.add("spec.restoreFrom names other data");
        }
        String named = view.meta().annotations().getOrDefault(TAKE_BACK, cluster.id());
        if (expected.isEmpty() && !named.equals(cluster.id())) {
            reasons.add("the annotation " + TAKE_BACK + " names another cluster");
        }
        reasons.addAll(new Weakening(stated, cluster).describe());
        return reasons.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", reasons));
    }

    private boolean namesOtherData(EarlierCluster cluster) {
        var source = view.spec().restoreFrom();
        return source != null
                && !Boolean.TRUE.equals(source.optional())
                && cluster.map().filter(record -> record.lasts(view.seen())).isEmpty()
                && expected.isEmpty();
    }

    /** The message of the condition: what was found, and one command for each choice. */
    String advice() {
        var found = new ArrayList<String>();
        if (!expected.isEmpty()
                && earlier.stream().noneMatch(cluster -> cluster.id().equals(expected))) {
            found.add("this EtcdCluster has run the etcd cluster " + expected
                    + ", whose volume claims are missing: restore them, and it goes on");
        }
        earlier.forEach(cluster -> found.add("an earlier EtcdCluster has left " + cluster.describe()
                + hindrance(cluster).map(why -> ", but " + why).orElse("")));
        if (earlier.isEmpty() && !retired.isEmpty()) {
            found.add("former members have left the volume claims "
                    + retired.stream().limit(MOST_RETIRED).collect(Collectors.joining(", "))
                    + (retired.size() > MOST_RETIRED ? " and others" : ""));
        }
        var advice = new StringBuilder("nothing is started: ").append(String.join("; ", found));
        earlier.stream()
                .filter(cluster -> cluster.obstacle(view.seen()).isEmpty())
                .forEach(cluster -> advice.append(". To take back ")
                        .append(cluster.id())
                        .append(
                                new Weakening(stated, cluster).describe().isEmpty()
                                        ? ", run: "
                                        : " as it is, correct the spec. To take it back with these changes, run: ")
                        .append(annotate(TAKE_BACK, cluster.id())));
        onlyAsCopy()
                .ifPresent(claim -> advice.append(". To start with a copy of the data on ")
                        .append(claim)
                        .append(", run: ")
                        .append(copy(claim)));
        boolean pods = earlier.stream()
                .anyMatch(cluster -> !cluster.names(Part.Type.POD).isEmpty());
        return advice.append(
                        view.spec().restoreFrom() == null ? ". To start empty" : ". To start from spec.restoreFrom")
                .append(pods ? ", which deletes the earlier pods and no volume" : ", which deletes no volume")
                .append(", run: ")
                .append(annotate(START_ANEW, view.meta().uid()))
                .toString();
    }

    /** A volume claim whose member cannot go on. */
    private Optional<String> onlyAsCopy() {
        return earlier.isEmpty()
                ? retired.stream().findFirst()
                : earlier.stream()
                        .filter(cluster -> cluster.obstacle(view.seen()).isPresent())
                        .flatMap(cluster -> cluster.names(Part.Type.CLAIM).stream())
                        .findFirst();
    }

    private String kubectl(String verb) {
        return "kubectl -n " + view.meta().namespace() + " " + verb + " etcdcluster "
                + view.meta().name();
    }

    private String annotate(String key, String value) {
        return kubectl("annotate") + " --overwrite " + key + "=" + value;
    }

    /** The nulls remove another source that the spec may have. */
    private String copy(String claim) {
        var source = view.spec().restoreFrom();
        String others = source == null
                ? ""
                : ",\"store\":null,\"snapshot\":null,\"cluster\":null,\"optional\":null"
                        + (source.to() == null ? "" : ",\"to\":null");
        return kubectl("patch") + " --type=merge -p '{\"metadata\":{\"annotations\":{\"" + START_ANEW + "\":\""
                + view.meta().uid() + "\"}},\"spec\":{\"restoreFrom\":{\"volume\":{\"claimName\":\"" + claim
                + "\"},\"file\":\"data/member/snap/db\"" + others + "}}}'";
    }
}
