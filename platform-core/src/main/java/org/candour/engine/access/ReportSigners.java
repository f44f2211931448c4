package org.candour.engine.access;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.validation.Authority;

/**
 * Finds who may sign off a review's report: the first of these groups that has a member who can
 * read it.
 *
 * <ol>
 *   <li>The signer that the framework names.
 *   <li>The chair of the meeting that decided.
 *   <li>The members who attended that meeting.
 *   <li>The members who agreed the decision without a meeting.
 *   <li>The owners of the decision, for one that was taken without a recorded meeting.
 * </ol>
 *
 * <p>Unless the framework names the signer, sign-off can be redirected to anyone in a later group.
 */
public record ReportSigners(
    CaseFile caseFile, Assessment now, ReviewStatus review, ReportTemplate template) {

  /** Returns the usual signers, and then the person to whom sign-off was last redirected. */
  public List<PersonId> all() {
    List<PersonId> usual = usual();
    Stream<PersonId> redirected =
        ReportStatus.of(review.review(), caseFile.journal()).redirection().stream()
            .flatMap(entry -> ReportStatus.signerOf(entry.event()).stream())
            .filter(person -> !usual.contains(person) && standIns().contains(person));
    return Stream.concat(usual.stream(), redirected).toList();
  }

  /**
   * Returns who may sign in place of the usual signers. The business unit writes the report, so it
   * cannot stand in.
   */
  public List<PersonId> standIns() {
    if (template.signer().stream().flatMap(this::holders).anyMatch(this::canRead)) {
      return List.of();
    }
    List<PersonId> usual = usual();
    Authority authority = authority();
    return groups()
        .flatMap(Supplier::get)
        .distinct()
        .filter(person -> !usual.contains(person) && !authority.isBusinessUnit(person))
        .filter(this::canRead)
        .toList();
  }

  /**
   * Returns who is asked to comment on the report: those who take its decisions, or attended in
   * their place, and can read it. The business unit writes it, so is not asked.
   */
  public List<PersonId> commenters() {
    Authority authority = authority();
    return Stream.concat(
            decisions()
                .filter(step -> step.state() != StepStatus.State.NOT_ASKED)
                .flatMap(step -> holders(step.step().owner())),
            seatedAt(SendingRule.decidingMeeting(review, template, caseFile.journal())))
        .distinct()
        .filter(person -> !authority.isBusinessUnit(person) && canRead(person))
        .sorted(Comparator.comparing(PersonId::value))
        .toList();
  }

  private static Stream<PersonId> seatedAt(Optional<Sitting> meeting) {
    return meeting.stream()
        .flatMap(sitting -> sitting.present().stream())
        .filter(attendee -> attendee.as().seated() && attendee.terms().countsOrVotes())
        .map(Attendee::person);
  }

  private List<PersonId> usual() {
    return groups()
        .map(group -> group.get().distinct().filter(this::canRead).toList())
        .filter(group -> !group.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private Stream<Supplier<Stream<PersonId>>> groups() {
    Optional<Sitting> meeting = SendingRule.decidingMeeting(review, template, caseFile.journal());
    return Stream.of(
        () -> template.signer().stream().flatMap(this::holders),
        () -> meeting.flatMap(Sitting::chair).stream(),
        () -> seatedAt(meeting),
        this::membersWhoAgreed,
        () ->
            decisions()
                .limit(1)
                .filter(step -> step.met().isPresent())
                .flatMap(step -> holders(step.step().owner())));
  }

  private Authority authority() {
    return caseFile.authorityAt(now.about());
  }

  private Stream<StepStatus> decisions() {
    return template.decisions().stream().flatMap(id -> review.step(id).stream());
  }

  private Stream<PersonId> membersWhoAgreed() {
    return decisions()
        .flatMap(step -> step.sequence().flatMap(caseFile.journal()::find).stream())
        .flatMap(
            known ->
                known.event() instanceof DecisionMade made
                    ? made.agreedBy().stream()
                    : Stream.empty())
        .map(Attendee::person);
  }

  private Stream<PersonId> holders(Owner owner) {
    Authority authority = authority();
    return caseFile.frameworkOf(review).stream()
        .map(framework -> authority.seats(framework, now.facts()))
        .flatMap(
            seats ->
                authority
                    .people()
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
