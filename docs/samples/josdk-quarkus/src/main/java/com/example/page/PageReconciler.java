package com.example.page;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;

/** Reports the text of a page once its ConfigMap has been written. */
@Workflow(dependents = @Dependent(type = PageContent.class))
public class PageReconciler implements Reconciler<Page> {
    @Override
    public UpdateControl<Page> reconcile(Page page, Context<Page> context) {
        var patch = new Page();
        patch.setMetadata(new ObjectMetaBuilder()
                .withNamespace(page.getMetadata().getNamespace())
                .withName(page.getMetadata().getName())
                .build());
        patch.setStatus(new Page.Status(page.getSpec().text()));
        return UpdateControl.patchStatus(patch);
    }
}
