package org.candour.application.cases.referral;

import java.time.Instant;

/**
 * The proof that a public referral arrived. It says nothing of what became of it.
 *
 * @param repeat whether the same answers and files had already been sent
 * @param emailed whether this request queued an email to the referrer
 */
public record ReferralReceipt(
    String reference, Instant received, boolean repeat, boolean emailed) {}
