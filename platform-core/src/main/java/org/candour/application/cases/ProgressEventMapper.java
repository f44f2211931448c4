package org.candour.application.cases;

import java.util.Map;
import org.candour.application.command.ProgressCommand;
import org.candour.application.request.CommandContext;
import org.candour.application.store.CaseRow;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;

/** Maps commands that schedule, extend or complete a step to events. */
record ProgressEventMapper(CommandContext context, CaseRow row) {
  JournalEvent eventFor(ProgressCommand command) {
    if (command instanceof ProgressCommand.SendNotice sendNotice) {
      return new NoticeEventMapper(context, row).of(sendNotice);
    }
    if (command instanceof ProgressCommand.DoStep doStep) {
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
}
