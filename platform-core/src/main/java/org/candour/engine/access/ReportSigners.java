package org.candour.engine.access;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Authority;

/**
 * Finds who may sign off a review's report: the first of these groups that has a member who can
 * read it.
 *
 * <ol>
 *   <li>The signer that the framework names.
 *   <li>The chair of the meeting that decided.
 *   <li>The members who attended that meeting.
 *   <li>The owners of the decision, for one that was taken without a recorded meeting.
 * </ol>
 */
public record ReportSigners(
    CaseFile caseFile, Assessment now, ReviewStatus review, ReportTemplate template) {

  public List<PersonId> all() {
    Optional<Sitting> meeting = meeting();
    return Stream.<Supplier<Stream<PersonId>>>of(
            () -> template.signer().stream().flatMap(this::holders),
            () -> meeting.flatMap(Sitting::chair).stream(),
            () ->
                meeting.stream()
                    .flatMap(sitting -> sitting.present().stream())
                    .filter(attendee -> attendee.as().seated() && attendee.terms().countsOrVotes())
                    .map(Attendee::person),
            () ->
                decisions()
                    .limit(1)
                    .filter(step -> step.met().isPresent())
                    .flatMap(step -> holders(step.step().owner())))
        .map(group -> group.get().distinct().filter(this::canRead).toList())
        .filter(group -> !group.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private Stream<StepStatus> decisions() {
    return template.decisions().stream().flatMap(id -> review.step(id).stream());
  }

  private Optional<Sitting> meeting() {
    return decisions()
        .flatMap(step -> step.sequence().stream())
        .flatMap(
            sequence -> caseFile.journal().stream().filter(entry -> entry.sequence() == sequence))
        .flatMap(entry -> entry.event().basedOnSitting().stream())
        .reduce((earlier, later) -> later);
  }

  private Stream<PersonId> holders(Owner owner) {
    Authority authority = Authority.at(now.about(), caseFile.frameworks(), caseFile.appointments());
    return caseFile.frameworks().version(review.version()).stream()
        .map(framework -> authority.seats(framework, now.facts()))
        .flatMap(
            seats ->
                authority
                    .appointments()
                    .on(authority.day())
                    .map(Appointment::person)
                    .distinct()
                    .filter(person -> owner.isHeldBy(person, authority.day(), seats)));
  }

  /** An outstanding declaration does not count against a chair, who is asked for it first. */
  private boolean canRead(PersonId person) {
    CaseVisibilityFilter filter = new CaseVisibilityFilter(caseFile, now, person);
    if (!new AccessRules(caseFile, now).of(person).open() || !filter.reads(review.review())) {
      return false;
    }
    VisibleCase visible = filter.of(now);
    return !visible.toDeclare().isEmpty() || ReportAccess.canRead(visible, review);
  }
}
