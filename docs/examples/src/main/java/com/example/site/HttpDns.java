package com.example.site;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;

/** The DNS service over HTTP: each host name is a resource with its address as text. */
final class HttpDns implements Dns {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    private final HttpClient client = HttpClient.newHttpClient();
    private final URI service;

    HttpDns(URI service) {
        this.service = service;
    }

    @Override
    public DnsRecord get(String host) throws IOException, InterruptedException {
        return new DnsRecord(send(request(host, READ_TIMEOUT).GET()).orElse(""));
    }

    @Override
    public void put(String host, String address, Duration timeout) throws IOException, InterruptedException {
        if (send(request(host, timeout).PUT(BodyPublishers.ofString(address))).isEmpty()) {
            throw new IOException("the DNS service does not know this path");
        }
    }

    @Override
    public void delete(String host, Duration timeout) throws IOException, InterruptedException {
        var _ = send(request(host, timeout).DELETE());
    }

    private HttpRequest.Builder request(String host, Duration timeout) {
        return HttpRequest.newBuilder(service.resolve("/records/" + host)).timeout(timeout);
    }

    /** Returns the body of the reply; empty if there is no such record. */
    private Optional<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        var reply = client.send(request.build(), BodyHandlers.ofString());
        if (reply.statusCode() == 404) {
            return Optional.empty();
        }
        if (reply.statusCode() >= 300) {
            throw new IOException("the DNS service answered " + reply.statusCode());
        }
        return Optional.of(reply.body());
    }
}
