package io.operatorlib.etcd.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import testsupport.ChildProcess;
import testsupport.Loopback;
import testsupport.Servers;

/** A process of a real S3 server on a loopback address of its own. Buckets and objects are folders and files. */
public final class ObjectStore implements AutoCloseable {
    private final ChildProcess process;
    private final Path bucket;
    private final String host;

    private ObjectStore(ChildProcess process, Path bucket, String host) {
        this.process = process;
        this.bucket = bucket;
        this.host = host;
    }

    /** Starts it on a loopback address. */
    static ObjectStore start(Path program, Path folder, String bucket) throws IOException, InterruptedException {
        return start(program, folder, Loopback.host(), bucket);
    }

    /** @param host the address of this machine on which it listens */
    public static ObjectStore start(Path program, Path folder, String host, String bucket)
            throws IOException, InterruptedException {
        Path objects = Files.createDirectories(folder.resolve("data").resolve(bucket));
        return new ObjectStore(Servers.startS3(program, host, folder), objects, host);
    }

    public String url() {
        return "http://" + host + ":" + Servers.S3_PORT;
    }

    /** A Secret with the two files of the AWS command line. */
    public String secret(String name) {
        return """
                apiVersion: v1
                kind: Secret
                metadata: {name: %s}
                stringData:
                  credentials: "[default]\\naws_access_key_id = %s\\naws_secret_access_key = %s\\n"
                  config: "[default]\\nregion = us-east-1\\nendpoint_url = http://%s:%d\\n"
                """.formatted(name, Servers.S3_KEY, Servers.S3_SECRET, host, Servers.S3_PORT);
    }

    /** The file of an object, or the folder of a prefix. */
    public Path file(String name) {
        return bucket.resolve(name);
    }

    /** The content of an object. */
    public byte[] read(String name) throws IOException {
        return Files.readAllBytes(bucket.resolve(name));
    }

    /** The names of all objects in the bucket. */
    public List<String> objects() throws IOException {
        return objects("");
    }

    /** The names of the objects below a folder. */
    public List<String> objects(String folder) throws IOException {
        if (!Files.exists(bucket.resolve(folder))) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(bucket.resolve(folder))) {
            return files.filter(Files::isRegularFile)
                    .map(file -> bucket.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
