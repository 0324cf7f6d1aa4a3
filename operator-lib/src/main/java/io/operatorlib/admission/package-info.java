/**
 * An {@link io.operatorlib.admission.AdmissionWebhook} sets defaults in a custom resource, and validates it, before it is
 * stored. It can also change and validate labelled objects of a built-in kind, such as pods.
 * Its pure functions get an {@link io.operatorlib.admission.AdmissionRequest}; a validation returns a
 * {@link io.operatorlib.admission.Verdict}.
 */
@NullMarked
package io.operatorlib.admission;

import org.jspecify.annotations.NullMarked;
