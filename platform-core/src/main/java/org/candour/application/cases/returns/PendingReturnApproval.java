package org.candour.application.cases.returns;

import java.time.Instant;

/**
 * A return in the approval process, as shown in the work lists of its author and approver.
 *
 * @param needsViewer whether the viewer has to act, by approving it or by revising it after it was
 *     handed back
 */
public record PendingReturnApproval(
    ReturnLocator at, String status, boolean needsViewer, Instant since) {}
