package io.operatorlib.internal.kube.config;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The credentials of a user, checked by the rules of kubectl.
 *
 * @param token a bearer token; empty for none
 * @param tokenFile a file with a bearer token, which is preferred
 * @param basic the user name and the password as a header has them; empty for none
 * @param certificate the client certificate
 * @param key its key
 * @param plugin the program that gives credentials
 * @param oidc the configuration of the OpenID Connect provider; empty for none
 */
record UserSettings(
        String token,
        Material tokenFile,
        String basic,
        Material certificate,
        Material key,
        Optional<CredentialPlugin.Settings> plugin,
        Map<String, Object> oidc) {

    static UserSettings of(Fields user) {
        String token = user.headerText("token");
        if (token.contains(" ")) {
            throw user.refused("token", "contains a space");
        }
        String basic = basic(user);
        if (!token.isEmpty() && !basic.isEmpty()) {
            throw user.refused("token", "remove it, or username and password: only one of them can be used");
        }
        if (user.has("tokenFile") && !basic.isEmpty()) {
            throw user.refused("tokenFile", "remove it, or username and password: only one of them can be used");
        }
        Material certificate = user.material("client-certificate");
        Material key = user.material("client-key");
        if (certificate.given() != key.given()) {
            throw user.refused(
                    certificate.given() ? "client-key" : "client-certificate",
                    "is missing: a client certificate and its key belong together");
        }
        Material tokenFile = user.path("tokenFile")
                .map(file -> Material.of(user.place() + "tokenFile", file))
                .orElse(Material.NONE);
        // as in kubectl, a plugin does not run for a user that has other credentials
        boolean authorized = !token.isEmpty() || tokenFile.given() || !basic.isEmpty();
        boolean enough = authorized || certificate.given();
        var plugin = user.object("exec").map(CredentialPlugin.Settings::of);
        var oidc = oidc(user);
        if (plugin.isPresent() && !oidc.isEmpty()) {
            throw user.refused("auth-provider", "remove it, or exec: only one of them can be used");
        }
        return new UserSettings(
                token,
                tokenFile,
                basic,
                certificate,
                key,
                enough ? Optional.empty() : plugin,
                authorized ? Map.of() : oidc);
    }

    private static String basic(Fields user) {
        String name = user.text("username");
        String password = user.text("password");
        if (name.isEmpty() && password.isEmpty()) {
            return "";
        }
        if (name.isEmpty()) {
            throw user.refused("username", "is missing: a password belongs to it");
        }
        return Base64.getEncoder().encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** The result is mutable, because client-java stores refreshed tokens in it. */
    private static Map<String, Object> oidc(Fields user) {
        var provider = user.object("auth-provider");
        if (provider.isEmpty()) {
            return new TreeMap<>();
        }
        String name = provider.get().text("name");
        if (!name.equals("oidc")) {
            throw user.refused(
                    "auth-provider",
                    "kubectl has removed the provider " + name + "; use exec with the credential plugin of your cloud");
        }
        var config = new TreeMap<String, Object>();
        provider.get()
                .object("config")
                .ifPresent(fields -> fields.values().keySet().forEach(key -> {
                    String field = String.valueOf(key);
                    config.put(field, fields.text(field));
                }));
        if (!config.containsKey("id-token") && !config.containsKey("refresh-token")) {
            throw user.refused("auth-provider.config.id-token", "is missing, and there is no refresh-token either");
        }
        return config;
    }

    /** Tells whether credentials come from a program or another server, so that reading them takes time. */
    boolean remote() {
        return plugin.isPresent() || !oidc.isEmpty();
    }

    /** Does not show the secrets. */
    @Override
    public String toString() {
        return "UserSettings[]";
    }
}
