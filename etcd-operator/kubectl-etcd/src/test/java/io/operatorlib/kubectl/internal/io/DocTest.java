package io.operatorlib.kubectl.internal.io;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DocTest {
    @Test
    void anObjectThatNestsAsDeeplyAsTheApiServerAllowsDoesNotHideItsList() {
        String deep = "{\"a\":".repeat(9_999) + "{}" + "}".repeat(9_999);

        Doc list = Doc.parse("{\"items\":[" + deep + "],\"kind\":\"List\"}");

        assertThat(list.has("kind")).isTrue();
    }

    @Test
    void anObjectWithTextAfterItIsNoDocument() {
        assertThat(Doc.parse("{} Warning: something").exists()).isFalse();
    }
}
