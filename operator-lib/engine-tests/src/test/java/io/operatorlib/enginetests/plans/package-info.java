/** What a plan does to the cluster, beside other owners and writers, and compared with a direct server-side apply. */
package io.operatorlib.enginetests.plans;
