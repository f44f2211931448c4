package org.candour.application.reporting.history;

import java.util.List;
import java.util.Map;
import org.candour.application.common.store.history.PastItem;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ActionAnswered;
import org.candour.domain.journal.ActionPlanEvent.ActionReported;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;

/** The entries that bring a new action to the status that its imported plan gave it. */
final class ImportedProgress {
  private ImportedProgress() {}

  /** The business unit's import is its sign-off of an action that had ended. */
  static List<JournalEvent> events(String action, PastItem.Progress progress) {
    JournalEvent signOff = new ActionAnswered(action, true, Map.of());
    return switch (progress.status()) {
      case IN_PROGRESS ->
          List.of(
              report(
                  action,
                  ActionReported.Progress.UNDER_WAY,
                  "In progress when the plan was imported."));
      case CLOSED ->
          List.of(
              report(
                  action, ActionReported.Progress.CANNOT, "Closed before the plan was imported."),
              signOff);
      case REPORTED_DONE -> List.of(done(action, progress), signOff);
      default -> List.of();
    };
  }

  private static JournalEvent report(String action, ActionReported.Progress progress, String text) {
    return new ActionReported(action, progress, Map.of(ActionReported.TEXT, new Value.Text(text)));
  }

  private static JournalEvent done(String action, PastItem.Progress progress) {
    String text =
        "Completed "
            + progress.done().map(day -> "on " + LondonTime.format(day) + ", ").orElse("")
            + "before the plan was imported."
            + progress.effect().map(result -> " " + result.label() + ".").orElse("");
    Value when =
        progress
            .done()
            .<Value>map(day -> new Value.Moment(new OnDate(day)))
            .orElseGet(Value.NotKnown::new);
    return new ActionReported(
        action,
        ActionReported.Progress.DONE,
        Map.of(ActionReported.TEXT, new Value.Text(text), ActionReported.DONE_ON, when));
  }
}
