package org.candour.engine.cases;

import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.documents.Gaps;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.protections.PersonWarnings;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Strictness;
import org.candour.engine.validation.ValidationResult;

/** Flags a mark or warning that an earlier API version gives without {@code hide-address}. */
final class HiddenAddressCheck {
  private HiddenAddressCheck() {}

  /**
   * Checks a change that is only to people's details. Pages and the newest version ask the question
   * themselves, because a referral that was sent without the answer must still be accepted.
   */
  static void validate(JournalEvent event, Proposal proposal, ValidationResult result) {
    if (!proposal.strictness().includes(Strictness.FULL)
        && proposal.events().stream().allMatch(HiddenAddressCheck::isAboutPerson)
        && PersonWarnings.needsAnswer(event.answers())) {
      result.addNewestRequirement(
          Reason.input(FamilyFields.HIDE_ADDRESS, "Say whether the address must be hidden."),
          Gaps.WITHOUT_HIDE_ADDRESS);
    }
  }

  private static boolean isAboutPerson(JournalEvent event) {
    return event instanceof FamilyEvent || event instanceof ContactEvent.ContactDetailsRecorded;
  }
}
