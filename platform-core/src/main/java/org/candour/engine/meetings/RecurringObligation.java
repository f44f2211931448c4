package org.candour.engine.meetings;

import org.candour.domain.body.frequency.ExpectedOccurrence;
import org.candour.domain.rule.Rule;

/**
 * A recurring meeting or duty outside any review, with its status on a day.
 *
 * @param id the id of the body that has to meet, or of the duty
 * @param responsibleParty the code of the responsible party
 * @param owesName that party's display name
 */
public record RecurringObligation(
    String id,
    String name,
    Rule rule,
    String responsibleParty,
    String owesName,
    ExpectedOccurrence expected) {}
