package org.candour.engine.progress;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AgenciesAsked;
import org.candour.journal.Happening.AgenciesNamed;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.DayPlanned;
import org.candour.journal.Happening.DecisionMade;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.journal.Happening.EndorsementGiven;
import org.candour.journal.Happening.Extended;
import org.candour.journal.Happening.RecordAnswered;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.journal.Happening.SittingCalledOff;
import org.candour.journal.Happening.SittingPlanned;
import org.candour.journal.Happening.StepDone;
import org.candour.journal.StepOf;
import org.candour.pathway.EndorsementOutcome;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.time.When;

/** The effective entries of one review, indexed by step. */
public final class ReviewRecord {
  private final KnownEntry opening;
  private final ReviewOpened opened;
  private int version;
  private final List<KnownEntry> all = new ArrayList<>();
  private final Map<String, List<KnownEntry>> byStep = new HashMap<>();
  private final Map<String, LocalDate> extensions = new HashMap<>();
  private final Map<String, LocalDate> ownDays = new HashMap<>();
  private final Set<String> involved = new TreeSet<>();

  ReviewRecord(KnownEntry opening, ReviewOpened opened) {
    this(opening, opened, opening.entry().stamp().framework());
  }

  private ReviewRecord(KnownEntry opening, ReviewOpened opened, int version) {
    this.opening = opening;
    this.opened = opened;
    this.version = version;
  }

  /** Creates the record of the case's own duties, under the version it was opened with. */
  static ReviewRecord ofCase(KnownEntry opening) {
    return new ReviewRecord(
        opening, new ReviewOpened(ReviewType.OF_CASE, ReviewType.OF_CASE, "", Map.of()));
  }

  /** Returns a copy that counts from this referral. */
  ReviewRecord referred(KnownEntry referral) {
    ReviewRecord its = new ReviewRecord(referral, opened, version);
    all.forEach(its::add);
    return its;
  }

  /** Switches the review to another framework version. */
  void goesBy(int other) {
    version = other;
  }

  /** Returns whether this is the record of the case itself rather than of a review. */
  boolean isOfCase() {
    return opened.review().equals(ReviewType.OF_CASE);
  }

  /** Returns the id of the review that an event belongs to, if any. */
  public static Optional<String> reviewOf(Happening what) {
    if (what instanceof AgenciesNamed it) {
      return Optional.of(it.review());
    }
    if (what instanceof AgenciesAsked it) {
      return Optional.of(it.review());
    }
    return StepOf.in(what).map(StepOf::review);
  }

  /** Returns the sequence number of the entry that an event corrects or responds to, if any. */
  public static Optional<Long> aboutEntry(Happening what) {
    if (what instanceof Corrected it) {
      return Optional.of(it.place());
    }
    return what instanceof RecordAnswered it ? Optional.of(it.place()) : Optional.empty();
  }

  /**
   * Returns a copy without the entries of reopened steps, which must be taken again. That includes
   * the reopening entry itself if it belongs to a later step.
   *
   * <p>Sending a decision back reopens the steps after it: work done for the first decision does
   * not count for the second.
   */
  public ReviewRecord reopened(ReviewType type) {
    List<KnownEntry> taken = all.stream().filter(k -> comesTo(k.what()).isPresent()).toList();
    Map<String, Long> since = new HashMap<>();
    taken.forEach(
        known ->
            opens(type, known)
                .flatMap(step -> type.from(step).stream())
                .forEach(step -> since.put(step, known.place())));
    taken.forEach(
        known -> afterSentBack(type, known).forEach(s -> since.merge(s, known.place(), Math::max)));
    if (since.isEmpty()) {
      return this;
    }
    ReviewRecord left = new ReviewRecord(opening, opened, version);
    all.stream()
        .filter(
            known ->
                StepOf.in(known.what())
                    .map(of -> known.place() > since.getOrDefault(of.step(), 0L))
                    .orElse(true))
        .forEach(left::add);
    left.involved.addAll(involved);
    return left;
  }

  /** Returns the steps after a decision that this entry sent back, except its endorsements. */
  private static Stream<String> afterSentBack(ReviewType type, KnownEntry known) {
    return StepOf.in(known.what())
        .flatMap(of -> type.step(of.step()))
        .filter(Step.Endorsement.class::isInstance)
        .map(Step.Endorsement.class::cast)
        .filter(step -> opensAll(step, known.what()))
        .map(step -> type.from(step.of()).stream().filter(id -> !answers(type, id, step.of())))
        .orElse(Stream.empty());
  }

  private static boolean opensAll(Step.Endorsement step, Happening what) {
    return what instanceof EndorsementGiven it
        && step.outcome(it.outcome())
            .filter(outcome -> outcome.effect() == EndorsementOutcome.Effect.RETURNS)
            .filter(outcome -> !outcome.restStands())
            .isPresent();
  }

  /** Returns whether a step is the decision itself or an endorsement of it. */
  private static boolean answers(ReviewType type, String id, String decision) {
    return id.equals(decision)
        || type.step(id)
            .filter(s -> s instanceof Step.Endorsement e && e.of().equals(decision))
            .isPresent();
  }

  private static Stream<String> opens(ReviewType type, KnownEntry known) {
    return StepOf.in(known.what())
        .flatMap(of -> type.step(of.step()))
        .map(
            step ->
                comesTo(known.what()).stream()
                    .flatMap(
                        outcome ->
                            Stream.concat(
                                step.sequel(outcome).reopens().stream(),
                                instead(type, step, outcome))))
        .orElse(Stream.empty());
  }

  /** An option reopens the same steps when an endorser substitutes it. */
  private static Stream<String> instead(ReviewType type, Step step, String outcome) {
    return step instanceof Step.Endorsement its
        ? its.outcome(outcome).flatMap(EndorsementOutcome::instead).stream()
            .flatMap(
                option ->
                    type.step(its.of()).stream()
                        .flatMap(decision -> decision.sequel(option).reopens().stream()))
        : Stream.empty();
  }

  /** Returns the option or outcome that an event gives its step. */
  public static Optional<String> comesTo(Happening what) {
    if (what instanceof DecisionMade it) {
      return Optional.of(it.option());
    }
    if (what instanceof DisagreementSettled it) {
      return Optional.of(it.option());
    }
    return what instanceof EndorsementGiven it ? Optional.of(it.outcome()) : Optional.empty();
  }

  void add(KnownEntry known) {
    all.add(known);
    if (known.what() instanceof AgenciesNamed named) {
      involved.addAll(named.agencies());
    } else if (known.what() instanceof AgenciesAsked asked) {
      asked
          .by()
          .ifPresent(
              day -> asked.agencies().forEach(a -> ownDays.put(limit(asked.step(), a), day)));
    } else if (known.what() instanceof Extended extended) {
      extensions.put(limit(extended.step(), extended.rule()), extended.until());
    } else {
      StepOf.in(known.what())
          .ifPresent(of -> byStep.computeIfAbsent(of.step(), s -> new ArrayList<>()).add(known));
    }
  }

  public String id() {
    return opened.review();
  }

  public String type() {
    return opened.type();
  }

  public String agency() {
    return opened.agency();
  }

  public KnownEntry opening() {
    return opening;
  }

  public int version() {
    return version;
  }

  public Set<String> involved() {
    return involved;
  }

  /** Returns whether any of the review's limits has been extended. */
  boolean isExtended() {
    return !extensions.isEmpty();
  }

  /** Returns the extended date of a step's limit under this rule, if any. */
  Optional<LocalDate> extendedTo(String step, String rule) {
    return Optional.ofNullable(extensions.get(limit(step, rule)));
  }

  /** Returns an agency's individual deadline for a step, if any. */
  Optional<LocalDate> ownDay(String step, String agency) {
    return Optional.ofNullable(ownDays.get(limit(step, agency)));
  }

  /** The key includes the step, because two steps may have limits under the same rule. */
  private static String limit(String step, String rule) {
    return step + " " + rule;
  }

  /** Returns a step's entries, in order. */
  public List<KnownEntry> of(String step) {
    return byStep.getOrDefault(step, List.of());
  }

  /** Returns a step's latest entry of one type. */
  Optional<KnownEntry> last(String step, Class<? extends Happening> kind) {
    return of(step).stream().filter(k -> kind.isInstance(k.what())).reduce((a, b) -> b);
  }

  /** Returns each time that a step was done. */
  List<When> done(String step) {
    return of(step).stream()
        .filter(k -> k.what() instanceof StepDone)
        .map(KnownEntry::happened)
        .toList();
  }

  /** A planned date, and the sequence number of the entry that set it. */
  record Planned(When on, long place) {}

  /** Returns a step's latest planned date. */
  Optional<Planned> planned(String step) {
    return of(step).stream()
        .filter(k -> !isCalledOff(k))
        .flatMap(k -> plan(k).stream())
        .reduce((a, b) -> b);
  }

  /** Returns whether the entry schedules a meeting that was later cancelled. */
  private boolean isCalledOff(KnownEntry known) {
    return known.what() instanceof SittingPlanned it
        && of(it.step()).stream()
            .filter(later -> later.place() > known.place())
            .anyMatch(
                later ->
                    later.what() instanceof SittingCalledOff off
                        && off.meeting().equals(it.meeting())
                        && off.item().equals(it.item()));
  }

  private static Optional<Planned> plan(KnownEntry known) {
    if (known.what() instanceof DayPlanned it) {
      return Optional.of(new Planned(it.on(), known.place()));
    }
    return known.what() instanceof SittingPlanned it
        ? Optional.of(new Planned(it.on(), known.place()))
        : Optional.empty();
  }

  /** Returns a body's meetings scheduled for this review, each with its latest date. */
  List<Planned> meetingsOf(String body) {
    Map<String, Planned> last = new HashMap<>();
    byStep.values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparing(KnownEntry::place))
        .forEach(
            k -> {
              if (k.what() instanceof SittingPlanned it
                  && it.body().equals(body)
                  && !isCalledOff(k)) {
                last.put(it.meeting(), new Planned(it.on(), k.place()));
              }
            });
    return List.copyOf(last.values());
  }
}
