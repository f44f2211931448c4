package org.candour.application.cases;

import java.util.Map;
import org.candour.application.common.command.DelayCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DelayEvent;

/** Maps commands on a delay to events. */
final class DelayEventMapper {
  private DelayEventMapper() {}

  static DelayEvent eventFor(DelayCommand command) {
    if (command instanceof DelayCommand.StartDelay start) {
      return new DelayEvent.DelayStarted(
          start.review(), start.cause(), start.since(), start.reviewBy(), reason(start.reason()));
    }
    if (command instanceof DelayCommand.ReviewDelay change) {
      return new DelayEvent.DelayReviewed(
          change.review(),
          change.cause(),
          change.since(),
          change.reviewBy(),
          reason(change.reason()));
    }
    DelayCommand.EndDelay end = (DelayCommand.EndDelay) command;
    return new DelayEvent.DelayEnded(end.review(), end.ended());
  }

  private static Map<String, Value> reason(String text) {
    return Map.of(DelayEvent.REASON, new Value.Text(text));
  }
}
