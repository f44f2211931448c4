package org.candour.application.records.erasure;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectAnswers;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Referrer;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.family.Family;
import org.candour.engine.validation.Journal;

/** Names the person whom each of a case's answers is about, as far as the reader may see them. */
final class AnswerOwners {
  private final CaseView view;
  private final Map<String, String> names = new HashMap<>();

  AnswerOwners(CaseView view) {
    this.view = view;
    Journal history = Journal.of(view.history());
    Contacts.of(history, view.assessment().facts().meanings()).people().stream()
        .filter(Contact::isPractitioner)
        .forEach(person -> names.put(person.id(), person.name() + " (practitioner)"));
    history
        .active(FurtherReferralEvent.AboutPerson.class)
        .forEach(
            person ->
                view.referrals().identityOf(person).names().stream()
                    .findFirst()
                    .ifPresent(name -> names.put(person.mention(), name)));
    Family family =
        Family.includingRemoved(history).withFacts(view.assessment().facts(), view.framework());
    family
        .members()
        .forEach(
            member ->
                names.put(
                    member.id(),
                    family.isAnySubject(member) && member.name().isEmpty()
                        ? "a subject with no name"
                        : family.nameWithRelationship(member)));
  }

  /** Empty if the answer is about no one person. */
  Optional<String> of(JournalEntry entry, String field) {
    if (Referrer.field(field).isPresent()) {
      return view.referrals()
          .find(entry.sequence())
          .flatMap(referral -> Referrer.detail(referral.answers(), Referrer.NAME));
    }
    return SubjectAnswers.personOf(view, view.history(), entry, field)
        .flatMap(person -> Optional.ofNullable(names.get(person)));
  }
}
