package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** What the test dependency must not do to this project. */
class DependenciesTest {
    @Test
    void jacksonIsThatOfFabric8() {
        assertEquals(
                new JavaTimeModule().version().toString(),
                new ObjectMapper().version().toString());
    }

    @Test
    void slf4jIsTheOldOneOfThisProject() {
        assertEquals("1.7.36", Logger.class.getPackage().getImplementationVersion());
    }

    @Test
    void theLibrariesOfTheCommandAreAbsent() {
        assertThrows(ClassNotFoundException.class, () -> Class.forName("picocli.CommandLine"));
        assertThrows(ClassNotFoundException.class, () -> Class.forName("org.slf4j.nop.NOPServiceProvider"));
    }
}
