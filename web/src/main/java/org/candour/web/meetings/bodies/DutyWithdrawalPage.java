package org.candour.web.meetings.bodies;

import org.candour.web.common.form.ErrorSummary;

/** View model of the confirmation for withdrawing a duty's completion. */
public record DutyWithdrawalPage(
    String body,
    String name,
    DutyPanel.Line line,
    String action,
    String back,
    String key,
    ErrorSummary errors) {}
