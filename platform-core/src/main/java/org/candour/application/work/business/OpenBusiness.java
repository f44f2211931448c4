package org.candour.application.work.business;

import java.time.Instant;
import java.util.List;
import org.candour.application.common.request.Caller;

/**
 * The partnership's open work.
 *
 * @param groups every group in the framework's order, but a member's own first
 */
public record OpenBusiness(
    Caller caller, Instant now, List<GroupWork> groups, boolean canAdd, boolean hasPublicPage) {}
