package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.domain.criteria.RecordFigure;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.journal.AgencyEvent.AgenciesLeftOut;
import org.candour.domain.journal.AgencyEvent.AgenciesNamed;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProgressEvent.DeadlineExtended;
import org.candour.domain.journal.ProgressEvent.DecisionScheduled;
import org.candour.domain.journal.ProgressEvent.DecisionUnscheduled;
import org.candour.domain.journal.ProgressEvent.StepDatePlanned;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.TargetEvent;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.WorkingCalendar.MeetingDay;
import org.candour.engine.commission.Commission;
import org.candour.engine.validation.KnownEntry;

/** The effective entries of one review, indexed by step. */
public final class ReviewJournalIndex {
  private final KnownEntry opening;
  private final ReviewOpened opened;
  private int version;
  private Optional<KnownEntry> moved = Optional.empty();
  private final List<KnownEntry> all = new ArrayList<>();
  private final Map<String, List<KnownEntry>> byStep = new HashMap<>();
  private final List<Map.Entry<String, KnownEntry>> shared = new ArrayList<>();
  private final Map<String, NavigableMap<Long, LocalDate>> extensions = new HashMap<>();
  private final Map<String, List<Map.Entry<KnownEntry, LocalDate>>> individualDeadlines =
      new HashMap<>();
  private final Map<String, Long> reopenings = new HashMap<>();
  private final Map<String, Supplier<ReviewJournalIndex>> deferred = new HashMap<>();
  private final Set<String> involved = new TreeSet<>();
  private final Map<String, Set<String>> leftOut = new HashMap<>();
  private final Map<String, LocalDate> namedOn = new HashMap<>();

  ReviewJournalIndex(KnownEntry opening, ReviewOpened opened) {
    this(opening, opened, opening.entry().metadata().framework());
  }

  private ReviewJournalIndex(KnownEntry opening, ReviewOpened opened, int version) {
    this.opening = opening;
    this.opened = opened;
    this.version = version;
  }

  /** Creates the record of the case's own duties, under the version it was opened with. */
  static ReviewJournalIndex ofCase(KnownEntry opening) {
    return new ReviewJournalIndex(
        opening, new ReviewOpened(ReviewType.OF_CASE, ReviewType.OF_CASE, "", Map.of()));
  }

  /** Returns a copy that counts from this referral. */
  ReviewJournalIndex referred(KnownEntry referral) {
    ReviewJournalIndex reviewJournalIndex = new ReviewJournalIndex(referral, opened, version);
    all.forEach(reviewJournalIndex::add);
    return reviewJournalIndex;
  }

  /** Returns a copy with only the entries before a sequence number. */
  ReviewJournalIndex before(long sequence) {
    ReviewJournalIndex earlier = new ReviewJournalIndex(opening, opened, version);
    all.stream().filter(known -> known.sequence() < sequence).forEach(earlier::add);
    earlier.involved.addAll(involved);
    return earlier;
  }

  /** Switches the review to another framework version. */
  void migrateTo(int other, KnownEntry by) {
    version = other;
    moved = Optional.of(by);
  }

  /** Returns the entry that last moved it to another version. */
  public Optional<KnownEntry> moved() {
    return moved;
  }

  /** Returns whether this is the record of the case itself rather than of a review. */
  boolean isOfCase() {
    return opened.review().equals(ReviewType.OF_CASE);
  }

  /** Returns the id of the review that an event belongs to, if any. */
  public static Optional<String> reviewOf(JournalEvent event) {
    if (event instanceof CommissionEvent commissionEvent) {
      return Optional.of(commissionEvent.review());
    }
    if (event instanceof DelayEvent delayEvent) {
      return Optional.of(delayEvent.review());
    }
    if (event instanceof TargetEvent.TargetSet target) {
      return Optional.of(target.review());
    }
    if (event instanceof AuditEvent auditEvent) {
      return Optional.of(auditEvent.review());
    }
    if (event instanceof ScrutinyEvent.DecisionChallenged challenged) {
      return Optional.of(challenged.review());
    }
    if (event instanceof ScrutinyEvent.DecisionReopened reopened) {
      return Optional.of(reopened.review());
    }
    if (event instanceof AgenciesNamed agenciesNamed) {
      return Optional.of(agenciesNamed.review());
    }
    if (event instanceof AgenciesLeftOut leftOut) {
      return Optional.of(leftOut.review());
    }
    if (event instanceof AgenciesAsked agenciesAsked) {
      return Optional.of(agenciesAsked.review());
    }
    return ReviewStepKey.from(event).map(ReviewStepKey::review);
  }

  /** Returns the sequence number of the entry that an event corrects or responds to, if any. */
  public static Optional<Long> targetEntry(JournalEvent event) {
    if (event instanceof Corrected corrected) {
      return Optional.of(corrected.sequence());
    }
    return event instanceof MeetingRecordAnswered recordAnswered
        ? Optional.of(recordAnswered.sequence())
        : Optional.empty();
  }

  /**
   * Returns a copy without the entries of reopened steps, which must be taken again. That includes
   * the reopening entry itself if it belongs to a later step.
   *
   * <p>Sending a decision back reopens the steps after it: work done for the first decision does
   * not count for the second.
   */
  public ReviewJournalIndex reopened(ReviewType type) {
    List<KnownEntry> taken = all.stream().filter(k -> outcomeOf(k.event()).isPresent()).toList();
    Map<String, Long> since = new HashMap<>();
    for (KnownEntry known : taken) {
      stepsReopenedBy(type, known)
          .flatMap(step -> type.from(step).stream())
          .filter(step -> changesBehind(known, type).map(by -> by.mayRepeat(step)).orElse(true))
          .forEach(step -> since.put(step, known.sequence()));
    }
    taken.forEach(
        known ->
            afterSentBack(type, known).forEach(s -> since.merge(s, known.sequence(), Math::max)));
    for (KnownEntry known : decidedAgain()) {
      String decision = ((ScrutinyEvent.DecisionReopened) known.event()).step();
      type.step(decision).stream()
          .flatMap(step -> type.from(step.id()).stream())
          .forEach(step -> since.merge(step, known.sequence(), Math::max));
    }
    long overspent = Commission.of(all, id()).costs().lastRiseInOverspend();
    if (overspent > 0) {
      // Escalating one overspend does not cover a greater one.
      type.steps().stream()
          .filter(step -> step.dependsOn(RecordFigure.BUDGET))
          .forEach(step -> since.merge(step.id(), overspent, Math::max));
    }
    for (KnownEntry known : all) {
      if (known.event() instanceof DelayEvent.DelayStarted) {
        // What was done about one delay does not cover the next.
        type.steps().stream()
            .filter(step -> step.dependsOn(RecordFigure.OPEN_DELAYS))
            .forEach(step -> since.merge(step.id(), known.sequence(), Math::max));
      }
    }
    if (since.isEmpty()) {
      return this;
    }
    ReviewJournalIndex left = new ReviewJournalIndex(opening, opened, version);
    for (KnownEntry known : taken) {
      ReviewStepKey.from(known.event())
          .flatMap(key -> type.step(key.step()))
          .filter(step -> !type.isMatter() && !step.signsOffDocument())
          .filter(step -> step.goesBack(outcomeOf(known.event()).orElseThrow()))
          .ifPresent(
              step ->
                  left.deferred.putIfAbsent(
                      step.id(), () -> extendedSince(known.sequence(), type)));
    }
    all.stream()
        .filter(
            known ->
                ReviewStepKey.from(known.event())
                    .map(
                        key ->
                            known.sequence() > since.getOrDefault(key.step(), 0L)
                                || (known.event() instanceof DeadlineExtended
                                    && left.deferred.containsKey(key.step())))
                    .orElse(true))
        .forEach(left::add);
    shared.forEach(entry -> left.share(entry.getKey(), entry.getValue()));
    left.involved.addAll(involved);
    left.reopenings.putAll(since);
    return left;
  }

  /**
   * Returns the changes that an outside body asked for, if the entry is that request or sends back
   * a draft that was written to meet it.
   */
  private Optional<RequestedChanges> changesBehind(KnownEntry known, ReviewType type) {
    String step = ReviewStepKey.from(known.event()).orElseThrow().step();
    return OutsideApproval.in(type).stream()
        .flatMap(approval -> of(approval.reply().id()).stream())
        .filter(reply -> reply.event() instanceof EndorsementGiven)
        .filter(reply -> reply.sequence() <= known.sequence())
        .max(Comparator.comparing(KnownEntry::sequence))
        .flatMap(reply -> RequestedChanges.madeBy(reply, type))
        .filter(changes -> changes.mayRepeat(step));
  }

  /**
   * Returns the answers to challenges that sent a decision back, in order. One that finds it
   * already sent back changes nothing.
   */
  List<KnownEntry> decidedAgain() {
    Set<String> decided = new HashSet<>();
    List<KnownEntry> answers = new ArrayList<>();
    for (KnownEntry known : all) {
      if (known.event() instanceof ScrutinyEvent.DecisionReopened reopened) {
        if (decided.remove(reopened.step())) {
          answers.add(known);
        }
      } else if (decidedOption(known.event()).isPresent()) {
        ReviewStepKey.from(known.event()).ifPresent(key -> decided.add(key.step()));
      }
    }
    return answers;
  }

  private ReviewJournalIndex extendedSince(long sequence, ReviewType type) {
    ReviewJournalIndex earlier = before(sequence).reopened(type);
    all.stream()
        .filter(known -> known.sequence() > sequence && known.event() instanceof DeadlineExtended)
        .forEach(earlier::add);
    return earlier;
  }

  /** Returns the entries as they were when a decision first went back, with later extensions. */
  Optional<ReviewJournalIndex> beforeDeferral(String step) {
    return Optional.ofNullable(deferred.get(step)).map(Supplier::get);
  }

  /** Returns the steps after a decision that this entry sent back, except its endorsements. */
  private static Stream<String> afterSentBack(ReviewType type, KnownEntry known) {
    return ReviewStepKey.from(known.event())
        .flatMap(key -> type.step(key.step()))
        .filter(Step.Endorsement.class::isInstance)
        .map(Step.Endorsement.class::cast)
        .filter(step -> reopensAll(step, known.event()))
        .map(
            step ->
                type.from(step.of()).stream()
                    .filter(id -> !isDecisionOrEndorsement(type, id, step.of())))
        .orElse(Stream.empty());
  }

  private static boolean reopensAll(Step.Endorsement step, JournalEvent event) {
    return event instanceof EndorsementGiven endorsementGiven
        && step.outcome(endorsementGiven.outcome())
            .filter(outcome -> outcome.effect() == EndorsementOutcome.Effect.RETURNS)
            .filter(outcome -> !outcome.keepsOtherSteps())
            .isPresent();
  }

  /** Returns whether a step is the decision itself or an endorsement of it. */
  private static boolean isDecisionOrEndorsement(ReviewType type, String id, String decision) {
    return id.equals(decision)
        || type.step(id)
            .filter(s -> s instanceof Step.Endorsement e && e.of().equals(decision))
            .isPresent();
  }

  private static Stream<String> stepsReopenedBy(ReviewType type, KnownEntry known) {
    return ReviewStepKey.from(known.event())
        .flatMap(key -> type.step(key.step()))
        .map(
            step ->
                outcomeOf(known.event()).stream()
                    .flatMap(
                        outcome ->
                            Stream.concat(
                                reopenedBy(step, outcome),
                                reopenedBySubstitution(type, step, outcome))))
        .orElse(Stream.empty());
  }

  /** Going back also reopens the decision itself, which need not wait for the steps named. */
  private static Stream<String> reopenedBy(Step step, String outcome) {
    Stream<String> named = step.effect(outcome).reopens().stream();
    return step.goesBack(outcome) ? Stream.concat(named, Stream.of(step.id())) : named;
  }

  /** An option reopens the same steps when an endorser substitutes it. */
  private static Stream<String> reopenedBySubstitution(ReviewType type, Step step, String outcome) {
    return step instanceof Step.Endorsement endorsement
        ? endorsement.outcome(outcome).flatMap(EndorsementOutcome::instead).stream()
            .flatMap(
                option ->
                    type.step(endorsement.of()).stream()
                        .flatMap(decision -> reopenedBy(decision, option)))
        : Stream.empty();
  }

  /** Returns the option or outcome that an event gives its step. */
  public static Optional<String> outcomeOf(JournalEvent event) {
    return event instanceof EndorsementGiven endorsementGiven
        ? Optional.of(endorsementGiven.outcome())
        : decidedOption(event);
  }

  /** Returns the option that a decision or a settlement chose. */
  public static Optional<String> decidedOption(JournalEvent event) {
    if (event instanceof DecisionMade made) {
      return Optional.of(made.option());
    }
    return event instanceof DisagreementSettled settled
        ? Optional.of(settled.option())
        : Optional.empty();
  }

  /** Returns the step that an event does, decides or endorses. */
  public static Optional<ReviewStepKey> completedBy(JournalEvent event) {
    return ReviewStepKey.from(event)
        .filter(key -> event instanceof StepDone || outcomeOf(event).isPresent());
  }

  void add(KnownEntry known) {
    all.add(known);
    if (known.event() instanceof AgenciesNamed named) {
      involved.addAll(named.agencies());
      named.agencies().forEach(agency -> namedOn.putIfAbsent(agency, known.happened().day()));
    } else if (known.event() instanceof AgenciesLeftOut omitted) {
      leftOut.computeIfAbsent(omitted.step(), step -> new TreeSet<>()).addAll(omitted.agencies());
    } else if (known.event() instanceof AgenciesAsked asked) {
      asked
          .dueOn()
          .ifPresent(
              day ->
                  asked
                      .agencies()
                      .forEach(
                          a ->
                              individualDeadlines
                                  .computeIfAbsent(key(asked.step(), a), key -> new ArrayList<>())
                                  .add(Map.entry(known, day))));
    } else if (known.event() instanceof DeadlineExtended extended) {
      extensions
          .computeIfAbsent(key(extended.step(), extended.rule()), key -> new TreeMap<>())
          .put(known.sequence(), extended.until());
    } else {
      ReviewStepKey.from(known.event())
          .ifPresent(key -> byStep.computeIfAbsent(key.step(), s -> new ArrayList<>()).add(known));
    }
  }

  /** Counts an entry that was recorded under a step's other name as one of its own. */
  void share(String step, KnownEntry known) {
    shared.add(Map.entry(step, known));
    List<KnownEntry> entries = byStep.computeIfAbsent(step, id -> new ArrayList<>());
    entries.add(known);
    entries.sort(Comparator.comparing(KnownEntry::sequence));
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

  /** Returns the day on which each agency was first named as involved. */
  public Map<String, LocalDate> namedOn() {
    return namedOn;
  }

  /** Returns the agencies that were named as involved only after the given entry. */
  Set<String> firstNamedAfter(long sequence) {
    Set<String> earlier = new TreeSet<>();
    Set<String> later = new TreeSet<>();
    for (KnownEntry known : all) {
      if (known.event() instanceof AgenciesNamed named) {
        (known.sequence() > sequence ? later : earlier).addAll(named.agencies());
      }
    }
    later.removeAll(earlier);
    return later;
  }

  /** Returns the entries that named an agency as involved. */
  Stream<KnownEntry> naming(String agency) {
    return all.stream()
        .filter(
            known ->
                known.event() instanceof AgenciesNamed named && named.agencies().contains(agency));
  }

  /** Returns the entries in which an agency answered a step. */
  Stream<KnownEntry> answersOf(String agency, String step) {
    return of(step).stream()
        .filter(
            known ->
                known.event() instanceof StepDone done
                    && done.agency().equals(Optional.of(agency)));
  }

  /** Returns the sequence number of the entry that last {@link #reopened} a step, or 0. */
  public long reopenedAt(String step) {
    return reopenings.getOrDefault(step, 0L);
  }

  /** Whether an agency was left out of a step's request, and has not been named since. */
  boolean isLeftOut(String step, String agency) {
    return leftOut.getOrDefault(step, Set.of()).contains(agency) && !involved.contains(agency);
  }

  public Set<String> involved() {
    return involved;
  }

  /** Returns whether any of the review's limits has been extended. */
  boolean isExtended() {
    return !extensions.isEmpty();
  }

  /** Returns the extended date of a step's limit under this rule, as it was before an entry. */
  Optional<LocalDate> extendedTo(String step, String rule, long before) {
    return extension(step, rule, before).map(Map.Entry::getValue);
  }

  /** The same as {@link #extendedTo}, with the sequence number of the entry that gave the date. */
  Optional<Map.Entry<Long, LocalDate>> extension(String step, String rule, long before) {
    return Optional.ofNullable(extensions.get(key(step, rule)))
        .map(dates -> dates.lowerEntry(before));
  }

  /** Returns whether someone set a new date for the work after an entry. */
  boolean isGivenDateAfter(StepDeadline due, long sequence) {
    boolean extended =
        Optional.ofNullable(extensions.get(key(due.step(), due.rule().id().value())))
            .filter(dates -> dates.lastKey() > sequence)
            .isPresent();
    return extended
        || due.agency().stream()
            .flatMap(agency -> individualDeadlines(due.step(), agency).stream())
            .anyMatch(given -> given.getKey().sequence() > sequence);
  }

  /** Returns an agency's individual deadline for a step, if any. */
  Optional<LocalDate> individualDeadline(String step, String agency) {
    return Optional.ofNullable(individualDeadlines.get(key(step, agency)))
        .map(dates -> dates.get(dates.size() - 1).getValue());
  }

  /** Returns the dates that an agency was given for a step, in order, each with its entry. */
  List<Map.Entry<KnownEntry, LocalDate>> individualDeadlines(String step, String agency) {
    return individualDeadlines.getOrDefault(key(step, agency), List.of());
  }

  /** The key includes the step, because two steps may have limits under the same rule. */
  private static String key(String step, String rule) {
    return step + " " + rule;
  }

  /** Returns a step's entries, in order. */
  public List<KnownEntry> of(String step) {
    return byStep.getOrDefault(step, List.of());
  }

  /** Returns the earliest entry that did or decided a step, for any agency. */
  Optional<KnownEntry> firstRecord(String step) {
    if (of(step).isEmpty()) {
      return Optional.empty();
    }
    return of(step).stream()
        .filter(known -> known.event() instanceof StepDone || outcomeOf(known.event()).isPresent())
        .min(Comparator.comparing(known -> known.happened().start()));
  }

  /** Returns the entry that closed each return, by agency. One that has arrived is not closed. */
  Map<String, KnownEntry> closedReturns(String step) {
    Map<String, KnownEntry> closed = new HashMap<>();
    for (KnownEntry known : of(step)) {
      if (known.event() instanceof ReturnEvent.ReturnClosed closure) {
        closed.put(closure.agency(), known);
      } else if (known.event() instanceof StepDone done) {
        done.agency().ifPresent(closed::remove);
      }
    }
    return closed;
  }

  /** Whether a duty was completed as a whole before the review was added to the service. */
  boolean isDoneOutside(String step) {
    return opening.isOutside() && of(step).stream().anyMatch(KnownEntry::isOutside);
  }

  /** Returns a step's latest entry of one type. */
  Optional<KnownEntry> last(String step, Class<? extends JournalEvent> kind) {
    List<KnownEntry> entries = of(step);
    for (int i = entries.size() - 1; i >= 0; i--) {
      if (kind.isInstance(entries.get(i).event())) {
        return Optional.of(entries.get(i));
      }
    }
    return Optional.empty();
  }

  /** Returns each time that a step was done. */
  List<EventTime> done(String step) {
    return of(step).stream()
        .filter(k -> k.event() instanceof StepDone)
        .map(KnownEntry::happened)
        .toList();
  }

  /** A planned date, and the sequence number of the entry that set it. */
  record Planned(EventTime on, long sequence) {}

  /** Returns a step's latest planned date. */
  Optional<Planned> planned(String step) {
    Optional<Planned> latest = Optional.empty();
    for (KnownEntry known : of(step)) {
      Optional<Planned> plan = plan(known);
      if (plan.isPresent() && !isEndedBy(ProgressEvent.BookingEnded.class, known)) {
        latest = plan;
      }
    }
    return latest;
  }

  /** Returns the entry that first put a step on the agenda of a meeting that is not cancelled. */
  Optional<KnownEntry> firstBooking(String step) {
    return of(step).stream()
        .filter(k -> k.event() instanceof DecisionScheduled && !isCalledOff(k))
        .findFirst();
  }

  /** Returns whether the entry schedules a meeting that was later cancelled. */
  private boolean isCalledOff(KnownEntry known) {
    return isEndedBy(DecisionUnscheduled.class, known);
  }

  private boolean isEndedBy(Class<? extends ProgressEvent.BookingEnded> ending, KnownEntry known) {
    return known.event() instanceof DecisionScheduled sittingPlanned
        && of(sittingPlanned.step()).stream()
            .filter(later -> later.sequence() > known.sequence())
            .anyMatch(
                later ->
                    later.event() instanceof ProgressEvent.BookingEnded off
                        && ending.isInstance(off)
                        && off.meeting().equals(sittingPlanned.meeting())
                        && off.item().equals(sittingPlanned.item()));
  }

  private static Optional<Planned> plan(KnownEntry known) {
    if (known.event() instanceof StepDatePlanned dayPlanned) {
      return Optional.of(new Planned(dayPlanned.on(), known.sequence()));
    }
    return known.event() instanceof DecisionScheduled sittingPlanned
        ? Optional.of(new Planned(sittingPlanned.on(), known.sequence()))
        : Optional.empty();
  }

  /** Whether a meeting was added for other business when this review already had a later one. */
  boolean isExtra(String body, MeetingDay meeting) {
    ReviewJournalIndex then = new ReviewJournalIndex(opening, opened, version);
    all.stream()
        .filter(known -> known.entry().metadata().recorded().isBefore(meeting.added()))
        .forEach(then::add);
    return then.meetingsOf(body).stream().anyMatch(plan -> plan.on().day().isAfter(meeting.day()))
        && meetingsOf(body).stream().noneMatch(plan -> plan.on().day().equals(meeting.day()));
  }

  /** Returns a body's meetings scheduled for this review, each with its latest date. */
  List<Planned> meetingsOf(String body) {
    Map<String, Planned> last = new HashMap<>();
    byStep.values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparing(KnownEntry::sequence))
        .forEach(
            k -> {
              if (k.event() instanceof DecisionScheduled sittingPlanned
                  && sittingPlanned.body().equals(body)
                  && !isCalledOff(k)) {
                last.put(sittingPlanned.meeting(), new Planned(sittingPlanned.on(), k.sequence()));
              }
            });
    return List.copyOf(last.values());
  }
}
