package org.candour.domain.body;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.rule.Rule;

/**
 * The ordered agenda items that a framework defines for a body's meetings.
 *
 * @param meetsInPublic the rule under which the body meets in public; empty if it does not
 */
public record Agenda(List<AgendaItem> items, Optional<Rule> meetsInPublic) {
  public Agenda {
    items = List.copyOf(items);
  }

  /** Returns the items for a meeting on the given day. */
  public List<AgendaItem> on(LocalDate day) {
    return items.stream().filter(item -> item.on(day)).toList();
  }
}
