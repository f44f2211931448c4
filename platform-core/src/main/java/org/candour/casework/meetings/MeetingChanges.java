package org.candour.casework.meetings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Undone;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.MeetingItemRow;
import org.candour.casework.store.MeetingRow;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStanding;
import org.candour.engine.meetings.MeetingStanding.ItemStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Subject;
import org.candour.pathway.ReviewType;
import org.candour.rule.Reason;
import org.candour.time.When;

/**
 * Reschedules or cancels a meeting, and updates every case with an undecided item in the same
 * transaction.
 */
record MeetingChanges(
    MeetingEntries work,
    MeetingStanding standing,
    BodyFile bodyFile,
    PartnershipData.Journal journal) {

  PartnershipData.Journal move(Command.MoveMeeting it) {
    PartnershipData.Journal after =
        told(
            new Happening.MeetingMoved(standing.meeting(), it.startsAt()),
            item ->
                new Happening.SittingPlanned(
                    item.review(),
                    item.step(),
                    work.body(),
                    standing.meeting(),
                    item.item(),
                    it.startsAt(),
                    Map.of()));
    return listed(after, it.startsAt(), "called");
  }

  PartnershipData.Journal callOff(Command.CallOffMeeting it) {
    PartnershipData.Journal after =
        told(
            new Happening.MeetingCalledOff(
                standing.meeting(), Map.of("reason", new Value.Text(it.reason()))),
            item ->
                new Happening.SittingCalledOff(
                    item.review(), item.step(), work.body(), standing.meeting(), item.item()));
    open().forEach(this::noLongerListed);
    return listed(after, standing.startsAt(), MeetingService.CALLED_OFF);
  }

  private PartnershipData.Journal listed(
      PartnershipData.Journal after, When startsAt, String state) {
    work.tx()
        .meetings()
        .upsert(
            work.partnership(),
            new MeetingRow(
                work.body(), standing.meeting(), startsAt.start(), state, standing.items().size()));
    new Routines(work.partnership(), work.tx(), work.change().data(), work.now())
        .due(work.body(), after);
    work.invitations().changed(work.body(), standing.meeting(), after);
    return after;
  }

  private void noLongerListed(ItemStanding item) {
    work.tx()
        .meetings()
        .upsertItem(
            work.partnership(),
            new MeetingItemRow(
                work.body(),
                standing.meeting(),
                item.item(),
                item.caseId(),
                Optional.of(item.review()),
                Optional.of(item.step()),
                MeetingService.CALLED_OFF));
  }

  /** Returns the undecided items, in case id order. */
  private List<ItemStanding> open() {
    return standing.items().stream()
        .filter(item -> item.concluded().isEmpty())
        .sorted(Comparator.comparing(ItemStanding::caseId))
        .toList();
  }

  /** Appends to the body and to each case, in subject id order. */
  private PartnershipData.Journal told(Happening inBody, Function<ItemStanding, Happening> inCase) {
    List<Entry> entries = work.admitted(bodyFile, journal, inBody);
    List<Reason> against = new ArrayList<>();
    open().stream()
        .filter(this::before)
        .forEach(item -> against.addAll(tell(item, inCase.apply(item))));
    PartnershipData.Journal after = work.append(journal, entries);
    open().stream()
        .filter(item -> !before(item))
        .forEach(item -> against.addAll(tell(item, inCase.apply(item))));
    if (!against.isEmpty()) {
      throw new Undone(new Outcome.Refused<>(against.stream().distinct().toList()));
    }
    return after;
  }

  private boolean before(ItemStanding item) {
    return item.caseId().compareTo(work.subject()) < 0;
  }

  /**
   * Appends to a case and returns any reasons for refusal, so that all of them can be reported
   * together.
   */
  private List<Reason> tell(ItemStanding item, Happening what) {
    CaseRow row = work.caseOf(item);
    CaseEntries cases = work.cases();
    PartnershipData.Journal its = cases.change().data().journal(Subject.ofCase(row.id()), row.id());
    if (settledElsewhere(item, row, its)) {
      cases.appendIfAdmitted(row, its, List.of(what));
      return List.of();
    }
    try {
      cases.append(row, its, List.of(what));
      return List.of();
    } catch (Undone undone) {
      if (undone.as() instanceof Outcome.Refused<?> refused) {
        return refused.reasons().stream().map(reason -> ofCase(row, reason)).toList();
      }
      throw undone;
    }
  }

  /**
   * Returns whether the step has already been decided, in which case no meeting date can conflict
   * with it.
   */
  private boolean settledElsewhere(
      ItemStanding item, CaseRow row, PartnershipData.Journal journalOfCase) {
    return Engine.assess(
            work.change().data().asCaseFile(row.id(), journalOfCase),
            work.cases().latest(journalOfCase.entries()),
            work.now())
        .review(item.review())
        .flatMap(review -> review.step(item.step()))
        .map(StepStanding::isDone)
        .orElse(true);
  }

  /**
   * Prefixes the reason with its case. A user without access to the case is shown only the rule.
   */
  private Reason ofCase(CaseRow row, Reason reason) {
    return work.change().request().reads(row.id(), ReviewType.OF_CASE)
        ? new Reason(
            reason.kind(),
            "Case " + row.reference() + ": " + reason.says(),
            reason.remedy(),
            reason.rule(),
            reason.field())
        : new Reason(
            reason.kind(),
            "Something on the agenda that is not shown to you stands against this.",
            Optional.of("Ask the business unit, or give the reason why it has to be so."),
            reason.rule(),
            reason.field());
  }
}
