package org.candour.web.people;

import java.util.List;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.Question.Parts;
import org.candour.web.common.form.Question.Pick;

/**
 * View model of the contact details form.
 *
 * @param self whether this is the current user
 * @param others the people who can cover for them
 */
public record ContactDetailsPage(
    String name,
    boolean self,
    String who,
    String action,
    String back,
    String telephone,
    List<Pick> others,
    Parts from,
    Parts until,
    ErrorSummary errors) {}
