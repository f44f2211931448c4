package org.candour.application.reviews.contacts;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.contacts.SignificantDate;
import org.candour.engine.contacts.StepContacts;
import org.candour.engine.contacts.Suspicion;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Relatives;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Contact with a case's family and practitioners, for a user who handles it.
 *
 * @param lead the lead contact for the family
 * @param steps the steps that are repeated for each person and apply to the case
 * @param candidates for the business unit, the people who could lead, by id
 */
public record ContactsView(
    CaseView caseView,
    Optional<PersonId> lead,
    Contacts contacts,
    List<StepProgress> steps,
    List<Option> candidates) {
  private static final int MONTHS_AHEAD = 12;

  /** One step of one review, with how far it has got. */
  public record StepProgress(ReviewStatus review, StepStatus status, StepContacts progress) {

    public boolean isOpen() {
      return status.state() == StepStatus.State.OPEN;
    }

    /** Returns the people who are owed it now. */
    public List<Contact> owedTo() {
      return isOpen() ? progress.outstanding() : List.of();
    }
  }

  /** Builds the view from the whole case, so the caller must have checked who it is for. */
  public static ContactsView of(CaseView view, CaseFile caseFile, List<Option> candidates) {
    return of(view, RecordedContacts.of(view, caseFile), candidates);
  }

  /** The same, from what has already been read from the case. */
  public static ContactsView of(CaseView view, RecordedContacts recorded, List<Option> candidates) {
    List<StepProgress> steps = new ArrayList<>();
    recorded
        .steps()
        .forEach(
            (key, progress) -> {
              ReviewStatus review = view.assessment().review(key.review()).orElseThrow();
              steps.add(new StepProgress(review, review.step(key.step()).orElseThrow(), progress));
            });
    return new ContactsView(view, recorded.lead(), recorded.contacts(), steps, candidates);
  }

  /** Returns the steps that concern a person. */
  public List<StepProgress> stepsFor(Contact person) {
    return steps.stream().filter(step -> step.progress().people().contains(person)).toList();
  }

  public Optional<StepProgress> stepFor(Contact person, ReviewStepKey key) {
    return stepsFor(person).stream()
        .filter(step -> step.review().review().equals(key.review()))
        .filter(step -> step.status().step().id().equals(key.step()))
        .findFirst();
  }

  /** Returns the steps that are owed to a person now, in the framework's order. */
  public List<StepProgress> owedTo(Contact person) {
    return steps.stream().filter(step -> step.owedTo().contains(person)).toList();
  }

  /**
   * Returns the names of the tasks that are owed to the family now, if the reader is the family
   * contact. The business unit has them as its own tasks, so its members get none.
   */
  public List<String> owedByReader() {
    Caller caller = caseView.caller();
    if (caller.inBusinessUnit()
        || !lead.equals(Optional.of(caller.user().person()))
        || !isEditable()) {
      return List.of();
    }
    return steps.stream()
        .filter(
            step ->
                step.owedTo().stream()
                    .anyMatch(person -> !person.isPractitioner() && !isPaused(person)))
        .map(step -> step.status().step().taskName())
        .distinct()
        .toList();
  }

  /**
   * Whether the business unit must say whose relative a person is before they can be written to.
   */
  public boolean needsRelationship(Contact person) {
    return caseView
        .family()
        .member(person.id())
        .filter(new Relatives(caseView.family())::needsAsking)
        .isPresent();
  }

  public Suspicion suspicion(Contact person) {
    return Suspicion.of(Journal.of(caseView.history()), person.id());
  }

  public boolean isSuspect(Contact person) {
    return suspicion(person) == Suspicion.YES;
  }

  /**
   * Whether it matters to a letter that no one has said whether a person is suspected. The only
   * subject of a review is written to about themselves, so is not asked about.
   */
  public boolean lacksSuspicionAnswer(Contact person) {
    List<FamilyMember> subjects = caseView.family().subjects();
    boolean onlySubject = subjects.size() == 1 && subjects.get(0).id().equals(person.id());
    return suspicion(person) == Suspicion.UNANSWERED && !person.isPractitioner() && !onlySubject;
  }

  /** Whether a person is one of a family who must not be approached. */
  public boolean isPaused(Contact person) {
    return !person.isPractitioner() && caseView.contactPause().isPresent();
  }

  /** Returns every contact with a person, newest first. */
  public List<KnownEntry> log(Contact person) {
    return Journal.of(caseView.history())
        .active()
        .filter(
            known ->
                known.event() instanceof ContactEvent.ContactMade
                    || known.event() instanceof ContactEvent.ContactNoted)
        .filter(known -> ((ContactEvent) known.event()).about().equals(Optional.of(person.id())))
        .sorted(
            Comparator.comparing((KnownEntry known) -> known.happened().start())
                .thenComparing(KnownEntry::sequence)
                .reversed())
        .toList();
  }

  /** Returns the birthdays and anniversaries in the year ahead. */
  public List<SignificantDate> datesAhead() {
    return SignificantDate.between(
        today(),
        today().plusMonths(MONTHS_AHEAD).minusDays(1),
        caseView.family(),
        caseView.assessment().facts(),
        caseView.history());
  }

  public LocalDate today() {
    return LondonTime.dayOf(caseView.assessment().about());
  }

  /** Returns a user's name. */
  public String name(PersonId person) {
    return PersonNames.nameOf(caseView.names(), person);
  }

  /** Whether anything can still be recorded. */
  public boolean isEditable() {
    return !caseView.caller().closed()
        && caseView.erased().isEmpty()
        && caseView.assessment().mistake().isEmpty();
  }

  /** Whether the reader may name the lead contact and add to the family. */
  public boolean canManage() {
    return isEditable() && caseView.caller().canManageCases();
  }
}
