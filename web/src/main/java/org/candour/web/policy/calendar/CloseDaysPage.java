package org.candour.web.policy.calendar;

import java.util.List;
import org.candour.web.common.Link;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FormData.HiddenField;
import org.candour.web.common.form.Question.Parts;

/**
 * View model of the form that closes a day or a period, and of its preview.
 *
 * @param days the days to close, formatted
 * @param needsApproval whether a second person must approve
 * @param meetings the meetings scheduled on these days
 * @param impact the effect on deadlines; empty before the preview
 */
public record CloseDaysPage(
    String action,
    String back,
    Parts from,
    Parts until,
    String name,
    String days,
    boolean needsApproval,
    List<Link> meetings,
    ClosureImpactSection impact,
    List<HiddenField> carried,
    String key,
    ErrorSummary errors) {}
