package io.operatorlib.testing.chaos;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** API clients that each disable one of the engine's safeguards against missed events. */
enum Safeguards implements UnaryOperator<KubeApi> {
    /** All safeguards are active. */
    ALL,

    /** Responses to writes have an old resource version, so that the engine does not wait until its cache has the write. */
    NO_READ_YOUR_WRITES {
        @Override
        ApiResponse send(KubeApi api, ApiRequest request) {
            var reply = api.send(request);
            if (!request.method().mutating() || !reply.ok()) {
                return reply;
            }
            JsonObject object = JsonParser.parseString(reply.text()).getAsJsonObject();
            object.getAsJsonObject("metadata").addProperty("resourceVersion", "1");
            return ApiResponse.of(reply.status(), object.toString());
        }
    },

    /** Deletions have no UID precondition: they delete whatever object has the name. */
    NO_DELETE_PRECONDITIONS {
        @Override
        ApiResponse send(KubeApi api, ApiRequest request) {
            return api.send(
                    request.method() == ApiRequest.Method.DELETE
                            ? request.withBody(request.contentType(), "{}")
                            : request);
        }
    },

    /** Lists accept any state of the server, like those of client-java's informers. */
    STALE_LISTS {
        @Override
        ApiResponse send(KubeApi api, ApiRequest request) {
            boolean list =
                    request.query().containsKey("limit") && !request.query().containsKey("continue");
            return api.send(list ? request.with("resourceVersion", "0") : request);
        }

        @Override
        ApiWatch watch(KubeApi api, ApiRequest request) {
            return request.query().containsKey("sendInitialEvents") ? new NotServed() : api.watch(request);
        }
    };

    ApiResponse send(KubeApi api, ApiRequest request) {
        return api.send(request);
    }

    ApiWatch watch(KubeApi api, ApiRequest request) {
        return api.watch(request);
    }

    @Override
    public KubeApi apply(KubeApi api) {
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return Safeguards.this.send(api, request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return Safeguards.this.watch(api, request);
            }
        };
    }

    /** The response of a server that does not support streaming lists. */
    private record NotServed() implements ApiWatch {
        @Override
        public int status() {
            return 400;
        }

        @Override
        public String refusal() {
            return "{\"kind\":\"Status\",\"status\":\"Failure\",\"reason\":\"BadRequest\",\"code\":400}";
        }

        @Override
        public Next next(Duration atMost) {
            return new Ended();
        }

        @Override
        public void close() {}
    }
}
