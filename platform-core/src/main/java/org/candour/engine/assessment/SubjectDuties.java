package org.candour.engine.assessment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.engine.family.Family;
import org.candour.engine.validation.KnownEntry;

/**
 * Works out whom a conditional duty is about in a case with several subjects. A notice covers those
 * who met its condition when it was recorded, so it is owed again for anyone who meets it later.
 */
record SubjectDuties(
    CaseJournalIndex index,
    ReviewJournalIndex review,
    BiFunction<Criterion, Facts, Finding> evaluator) {
  /** Returns the subjects for whom a step is outstanding or, if none, for whom it was last done. */
  List<String> about(Step step) {
    if (isGivenAtReferral(step)) {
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
    if (isGivenAtReferral(step)) {
      return !diedSince(step, notices(step).get(0)).isEmpty();
    }
    if (!isAboutPeople(step) || !isNotice(step)) {
      return false;
    }
    List<Long> records = records(step);
    return !records.isEmpty()
        && !since(step, records.get(records.size() - 1), index.facts()).isEmpty();
  }

  /** Whether the referral says when the notice was given, so that it needs no condition. */
  private boolean isGivenAtReferral(Step step) {
    return step instanceof Step.Obligation duty && duty.doneOn().isPresent() && isNotice(step);
  }

  /** Returns the entries that record such a notice, latest first and ending with the referral. */
  private List<Long> notices(Step step) {
    return Stream.concat(records(step).stream(), Stream.of(review.opening().sequence()))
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
    String givenOn = ((Step.Obligation) step).doneOn().orElseThrow();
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
                  now.of(givenOn).moment().isPresent() && !now.of(givenOn).equals(then.of(givenOn));
              if (Family.saysDied(now) && !Family.saysDied(then) && !givenAgain) {
                died.add(subject);
              }
            });
    return died;
  }

  private boolean isAboutPeople(Step step) {
    return index.facts().hasSeveralSubjects()
        && step.guard()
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
    } else if (step.guard().onlyWhen().orElseThrow().factIds().anyMatch(Family::asksAboutDeath)) {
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
