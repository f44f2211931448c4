package org.candour.web.cases.family;

import java.util.Map;
import org.candour.web.common.form.Question;

/**
 * View model of the form that adds or changes a family member.
 *
 * @param removeUrl empty for the subject and for a new relative
 * @param personPrompt the blank choice of whose relative they are; empty if there is one subject
 * @param fingerprints the stored details that the form shows, for detecting concurrent edits
 */
public record FamilyMemberPage(
    String heading,
    String action,
    String cancelUrl,
    String removeUrl,
    boolean adding,
    boolean subject,
    boolean moreOpen,
    String personPrompt,
    Map<String, Question> questions,
    String fingerprints) {}
