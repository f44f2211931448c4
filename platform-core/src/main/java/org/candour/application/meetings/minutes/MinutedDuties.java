package org.candour.application.meetings.minutes;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Step;
import org.candour.engine.Engine;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStatus;

/** Completes the duties that a meeting's confirmed minutes meet in the cases on its agenda. */
record MinutedDuties(CommandContext context, String body, String meeting) {

  void complete() {
    PartnershipData data = context.data();
    BodyFile bodyFile =
        data.bodyFile(body, data.bodyJournal(body), Optional.of(meeting), context.now());
    // Cases are locked in id order, as when a pack is sent.
    Engine.assess(bodyFile, meeting, context.now()).stream()
        .flatMap(status -> status.items().stream())
        .sorted(Comparator.comparing(MeetingStatus.ItemStanding::caseId))
        .forEach(this::complete);
  }

  private void complete(MeetingStatus.ItemStanding item) {
    CaseRow row = context.request().caseById(item.caseId()).orElseThrow();
    LoadedCase loaded = context.load(row);
    List<JournalEvent> done =
        loaded.assessment().review(item.review()).stream()
            .flatMap(review -> review.steps().stream())
            .filter(
                status ->
                    status.state() == StepStatus.State.OPEN
                        && status.step() instanceof Step.Obligation duty
                        && duty.completedBy(MeetingTask.Kind.MINUTES)
                            .equals(Optional.of(item.step())))
            .<JournalEvent>map(
                status ->
                    new ProgressEvent.StepDone(
                        item.review(),
                        status.step().id(),
                        Optional.empty(),
                        Optional.empty(),
                        Map.of()))
            .toList();
    if (!done.isEmpty()) {
      new CaseCommandHandler(new CommandContext(context.request(), CommandOptions.now()))
          .appendIfAccepted(row, loaded.journal(), done);
    }
  }
}
