package org.candour.application.assurance.audit;

import org.candour.domain.pathway.AuditQuestion;

/**
 * What an organisation said that it will improve, in its self-assessment.
 *
 * @param planned whether the organisation has an action with these words, agreed or proposed
 */
public record PromisedImprovement(
    AuditView.Party organisation, AuditQuestion standard, String text, boolean planned) {}
