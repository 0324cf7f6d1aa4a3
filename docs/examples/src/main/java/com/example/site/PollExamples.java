package com.example.site;

import com.example.site.Dns.DnsRecord;
import com.example.site.SiteOperator.SiteSpec;
import com.example.site.SiteOperator.SiteStatus;
import io.operatorlib.Condition;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;

/** How a Site reports a poll without an answer. */
final class PollExamples {
    private PollExamples() {}

    // region not-due
    static Condition describeMissingAnswer(Observed<SiteSpec, SiteStatus> seen) {
        boolean heldBack = seen.whyUnknown(DnsRecord.class)
                .filter(cause -> cause.type() == ExternalState.Cause.Type.NOT_DUE)
                .isPresent();
        return heldBack
                ? Condition.ready(false, "Starting", "the DNS service has not been asked yet")
                : Condition.ready(false, "DnsUnavailable", "the DNS service does not answer");
    }
    // endregion
}
