package org.candour.api.cases.returns;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.ReturnCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent;

/**
 * Restores the partial dates that an older client was given as "not known" and has sent back.
 *
 * @param stored the return's answers by question id
 */
record PartialDateRestorer(Map<String, Value> stored) {
  /** Uses the sent answers once there are any, so that a retry yields the same command. */
  static PartialDateRestorer of(ReturnView view) {
    Map<String, Value> stored = new HashMap<>();
    view.saved().forEach(saved -> stored.put(saved.field(), saved.value()));
    if (view.sent().isPresent()) {
      for (JournalEntry entry : view.inCase().history()) {
        if (entry.event() instanceof ProgressEvent.StepDone done
            && done.review().equals(view.locator().review())
            && done.step().equals(view.locator().step())
            && done.agency().orElse("").equals(view.locator().agency())) {
          stored.putAll(done.answers());
        }
      }
    }
    return new PartialDateRestorer(stored);
  }

  ReturnCommand apply(ReturnCommand command) {
    if (command instanceof ReturnCommand.SaveReturn save) {
      return new ReturnCommand.SaveReturn(
          save.review(), save.step(), save.agency(), restoreAll(save.answers()), save.seen());
    }
    if (command instanceof ReturnCommand.SendReturn send) {
      return new ReturnCommand.SendReturn(
          send.review(),
          send.step(),
          send.agency(),
          send.answer(),
          restoreAll(send.answers()),
          send.seen());
    }
    return command;
  }

  private Map<String, Value> restoreAll(Map<String, Value> submitted) {
    Map<String, Value> answers = new LinkedHashMap<>(submitted);
    answers.replaceAll((id, value) -> restore(value, stored.getOrDefault(id, value).open()));
    return answers;
  }

  private static Value restore(Value submitted, Value original) {
    if (submitted instanceof Value.Rows table && original instanceof Value.Rows earlier) {
      return restoreRows(table, earlier);
    }
    return submitted.equals(fallback(original)) ? original : submitted;
  }

  /** Rows have no ids, so they are matched by content, and identical ones in order. */
  private static Value restoreRows(Value.Rows submitted, Value.Rows original) {
    Map<Map<String, Value>, Queue<Map<String, Value>>> byFallback = new HashMap<>();
    for (Map<String, Value> row : original.rows()) {
      Map<String, Value> shown = new HashMap<>(row);
      shown.replaceAll((id, value) -> fallback(value));
      byFallback.computeIfAbsent(shown, unused -> new ArrayDeque<>()).add(row);
    }
    List<Map<String, Value>> rows = new ArrayList<>();
    for (Map<String, Value> row : submitted.rows()) {
      Queue<Map<String, Value>> matches = byFallback.get(row);
      rows.add(matches == null || matches.isEmpty() ? row : matches.remove());
    }
    return new Value.Rows(rows);
  }

  private static Value fallback(Value value) {
    return value instanceof Value.Partly ? new Value.NotKnown() : value;
  }
}
