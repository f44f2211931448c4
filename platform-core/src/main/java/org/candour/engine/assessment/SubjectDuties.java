package org.candour.engine.assessment;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.DeathHistory.LaterDeath;
import org.candour.engine.validation.KnownEntry;
import org.jspecify.annotations.Nullable;

/**
 * Works out whom a conditional duty is about. A notice covers those who met its condition when it
 * was recorded, and only what was known by its own date. It is owed again for anyone who meets the
 * condition later, or who then dies.
 */
record SubjectDuties(
    CaseJournalIndex index,
    ReviewJournalIndex review,
    BiFunction<Criterion, Facts, Finding> evaluator,
    Deadlines deadlines) {
  private static final long NOW = Long.MAX_VALUE;

  /** Counts deadlines from these facts, with the extensions granted before an entry. */
  interface Deadlines {
    StepDeadlineBuilder apply(Facts facts, Optional<DeathAnchor> death, long extendedBefore);
  }

  /**
   * One occasion on which a step was owed.
   *
   * @param deaths the deaths that raised it, by subject
   */
  private record Round(StepStatus status, List<String> subjects, Map<String, LaterDeath> deaths) {}

  /** Whether it matters whom a step is about. With one subject, it seldom does. */
  boolean distinguishes(Step step) {
    if (index.facts().hasSeveralSubjects()) {
      return isAlwaysOwed(step) || isAboutPeople(step);
    }
    // A notice about someone who has stopped being a subject must not take the first one's place.
    return (index.deaths().hasLaterDeaths() && isRaisedByDeath(step))
        || (index.hadFurtherSubjects()
            && (isAlwaysOwed(step) || isAboutPeople(step))
            && records(step).size() > 1);
  }

  /**
   * Returns a step's latest status with its subjects, its deadlines and any earlier notices.
   *
   * @param canReopen whether the review still allows the step
   */
  StepStatus apply(StepStatus status, boolean canReopen) {
    List<Round> rounds = rounds(status, canReopen);

    List<StepStatus> dated = new ArrayList<>();
    for (int number = 0; number < rounds.size(); number++) {
      Round round = rounds.get(number);
      List<LaterDeath> following =
          rounds.stream()
              .skip(number + 1L)
              .flatMap(later -> later.deaths().values().stream())
              .toList();
      Map<String, EventTime> known = new HashMap<>();
      round.deaths().forEach((subject, death) -> known.put(subject, death.known()));
      StepStatus own = number == 0 ? asFirstGiven(round.status(), following) : round.status();
      dated.add(
          own.with(
              new StepStatus.Schedule(
                  due(own, round, following, number > 0),
                  own.planned(),
                  round.subjects(),
                  known,
                  number == rounds.size() - 1 ? dated : List.of(),
                  Optional.empty())));
    }
    return dated.get(dated.size() - 1);
  }

  /** Adds each earlier time that a duty was done, where it is the same as one of the case. */
  StepStatus withEarlierNotices(StepStatus status) {
    List<StepStatus> earlier =
        records(status.step()).stream()
            .filter(
                notice ->
                    status.sequence().filter(latest -> notice.sequence() < latest).isPresent())
            .map(notice -> given(status, notice))
            .toList();
    return status.with(
        new StepStatus.Schedule(
            status.due(), status.planned(), List.of(), Map.of(), earlier, Optional.empty()));
  }

  private List<Round> rounds(StepStatus status, boolean canReopen) {
    Step step = status.step();
    List<KnownEntry> records = records(step);
    if (records.isEmpty()) {
      return List.of(first(status, NOW));
    }
    KnownEntry last = records.get(records.size() - 1);
    if (!isNotice(step) || status.state() != StepStatus.State.MET) {
      return List.of(first(status, last.sequence() + 1));
    }
    List<Round> rounds = new ArrayList<>();
    KnownEntry earliest = records.get(0);
    Round first =
        first(
            given(status, earliest),
            isAlwaysOwed(step) ? index.after(earliest) : earliest.sequence() + 1);
    rounds.add(asGiven(first, earliest, List.of()));
    for (int number = 1; number < records.size(); number++) {
      KnownEntry notice = records.get(number);
      List<KnownEntry> earlier = records.subList(0, number);
      next(given(status, notice), earlier, notice.sequence() + 1)
          .map(round -> asGiven(round, notice, earlier))
          .filter(round -> !round.subjects().isEmpty())
          .ifPresent(
              round -> {
                rounds.addAll(givenBeforeDeaths(round, status));
                rounds.add(round);
              });
    }
    next(StepStatus.withoutDetails(step, StepStatus.State.OPEN, List.of()), records, NOW).stream()
        .flatMap(
            owed ->
                Stream.concat(
                    givenBeforeDeaths(owed, status).stream(),
                    settledByFacts(owed, status, last).stream()))
        .filter(round -> canReopen || round.status().isDone())
        .forEach(rounds::add);
    return rounds;
  }

  private static StepStatus given(StepStatus latest, KnownEntry notice) {
    return latest.sequence().equals(Optional.of(notice.sequence()))
        ? latest
        : StepStatus.met(latest.step(), notice, "done", "Done");
  }

  /** Leaves out of a round whatever came after the date of its notice. */
  private Round asGiven(Round owed, KnownEntry notice, List<KnownEntry> earlier) {
    Step step = owed.status().step();
    Map<String, LaterDeath> deaths = new HashMap<>(owed.deaths());
    List<String> subjects = new ArrayList<>(owed.subjects());
    subjects.removeIf(subject -> isHarmedAfter(notice, step, subject));
    for (LaterDeath death : owed.deaths().values()) {
      String subject = death.subject();
      if (death.follows(notice)) {
        deaths.remove(subject);
        Facts alive = restored(factsOf(subject, notice.sequence() + 1), death, Set.of());
        if (answer(step, alive) != Answer.YES
            || earlier.stream().anyMatch(other -> covers(other, step, subject, death.sequence()))) {
          subjects.remove(subject);
        }
      }
    }
    deaths.keySet().retainAll(subjects);
    return new Round(owed.status(), subjects, deaths);
  }

  /** Whether what happened to a subject, or knowledge of it, is later than a notice. */
  private boolean isHarmedAfter(KnownEntry notice, Step step, String subject) {
    return index.deaths().datesAfter(notice, subject).stream()
        .anyMatch(
            date ->
                datesCountedFrom(step).contains(date)
                    || index.facts().meanings().of(date) == Meaning.INCIDENT_DATE);
  }

  /** A death raises the first notice only if it would not have been owed otherwise. */
  private Round first(StepStatus status, long before) {
    Step step = status.step();
    return round(
        status,
        answering(Answer.YES, step, before),
        before,
        death ->
            answer(step, restored(factsOf(death.subject(), before), death, Set.of()))
                != Answer.YES);
  }

  /** Returns the round for those whom no notice covered, if there are any. */
  private Optional<Round> next(StepStatus status, List<KnownEntry> notices, long before) {
    Step step = status.step();
    List<String> subjects =
        answering(Answer.YES, step, before).stream()
            .filter(
                subject ->
                    notices.stream().noneMatch(notice -> covers(notice, step, subject, before)))
            .toList();
    return subjects.isEmpty()
        ? Optional.empty()
        : Optional.of(round(status, subjects, before, death -> true));
  }

  private Round round(
      StepStatus status, List<String> subjects, long before, Predicate<LaterDeath> raises) {
    Map<String, LaterDeath> deaths = new HashMap<>();
    if (isRaisedByDeath(status.step())) {
      for (String subject : subjects) {
        index
            .deaths()
            .laterDeath(subject, before)
            .filter(raises)
            .ifPresent(death -> deaths.put(subject, death));
      }
    }
    return new Round(status, subjects, deaths);
  }

  /** A death is a new event, even for a person whose serious harm was notified. */
  private boolean covers(KnownEntry notice, Step step, String subject, long before) {
    DeathHistory deaths = index.deaths();
    if (isHarmedAfter(notice, step, subject)
        || (isRaisedByDeath(step)
            && deaths
                .laterDeath(subject, before)
                .filter(death -> death.follows(notice))
                .isPresent())) {
      return false;
    }
    long given = notice.sequence() + 1;
    long since = Math.max(given, index.subjectSince(subject));
    Optional<LaterDeath> later =
        deaths.laterDeath(subject, before).filter(death -> death.sequence() >= given);
    // A person whose death was notified by mistake may die afterwards.
    boolean diedSince =
        isRaisedByDeath(step)
            && deaths.hadDied(subject, before)
            && (!deaths.hadDied(subject, since)
                || later
                    .filter(death -> death.known().start().isAfter(notice.happened().last()))
                    .isPresent());
    if (isAlwaysOwed(step)) {
      return since <= index.after(notice) && !diedSince;
    }
    List<String> concerned = answering(Answer.YES, step, given);
    if (!concerned.isEmpty()) {
      return concerned.contains(subject) && !diedSince;
    }
    // It was given before the facts were complete, so it was about those whom it might concern.
    List<String> possible = answering(Answer.NOT_KNOWN, step, given);
    return (possible.isEmpty() ? since == given : possible.contains(subject))
        && !(diedSince && later.isPresent());
  }

  /** A notice whose date is a fact is given again by recording a new date for that person. */
  private List<Round> settledByFacts(Round owed, StepStatus met, KnownEntry notice) {
    List<Round> rounds = new ArrayList<>();
    List<String> left = new ArrayList<>();
    for (String subject : owed.subjects()) {
      Facts now = factsOf(subject, NOW);
      Facts then =
          Optional.ofNullable(owed.deaths().get(subject))
              .map(LaterDeath::before)
              .orElseGet(
                  () ->
                      factsOf(
                          subject, Math.max(notice.sequence() + 1, index.subjectSince(subject))));
      doneOn(met.step())
          .filter(date -> isNewDate(date, now, then))
          .filter(date -> !precedes(date, now, owed.deaths().get(subject)))
          .flatMap(date -> now.of(date).moment())
          .ifPresentOrElse(
              when -> rounds.add(round(met.metAt(when), List.of(subject), NOW, death -> true)),
              () -> left.add(subject));
    }
    if (!left.isEmpty()) {
      rounds.add(round(owed.status(), left, NOW, death -> true));
    }
    return rounds;
  }

  /**
   * Returns the further notices that were given as a date, for those in a round who then died. No
   * entry records such a notice, and the next one replaces its date.
   */
  private List<Round> givenBeforeDeaths(Round round, StepStatus met) {
    Step step = met.step();
    List<Round> rounds = new ArrayList<>();
    for (String subject : round.subjects()) {
      LaterDeath death = round.deaths().get(subject);
      if (death != null && isUncoveredBefore(step, death)) {
        Facts joined = factsOf(subject, index.subjectSince(subject));
        doneOn(step)
            .filter(date -> isNewDate(date, death.before(), joined))
            .flatMap(date -> death.before().of(date).moment())
            .ifPresent(when -> rounds.add(new Round(met.metAt(when), List.of(subject), Map.of())));
      }
    }
    return rounds;
  }

  /** A date that was recorded together with a death shows that the death was known by then. */
  private boolean precedes(String date, Facts now, @Nullable LaterDeath death) {
    return death != null
        && !factsOf(death.subject(), death.sequence() + 1).of(date).equals(now.of(date))
        && now.of(date)
            .moment()
            .filter(when -> when.day().isBefore(death.known().day()))
            .isPresent();
  }

  private StepStatus asFirstGiven(StepStatus status, List<LaterDeath> following) {
    return doneOn(status.step())
        .filter(date -> status.state() == StepStatus.State.MET)
        .map(
            date ->
                status.metAt(
                    ofCase(status.step(), following)
                        .of(date)
                        .moment()
                        .orElse(review.opening().happened())))
        .orElse(status);
  }

  /** A step about several people is due by the dates of the one for whom it is most urgent. */
  private List<StepDeadline> due(
      StepStatus status, Round round, List<LaterDeath> following, boolean repeated) {
    Step step = status.step();
    // More time for a later notice does not excuse this one.
    long nextDeath = following.stream().mapToLong(LaterDeath::sequence).min().orElse(NOW);
    if (round.subjects().isEmpty() || (!repeated && isAlwaysOwed(step))) {
      return deadlines.apply(ofCase(step, following), Optional.empty(), nextDeath).of(status);
    }
    // A second notice counts from its own dates, so a limit from the referral binds only the first.
    boolean ownDatesOnly = repeated && !datesCountedFrom(step).isEmpty();
    List<List<StepDeadline>> each = new ArrayList<>();
    for (String subject : round.subjects()) {
      Facts now = index.deaths().subjectsBefore(NOW).getOrDefault(subject, index.facts());
      Facts own =
          following.stream()
              .filter(death -> death.subject().equals(subject))
              .findFirst()
              .map(death -> restored(now, death, newDates(step, now, death.before())))
              .orElse(now);
      Optional<LaterDeath> died = Optional.ofNullable(round.deaths().get(subject));
      // A death gives no more time for a notice that was already owed.
      Optional<Facts> alive =
          died.filter(death -> repeated && wasOwedBefore(step, death))
              .map(death -> restored(own, death, newDates(step, own, death.before())));
      Optional<DeathAnchor> anchor =
          died.filter(death -> alive.isEmpty())
              .map(
                  death ->
                      new DeathAnchor(
                          death.known(), death.sequence(), newDates(step, own, death.before())));
      each.add(
          deadlines.apply(alive.orElse(own), anchor, nextDeath).of(status).stream()
              .filter(due -> !(ownDatesOnly && countsOnlyFromReferral(step, due)))
              .toList());
    }
    return Collections.min(each, Comparator.comparing(SubjectDuties::soonest));
  }

  /** Whether a further notice about a subject was owed, and not yet given, when they died. */
  private boolean wasOwedBefore(Step step, LaterDeath death) {
    String subject = death.subject();
    Facts joined = factsOf(subject, index.subjectSince(subject));
    return isUncoveredBefore(step, death)
        && doneOn(step).stream()
            .noneMatch(
                date ->
                    isNewDate(date, death.before(), joined)
                        || precedes(date, factsOf(subject, NOW), death));
  }

  /** Whether a subject needed a notice while alive, and no entry had given one. */
  private boolean isUncoveredBefore(Step step, LaterDeath death) {
    return answer(step, death.before()) == Answer.YES
        && records(step).stream()
            .filter(notice -> notice.sequence() < death.sequence() || death.follows(notice))
            .noneMatch(notice -> covers(notice, step, death.subject(), death.sequence()));
  }

  private static Instant soonest(List<StepDeadline> due) {
    return due.stream()
        .flatMap(deadline -> deadline.dueBefore().stream())
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }

  /** Returns the case's facts without these deaths, or the dates that were given for them. */
  private Facts ofCase(Step step, List<LaterDeath> deaths) {
    Facts now = index.facts();
    if (deaths.isEmpty()) {
      return now;
    }
    Facts then =
        index.factsBefore(deaths.stream().mapToLong(LaterDeath::sequence).min().orElseThrow());
    return then.with(
        dates(step)
            .distinct()
            .filter(date -> !isNewDate(date, now, then))
            .collect(Collectors.toMap(date -> date, now::of)));
  }

  /** Returns a subject's facts with their death, and these dates, as they were before it. */
  private static Facts restored(Facts own, LaterDeath death, Set<String> dates) {
    return own.with(
        Stream.concat(own.idsOf(Meaning.SUBJECT_DIED), dates.stream())
            .collect(Collectors.toMap(id -> id, death.before()::of)));
  }

  private Set<String> newDates(Step step, Facts now, Facts then) {
    return dates(step).filter(date -> isNewDate(date, now, then)).collect(Collectors.toSet());
  }

  /** Whether a date was given for a death. One before the referral only corrects the incident's. */
  private boolean isNewDate(String date, Facts now, Facts then) {
    boolean ofDeath = now.meanings().of(date) == Meaning.SUBJECT_DEATH;
    return now.of(date)
        .moment()
        .filter(
            when ->
                ofDeath
                    || (!now.of(date).equals(then.of(date))
                        && !when.day().isBefore(review.opening().happened().day())))
        .isPresent();
  }

  private static Stream<String> dates(Step step) {
    return Stream.concat(datesCountedFrom(step).stream(), doneOn(step).stream());
  }

  private static Optional<String> doneOn(Step step) {
    return step instanceof Step.Obligation duty ? duty.doneOn() : Optional.empty();
  }

  private boolean isRaisedByDeath(Step step) {
    return isAlwaysOwed(step) || (isNotice(step) && dependsOnDeath(step));
  }

  private static boolean countsOnlyFromReferral(Step step, StepDeadline due) {
    List<DeadlineAnchor> anchors =
        step.limits().stream()
            .filter(limit -> limit.rule().equals(due.rule()))
            .flatMap(limit -> limit.shape().anchors().stream())
            .toList();
    return !anchors.isEmpty()
        && anchors.stream().allMatch(DeadlineAnchor.Referral.class::isInstance);
  }

  private boolean dependsOnDeath(Step step) {
    return step.guard().onlyWhen().stream()
        .flatMap(Criterion::factIds)
        .anyMatch(fact -> index.facts().meanings().of(fact) == Meaning.SUBJECT_DIED);
  }

  /**
   * Whether it is a notice of the incident that needs no condition: the referral records it, or a
   * national rule requires it from one of the case's dates, before any other step.
   */
  private boolean isAlwaysOwed(Step step) {
    return isGivenAtReferral(step)
        || (step.rule().national()
            && step.guard().onlyWhen().isEmpty()
            && step.guard().after().isEmpty()
            && isNotice(step)
            && !datesCountedFrom(step).isEmpty());
  }

  private static List<String> datesCountedFrom(Step step) {
    return step.limits().stream()
        .flatMap(limit -> limit.shape().anchors().stream())
        .filter(DeadlineAnchor.FactDate.class::isInstance)
        .map(anchor -> ((DeadlineAnchor.FactDate) anchor).fact())
        .toList();
  }

  private boolean isGivenAtReferral(Step step) {
    return step instanceof Step.Obligation duty && duty.doneOn().isPresent() && isNotice(step);
  }

  private static boolean isAboutPeople(Step step) {
    return step.guard()
        .onlyWhen()
        .filter(condition -> !condition.factsRead().isEmpty())
        .isPresent();
  }

  private boolean isNotice(Step step) {
    return step instanceof Step.Obligation duty
        && !(duty.owner() instanceof Owner.ByAgency)
        && duty.recurrence().isEmpty()
        && !StepItemsReader.handles(duty)
        && (review.isOfCase() || !duty.recipientNames().isEmpty());
  }

  /** Returns the entries that record a step, in order. The referral may be one. */
  private List<KnownEntry> records(Step step) {
    return Stream.concat(
            Stream.of(review.opening()).filter(referral -> isGivenAtReferral(step)),
            review.of(step.id()).stream()
                .filter(known -> known.event() instanceof ProgressEvent.StepDone))
        .sorted(Comparator.comparingLong(KnownEntry::sequence))
        .toList();
  }

  private Facts factsOf(String subject, long before) {
    return index.deaths().subjectsBefore(before).getOrDefault(subject, Facts.none());
  }

  /** Returns the subjects for whom a step's condition had this answer before an entry. */
  private List<String> answering(Answer wanted, Step step, long before) {
    return index.deaths().subjectsBefore(before).entrySet().stream()
        .filter(subject -> answer(step, subject.getValue()) == wanted)
        .map(Map.Entry::getKey)
        .toList();
  }

  private Answer answer(Step step, Facts own) {
    return isAlwaysOwed(step)
        ? Answer.YES
        : evaluator.apply(step.guard().onlyWhen().orElseThrow(), own).answer();
  }
}
