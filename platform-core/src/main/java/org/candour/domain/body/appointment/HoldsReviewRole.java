package org.candour.domain.body.appointment;

import org.candour.domain.storage.Stored;

/**
 * Appointment to a post in one review only, on behalf of no agency. The partnership's journal does
 * not name the case: the case's journal refers to the commission.
 */
@Stored("holds-review-role")
public record HoldsReviewRole(String post, String commission) implements Holding {}
