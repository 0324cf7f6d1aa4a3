package io.operatorlib.etcd.internal.jobs.snapshot.store;

import com.google.api.client.googleapis.json.GoogleJsonError;
import com.google.api.client.googleapis.json.GoogleJsonResponseException;
import com.google.api.client.http.ByteArrayContent;
import com.google.api.client.http.GenericUrl;
import com.google.api.client.http.HttpRequest;
import com.google.api.client.http.HttpResponse;
import com.google.api.client.http.json.JsonHttpContent;
import com.google.api.client.json.gson.GsonFactory;
import com.google.api.client.util.escape.CharEscapers;
import com.google.api.services.storage.Storage;
import com.google.api.services.storage.model.StorageObject;
import com.google.auth.oauth2.OAuth2Credentials;
import com.google.common.primitives.Longs;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** A bucket of Google Cloud Storage, through its JSON API. */
final class GoogleStore implements SnapshotStore {
    static final URI ENDPOINT = URI.create("https://storage.googleapis.com");

    /** The status with which an upload goes on. */
    private static final int INCOMPLETE = 308;

    private final Target target;
    private final StoreHttp http;
    private final Storage storage;
    private final StoreErrors errors;

    private interface Call<T> {
        T run() throws IOException;
    }

    GoogleStore(Target target, StoreOptions options) {
        this.target = target;
        this.http = new StoreHttp(options, null);
        String where = String.valueOf(options.endpoint()).replaceFirst("(/storage/v1)?/*$", "");
        this.errors = new StoreErrors(target.bucket(), where, http, "");
        var credentials = new GoogleAccess(options, http).credentials();
        this.storage = new Storage.Builder(
                        new GoogleTransport(this::send),
                        GsonFactory.getDefaultInstance(),
                        request -> prepare(request, credentials))
                .setRootUrl(where)
                .setApplicationName("etcd-operator")
                .build();
    }

    private static void prepare(HttpRequest request, OAuth2Credentials credentials) throws IOException {
        credentials.refreshIfExpired();
        request.getHeaders()
                .setAuthorization("Bearer "
                        + Objects.requireNonNull(credentials.getAccessToken()).getTokenValue());
        request.setFollowRedirects(false).setNumberOfRetries(0);
    }

    /** An object may be too large for the memory. */
    private Response send(Request request) throws IOException {
        return http.sendRepeatedly(request, "media".equals(request.url().queryParameter("alt")));
    }

    private <T> T call(Call<T> request) {
        try {
            return request.run();
        } catch (IOException e) {
            throw failed(e);
        } catch (IllegalArgumentException e) { // an answer that is not the JSON of this API
            throw errors.unreachable(e);
        }
    }

    /** For a request that names no existing object: Google has the same error for a missing bucket and a missing object. */
    private <T> T callBucket(Call<T> request) {
        return unlessMissing(request)
                .orElseThrow(() -> errors.refused(StoreErrors.NOT_FOUND, StoreErrors.NO_BUCKET, null));
    }

    private <T> Optional<T> unlessMissing(Call<T> request) {
        try {
            return Optional.ofNullable(call(request));
        } catch (SnapshotException e) {
            if (e.reason() == Reason.SnapshotMissing) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public Upload create(String key) {
        return new PartUpload(new Session(key));
    }

    @Override
    public void put(String key, byte[] content) {
        new Session(key).send(1, content, content.length, true);
    }

    /** A resumable upload. The library's own reads from a stream, and cannot be cancelled. */
    private final class Session implements PartUpload.Parts {
        private final String key;
        private @Nullable GenericUrl url;
        private long stored;

        Session(String key) {
            this.key = key;
        }

        private GenericUrl begin() throws IOException {
            var start = new GenericUrl(storage.getRootUrl() + "upload/" + storage.getServicePath() + "b");
            start.appendRawPath("/" + CharEscapers.escapeUriPath(target.bucket()) + "/o");
            start.set("uploadType", "resumable");
            var object = new StorageObject().setName(target.object(key)).setContentType(PartUpload.TYPE);
            var answer = execute(storage.getRequestFactory()
                    .buildPostRequest(start, new JsonHttpContent(storage.getJsonFactory(), object)));
            String location = answer.getHeaders().getLocation();
            if (location == null) {
                throw new IOException("the answer names no upload");
            }
            return new GenericUrl(location, true);
        }

        @Override
        public void send(int number, byte[] bytes, int size, boolean last) {
            if (number == 1) {
                url = callBucket(this::begin);
            }
            long end = stored + size;
            boolean complete;
            do { // Google may keep only the beginning of what it gets
                complete = call(() -> sendRest(bytes, size, end, last));
            } while (last ? !complete : stored < end);
        }

        /** Sends the part from the first byte that is not stored, and tells whether the object is complete. */
        private boolean sendRest(byte[] bytes, int size, long end, boolean last) throws IOException {
            int rest = (int) (end - stored);
            var request = storage.getRequestFactory()
                    .buildPutRequest(url, new ByteArrayContent(PartUpload.TYPE, bytes, size - rest, rest));
            request.getHeaders()
                    .setContentRange(
                            "bytes " + (rest == 0 ? "*" : stored + "-" + (end - 1)) + "/" + (last ? end : "*"));
            var answer = execute(request);
            if (answer.getStatusCode() != INCOMPLETE && last) {
                return true;
            }
            String range = Objects.requireNonNullElse(answer.getHeaders().getRange(), "");
            Long highest = Longs.tryParse(range.substring(range.indexOf('-') + 1));
            if (highest == null || highest < stored || highest >= end) {
                throw new IOException("the store has not kept the bytes from " + stored + " on");
            }
            stored = highest + 1;
            return false;
        }

        private HttpResponse execute(HttpRequest request) throws IOException {
            var answer = request.setThrowExceptionOnExecuteError(false).execute();
            try {
                if (!answer.isSuccessStatusCode() && answer.getStatusCode() != INCOMPLETE) {
                    throw GoogleJsonResponseException.from(storage.getJsonFactory(), answer);
                }
                return answer;
            } finally {
                answer.disconnect();
            }
        }

        @Override
        public void abort() {
            if (url == null) {
                return;
            }
            call(
                    () -> { // answered with the status 499
                        storage.getRequestFactory()
                                .buildDeleteRequest(url)
                                .setThrowExceptionOnExecuteError(false)
                                .execute()
                                .disconnect();
                        return true;
                    });
        }
    }

    private InputStream download(String key, @Nullable String range) throws IOException {
        var request = storage.objects().get(target.bucket(), target.object(key));
        request.getRequestHeaders().setRange(range).setAcceptEncoding("identity");
        return request.executeMediaAsInputStream();
    }

    @Override
    public InputStream open(String key) {
        return new ResumingDownload(done -> call(() -> download(key, ResumingDownload.rangeAfter(done))));
    }

    @Override
    public byte[] read(String key, long offset, int length) {
        return call(() -> {
            try (var in = new ResumingDownload(
                    done -> call(() -> download(key, "bytes=" + (offset + done) + "-" + (offset + length - 1))))) {
                return in.readNBytes(length);
            }
        });
    }

    @Override
    public Optional<byte[]> get(String key) {
        return unlessMissing(() -> {
            try (var in = open(key)) {
                return StoreHttp.bytes(in);
            }
        });
    }

    @Override
    public void scan(String folder, Consumer<Item> each) {
        scan(folder, each, _ -> {});
    }

    private void scan(String folder, Consumer<Item> each, Consumer<String> subfolders) {
        callBucket(() -> {
            var request = storage.objects()
                    .list(target.bucket())
                    .setPrefix(target.object(folder) + "/")
                    .setDelimiter("/");
            do {
                var page = request.execute();
                for (var object : Objects.requireNonNullElse(page.getItems(), List.<StorageObject>of())) {
                    each.accept(new Item(
                            target.key(object.getName()),
                            object.getSize() == null ? 0 : object.getSize().longValue(),
                            Instant.ofEpochMilli(object.getUpdated().getValue())));
                }
                Objects.requireNonNullElse(page.getPrefixes(), List.<String>of())
                        .forEach(prefix -> subfolders.accept(target.folder(prefix)));
                request.setPageToken(page.getNextPageToken());
            } while (request.getPageToken() != null);
            return true;
        });
    }

    @Override
    public List<String> listFolders(String folder) {
        var folders = new ArrayList<String>();
        scan(folder, _ -> {}, folders::add);
        return folders;
    }

    @Override
    public void delete(String key) {
        var _ = unlessMissing(() ->
                storage.objects().delete(target.bucket(), target.object(key)).execute());
    }

    @Override
    public void deleteUnfinished(String folder, Instant before) {
        // uploads cannot be listed; Google discards them after a week
    }

    @Override
    public SnapshotException failed(IOException error) {
        if (!(error instanceof GoogleJsonResponseException refusal)) {
            return errors.unreachable(error);
        }
        var details = Optional.ofNullable(refusal.getDetails());
        return errors.refused(
                refusal.getStatusCode(),
                details.map(GoogleJsonError::getErrors)
                        .flatMap(all -> all.stream().findFirst())
                        .map(GoogleJsonError.ErrorInfo::getReason)
                        .orElse(null),
                details.map(GoogleJsonError::getMessage).orElse(null));
    }

    @Override
    public String url(String key) {
        return target.url(key);
    }

    @Override
    public void close() {
        http.close();
    }
}
