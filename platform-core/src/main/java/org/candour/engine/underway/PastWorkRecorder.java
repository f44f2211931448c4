package org.candour.engine.underway;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Actor;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PastStep;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;

/**
 * Turns past work into the journal of a new case. Each step becomes its usual event with its real
 * date and a flag, so deadlines, tasks and figures need no second way of reading it.
 */
public final class PastWorkRecorder {
  private static final EntryFlag OUTSIDE =
      new EntryFlag(
          EntryFlag.Kind.OUTSIDE,
          Optional.empty(),
          "The business unit entered this when it added a review already under way.");
  private static final EntryFlag UNDATED =
      new EntryFlag(
          EntryFlag.Kind.UNDATED, Optional.empty(), "It is not counted as on time or late.");

  private final UnderWayOutline outline;
  private final PastWork work;
  private final Actor by;
  private final Instant now;
  private final PastWorkValidator validator;
  private final List<Reason> refusals = new ArrayList<>();
  private CaseFile caseFile;

  private PastWorkRecorder(
      CaseFile empty, UnderWayOutline outline, PastWork work, Actor by, Instant now) {
    this.caseFile = empty;
    this.outline = outline;
    this.work = work;
    this.by = by;
    this.now = now;
    this.validator = new PastWorkValidator(outline, work, now);
  }

  /** Builds the case as far as the input allows, with every reason why it cannot be stored. */
  public static UnderWayCase record(
      CaseFile empty, UnderWayOutline outline, PastWork work, Actor by, Instant now) {
    return new PastWorkRecorder(empty, outline, work, by, now).build();
  }

  private UnderWayCase build() {
    if (!caseFile.authorityAt(now).isBusinessUnit(by.person())) {
      refusals.add(Reason.authority("Only the business unit can add a review already under way."));
    }
    refusals.addAll(validator.ofNames());
    work.referral().forEach(this::addToReferral);
    List<ListedStep> dated = datedSteps();
    dated.forEach(this::addDated);
    addUndated();
    Assessment assessment = assess();
    dated.forEach(
        step -> refusals.addAll(validator.ofStep(step, work.of(step).orElseThrow(), assessment)));
    return new UnderWayCase(
        outline, work, caseFile, assessment, refusals.stream().distinct().toList());
  }

  /** The case's details and people are recorded now, and checked as they are in any referral. */
  private void addToReferral(JournalEvent event) {
    if (event instanceof ReviewEvent.ReviewOpened opened) {
      refusals.addAll(validator.ofReferral(opened, assess().facts()));
      append(event, work.received(), List.of(OUTSIDE));
      return;
    }
    Ruling ruling =
        Engine.validate(
            caseFile,
            new Proposal(
                List.of(event), new AtInstant(now), now, by, EntryBasis.ACT, Optional.empty()));
    if (ruling instanceof Ruling.Admitted admitted) {
      caseFile = caseFile.plus(admitted.entries().get(0));
      return;
    }
    for (Reason reason : ((Ruling.Refused) ruling).reasons()) {
      refusals.add(event instanceof FamilyEvent ? reason.about("relatives") : reason);
    }
    if (event instanceof ReviewEvent) {
      // It will not be stored, but the steps can be checked only in a case that has it.
      append(event, work.received(), List.of());
    }
  }

  /** Orders by date. Within a day, a step comes before those that follow from it. */
  private List<ListedStep> datedSteps() {
    return outline.accepted().stream()
        .filter(step -> work.of(step).isPresent())
        .sorted(
            Comparator.comparing((ListedStep step) -> work.of(step).orElseThrow().on())
                .thenComparingLong(this::depth))
        .toList();
  }

  private long depth(ListedStep listed) {
    return outline.type().steps().stream()
        .filter(earlier -> outline.type().precedes(earlier.id(), listed.step().id()))
        .count();
  }

  private void addDated(ListedStep listed) {
    PastStep past = work.of(listed).orElseThrow();
    validator
        .ofOutcome(listed, past)
        .ifPresentOrElse(
            refusals::add,
            () ->
                append(listed.event(past.outcome(), past.answers()), past.on(), List.of(OUTSIDE)));
  }

  private void addUndated() {
    Assessment assessment = assess();
    UnderWayCase dated = new UnderWayCase(outline, work, caseFile, assessment, List.of());
    outline.stages().stream()
        .filter(stage -> work.finishedStages().contains(stage.name()))
        .flatMap(stage -> stage.steps().stream())
        .filter(
            step -> work.of(step).isEmpty() && dated.offers(step) && step.canBeTicked(assessment))
        .forEach(
            step ->
                append(
                    step.event(Optional.empty(), Map.of()),
                    earliestDay(step, assessment),
                    List.of(OUTSIDE, UNDATED)));
  }

  private LocalDate earliestDay(ListedStep step, Assessment assessment) {
    return work.lastBefore(step, step.pathwayIn(assessment).type())
        .map(PastStep::on)
        .filter(work.received()::isBefore)
        .orElse(work.received());
  }

  private void append(JournalEvent event, LocalDate day, List<EntryFlag> flags) {
    EntryMetadata metadata =
        new EntryMetadata(
            new OnDate(day),
            now,
            by,
            EntryBasis.REPORT,
            outline.framework().version(),
            caseFile.calendar().version());
    caseFile =
        caseFile.plus(
            new JournalEntry(
                caseFile.subject(),
                caseFile.journal().size() + 1L,
                metadata,
                event,
                new Verdict(true, flags, Map.of())));
  }

  private Assessment assess() {
    return Engine.assess(caseFile, now, now);
  }
}
