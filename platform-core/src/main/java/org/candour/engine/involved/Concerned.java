package org.candour.engine.involved;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.OnLadder;
import org.candour.engine.progress.ReviewRecord;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.KnownEntry;
import org.candour.framework.Framework;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AgenciesNamed;
import org.candour.journal.Happening.SittingPlanned;
import org.candour.journal.StepOf;
import org.candour.pathway.Ladder;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;

/**
 * Finds the participants in a case: the owners of every step that is or has been active, meaning
 * open, completed, dated, sent back or escalated. A step that is only waiting on a branch that may
 * never be taken involves no one yet.
 */
public record Concerned(CaseFile caseFile, Assessment whole) {

  /**
   * One participant and one reason for their involvement.
   *
   * @param why a phrase to follow their name, such as a step name or "referred the case"
   * @param by the kind of involvement
   * @param review the review it belongs to, or the case itself
   * @param framework the version that the review uses
   */
  public record Concern(
      Owner owner, String why, By by, ReviewStanding review, Framework framework) {
    /** Returns the reason as a phrase to follow the name of an agency or body. */
    public String says() {
      return by == By.STEP || by == By.REVIEWING || by == By.MORE_TIME ? "has " + why : why;
    }

    /** Whether it makes its owner a full reader of the review. */
    public boolean readsReview() {
      return (by == By.REVIEWING || by == By.AGENDA) && !review.type().isOfCase();
    }

    /** Returns the reason preceded by an agency's name. */
    public String saysOf(String agency) {
      return framework.register().agencyName(agency) + " " + says();
    }
  }

  /** The kind of involvement. */
  public enum By {
    REFERRAL,
    /** Named as an involved agency. */
    NAME,
    AGENDA,
    /** A task that needs only part of the review, or one that is not ready for its owner yet. */
    STEP,
    /** Deciding, endorsing, hearing an escalation of or writing the review. */
    REVIEWING,
    /**
     * The right to grant an extension. A chair holds it personally, so it does not involve the
     * body.
     */
    MORE_TIME
  }

  public Stream<Concern> all() {
    return whole.all().stream()
        .flatMap(
            review ->
                caseFile
                    .frameworks()
                    .version(review.version())
                    .map(framework -> of(review, framework))
                    .orElse(Stream.empty()));
  }

  /** Returns the participating agencies, each with all its reasons. */
  public Map<String, List<Concern>> agencies() {
    return all()
        .filter(concern -> concern.owner() instanceof Owner.OfAgency)
        .collect(
            Collectors.groupingBy(
                concern -> ((Owner.OfAgency) concern.owner()).agency(),
                TreeMap::new,
                Collectors.toList()));
  }

  private Stream<Concern> of(ReviewStanding review, Framework framework) {
    Stream<Concern> referred =
        Stream.of(review.agency())
            .filter(framework.agencies()::containsKey)
            .map(a -> agency(a, "referred the case", By.REFERRAL, review, framework));
    Stream<Concern> named =
        record(review, AgenciesNamed.class)
            .flatMap(it -> it.agencies().stream().sorted())
            .map(a -> agency(a, "is involved in the case", By.NAME, review, framework));
    Stream<Concern> sits =
        record(review, SittingPlanned.class)
            .map(it -> new Owner.OfBody(it.body(), it.body()))
            .map(it -> new Concern(it, "has the case on an agenda", By.AGENDA, review, framework));
    return Stream.of(referred, named, sits, owners(review, framework)).flatMap(Function.identity());
  }

  private static Concern agency(
      String agency, String why, By by, ReviewStanding review, Framework framework) {
    Owner owner = new Owner.OfAgency(agency, framework.register().agencyName(agency));
    return new Concern(owner, why, by, review, framework);
  }

  private <H extends Happening> Stream<H> record(ReviewStanding review, Class<H> kind) {
    return entries(review).filter(kind::isInstance).map(kind::cast);
  }

  private Stream<Happening> entries(ReviewStanding review) {
    return KnownEntry.upTo(whole.knownAt(), caseFile.journal()).stream()
        .filter(KnownEntry::stands)
        .map(KnownEntry::what)
        .filter(what -> ReviewRecord.reviewOf(what).equals(Optional.of(review.review())));
  }

  /** Returns the participants by step ownership, extension rights and escalation. */
  private Stream<Concern> owners(ReviewStanding review, Framework framework) {
    Set<String> taken =
        entries(review)
            .flatMap(what -> StepOf.in(what).stream())
            .map(StepOf::step)
            .collect(Collectors.toSet());
    return review.steps().stream()
        .filter(s -> live(s) || taken.contains(s.step().id()))
        .flatMap(standing -> owners(standing, review, framework));
  }

  /** Whether a step has begun, or already has a deadline. */
  public static boolean live(StepStanding step) {
    return switch (step.state()) {
      case OPEN, MET, RETURNED, WITH_LADDER -> true;
      case WAITS -> step.due().stream().anyMatch(Concerned::dated);
      case NOT_ASKED -> false;
    };
  }

  /** A deadline may be running while the step still awaits another's decision or endorsement. */
  private static boolean hasReachedOwner(StepStanding step, ReviewStanding review) {
    return step.state() != StepStanding.State.WAITS
        || review.steps().stream()
            .filter(earlier -> !earlier.isDone() && !(earlier.step() instanceof Step.Obligation))
            .noneMatch(earlier -> review.type().precedes(earlier.step().id(), step.step().id()));
  }

  private static boolean dated(Due due) {
    return due.isOpen() && due.dueBefore().isPresent();
  }

  private Stream<Concern> owners(
      StepStanding standing, ReviewStanding review, Framework framework) {
    Step step = standing.step();
    String why = "“" + step.name() + "”";
    List<Concern> all = new ArrayList<>();
    By role = step.needsWholeReview() && hasReachedOwner(standing, review) ? By.REVIEWING : By.STEP;
    owes(standing, review, framework)
        .flatMap(by -> each(by, framework))
        .forEach(by -> all.add(new Concern(by, why, role, review, framework)));
    if (!standing.isDone()) {
      step.limits().stream()
          .flatMap(limit -> limit.extension().stream())
          .flatMap(TimeLimit.Extension::inTurn)
          .flatMap(extension -> extension.by().stream())
          .flatMap(by -> each(by, framework))
          .forEach(
              by ->
                  all.add(
                      new Concern(by, "more time for " + why, By.MORE_TIME, review, framework)));
    }
    String disagreement = "a disagreement on " + why;
    standing.ladder().stream()
        .flatMap(this::rungs)
        .flatMap(by -> each(by, framework))
        .forEach(by -> all.add(new Concern(by, disagreement, By.REVIEWING, review, framework)));
    return all.stream();
  }

  /**
   * If every agency is asked, each participates until it has answered. Those found to be involved
   * are then named as such.
   */
  private static Stream<Owner> owes(
      StepStanding standing, ReviewStanding review, Framework framework) {
    return standing.step().owner() instanceof Owner.EveryAgency every
        ? every.asked(Set.of(), framework.register()).stream()
            .filter(agency -> !standing.isDone() && !standing.byAgency().containsKey(agency))
            .filter(agency -> mayBeAsked(agency, standing.step(), review))
            .map(agency -> new Owner.OfAgency(agency, every.name()))
        : Stream.of(standing.step().owner());
  }

  /** If a step is put only to agencies that answered an earlier step, it involves no others. */
  private static boolean mayBeAsked(String agency, Step step, ReviewStanding review) {
    return step.guard().answered().isEmpty()
        || step.guard().answered().stream()
            .flatMap(how -> review.step(how.step()).stream())
            .anyMatch(earlier -> earlier.byAgency().containsKey(agency));
  }

  private static Stream<Owner> each(Owner owner, Framework framework) {
    return owner instanceof Owner.AgencyTagged it
        ? framework.agencies().values().stream()
            .filter(a -> a.tags().contains(it.tag()))
            .map(a -> new Owner.OfAgency(a.id(), a.name()))
        : Stream.of(owner);
  }

  /** Returns the owners of the current escalation level and of the levels already passed. */
  private Stream<Owner> rungs(OnLadder at) {
    int reached = at.with(whole.facts()).map(Ladder.Reached::number).orElse(at.from());
    return Stream.iterate(
            at.ladder().from(1, whole.facts()),
            Optional::isPresent,
            now -> now.flatMap(its -> at.ladder().from(its.number() + 1, whole.facts())))
        .flatMap(Optional::stream)
        .filter(its -> its.number() <= reached)
        .flatMap(its -> its.owner().stream());
  }
}
