package testsupport;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * A process of Azurite or of fake-gcs-server, with TLS and the bucket {@value #BUCKET}. It listens on {@link #HOST}, and keeps its
 * objects in memory.
 */
public final class StoreEmulator implements AutoCloseable {
    public static final String BUCKET = "backups";

    /** A loopback address that another build on this machine does not use. */
    public static final String HOST = Loopback.host();

    public static final String AZURE_ACCOUNT = "tester";
    public static final String AZURE_KEY = base64("the key of the tester");

    private static final int AZURE_PORT = 10000;
    private static final int GOOGLE_PORT = 4443;
    private static final Duration START = Duration.ofMinutes(2);

    private final ChildProcess process;
    private final String url;

    /**
     * The certificate of a server, in PEM.
     *
     * @param trust accepts it
     */
    public record Tls(String certificate, String key, TrustManager trust) {
        public SSLContext client() throws IOException {
            try {
                var context = SSLContext.getInstance("TLS");
                context.init(null, new TrustManager[] {trust}, null);
                return context;
            } catch (GeneralSecurityException e) {
                throw new IOException(e);
            }
        }
    }

    private StoreEmulator(ChildProcess process, String url) {
        this.process = process;
        this.url = url;
    }

    /** Starts Azurite. It takes the account key, and {@link #azureToken}. */
    public static StoreEmulator azure(Path folder, Tls tls) throws IOException, InterruptedException {
        var command = Command.of(Programs.azureServer(), "--blobHost", HOST, "--blobPort", AZURE_PORT)
                .with("--cert", "tls.crt", "--key", "tls.key", "--oauth", "basic")
                .with("--inMemoryPersistence", "--disableTelemetry", "--silent")
                .env("AZURITE_ACCOUNTS", AZURE_ACCOUNT + ":" + AZURE_KEY);
        String url = "https://" + HOST + ":" + AZURE_PORT;
        var create = HttpRequest.newBuilder(URI.create(url + "/" + AZURE_ACCOUNT + "/" + BUCKET + "?restype=container"))
                .header("Authorization", "Bearer " + azureToken())
                .PUT(HttpRequest.BodyPublishers.noBody());
        return start(command, folder.resolve("azure"), tls, url, create);
    }

    /** A token as Microsoft Entra issues it. Azurite checks its claims, and not its signature. */
    public static String azureToken() {
        String claims =
                "{'aud':'https://storage.azure.com','iss':'https://sts.windows.net/t/','iat':1,'nbf':1,'exp':9999999999}";
        return Stream.of("{'alg':'RS256','typ':'JWT'}", claims, "signature")
                .map(part -> Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(part.replace('\'', '"').getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.joining("."));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Starts fake-gcs-server. It checks no credentials. */
    public static StoreEmulator google(Path folder, Tls tls) throws IOException, InterruptedException {
        var command = Command.of(Programs.gcsServer(), "-host=" + HOST, "-port=" + GOOGLE_PORT, "-backend=memory")
                .with("-cert-location=tls.crt", "-private-key-location=tls.key");
        String url = "https://" + HOST + ":" + GOOGLE_PORT;
        var create = HttpRequest.newBuilder(URI.create(url + "/storage/v1/b"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"name\":\"" + BUCKET + "\"}"));
        return start(command, folder.resolve("google"), tls, url, create);
    }

    /** The key file of a new service account of Google, whose tokens are issued at a URL. */
    public static String googleKey(String email, String tokenUrl) {
        try {
            var generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            String key = Base64.getEncoder()
                    .encodeToString(generator.generateKeyPair().getPrivate().getEncoded());
            return ("{'type':'service_account','client_id':'1','private_key_id':'1','client_email':'%s','token_uri':'%s',"
                            + "'private_key':'-----BEGIN PRIVATE KEY-----\\n%s\\n-----END PRIVATE KEY-----\\n'}")
                    .formatted(email, tokenUrl, key)
                    .replace('\'', '"');
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static StoreEmulator start(Command command, Path folder, Tls tls, String url, HttpRequest.Builder create)
            throws IOException, InterruptedException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("tls.crt"), tls.certificate());
        Files.writeString(folder.resolve("tls.key"), tls.key());
        var process = command.in(folder).log(folder.resolve("log")).start();
        var client = HttpClient.newBuilder()
                .sslContext(tls.client())
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        var end = Instant.now().plus(START);
        String last = "";
        while (!process.endsWithin(Duration.ofMillis(50)) && Instant.now().isBefore(end)) {
            try {
                var answer = client.send(create.timeout(START).build(), HttpResponse.BodyHandlers.ofString());
                if (answer.statusCode() / 100 == 2) {
                    return new StoreEmulator(process, url);
                }
                last = answer.statusCode() + " " + answer.body();
                break;
            } catch (IOException e) {
                last = e.toString(); // it does not listen yet
            }
        }
        process.close();
        throw new IOException(url + " has created no bucket: " + last + "\n" + process.output());
    }

    /** Scheme, host and port. */
    public String url() {
        return url;
    }

    @Override
    public void close() {
        process.close();
    }
}
