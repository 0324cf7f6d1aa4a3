package com.example.blog;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDNoGCKubernetesDependentResource;

/** The operator of Blogs, written with the Java Operator SDK. */
public final class FormerBlogOperator {
    private FormerBlogOperator() {}

    @Group("example.com")
    @Version("v1")
    public static class Blog extends CustomResource<BlogSpec, BlogStatus> implements Namespaced {
        private static final long serialVersionUID = 1;
    }

    public static class BlogDeployment extends CRUDKubernetesDependentResource<Deployment, Blog> {
        @Override
        protected Deployment desired(Blog blog, Context<Blog> context) {
            var meta = blog.getMetadata();
            return BlogChildren.deployment(meta.getNamespace(), meta.getName(), blog.getSpec());
        }
    }

    /** JOSDK marks such a child with annotations instead of an owner reference. */
    public static class BlogService extends CRUDNoGCKubernetesDependentResource<Service, Blog> {
        @Override
        protected Service desired(Blog blog, Context<Blog> context) {
            var meta = blog.getMetadata();
            return BlogChildren.service(meta.getNamespace(), meta.getName());
        }
    }

    @Workflow(dependents = {@Dependent(type = BlogDeployment.class), @Dependent(type = BlogService.class)})
    public static class BlogReconciler implements Reconciler<Blog>, Cleaner<Blog> {
        @Override
        public UpdateControl<Blog> reconcile(Blog blog, Context<Blog> context) {
            return UpdateControl.patchStatus(withStatus(blog));
        }

        @Override
        public DeleteControl cleanup(Blog blog, Context<Blog> context) {
            return DeleteControl.defaultDelete();
        }
    }

    private static Blog withStatus(Blog blog) {
        var status = new BlogStatus();
        status.url = "http://" + blog.getMetadata().getName() + ":8080";
        status.phase = "Deployed";
        status.conditions.add(
                new ConditionBuilder().withType("Deployed").withStatus("True").build());
        blog.setStatus(status);
        blog.getMetadata().setManagedFields(null);
        return blog;
    }
}
