package org.candour.engine.access;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.KnownEntry;
import org.candour.framework.Framework;
import org.candour.pathway.Owner;
import org.candour.pathway.Paper;
import org.candour.pathway.Step;
import org.candour.rule.Reason;
import org.candour.rule.Sentence;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/** Decides who may see the papers of one review. */
public record Papers(
    CaseFile caseFile, Framework framework, Assessment now, ReviewStanding review, Instant at) {
  /** Finds a paper by id, if it belongs to this review type. */
  public Optional<Paper> named(String id) {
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
        .filter(paper -> PaperStanding.isDraft(review, paper))
        .map(Paper::id)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the reasons why this person may not see a paper; none if they may, or if the framework
   * does not say.
   */
  public List<Reason> maySee(Paper paper, PersonId person) {
    Authority authority = Authority.at(at, caseFile.frameworks(), caseFile.appointments());
    Owner.Seats seats = authority.seats(framework, now.facts());
    List<Paper.Access> theirs =
        paper.seenBy().stream()
            .filter(one -> one.who().isHeldBy(person, authority.day(), seats))
            .toList();
    if (paper.seenBy().isEmpty() || theirs.stream().anyMatch(one -> open(one, person))) {
      return List.of();
    }
    return theirs.isEmpty()
        ? List.of(forOthers(paper))
        : theirs.stream().map(one -> notNow(paper, one)).distinct().toList();
  }

  private boolean open(Paper.Access access, PersonId person) {
    return access.after().map(this::done).orElse(true)
        && !access.until().map(this::done).orElse(false)
        && access.once().map(step -> doneBy(step, person)).orElse(true);
  }

  private boolean done(String step) {
    return review.step(step).flatMap(StepStanding::met).isPresent();
  }

  /** Returns whether the person completed the step, or their agency did if each agency owes it. */
  private boolean doneBy(String step, PersonId person) {
    Set<String> agencies = caseFile.held(at).agenciesOf(person, Civil.dayOf(at));
    return entries()
        .filter(known -> Drawn.stepOf(known.what()).equals(Optional.of(step)))
        .anyMatch(
            known ->
                known.entry().stamp().by().person().equals(person)
                    || Drawn.agencyOf(known.what()).map(agencies::contains).orElse(false));
  }

  private Stream<KnownEntry> entries() {
    return Drawing.entries(review, caseFile.journal(), at);
  }

  private static Reason forOthers(Paper paper) {
    List<String> who = paper.seenBy().stream().map(one -> one.who().said()).distinct().toList();
    return Reason.authority(
            "“" + paper.name() + "” is for " + Sentence.and(who) + ". " + paper.rule().says())
        .restingOn(paper.rule())
        .toMend("Ask the business unit if you need to see it.");
  }

  private Reason notNow(Paper paper, Paper.Access access) {
    List<String> waits = new ArrayList<>();
    access.after().filter(step -> !done(step)).ifPresent(s -> waits.add("after " + called(s)));
    access.until().filter(this::done).ifPresent(s -> waits.add("only until " + called(s)));
    access.once().ifPresent(s -> waits.add("once they have done " + called(s)));
    return Reason.of(
        paper.rule(),
        "“"
            + paper.name()
            + "” is seen by "
            + access.who().said()
            + " "
            + Sentence.and(waits)
            + ".");
  }

  private String called(String step) {
    return "“" + review.type().step(step).map(Step::name).orElse(step) + "”";
  }

  /** Returns the compiler for a paper's content. */
  public Drawing drawing(Paper paper) {
    return new Drawing(paper, review, caseFile.journal(), at);
  }
}
