package com.example.blog;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.ResourceRequirements;

public class BlogSpec {
    @Required
    public String title;

    @JsonProperty("instances")
    @Min(1)
    @Default("1")
    public int replicas;

    public ResourceRequirements resources;
}
