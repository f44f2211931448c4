package org.candour.api.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.api.problem.RuleBody;
import org.candour.body.AgendaItem;

/**
 * A standing item that the framework puts on a body's agenda.
 *
 * @param months the months in which it appears; empty means every meeting
 * @param because the reason it is exempt
 */
public record AgendaItemBody(
    String item,
    String name,
    RuleBody rule,
    List<Integer> months,
    AgendaItem.Publicity publicity,
    Optional<String> because) {

  static List<AgendaItemBody> all(List<AgendaItem> items) {
    return items.stream().map(AgendaItemBody::of).toList();
  }

  private static AgendaItemBody of(AgendaItem item) {
    return new AgendaItemBody(
        item.id(),
        item.name(),
        RuleBody.of(item.rule()),
        item.months().stream().map(month -> month.getValue()).sorted().toList(),
        item.publicity(),
        item.because());
  }
}
