package com.example.cloud;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Servers;

/** A process of moto, the emulator of AWS, on a loopback address. It gets no credentials of the machine, and checks no signature. */
final class Moto implements AutoCloseable {
    /** Enough for the first request of a service, which loads its code. */
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final int PORT = 5000;

    private final String host = Loopback.host();
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final ChildProcess process;

    Moto(Path folder) {
        process = Command.of(Programs.motoServer(), "--host", host, "--port", PORT)
                .clearEnv()
                .env("PATH", System.getenv("PATH"))
                .env("HOME", folder)
                .env("AWS_ACCESS_KEY_ID", "test")
                .env("AWS_SECRET_ACCESS_KEY", "test")
                .env("AWS_EC2_METADATA_DISABLED", true)
                .log(folder.resolve("log"))
                .start()
                .await(() -> Servers.listens(host, PORT));
    }

    Aws sqs() {
        return connect("sqs", "AmazonSQS", "1.0");
    }

    Aws dax() {
        return connect("dax", "AmazonDAXV3", "1.1");
    }

    /** Keeps the clusters of DAX in the state "creating" or "deleting", or lets them leave it at once. */
    void holdCaches(boolean held) throws IOException, InterruptedException {
        Map<String, ?> transition =
                held ? Map.of("progression", "manual", "times", Integer.MAX_VALUE) : Map.of("progression", "immediate");
        post(
                request("/moto-api/state-manager/set-transition", TIMEOUT).header("Content-Type", "application/json"),
                Map.of("model_name", "dax::cluster", "transition", transition));
    }

    /** Moto takes the service and the region from the header Authorization. */
    private Aws connect(String service, String target, String protocol) {
        String authorization = "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/" + service
                + "/aws4_request, SignedHeaders=host, Signature=0";
        return (action, parameters, timeout) -> post(
                request("/", timeout)
                        .header("Authorization", authorization)
                        .header("Content-Type", "application/x-amz-json-" + protocol)
                        .header("X-Amz-Target", target + "." + action),
                parameters);
    }

    private HttpRequest.Builder request(String path, Duration timeout) {
        return HttpRequest.newBuilder(URI.create("http://" + host + ":" + PORT + path))
                .timeout(timeout);
    }

    private JsonObject post(HttpRequest.Builder request, Map<String, ?> body) throws IOException, InterruptedException {
        HttpResponse<String> reply = http.send(
                request.POST(HttpRequest.BodyPublishers.ofString(new Gson().toJson(body)))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (reply.statusCode() >= 300) {
            throw new IOException(reply.statusCode() + " " + reply.body());
        }
        return JsonParser.parseString(reply.body()) instanceof JsonObject answer ? answer : new JsonObject();
    }

    @Override
    public void close() {
        process.close();
        http.close();
    }
}
