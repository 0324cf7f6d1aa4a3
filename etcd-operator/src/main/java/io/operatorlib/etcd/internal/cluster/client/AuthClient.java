package io.operatorlib.etcd.internal.cluster.client;

import static io.etcd.jetcd.api.Permission.Type.READ;
import static io.etcd.jetcd.api.Permission.Type.READWRITE;
import static io.etcd.jetcd.api.Permission.Type.WRITE;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.AuthDisableRequest;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleDeleteRequest;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthRoleListRequest;
import io.etcd.jetcd.api.AuthRoleRevokePermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.AuthUserGetRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthUserListRequest;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.operatorlib.etcd.EtcdAuth;
import io.operatorlib.etcd.EtcdException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The users and roles of real etcd.
 *
 * @param deadline of each request that reads
 */
public record AuthClient(Channel channel, Duration deadline) implements EtcdAuth {
    /** etcd 3.5 added this call, and jetcd's stubs lack it. */
    private static final MethodDescriptor<UnknownFieldSet, UnknownFieldSet> STATUS = MethodDescriptor.newBuilder(
                    new EtcdVersions.Fields(), new EtcdVersions.Fields())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("etcdserverpb.Auth/AuthStatus")
            .build();

    private static final int ENABLED_FIELD = 2;
    private static final int REVISION_FIELD = 3;

    @Override
    public State read(Predicate<String> users, Predicate<String> roles) {
        return withToken(() -> {
            var allUsers = new TreeMap<String, List<String>>();
            for (String user :
                    reader().userList(AuthUserListRequest.getDefaultInstance()).getUsersList()) {
                allUsers.put(user, users.test(user) ? rolesOf(user) : List.of());
            }
            var allRoles = new TreeMap<String, List<Permission>>();
            for (String role :
                    reader().roleList(AuthRoleListRequest.getDefaultInstance()).getRolesList()) {
                allRoles.put(role, roles.test(role) ? permissionsOf(role) : List.of());
            }
            return new State(isEnabled(readStatus()), allUsers, allRoles);
        });
    }

    private AuthGrpc.AuthBlockingStub reader() {
        return AuthGrpc.newBlockingStub(channel).withDeadlineAfter(deadline);
    }

    private UnknownFieldSet readStatus() {
        return ClientCalls.blockingUnaryCall(
                channel, STATUS, reader().getCallOptions(), UnknownFieldSet.getDefaultInstance());
    }

    private static boolean isEnabled(UnknownFieldSet status) {
        return status.getField(ENABLED_FIELD).getVarintList().contains(1L);
    }

    /** A text that changes with users and roles, and when authentication is turned on or off. gRPC's errors are not translated. */
    public String readVersion() {
        var status = readStatus();
        return (isEnabled(status) ? "on" : "off")
                + status.getField(REVISION_FIELD).getVarintList();
    }

    private List<String> rolesOf(String user) {
        return List.copyOf(
                reader().userGet(AuthUserGetRequest.newBuilder().setName(user).build())
                        .getRolesList());
    }

    private List<Permission> permissionsOf(String role) {
        return reader().roleGet(AuthRoleGetRequest.newBuilder().setRole(role).build()).getPermList().stream()
                .map(found -> new Permission(
                        hex(found.getKey()),
                        hex(found.getRangeEnd()),
                        found.getPermType() != WRITE,
                        found.getPermType() != READ))
                .toList();
    }

    @Override
    public void change(Change change, Duration atMost) {
        var stub = AuthGrpc.newBlockingStub(channel).withDeadlineAfter(atMost);
        withToken(() -> send(change, stub));
    }

    private static Object send(Change change, AuthGrpc.AuthBlockingStub stub) {
        return switch (change) {
            case AddUser(var user, var password) ->
                stub.userAdd(AuthUserAddRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .build());
            case SetPassword(var user, var password) ->
                stub.userChangePassword(AuthUserChangePasswordRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .build());
            case DeleteUser(var user) ->
                stub.userDelete(AuthUserDeleteRequest.newBuilder().setName(user).build());
            case GrantRole(var user, var role) ->
                stub.userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user)
                        .setRole(role)
                        .build());
            case Enable(var enabled) ->
                enabled
                        ? stub.authEnable(AuthEnableRequest.getDefaultInstance())
                        : stub.authDisable(AuthDisableRequest.getDefaultInstance());
            case AddRole(var role) ->
                stub.roleAdd(AuthRoleAddRequest.newBuilder().setName(role).build());
            case DeleteRole(var role) ->
                stub.roleDelete(AuthRoleDeleteRequest.newBuilder().setRole(role).build());
            case Grant(var role, var permission) -> stub.roleGrantPermission(buildGrant(role, permission));
            case Revoke(var role, var permission) ->
                stub.roleRevokePermission(AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole(role)
                        .setKey(bytes(permission.start()))
                        .setRangeEnd(bytes(permission.end()))
                        .build());
        };
    }

    private static AuthRoleGrantPermissionRequest buildGrant(String role, Permission permission) {
        var writing = permission.read() ? READWRITE : WRITE;
        var request = AuthRoleGrantPermissionRequest.newBuilder().setName(role);
        request.getPermBuilder()
                .setKey(bytes(permission.start()))
                .setRangeEnd(bytes(permission.end()))
                .setPermType(permission.write() ? writing : READ);
        return request.build();
    }

    /** A change of users can end the client's own token. etcd then refuses the request without effect, and the next has a new one. */
    private static <R> R withToken(Supplier<R> request) {
        try {
            return EtcdErrors.call(request);
        } catch (EtcdException e) {
            if (e.reason() != EtcdException.Reason.AUTHENTICATION) {
                throw e;
            }
            return EtcdErrors.call(request);
        }
    }

    private static String hex(ByteString key) {
        return HexFormat.of().formatHex(key.toByteArray());
    }

    private static ByteString bytes(String hex) {
        return ByteString.copyFrom(HexFormat.of().parseHex(hex));
    }
}
