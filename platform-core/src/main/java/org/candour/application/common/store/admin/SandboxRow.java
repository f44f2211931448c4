package org.candour.application.common.store.admin;

import org.candour.domain.tenancy.PartnershipId;

/**
 * A sandbox of a partnership.
 *
 * @param whose the partnership that owns it
 * @param number how many sandboxes that partnership has had
 * @param closed whether it can no longer be entered
 */
public record SandboxRow(
    PartnershipId sandbox,
    PartnershipId whose,
    int number,
    SandboxPolicyRef policySource,
    boolean closed) {}
