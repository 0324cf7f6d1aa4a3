package io.operatorlib.enginetests.engine.plan.generated;

import static io.operatorlib.enginetests.engine.plan.generated.Choices.object;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1DaemonSet;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Ingress;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Role;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.CustomObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.ListMapKeys;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kinds of generated objects: how each is built as JSON, and what another client does to it. */
enum ChildKind {
    CONFIG_MAP("v1", "ConfigMap", V1ConfigMap.class, "{'data':{'theirs':'1','a':'changed'}}"),
    SECRET("v1", "Secret", V1Secret.class, "{'data':{'theirs':'MQ==','a':'Mg=='}}"),
    SERVICE("v1", "Service", V1Service.class, "{'spec':{'ports':[{'name':'theirs','port':15000}]}}"),
    ACCOUNT("v1", "ServiceAccount", V1ServiceAccount.class, "{'secrets':[{'name':'theirs'}]}"),
    CLAIM("v1", "PersistentVolumeClaim", V1PersistentVolumeClaim.class, "{}"),
    DEPLOYMENT("apps/v1", "Deployment", V1Deployment.class, ChildKind.SIDECAR),
    STATEFUL_SET("apps/v1", "StatefulSet", V1StatefulSet.class, ChildKind.SIDECAR),
    DAEMON_SET("apps/v1", "DaemonSet", V1DaemonSet.class, ChildKind.SIDECAR),
    JOB("batch/v1", "Job", V1Job.class, "{'spec':{'parallelism':7}}"),
    CRON_JOB("batch/v1", "CronJob", V1CronJob.class, "{'spec':{'suspend':true}}"),
    INGRESS("networking.k8s.io/v1", "Ingress", V1Ingress.class, "{'spec':{'ingressClassName':'theirs'}}"),
    NETWORK_POLICY("networking.k8s.io/v1", "NetworkPolicy", V1NetworkPolicy.class, "{}"),
    BUDGET("policy/v1", "PodDisruptionBudget", V1PodDisruptionBudget.class, "{}"),
    ROLE("rbac.authorization.k8s.io/v1", "Role", V1Role.class, "{}"),
    FIREWALL(
            "plans.example.com/v1", "Firewall", CustomObject.class, "{'spec':{'rules':[{'name':'theirs'}],'level':9}}");

    private static final String SIDECAR =
            "{'spec':{'template':{'spec':{'containers':[{'name':'proxy','image':'proxy:1'},"
                    + "{'name':'app','image':'theirs:1','env':[{'name':'THEIRS','value':'1'}]}]}}}}";

    private static final String SELECTOR = "'selector':{'matchLabels':{'app':'a'}}";

    record Rule(
            String name, @Default("80") int port, @Nullable List<String> hosts) {}

    record FirewallSpec(
            @Default("[\"0.0.0.0/0\"]") List<String> allowFrom,
            @Nullable @Default("[\"all\"]") Set<String> zones,
            @Nullable @Default("{\"all\":\"allow\"}") Map<String, String> policies,
            @Default("1") int level,
            @Nullable @ListMapKeys("name") List<Rule> rules,
            @Nullable Map<String, String> limits,
            @Nullable Map<String, List<String>> groups) {}

    static final Kind<FirewallSpec, Void> FIREWALLS =
            Kind.of("plans.example.com", "v1", "Firewall", FirewallSpec.class, Void.class);

    private final String apiVersion;
    private final String kind;
    final Class<?> model;

    /** What another client applies, besides a label. */
    final String foreign;

    ChildKind(String apiVersion, String kind, Class<?> model, String foreign) {
        this.apiVersion = apiVersion;
        this.kind = kind;
        this.model = model;
        this.foreign = foreign;
    }

    KindRef ref() {
        return KindRef.assumed(apiVersion, kind);
    }

    /** The members of an object besides its kind and metadata. */
    String body(Choices c) {
        return switch (this) {
            case CONFIG_MAP ->
                object(
                        c.map(
                                "data",
                                "'a':" + c.one("a", "'1'", "''", "'<b> & ü'"),
                                "'b':'2'",
                                "'sizeLimit':" + c.one("size", "'1000'", "'1k'")),
                        c.map("binaryData", "'c':'AAE='", "'d':''"));
            case SECRET ->
                object(
                        c.map("data", "'a':'MQ=='", "'b':''"),
                        c.alternatives() ? c.map("stringData", "'a':'text'", "'c':'ü'", "'d':''") : "",
                        c.maybe("type", "'Opaque'", "'Opaque'", "'Opaque'", "'example.com/other'"));
            case SERVICE ->
                spec(
                        c.maybe(
                                "type",
                                "'ClusterIP'",
                                "'NodePort'",
                                "'LoadBalancer'",
                                "'ExternalName','externalName':'example.com'"),
                        "'ports':["
                                + String.join(
                                        ",",
                                        Stream.concat(
                                                        Stream.of(c.some(
                                                                "ports",
                                                                object(
                                                                        "'name':'web','port':80",
                                                                        c.maybe("targetPort", "8080", "'web'")),
                                                                "{'name':'dns','port':53,'protocol':'UDP'}",
                                                                "{'name':'dns-tcp','port':53}")),
                                                        Stream.of("{'name':'admin','port':9000}"))
                                                .toList())
                                + "]",
                        c.map("selector", "'app':'a'", "'tier':'web'"),
                        c.maybe("sessionAffinity", "'None'", "'ClientIP'"),
                        c.maybe("publishNotReadyAddresses", "true", "false"));
            case ACCOUNT ->
                object(
                        c.list("secrets", "{'name':'a'}", "{'name':'b'}", "{'name':'c'}"),
                        c.list("imagePullSecrets", "{'name':'a'}", "{'name':'b'}"),
                        c.maybe("automountServiceAccountToken", "true", "false"));
            case CLAIM ->
                spec(
                        "'accessModes':['ReadWriteOnce']",
                        "'resources':{'requests':{'storage':" + c.one("storage", "'1Gi'", "'1024Mi'", "'1Gi'", "'2Gi'")
                                + "}}",
                        c.maybe("volumeMode", "'Filesystem'"));
            case DEPLOYMENT ->
                spec(
                        SELECTOR,
                        template(c, ""),
                        c.maybe("replicas", "0", "1", "3"),
                        c.alternative(
                                "strategy",
                                "{}",
                                "{'type':'Recreate'}",
                                "{'type':'Recreate'}",
                                "{'type':'RollingUpdate'}",
                                "{'rollingUpdate':{'maxSurge':2}}"));
            case STATEFUL_SET ->
                spec(
                        SELECTOR,
                        "'serviceName':'a'",
                        template(c, ""),
                        c.maybe("replicas", "0", "3"),
                        c.maybe("persistentVolumeClaimRetentionPolicy", "{}", "{'whenDeleted':'Delete'}"),
                        c.alternative(
                                "updateStrategy",
                                "{'type':'OnDelete'}",
                                "{'type':'RollingUpdate','rollingUpdate':{'partition':1}}"));
            case DAEMON_SET ->
                spec(SELECTOR, template(c, ""), c.alternative("updateStrategy", "{'type':'OnDelete'}", "{}"));
            case JOB ->
                spec(
                        "'completions':9",
                        c.maybe("parallelism", "0", "2"),
                        c.maybe("suspend", "true", "false"),
                        c.maybe("activeDeadlineSeconds", "600", "3600"),
                        "'template':{'spec':{'restartPolicy':'Never','containers':[{'name':'app','image':"
                                + c.one("image", "'app:1'", "'app:2'") + "}]}}");
            case CRON_JOB ->
                spec(
                        "'schedule':" + c.one("schedule", "'0 2 * * *'", "'@hourly'"),
                        c.maybe("suspend", "true", "false"),
                        c.maybe("concurrencyPolicy", "'Forbid'"),
                        "'jobTemplate':{'spec':{" + template(c, "'restartPolicy':'Never'") + "}}");
            case INGRESS ->
                spec(
                        "'defaultBackend':{'service':{'name':'a','port':"
                                + c.one("port", "{'number':80}", "{'name':'web'}") + "}}",
                        c.maybe("ingressClassName", "'a'", "'b'"),
                        c.list("tls", "{'hosts':['a.example.com']}", "{'secretName':'b'}"),
                        c.list("rules", "{'host':'a.example.com'}", "{'host':'b.example.com'}"));
            case NETWORK_POLICY ->
                spec(
                        "'podSelector':" + c.one("pods", "{}", "{'matchLabels':{'app':'a'}}"),
                        c.list("ingress", "{}", "{'from':[{'podSelector':{}}]}", "{'ports':[{'port':80}]}"),
                        c.alternatives() ? c.list("egress", "{}", "{'to':[{'namespaceSelector':{}}]}") : "",
                        c.alternative("policyTypes", "['Ingress']", "['Ingress','Egress']"));
            case BUDGET ->
                spec(
                        c.one("limit", "'minAvailable':1", "'minAvailable':'50%'", "'maxUnavailable':0"),
                        c.maybe("selector", "{}", "{'matchLabels':{'app':'a'}}"));
            case ROLE ->
                object(c.list(
                        "rules",
                        "{'apiGroups':[''],'resources':['pods'],'verbs':"
                                + c.one("verbs", "['get']", "['get','list']", "['list','get']") + "}",
                        "{'apiGroups':['apps'],'resources':['deployments'],'verbs':['get']}"));
            case FIREWALL ->
                spec(
                        "'allowFrom':[" + String.join(",", c.some("allowFrom", "'10.0.0.0/8'", "'0.0.0.0/0'")) + "]",
                        "'level':" + c.one("level", "0", "1", "2"),
                        c.alternatives()
                                ? emptiable(c)
                                : c.one("rules", "'rules':[%1$s]", "'rules':[%1$s,%2$s]", "'rules':[%2$s,%1$s]")
                                        .formatted("{'name':'a','port':1}", "{'name':'b','port':0}"));
        };
    }

    /** Values of a custom resource that a direct apply cannot empty, or take back from their defaults. */
    private static String emptiable(Choices c) {
        String members = object(
                c.maybe("zones", "[]", "['a']", "['b','a']"),
                c.maybe("policies", "{}", "{'a':'deny'}", "{'a':'deny','b':'allow'}"),
                c.list("rules", object("'name':'a','port':80", c.list("hosts", "'x'", "'y'")), "{'name':'b','port':0}"),
                c.map("limits", "'rate':" + c.one("rate", "'1000'", "'1k'"), "'burst':''"),
                c.maybe("groups", "{}", "{'admins':[]}", "{'admins':[],'users':['u']}"));
        return members.substring(1, members.length() - 1);
    }

    private static String spec(String... members) {
        return "{'spec':" + object(members) + "}";
    }

    private static String template(Choices c, String more) {
        String app = object(
                "'name':'app','image':" + c.one("image", "'app:1'", "'app:2'"),
                c.list("args", "'-v'", "''", "'--fast'"),
                c.list(
                        "env",
                        "{'name':'A','value':" + c.one("A", "'1'", "''") + "}",
                        "{'name':'B',"
                                + c.one(
                                        "B",
                                        "'value':'$(A)'",
                                        "'valueFrom':{'fieldRef':{'fieldPath':'metadata.name'}}",
                                        "'valueFrom':{'secretKeyRef':{'name':'s','key':'k'}}")
                                + "}",
                        "{'name':'C'}"),
                c.list(
                        "ports",
                        "{'containerPort':80}",
                        "{'containerPort':53,'protocol':'UDP'}",
                        "{'containerPort':53}"),
                c.maybe(
                        "resources",
                        "{}",
                        "{'limits':{'cpu':'1000m'}}",
                        "{'limits':{'cpu':'1','memory':'1Gi'}}",
                        "{'limits':{'cpu':'1','memory':'1073741824'}}",
                        "{'requests':{'cpu':'0.5'}}"),
                c.maybe(
                        "readinessProbe",
                        "{'httpGet':{'port':80}}",
                        "{'tcpSocket':{'port':80}}",
                        "{'exec':{'command':['true']}}"));
        String source = c.one(
                "source",
                ",'emptyDir':{}",
                ",'configMap':{'name':'a'}",
                ",'secret':{'secretName':'a'}",
                c.alternatives() ? "" : ",'emptyDir':{'sizeLimit':'1024Mi'}");
        return "'template':{'metadata':" + object("'labels':{'app':'a'}", c.map("pod:annotations", "'a':'1'", "'b':''"))
                + ",'spec':"
                + object(
                        more,
                        "'containers':["
                                + c.one("containers", "%1$s", "%1$s,%2$s", "%2$s,%1$s")
                                        .formatted(app, "{'name':'log','image':'log:1'}")
                                + "]",
                        c.list(
                                "initContainers",
                                "{'name':'x','image':'x:1'}",
                                "{'name':'y','image':'y:1'}",
                                "{'name':'z','image':'z:1'}"),
                        c.list("volumes", "{'name':'data'" + source + "}", "{'name':'tmp','emptyDir':{}}"),
                        c.list("tolerations", "{'operator':'Exists'}", "{'key':'a','value':'b'}"),
                        c.map("nodeSelector", "'disk':'ssd'", "'zone':'a'"),
                        c.maybe("securityContext", "{}", "{'runAsUser':0}", "{'fsGroup':1000}"),
                        c.alternative("serviceAccountName", "'a'", "'b'"))
                + "}";
    }
}
