package io.operatorlib.benchmarks.etcd;

import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusResponse;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.MemberIds;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.internal.json.Json;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Answers at the address of each member's pod as a healthy etcd without data does, by gRPC and HTTP without TLS. The members of
 * a cluster are those with which it was bootstrapped.
 */
final class EtcdStandIns implements AutoCloseable {
    static final String VERSION = "3.6.5";

    private static final String TOKEN = "--initial-cluster-token=";

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Set<String> addresses = ConcurrentHashMap.newKeySet();
    private final AtomicLong requests = new AtomicLong();

    /** Begins to answer for a pod, if it is a member's and has an address. */
    void serve(JsonObject pod) {
        String address = Json.text(pod, "status", "podIP");
        String seeds = Json.text(pod, "metadata", "annotations", Annotations.INITIAL_CLUSTER);
        if (address.isEmpty() || seeds.isEmpty() || !addresses.add(address)) {
            return;
        }
        JsonObject etcd = Json.objects(pod, "spec", "containers").get(0);
        String token = Stream.of("command", "args")
                .flatMap(list -> Json.list(etcd, list).stream())
                .map(argument -> argument.getAsString())
                .filter(argument -> argument.startsWith(TOKEN))
                .findFirst()
                .orElseThrow()
                .substring(TOKEN.length());
        String domain =
                Json.text(pod, "spec", "subdomain") + "." + Json.key(pod).namespace() + ".svc";
        List<Member> members = Stream.of(seeds.split(" ", -1))
                .map(name -> member(name, "http://" + name + "." + domain + ":" + EtcdCluster.PEER_PORT, token))
                .toList();
        var header = ResponseHeader.newBuilder()
                .setClusterId(
                        MemberIds.cluster(members.stream().map(Member::getID).toList()))
                .setRevision(1)
                .setRaftTerm(2);
        members.stream()
                .filter(member -> member.getName().equals(Json.key(pod).name()))
                .forEach(member -> header.setMemberId(member.getID()));
        vertx.createHttpServer()
                .requestHandler(request -> request.endHandler(_ -> answer(request, header.build(), members)))
                .listen(EtcdCluster.CLIENT_PORT, address)
                .await();
    }

    private static Member member(String name, String peerUrl, String token) {
        return Member.newBuilder()
                .setName(name)
                .setID(MemberIds.member(peerUrl, token))
                .addPeerURLs(peerUrl)
                .addClientURLs(peerUrl) // only shows that the member has started
                .build();
    }

    private void answer(HttpServerRequest request, ResponseHeader header, List<Member> members) {
        requests.incrementAndGet();
        if (request.path().equals("/version")) {
            request.response().end("{\"etcdserver\":\"" + VERSION + "\",\"etcdcluster\":\"3.6.0\"}");
            return;
        }
        Message reply = switch (request.path()) {
            case "/etcdserverpb.Cluster/MemberList" ->
                MemberListResponse.newBuilder()
                        .setHeader(header)
                        .addAllMembers(members)
                        .build();
            case "/etcdserverpb.Maintenance/Status" ->
                StatusResponse.newBuilder()
                        .setHeader(header)
                        .setVersion(VERSION)
                        .setLeader(members.get(0).getID())
                        .setRaftTerm(header.getRaftTerm())
                        .setRaftIndex(members.size())
                        .build();
            // each reply of etcd has its header in the first field
            default -> RangeResponse.newBuilder().setHeader(header).build();
        };
        byte[] bytes = reply.toByteArray();
        request.response()
                .putHeader("content-type", "application/grpc")
                .putTrailer("grpc-status", "0")
                .end(Buffer.buffer()
                        .appendByte((byte) 0)
                        .appendInt(bytes.length)
                        .appendBytes(bytes));
    }

    long requests() {
        return requests.get();
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
