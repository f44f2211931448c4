package org.candour.engine.assessment;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.Register;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.validation.KnownEntry;

/** Derives the status of one review's duties, whether done once or by each asked agency. */
record DutyStatusReader(
    ReviewType type, ReviewJournalIndex review, Register register, Facts facts) {

  /** Returns the status of a duty that has been completed. */
  Optional<StepStatus> recorded(Step.Obligation step) {
    if (step.owner() instanceof Owner.ByAgency each && !review.isDoneOutside(step.id())) {
      return all(step, asked(step, each));
    }
    return firstSending(step)
        .or(() -> review.last(step.id(), StepDone.class))
        .map(
            done -> {
              Optional<String> answer = ((StepDone) done.event()).answer();
              boolean closed =
                  answer.isEmpty()
                      && step.items().people().isPresent()
                      && done.entry().verdict().has(EntryFlag.Kind.OVERRIDDEN);
              StepStatus met =
                  StepStatus.met(
                      step, done, answer.orElse("done"), AgencyReturn.responseLabel(step, answer));
              return closed ? met.fallingShort("Closed with a reason") : met;
            })
        .or(() -> byReferral(step))
        .or(() -> byBooking(step));
  }

  /** Sending a corrected report does not change when the report was sent. */
  private Optional<KnownEntry> firstSending(Step.Obligation step) {
    if (type.report().isEmpty()
        || !type.report().get().sentAt().contains(step.id())
        || step.items().anyNumberOfTimes()) {
      return firstNotice(step);
    }
    return review.of(step.id()).stream()
        .filter(known -> known.event() instanceof StepDone && !UnapprovedSending.is(known))
        .findFirst();
  }

  /** Nor does sending a later version of a report that is to be published. */
  private Optional<KnownEntry> firstNotice(Step.Obligation step) {
    if (review.of(step.id()).size() < 2 || !ReportNotices.canBeRepeated(type, step)) {
      return Optional.empty();
    }
    return review.of(step.id()).stream()
        .filter(known -> known.event() instanceof StepDone done && done.step().equals(step.id()))
        .findFirst();
  }

  /** Returns the agencies that owe an individual answer. */
  private Set<String> asked(Step.Obligation step, Owner.ByAgency each) {
    return new AskedAgencies(type, review, register).of(step, each);
  }

  /** Returns whether any asked agency has yet to answer. */
  boolean owed(Step.Obligation step) {
    return step.owner() instanceof Owner.ByAgency each
        && !settled(step).containsAll(asked(step, each));
  }

  /** Returns whether any agency is asked, or may be because its earlier answer is not on record. */
  boolean asksAny(Step.Obligation step) {
    return step.owner() instanceof Owner.ByAgency each
        && (!asked(step, each).isEmpty()
            || step.guard().answered().stream().anyMatch(how -> review.isDoneOutside(how.step())));
  }

  private Optional<StepStatus> byReferral(Step.Obligation step) {
    return step.byReferral()
        ? Optional.of(StepStatus.met(step, review.opening(), "done", "Completed at referral"))
            .map(
                status ->
                    step.doneOn()
                        .flatMap(fact -> facts.of(fact).moment())
                        .map(status::metAt)
                        .orElse(status))
        : Optional.empty();
  }

  /** A deferral does not undo the booking. The decision gets its own task to book the next one. */
  private Optional<StepStatus> byBooking(Step.Obligation step) {
    return step.completedBy(MeetingTask.Kind.BOOKING)
        .flatMap(
            decision ->
                review
                    .beforeDeferral(decision)
                    .filter(earlier -> review.reopenedAt(step.id()) == 0)
                    .flatMap(earlier -> earlier.firstBooking(decision))
                    .or(() -> review.firstBooking(decision)))
        .map(booking -> StepStatus.met(step, booking, "done", "Meeting booked"));
  }

  /** Adds each agency's answer so far to the status. */
  StepStatus answered(Step.Obligation step, StepStatus open) {
    return step.owner() instanceof Owner.ByAgency
        ? open.answeredBy(answers(step)).closedFor(review.closedReturns(step.id()).keySet())
        : open;
  }

  private Optional<StepStatus> all(Step.Obligation step, Set<String> asked) {
    if (asked.isEmpty() || !settled(step).containsAll(asked)) {
      return Optional.empty();
    }
    String label =
        answers(step).keySet().containsAll(asked)
            ? "All returns received"
            : "Closed with returns not received";
    return Optional.of(answered(step, StepStatus.met(step, latest(step, asked), "done", label)));
  }

  /** Returns the agencies that have answered, or whose return is closed. */
  private Set<String> settled(Step.Obligation step) {
    Set<String> agencies = new HashSet<>(answers(step).keySet());
    agencies.addAll(review.closedReturns(step.id()).keySet());
    return agencies;
  }

  private Map<String, String> answers(Step.Obligation step) {
    Map<String, String> answers = new HashMap<>();
    for (KnownEntry known : review.of(step.id())) {
      if (known.event() instanceof StepDone stepDone) {
        stepDone
            .agency()
            .ifPresent(
                agency -> answers.put(agency, AgencyReturn.responseLabel(step, stepDone.answer())));
      }
    }
    return answers;
  }

  /** Answers may be entered in any order, so use the one that occurred last. */
  private KnownEntry latest(Step.Obligation step, Set<String> asked) {
    Stream<KnownEntry> answers =
        review.of(step.id()).stream()
            .filter(
                k ->
                    k.event() instanceof StepDone stepDone
                        && stepDone.agency().filter(asked::contains).isPresent());
    return Stream.concat(answers, review.closedReturns(step.id()).values().stream())
        .max(Comparator.comparing(k -> k.happened().start()))
        .orElseThrow();
  }
}
