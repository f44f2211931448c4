package org.candour.api.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.problem.RuleResponse;
import org.candour.domain.body.AgendaItem;

/**
 * A standing item that the framework puts on a body's agenda.
 *
 * @param months the months in which it appears; empty means every meeting
 * @param because the reason it is exempt
 */
public record AgendaItemResponse(
    String item,
    String name,
    RuleResponse rule,
    List<Integer> months,
    AgendaItem.Publicity publicity,
    Optional<String> because) {

  static List<AgendaItemResponse> all(List<AgendaItem> items) {
    return items.stream().map(AgendaItemResponse::of).toList();
  }

  private static AgendaItemResponse of(AgendaItem item) {
    return new AgendaItemResponse(
        item.id(),
        item.name(),
        RuleResponse.of(item.rule()),
        item.months().stream().map(month -> month.getValue()).sorted().toList(),
        item.publicity(),
        item.because());
  }
}
