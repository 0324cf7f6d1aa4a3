package com.example.cloud;

import com.example.cloud.BackendOperator.BackendSpec;
import com.example.cloud.BackendOperator.Queue;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The queues of SQS that have the owner's tag. */
record SqsQueues(Aws sqs) implements ExternalClient<Queue> {
    private static final String VISIBILITY = "VisibilityTimeout";
    private static final String CREATED = "CreatedTimestamp";

    /** The most that SQS returns at once. */
    private static final int PAGE = 1000;

    @Override
    public Map<String, Queue> list(ExternalCall call) throws IOException, InterruptedException {
        var queues = new TreeMap<String, Queue>();
        for (var queue : listUrls(call).entrySet()) {
            String url = queue.getValue();
            if (findOwner(call, url).equals(Optional.of(call.owner()))) {
                JsonObject attributes = sqs.send(
                                call,
                                "GetQueueAttributes",
                                Map.of("QueueUrl", url, "AttributeNames", List.of(VISIBILITY, CREATED)))
                        .getAsJsonObject("Attributes");
                queues.put(
                        queue.getKey(),
                        new Queue(
                                attributes.get(VISIBILITY).getAsInt(),
                                attributes.get(CREATED).getAsString()));
            }
        }
        return queues;
    }

    /** The URLs of all queues, by name. */
    private Map<String, String> listUrls(ExternalCall call) throws IOException, InterruptedException {
        var urls = new HashMap<String, String>();
        var request = new HashMap<String, Object>(Map.of("MaxResults", PAGE));
        while (true) {
            JsonObject page = sqs.send(call, "ListQueues", request);
            if (page.has("QueueUrls")) {
                page.getAsJsonArray("QueueUrls").forEach(each -> {
                    String url = each.getAsString();
                    urls.put(url.substring(url.lastIndexOf('/') + 1), url);
                });
            }
            if (!(page.get("NextToken") instanceof JsonPrimitive token)) {
                return urls;
            }
            request.put("NextToken", token);
        }
    }

    private Optional<String> findOwner(ExternalCall call, String url) throws IOException, InterruptedException {
        return sqs.send(call, "ListQueueTags", Map.of("QueueUrl", url)).get("Tags") instanceof JsonObject tags
                        && tags.has(Aws.OWNER)
                ? Optional.of(tags.get(Aws.OWNER).getAsString())
                : Optional.empty();
    }

    /** CreateQueue also succeeds if the queue exists, so this looks first. */
    @Override
    public void create(ExternalCall call, String name, Queue wanted) throws IOException, InterruptedException {
        var tags = Map.of(Aws.OWNER, call.owner());
        String url = listUrls(call).get(name);
        if (url == null) {
            sqs.send(call, "CreateQueue", Map.of("QueueName", name, "Attributes", describe(wanted), "tags", tags));
        } else if (call.spec(BackendSpec.class).takeOver()
                && findOwner(call, url).isEmpty()) {
            sqs.send(call, "TagQueue", Map.of("QueueUrl", url, "Tags", tags));
        } else {
            throw new ActionRejectedException(
                    "NameTaken", "the queue exists: to take it over, set its tag " + Aws.OWNER + " to " + call.owner());
        }
    }

    @Override
    public void update(ExternalCall call, String name, Queue wanted) throws IOException, InterruptedException {
        sqs.send(call, "SetQueueAttributes", Map.of("QueueUrl", readUrl(call, name), "Attributes", describe(wanted)));
    }

    @Override
    public void delete(ExternalCall call, String name) throws IOException, InterruptedException {
        sqs.send(call, "DeleteQueue", Map.of("QueueUrl", readUrl(call, name)));
    }

    private String readUrl(ExternalCall call, String name) throws IOException, InterruptedException {
        return sqs.send(call, "GetQueueUrl", Map.of("QueueName", name))
                .get("QueueUrl")
                .getAsString();
    }

    private static Map<String, String> describe(Queue wanted) {
        Integer seconds = wanted.visibilitySeconds();
        return seconds == null ? Map.of() : Map.of(VISIBILITY, seconds.toString());
    }
}
