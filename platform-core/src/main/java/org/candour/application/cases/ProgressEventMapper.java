package org.candour.application.cases;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.rule.Reason;
import org.candour.engine.publication.ReleaseStatus;

/** Maps commands that schedule, extend or complete a step to events. */
record ProgressEventMapper(CommandContext context, CaseRow row) {
  List<JournalEvent> eventsFor(ProgressCommand command) {
    if (!(command instanceof ProgressCommand.SendNotices notices)) {
      return List.of(eventFor(command));
    }
    if (notices.emailed().isEmpty() && notices.told().isEmpty()) {
      throw RollbackException.refused(
          Reason.input("notices", "Select at least one notice to send or record."));
    }
    return Stream.<ProgressCommand>concat(
            notices.emailed().stream()
                .map(step -> new ProgressCommand.SendNotice(notices.review(), step)),
            notices.told().stream()
                .map(
                    step ->
                        new ProgressCommand.DoStep(
                            notices.review(), step, Optional.empty(), Optional.empty(), Map.of())))
        .map(this::eventFor)
        .toList();
  }

  private JournalEvent eventFor(ProgressCommand command) {
    if (command instanceof ProgressCommand.SendNotice sendNotice) {
      return new NoticeEventMapper(context, row).of(sendNotice);
    }
    if (command instanceof ProgressCommand.DoStep doStep) {
      refuseTickForRelease(doStep);
      return new ProgressEvent.StepDone(
          doStep.review(), doStep.step(), doStep.agency(), doStep.answer(), doStep.answers());
    }
    if (command instanceof ProgressCommand.PlanDay planDay) {
      return new ProgressEvent.DayPlanned(planDay.review(), planDay.step(), planDay.on());
    }
    if (command instanceof ProgressCommand.Extend extend) {
      return new ProgressEvent.Extended(
          extend.review(),
          extend.step(),
          extend.rule(),
          extend.until(),
          Map.of("reason", new Value.Text(extend.reason())));
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }

  /**
   * A step that publishes is completed by its release. An older client, or a report of the past,
   * can still record it alone, and the engine flags that.
   */
  private void refuseTickForRelease(ProgressCommand.DoStep command) {
    if (context.options().allowsGaps() || context.options().basis() == EntryBasis.REPORT) {
      return;
    }
    LoadedCase loaded = context.load(row);
    boolean publishes =
        loaded
            .assessment()
            .stepDefinition(command.review(), command.step())
            .flatMap(PublicationRules::of)
            .isPresent();
    if (publishes
        && ReleaseStatus.of(command.review(), command.step(), loaded.journal().entries())
            .editions()
            .isEmpty()) {
      throw RollbackException.refused(
          Reason.integrity("step", "This task is completed by publishing.")
              .withRemedy("Prepare the publication and have a second person confirm it."));
    }
  }
}
