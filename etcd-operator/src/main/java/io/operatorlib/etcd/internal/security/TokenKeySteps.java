package io.operatorlib.etcd.internal.security;

import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Hold;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.secrets.TokenKey;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;

/** Creates the {@link TokenKey} when the spec or a member needs it. No member is restarted before the key exists. */
public final class TokenKeySteps {

    private TokenKeySteps() {}

    public static Contribution of(ClusterView view) {
        if (view.spec().isPaused()
                || !isNeeded(view)
                || TokenKey.findFingerprint(view.seen()).isPresent()) {
            return Contribution.NONE;
        }
        // if a quota refuses the Secret, members are still repaired
        var none = Plan.<ClusterStatus>withoutStatus();
        var creation = Contribution.requiring(none.independently(none.generate(TokenKey.secret(view.seen()))));
        return TokenKey.findWait(view.seen())
                .map(why -> creation.with(Hold.of(Hold.Kind.UNCHECKED, Report.waiting(Reason.CHANGING, why))))
                .orElse(creation);
    }

    private static boolean isNeeded(ClusterView view) {
        return view.spec().signsTokens()
                || view.inventory().pods().values().stream()
                        .flatMap(pod -> pod.template().stream())
                        .anyMatch(MemberTemplate::signsTokens);
    }
}
