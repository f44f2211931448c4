package org.candour.web.meetings.bodies;

import org.candour.web.form.CommandOptionFields;
import org.candour.web.form.ErrorSummary;
import org.candour.web.shared.ReasonView;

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
    CommandOptionFields manner,
    ErrorSummary wrong) {}
