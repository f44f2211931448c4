package org.candour.engine.text;

import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.ReferredPerson;

/** Describes the entries of a further referral. Titles appear in lists, so they name no one. */
final class FurtherReferralFormatter {
  private FurtherReferralFormatter() {}

  static EntryText text(FurtherReferralEvent event) {
    if (event instanceof FurtherReferralEvent.ReferralAdded added) {
      return EntryText.of(
          "Further referral added",
          "Referral "
              + added.referral()
              + " was received on "
              + added.received().displayText()
              + ".");
    }
    return EntryText.of(
        event instanceof FurtherReferralEvent.FactsReferred
            ? "Case details in a further referral"
            : "Person in a further referral",
        "As given in referral " + event.referral() + ".");
  }

  /** Returns the questions that an entry answers, as the referrer's form asked them. */
  static List<Field> fields(FurtherReferralEvent event, CaseReferral referral) {
    Stream<Field> asked;
    if (event instanceof FurtherReferralEvent.PersonReferred) {
      asked =
          new FamilyMember("", event.answers())
                  .labelled(
                      FamilyFields.ofRelative(ReferredPerson.options(referral.people().size())))
                  .stream();
    } else if (event instanceof FurtherReferralEvent.FactsReferred) {
      asked = referral.framework().facts().values().stream();
    } else {
      asked =
          referral.framework().pathway(referral.type()).stream()
              .flatMap(type -> type.referral().questions().stream())
              .map(PathwayQuestion::field);
    }
    return asked.filter(field -> event.answers().containsKey(field.id())).toList();
  }
}
