package io.operatorlib.testing.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OperatorErrorsTest {
    @Test
    void theLongestNameDoesNotHideTheException() {
        String name = "n".repeat(253);
        var errors = new OperatorErrors(new GeneratedValues());

        errors.addException(
                "the action Create[name=" + name + "] of default/" + name,
                new IllegalArgumentException(name + " is too long for the name of a database"));

        assertThat(errors.describe(""))
                .singleElement()
                .asString()
                .contains("threw java.lang.IllegalArgumentException", "(253 characters) is too long")
                .doesNotContain(name);
    }
}
