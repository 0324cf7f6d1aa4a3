/**
 * Objects in an external system, such as databases, buckets or queues, which a plan applies and prunes like children. Begin with
 * {@link io.operatorlib.external.ExternalSystem}.
 */
@NullMarked
package io.operatorlib.external;

import org.jspecify.annotations.NullMarked;
