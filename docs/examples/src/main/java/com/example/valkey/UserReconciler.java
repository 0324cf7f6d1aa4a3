package com.example.valkey;

import static com.example.valkey.ValkeyOperator.CLUSTER;
import static com.example.valkey.ValkeyOperator.USER;
import static java.util.Objects.requireNonNull;

import com.example.valkey.Accounts.Account;
import com.example.valkey.ValkeyOperator.UserSpec;
import com.example.valkey.ValkeyOperator.UserStatus;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import java.util.Set;

/** Gives each ValkeyUser an account in its cluster. */
final class UserReconciler {
    // region valkey-user
    static final ExternalKind<Account> ACCOUNT = ExternalKind.of("account", Account.class)
            .comparing(Account::keyPrefixes)
            .holdsNoData();

    static Controller<UserSpec, UserStatus> controller(Valkey valkey) {
        var accounts = ExternalSystem.withUniqueKeys(USER, "example.com/valkey-account", user -> "user-" + user.name())
                .hostedBy(CLUSTER, user -> user.spec().cluster(), ClusterReconciler.LABEL)
                .credentials(user -> user.spec().cluster() + "-admin")
                .kind(ACCOUNT, new Accounts(valkey));
        return Controller.of(USER).owns(V1Secret.class).manages(accounts).reconcile(UserReconciler::reconcile);
    }

    static Plan<UserStatus> reconcile(Observed<UserSpec, UserStatus> seen) {
        String account = "user-" + seen.meta().name();
        var secret = new V1Secret().metadata(seen.childMeta("login"));
        var wanted = new Account(Set.of(seen.spec().keyPrefix()), Set.of());
        Set<Integer> down = ACCOUNT.find(seen, account).map(Account::down).orElse(Set.of());
        return Plan.of(new UserStatus(account))
                .generate(GeneratedSecret.of(secret).password("password").renewable())
                .applyWithPassword(
                        ACCOUNT,
                        account,
                        wanted,
                        requireNonNull(secret.getMetadata().getName()),
                        "password")
                .condition(Condition.ready(down.isEmpty(), "Applied", "members that are down: " + down));
    }
    // endregion

    private UserReconciler() {}
}
