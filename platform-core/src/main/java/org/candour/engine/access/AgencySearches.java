package org.candour.engine.access;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Works out how much of the family's record an agency has been given to search for. That stops at
 * its return, and moves on only when it is asked to search again.
 */
public record AgencySearches(Journal journal, Assessment assessment) {
  /** The working days that an agency usually has to search again. */
  public static final int WORKING_DAYS_TO_REPLY = 3;

  /**
   * Returns the last entry whose family details an agency has been given.
   *
   * @param returned the entry of its last return
   */
  long givenUntil(long returned, Predicate<String> isAgency) {
    return requests(isAgency).map(this::coversUntil).reduce(returned, Math::max);
  }

  /** Returns the last entry whose family details an agency has answered for. */
  Optional<Long> answeredUntil(String agency) {
    return lastReturn(agency)
        .map(
            returned ->
                requests(agency::equals)
                    .filter(request -> request.reply().isPresent())
                    .map(this::coversUntil)
                    .reduce(returned, Math::max));
  }

  /** Returns the people who were added after an agency's return, and whom it cannot see. */
  public List<FamilyMember> notAskedAbout(String agency) {
    if (returnsOf(agency).anyMatch(asked -> asked.status().isOwed())) {
      return List.of();
    }
    Family given =
        familyAt(
            lastReturn(agency)
                .map(sent -> givenUntil(sent, agency::equals))
                .orElse(Long.MAX_VALUE));
    return familyAt(Long.MAX_VALUE).relatives().stream()
        .filter(relative -> given.member(relative.id()).isEmpty())
        .toList();
  }

  private Stream<AgencyReturn> returnsOf(String agency) {
    return AgencyReturn.in(assessment).stream()
        .filter(asked -> asked.agency().equals(agency) && asked.takesQuestions());
  }

  private Optional<Long> lastReturn(String agency) {
    return returnsOf(agency)
        .flatMap(asked -> asked.submission(journal).stream())
        .map(KnownEntry::sequence)
        .max(Long::compare);
  }

  private Stream<AgencyQuestion> requests(Predicate<String> isAgency) {
    return AgencyQuestion.in(journal, assessment).stream()
        .filter(question -> isAgency.test(question.agency()))
        .filter(question -> question.status() != AgencyQuestion.Status.WITHDRAWN)
        .filter(question -> question.asksWhetherHeld(assessment));
  }

  /** A subject who is added before the reply joins the request, instead of raising another. */
  private long coversUntil(AgencyQuestion request) {
    long replied = request.reply().map(KnownEntry::sequence).orElse(Long.MAX_VALUE);
    return journal.stream()
        .filter(entry -> entry.sequence() > request.id() && entry.sequence() < replied)
        .filter(this::addsSubject)
        .map(JournalEntry::sequence)
        .reduce(request.id(), Math::max);
  }

  private boolean addsSubject(JournalEntry entry) {
    return entry.effective()
        && entry.event() instanceof FamilyEvent.SubjectRecorded subject
        && !familyAt(entry.sequence() - 1).furtherSubjects().containsKey(subject.member());
  }

  private Family familyAt(long last) {
    return Family.of(
        journal.stream().filter(entry -> entry.sequence() <= last).toList(), Instant.MAX);
  }
}
