package org.candour.engine;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Post;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.RecipientResolver;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.participants.AssignedTask;
import org.candour.engine.participants.UnconfirmedAttendance;
import org.candour.engine.people.Roster;
import org.candour.engine.people.Vacancy;
import org.candour.engine.people.VacancyFinder;
import org.candour.engine.people.VacantAgencyPost;
import org.candour.engine.validation.Journal;

/**
 * Finds the people behind a framework's roles: who holds each, whom to notify, and what each person
 * owes. Like those of {@link Engine}, its functions are pure.
 */
public final class PeopleEngine {
  private PeopleEngine() {}

  /** Returns a partnership's people and appointments, from its journal up to an instant. */
  public static Roster roster(List<JournalEntry> journal, Instant asKnownAt) {
    return Roster.of(Journal.of(journal), asKnownAt);
  }

  /** Returns the vacant seats of every body on a day, in framework order. */
  public static List<Vacancy> vacancies(
      Framework framework, Appointments appointments, LocalDate day) {
    return framework.bodies().values().stream()
        .flatMap(
            constitution ->
                new VacancyFinder(framework.register(), constitution.body(), appointments, day)
                    .all().stream())
        .toList();
  }

  /** Returns the posts that every agency must fill and that are vacant at an agency on a day. */
  public static List<VacantAgencyPost> vacantPosts(
      Framework framework, Appointments appointments, LocalDate day) {
    return framework.posts().values().stream()
        .filter(Post::inEvery)
        .flatMap(
            post ->
                framework.localAgencies().stream()
                    .filter(agency -> !appointments.hasHolder(post.id(), agency.id(), day))
                    .map(agency -> vacantPosts(post, agency)))
        .toList();
  }

  private static VacantAgencyPost vacantPosts(Post post, Agency agency) {
    String message = "There is no " + post.name() + " for " + agency.name() + ".";
    return new VacantAgencyPost(post.id(), agency.id(), post.rule(), message);
  }

  /**
   * Resolves a recipient named in the policy to the people to notify about a review. External
   * recipients yield none.
   */
  public static Set<PersonId> recipients(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, Owner owner) {
    return new RecipientResolver(caseFile, assessment, review).people(owner);
  }

  /** Returns everyone whom a duty notifies. */
  public static Set<PersonId> notifiedBy(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, Step.Obligation duty) {
    return new RecipientResolver(caseFile, assessment, review).notifiedBy(duty);
  }

  /** Returns the agencies that own an action in a circulated plan, but have no one to notify. */
  public static List<String> unreachableActionOwners(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, Step.Obligation duty) {
    return new RecipientResolver(caseFile, assessment, review).unreachableActionOwners(duty);
  }

  /**
   * Returns the names of the recipients that the service cannot notify: an external party, an
   * agency without a representative, or a vacant post.
   */
  public static List<String> unreachableRecipients(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, Owner owner) {
    return new RecipientResolver(caseFile, assessment, review).unreachable(owner);
  }

  /** Returns where to email a recipient who is a referrer with no account. */
  public static Optional<String> referrerAddress(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, Owner recipient) {
    return new RecipientResolver(caseFile, assessment, review).referrerAddress(recipient);
  }

  /** Returns the case's currently available tasks that are assigned to this person. */
  public static Set<AssignedTask> assignedTasks(
      CaseFile caseFile, Assessment assessment, PersonId person) {
    return AssignedTask.of(person, caseFile, assessment);
  }

  /** Returns the tasks that this person can only report once their owners have done them. */
  public static Set<AssignedTask> reportOnlyTasks(
      CaseFile caseFile, Assessment assessment, PersonId person) {
    return AssignedTask.reportOnly(person, caseFile, assessment);
  }

  /**
   * Returns the recorded meeting attendances in a case that the attendees have not yet confirmed or
   * disputed.
   */
  public static List<UnconfirmedAttendance> unconfirmedAttendances(List<JournalEntry> journal) {
    return UnconfirmedAttendance.in(Journal.of(journal));
  }
}
