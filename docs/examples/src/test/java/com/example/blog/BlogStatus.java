package com.example.blog;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.List;

public class BlogStatus {
    public String url;

    /** Only the former operator reports it. */
    public String phase;

    public List<Condition> conditions = new ArrayList<>();
}
