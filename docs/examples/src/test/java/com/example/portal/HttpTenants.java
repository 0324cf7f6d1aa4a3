package com.example.portal;

import com.google.gson.Gson;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/**
 * The admin API over HTTP.
 *
 * @param url the address of a Portal, with {@code {portal}} and {@code {namespace}}
 */
record HttpTenants(HttpClient client, String url) implements Tenants {
    @Override
    public Tenant get(Access access) throws IOException, InterruptedException {
        return new Gson().fromJson(send(access, "GET", "", Duration.ofSeconds(4)), Tenant.class);
    }

    @Override
    public void change(Access access, Change change, Duration timeout) throws IOException, InterruptedException {
        boolean put = change instanceof Change.Put;
        send(access, put ? "PUT" : "DELETE", put ? new Gson().toJson(change) : "", timeout);
    }

    private String send(Access access, String method, String body, Duration timeout)
            throws IOException, InterruptedException {
        var portal = access.portal();
        String base = url.replace("{portal}", portal.name()).replace("{namespace}", portal.namespace());
        var request = HttpRequest.newBuilder(URI.create(base + "/tenants/" + access.tenant()))
                .header("Authorization", "Bearer " + access.password())
                .method(method, BodyPublishers.ofString(body));
        var reply = client.send(request.timeout(timeout).build(), BodyHandlers.ofString());
        boolean absent = reply.statusCode() == 404 && !method.equals("PUT");
        if (reply.statusCode() >= 300 && !absent) {
            throw new IOException("the Portal answered " + reply.statusCode());
        }
        return absent ? "{}" : reply.body();
    }
}
