package catalogue;

/**
 * The list of bugs. It was fixed, with its criteria, before the test kit first ran on any of them. Do not change it: figures of
 * different commits would no longer compare.
 *
 * <p>The rule for scenarios is as old. An operator's example sets every field and turns every part on. The edit changes the first field.
 */
public enum Bug {
    ID_ONLY_IN_STATUS(
            Host.TENANT,
            "opens an account whenever the status has no account number",
            "https://github.com/coralogix/coralogix-operator/issues/595",
            "account",
            Bug.FAULT),
    CLEANUP_ERROR_SWALLOWED(
            Host.TENANT,
            "removes its finalizer although a deletion has failed",
            "https://github.com/openkube-hub/KubeUser/issues/54",
            "configmap",
            Bug.FAULT),
    CLEANUP_NEEDS_SECRET(
            Host.TENANT,
            "cannot clean up once the user's Secret is gone, as in a deleted namespace",
            "https://github.com/rabbitmq/messaging-topology-operator/issues/277",
            "finalizer|terminating|tenant",
            "secret|namespace"),
    CLEANUP_WITHOUT_FINALIZER(
            Host.TENANT,
            "cleans up on the delete event, without a finalizer",
            "https://github.com/zalando/postgres-operator/pull/941",
            "account|configmap",
            Bug.FAULT),
    NO_PERMISSION_TO_DELETE(
            Host.TENANT,
            "has a role without the verb that its cleanup needs",
            "https://github.com/lyft/flinkk8soperator/pull/8",
            "delete.*configmap|configmap.*delete",
            "forbidden|permission|403|may not|not allow|denied"),
    OWNER_IN_OTHER_NAMESPACE(
            Host.TENANT,
            "gives a ConfigMap an owner in another namespace",
            "https://github.com/knative/serving/issues/7305",
            "configmap",
            "owner|garbage"),
    RENAME_ERROR_SWALLOWED(
            Host.BINDING,
            "forgets the Secret of the former name if its deletion fails",
            "https://github.com/strimzi/kafka-access-operator/pull/90",
            "secret.*first",
            Bug.FAULT),
    SOURCE_NOT_WATCHED(
            Host.BINDING,
            "does not watch the Secret that it copies",
            "https://github.com/grafana/agent/issues/655",
            "secret",
            "source"),
    CHILD_NOT_WATCHED(
            Host.BINDING,
            "does not watch its child, so a deleted one stays away",
            "https://github.com/datastax/kaap/issues/125",
            "secret.*(first|second)",
            "delet"),
    ERROR_IS_FINAL(
            Host.BINDING,
            "reports a transient error as Failed, and never retries",
            "https://github.com/Altinity/clickhouse-operator/issues/2026",
            "secret|phase",
            Bug.FAULT),
    STATUS_ERROR_SWALLOWED(
            Host.BINDING,
            "only logs a failed write of the status",
            "https://github.com/noobaa/noobaa-operator/pull/385",
            "status",
            Bug.FAULT),
    COUNTS_IN_STALE_CACHE(
            Host.POOL,
            "counts pods in a stale cache, creates too many, and then deletes some",
            "https://github.com/ray-project/kuberay/issues/715",
            "pod",
            "stale|cache|late|delay|lag"),
    MEMORY_BY_NAME(
            Host.POOL,
            "remembers by name that a Secret is written, also for a resource that was created again",
            "https://github.com/kubevirt/ssp-operator/pull/145",
            "secret",
            "again|recreat|re-creat|same name|delet"),
    PASSWORD_AT_RESTART(
            Host.POOL,
            "replaces the password after each restart",
            "https://github.com/AMRC-FactoryPlus/amrc-connectivity-stack/pull/647",
            "password",
            "kill|crash|restart"),
    TIMESTAMP_LOOP(
            Host.POOL,
            "renews lastTransitionTime in each reconcile, which starts the next",
            "https://github.com/strimzi/strimzi-kafka-operator/issues/13079",
            "status",
            "lastTransitionTime"),
    VERSION_IN_SELECTOR(
            Host.APP,
            "uses all pod labels, with the version, as the immutable selector",
            "https://github.com/datainfrahq/druid-operator/issues/244",
            "deployment|version",
            "selector"),
    SERVICE_SELECTS_ALL(
            Host.APP,
            "has a Service that also selects the pods of other resources",
            "https://github.com/keycloak/keycloak/issues/21015",
            "service",
            "select"),
    READY_TOO_EARLY(
            Host.APP,
            "reports Ready as soon as the Deployment exists",
            "https://github.com/kyma-project/btp-manager/issues/216",
            "ready",
            "pod|deployment"),
    WAITS_FOR_BROKEN_PODS(
            Host.APP,
            "applies no edit until the pods are ready, not even the one that repairs them",
            "https://github.com/humio/humio-operator/issues/115",
            "deployment|version",
            "wait|not ready|unready|revert"),
    NAME_TOO_LONG(
            Host.APP,
            "accepts a name that is too long for its Service",
            "https://github.com/vllm-project/aibrix/pull/2496",
            "service",
            "63|too long|longest"),
    UPGRADE_RESTARTS_PODS(
            Host.APP,
            "labels the pod template with the operator's version",
            "https://github.com/vertica/vertica-kubernetes/pull/234",
            "deployment",
            "operator-version"),
    UPGRADE_CHANGES_SELECTOR(
            Host.APP,
            "adds a label to the selector in a new release",
            "https://github.com/jaegertracing/jaeger-operator/issues/2370",
            "deployment",
            "selector"),
    CONFIG_WITHOUT_RESTART(
            Host.PROXY,
            "changes a ConfigMap that the pods read only at their start",
            "https://github.com/stackabletech/nifi-operator/issues/531",
            "pod|deployment",
            "configmap"),
    UNORDERED_LIST_LOOP(
            Host.PROXY,
            "writes a list in a different order in each reconcile",
            "https://github.com/RedHatInsights/clowder/pull/148",
            "configmap|hosts",
            "hosts"),
    OPTIONAL_FIELD_THROWS(
            Host.PROXY,
            "throws if an optional part of the spec is missing",
            "https://github.com/strimzi/strimzi-kafka-operator/issues/778",
            "NullPointer|is null",
            "hosts"),
    DISABLED_PART_STAYS(
            Host.PROXY,
            "keeps the Service of a part that was turned off",
            "https://github.com/apache/solr-operator/issues/673",
            "service.*metrics",
            "off|false|disabl"),
    DELETES_USERS_OBJECT(
            Host.PROXY,
            "deletes a user's Service that has the name of a disabled part",
            "https://github.com/keycloak/keycloak/issues/12590",
            "service.*metrics",
            "delet"),
    RENAMED_CHILD_STAYS(
            Host.EXPORT,
            "keeps the child of the former name",
            "https://github.com/external-secrets/external-secrets/issues/1272",
            "configmap.*(first|second)",
            "left|remain|stay|still|extra|fresh|only"),
    COPY_TAKES_SHARED_NAME(
            Host.EXPORT,
            "names a shared object without the namespace, so a copy of the resource collides",
            "https://github.com/Kuadrant/authorino-operator/issues/348",
            "configmap.*kube-public|kube-public.*configmap",
            "cop(y|ies)|namespace|second|another"),
    MARKS_BEFORE_WRITING(
            Host.EXPORT,
            "marks an edit as handled before it writes the children",
            "https://github.com/eclipse-theia/theia-cloud/issues/221",
            "configmap",
            Bug.FAULT);

    /** The operator in which a bug is planted. */
    public enum Host {
        /** On JOSDK. The first field is the plan. */
        TENANT,
        /** On JOSDK. The first field is the name of the child. */
        BINDING,
        /** On JOSDK. The first field is the number of pods. */
        POOL,
        /** On operator-lib. The first field is the version. */
        APP,
        /** On operator-lib. The first field is a value of the configuration. */
        PROXY,
        /** On operator-lib. The first field is the name of the child. */
        EXPORT
    }

    /** The words for an injected fault. */
    private static final String FAULT =
            "kill|crash|restart|lost|conflict|refus|reject|stale|outage|was down|40[39]|429|50[03]";

    final Host host;
    final String description;

    /** A public report of a bug of this kind. */
    final String report;

    /** A pattern for what the bug damages. A failure without it is unrelated, and no find. Case is ignored. */
    final String subject;

    /** A pattern for the mistake or its trigger. A failure names the cause if its first ten lines have this and the subject. */
    final String cause;

    Bug(Host host, String description, String report, String subject, String cause) {
        this.host = host;
        this.description = description;
        this.report = report;
        this.subject = subject;
        this.cause = cause;
    }
}
