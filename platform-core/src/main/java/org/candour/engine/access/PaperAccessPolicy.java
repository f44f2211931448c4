package org.candour.engine.access;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewAgencies;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Family;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.participants.ReviewPanels;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.KnownEntry;

/** Decides who may see the papers of one review. */
public record PaperAccessPolicy(
    CaseFile caseFile, Framework framework, Assessment now, ReviewStatus review, Instant at) {
  /** Finds a paper by id, if it belongs to this review type. */
  public Optional<Paper> find(String id) {
    return Optional.ofNullable(framework.papers().get(id))
        .filter(paper -> paper.review().equals(review.type().id()));
  }

  /** Returns the papers of this review type, in framework order. */
  List<Paper> all() {
    return framework.papers().values().stream()
        .filter(paper -> paper.review().equals(review.type().id()))
        .toList();
  }

  /** Returns the ids of the papers that are currently drafts. */
  public Set<String> drafts() {
    return all().stream()
        .filter(paper -> PaperStatus.isDraft(review, paper))
        .map(Paper::id)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the reasons why this person may not see a paper; none if they may, or if the framework
   * does not say.
   */
  public List<Reason> restrictions(Paper paper, PersonId person) {
    Authority authority = caseFile.authorityAt(at);
    Owner.ResolutionContext seats = authority.seats(framework, now.facts());
    List<Paper.Access> applicable =
        paper.seenBy().stream()
            .filter(
                access ->
                    !(access.owner().isAgency()
                        && new AccessRules(caseFile, now).onlyLeadsContact(person)))
            .filter(
                access ->
                    access.owner() instanceof Owner.EachInvolvedAgency
                        ? representsInvolvedAgency(person, authority)
                        : access.owner().isHeldBy(person, authority.day(), seats)
                            || isGuestOf(access.owner(), person))
            .filter(
                access ->
                    new ReviewRoles(caseFile, review).admits(access.owner(), person, authority))
            .toList();
    if (paper.seenBy().isEmpty()
        || applicable.stream().anyMatch(access -> permits(access, person))) {
      return List.of();
    }
    return applicable.isEmpty()
        ? List.of(notInAudience(paper))
        : applicable.stream().map(access -> notAtThisStage(paper, access)).distinct().toList();
  }

  /** The owner alone cannot tell, because which agencies are involved depends on the review. */
  private boolean representsInvolvedAgency(PersonId person, Authority authority) {
    return new ReviewAgencies(caseFile, at, review)
        .involved().stream().anyMatch(agency -> authority.represents(person, agency));
  }

  private boolean permits(Paper.Access access, PersonId person) {
    return access.after().map(this::done).orElse(true)
        && !access.until().map(this::done).orElse(false)
        && access.once().map(step -> doneBy(step, person)).orElse(true);
  }

  private boolean done(String step) {
    return review.step(step).flatMap(StepStatus::met).isPresent();
  }

  /** Returns whether the person completed the step, or their agency did if each agency owes it. */
  private boolean doneBy(String step, PersonId person) {
    Set<String> agencies = caseFile.appointmentsAt(at).agenciesOf(person, LondonTime.dayOf(at));
    return entries()
        .filter(known -> PaperSource.stepOf(known.event()).equals(Optional.of(step)))
        .anyMatch(
            known ->
                known.entry().metadata().by().person().equals(person)
                    || PaperSource.agencyOf(known.event()).map(agencies::contains).orElse(false));
  }

  private Stream<KnownEntry> entries() {
    return PaperCompiler.entries(review, caseFile.journal(), at);
  }

  private static Reason notInAudience(Paper paper) {
    List<String> readers =
        paper.seenBy().stream().map(access -> access.owner().displayText()).distinct().toList();
    return Reason.authority(
            "“"
                + paper.name()
                + "” can only be read by "
                + Sentence.and(readers)
                + ". "
                + paper.rule().text())
        .withRule(paper.rule())
        .withRemedy("Ask the business unit if you need to see it.");
  }

  private Reason notAtThisStage(Paper paper, Paper.Access access) {
    List<String> conditions = new ArrayList<>();
    access
        .after()
        .filter(step -> !done(step))
        .ifPresent(s -> conditions.add("after " + quotedStepName(s)));
    access
        .until()
        .filter(this::done)
        .ifPresent(s -> conditions.add("only until " + quotedStepName(s)));
    access.once().ifPresent(s -> conditions.add("once they have completed " + quotedStepName(s)));
    return Reason.of(
        paper.rule(),
        "“"
            + paper.name()
            + "” can be read by "
            + access.owner().displayText()
            + " "
            + Sentence.and(conditions)
            + ".");
  }

  private String quotedStepName(String step) {
    return "“" + review.type().step(step).map(Step::name).orElse(step) + "”";
  }

  /** Returns the compiler for a paper's content. */
  public PaperCompiler compiler(Paper paper) {
    return new PaperCompiler(
        paper,
        review,
        caseFile.journal(),
        at,
        SeenSubjects.of(Family.of(caseFile.journal(), at), caseFile.journal()));
  }

  /** A guest who joins a panel for this case sees the papers that its members see. */
  private boolean isGuestOf(Owner owner, PersonId person) {
    return owner instanceof Owner.OfBody group
        && new ReviewPanels(caseFile, review)
            .guestsOf(group.body(), new AtInstant(at))
            .contains(person);
  }
}
