package com.example.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Programs;

/** A real cluster of one node. It is read with kubectl, which shares no code with the operators. */
record RealNode(Path folder) {
    void control(String verb, Object... arguments) {
        Command.of(Checkout.file("tools/cluster/cluster"), verb, folder, arguments)
                .run()
                .successful();
    }

    void loadImage(String name, Object... contents) {
        Path archive = folder.resolve("image.tar");
        Command.of(Checkout.file("tools/cluster/image"), name, archive, contents)
                .run()
                .successful();
        control("load", archive);
    }

    Path kubeconfig() {
        return folder.resolve("kubeconfig");
    }

    private Command command(String line) {
        return Command.of(Programs.kubectl(), "--kubeconfig", kubeconfig(), line.split(" "));
    }

    String kubectl(String line) {
        return command(line).run().successful();
    }

    ChildProcess tryToApply(String yaml, Object... options) {
        return command("apply --server-side -f -").with(options).input(yaml).run();
    }

    /** Repeats the request until the CRD and the webhooks are there. */
    void apply(String yaml) {
        await(() -> tryToApply(yaml).successful());
    }

    /** A field by its JSONPath; empty if the field or the object is absent. */
    String get(String object, String path) {
        return kubectl("get --ignore-not-found " + object + " -o jsonpath={" + path + "}")
                .strip();
    }

    void awaitField(String object, String path, String expected) {
        await(() -> assertThat(get(object, path)).as(object + " " + path).isEqualTo(expected));
    }

    void awaitReady(String object) {
        awaitField(object, ".status.conditions[?(@.type=='Ready')].status", "True");
    }

    static void await(Await.Assertion assertion) {
        Await.within(Duration.ofMinutes(2)).every(Duration.ofMillis(500)).untilAsserted(assertion);
    }
}
