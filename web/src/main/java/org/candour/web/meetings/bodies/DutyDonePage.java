package org.candour.web.meetings.bodies;

import org.candour.web.common.ReasonView;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;

/** View model of the form that records a standing duty as done. */
public record DutyDonePage(
    String body,
    String name,
    String who,
    ReasonView rule,
    String action,
    String back,
    String note,
    String noteError,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {}
