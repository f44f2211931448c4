package org.candour.engine.assessment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.engine.family.Family;
import org.candour.engine.validation.KnownEntry;

/**
 * Works out whom a conditional duty is about. A notice covers those who met its condition when it
 * was recorded, so it is owed again for anyone who meets it later, or who then dies.
 */
record SubjectDuties(
    CaseJournalIndex index,
    ReviewJournalIndex review,
    BiFunction<Criterion, Facts, Finding> evaluator) {
  /** Whether it matters whom a step is about. With one subject, only a later death makes it so. */
  boolean distinguishes(Step step) {
    return index.facts().hasSeveralSubjects() || firstSubjectsLaterDeath(step).isPresent();
  }

  /** Returns when a step was first done, which a second notice does not change. */
  Optional<EventTime> firstDone(Step step) {
    if (step instanceof Step.Obligation duty && duty.doneOn().isPresent()) {
      return index.facts().of(duty.doneOn().get()).moment();
    }
    return records(step).stream()
        .findFirst()
        .flatMap(index.journal()::find)
        .map(KnownEntry::happened);
  }

  /**
   * Returns the facts from which a step's deadlines count for one subject. The first subject's
   * dates also time the review, so they stay as they were after a later death. Its notice counts
   * instead from when the death was recorded.
   */
  Facts datesOf(String subject, StepStatus status) {
    Step step = status.step();
    Facts own = index.facts().bySubject().getOrDefault(subject, index.facts());
    Optional<KnownEntry> death =
        subject.equals(Family.SUBJECT) ? firstSubjectsLaterDeath(step) : Optional.empty();
    if (death.isEmpty()
        || status.sequence().filter(done -> done < death.get().sequence()).isPresent()) {
      return own;
    }
    Facts then = index.factsAt(firstNotice(step).orElseThrow());
    Map<String, Value> dates = new HashMap<>();
    for (String date : datesCountedFrom(step)) {
      if (own.of(date).equals(then.of(date))) {
        dates.put(date, new Value.Moment(death.get().happened()));
      }
    }
    return own.with(dates);
  }

  /**
   * A second notice counts from its own dates, so a limit from the referral binds only the first.
   */
  List<StepDeadline> applicable(Step step, List<StepDeadline> deadlines) {
    if (!isNotice(step)
        || datesCountedFrom(step).isEmpty()
        || (notices(step).size() < 2 && !isOwedAgain(step))) {
      return deadlines;
    }
    return deadlines.stream().filter(due -> !countsOnlyFromReferral(step, due)).toList();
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

  /** Returns the entry that recorded the death, if the notice was given while they were alive. */
  private Optional<KnownEntry> firstSubjectsLaterDeath(Step step) {
    if (!index.saysDied() || (!isAlwaysOwed(step) && !(isNotice(step) && dependsOnDeath(step)))) {
      return Optional.empty();
    }
    Facts now = index.facts();
    return firstNotice(step)
        .flatMap(
            notice ->
                now.idsOf(Meaning.SUBJECT_DIED)
                    .filter(fact -> now.meanings().isYes(fact, now.of(fact)))
                    .filter(fact -> now.meanings().isNo(fact, index.factsAt(notice).of(fact)))
                    .flatMap(fact -> index.firstToSet(fact, notice).stream())
                    .min(Comparator.comparing(KnownEntry::sequence)));
  }

  private Optional<Long> firstNotice(Step step) {
    return isGivenAtReferral(step)
        ? Optional.of(review.opening().sequence())
        : records(step).stream().findFirst();
  }

  private boolean dependsOnDeath(Step step) {
    return step.guard().onlyWhen().stream()
        .flatMap(Criterion::factIds)
        .anyMatch(fact -> index.facts().meanings().of(fact) == Meaning.SUBJECT_DIED);
  }

  /** Returns the subjects for whom a step is outstanding or, if none, for whom it was last done. */
  List<String> about(Step step) {
    if (isAlwaysOwed(step)) {
      return aboutLaterDeaths(step);
    }
    if (!isAboutPeople(step)) {
      return List.of();
    }
    List<Long> records = records(step);
    if (records.isEmpty()) {
      return meeting(step, index.facts());
    }
    if (isOwedAgain(step)) {
      return since(step, records.get(records.size() - 1), index.facts());
    }
    Facts then = index.factsAt(records.get(records.size() - 1));
    return records.size() == 1
        ? meeting(step, then)
        : since(step, records.get(records.size() - 2), then);
  }

  /** Whether a notice that has been given does not cover everyone whom it now concerns. */
  boolean isOwedAgain(Step step) {
    if (isAlwaysOwed(step)) {
      return notices(step).stream().limit(1).anyMatch(latest -> !diedSince(step, latest).isEmpty());
    }
    if (!isAboutPeople(step) || !isNotice(step)) {
      return false;
    }
    List<Long> records = records(step);
    return !records.isEmpty()
        && !since(step, records.get(records.size() - 1), index.facts()).isEmpty();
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

  /** Returns the entries that record a notice, latest first. The referral may be one. */
  private List<Long> notices(Step step) {
    return Stream.concat(records(step).stream(), firstNotice(step).stream())
        .distinct()
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  private List<String> aboutLaterDeaths(Step step) {
    return notices(step).stream()
        .map(notice -> diedSince(step, notice))
        .filter(subjects -> !subjects.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** Returns those who have died since a notice, unless their facts give a new date for it. */
  private List<String> diedSince(Step step, long notice) {
    Optional<String> givenOn = ((Step.Obligation) step).doneOn();
    List<String> died = new ArrayList<>();
    index
        .facts()
        .bySubject()
        .forEach(
            (subject, now) -> {
              Facts then =
                  index
                      .factsAt(Math.max(notice, index.subjectSince(subject)))
                      .bySubject()
                      .getOrDefault(subject, now);
              boolean givenAgain =
                  givenOn
                      .filter(
                          date ->
                              now.of(date).moment().isPresent()
                                  && !now.of(date).equals(then.of(date)))
                      .isPresent();
              if (Family.saysDied(now) && !Family.saysDied(then) && !givenAgain) {
                died.add(subject);
              }
            });
    return died;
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

  private List<Long> records(Step step) {
    return review.of(step.id()).stream()
        .filter(known -> known.event() instanceof ProgressEvent.StepDone)
        .map(KnownEntry::sequence)
        .toList();
  }

  /** A death is a new event, even for a person whose serious harm was notified. */
  private List<String> since(Step step, long recorded, Facts later) {
    Facts then = index.factsAt(recorded);
    List<String> covered = new ArrayList<>(meeting(step, then));
    if (covered.isEmpty()) {
      covered.add(Family.SUBJECT);
    } else if (dependsOnDeath(step)) {
      covered.removeIf(subject -> hasDied(subject, later) && !hasDied(subject, then));
    }
    return meeting(step, later).stream().filter(subject -> !covered.contains(subject)).toList();
  }

  private static boolean hasDied(String subject, Facts facts) {
    return Family.saysDied(facts.bySubject().getOrDefault(subject, Facts.none()));
  }

  private List<String> meeting(Step step, Facts facts) {
    Criterion condition = step.guard().onlyWhen().orElseThrow();
    return facts.bySubject().entrySet().stream()
        .filter(subject -> evaluator.apply(condition, subject.getValue()).answer() == Answer.YES)
        .map(Map.Entry::getKey)
        .toList();
  }
}
