package org.candour.domain.body;

import java.time.LocalDate;
import java.time.Month;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.rule.Rule;

/**
 * An item that a framework puts on a body's agenda.
 *
 * @param months the months in which the item is on the agenda; empty means every meeting
 * @param publicity whether the item is taken in public
 * @param because the reason for exemption, if the item is exempt
 */
public record AgendaItem(
    String id,
    String name,
    Rule rule,
    Set<Month> months,
    Publicity publicity,
    Optional<String> because) {
  /** Whether an item is taken in public. */
  public enum Publicity {
    PUBLIC,
    EXEMPT,
    /** Not specified by the framework. The item is hidden from the public. */
    NOT_SET
  }

  public AgendaItem {
    months = Set.copyOf(months);
  }

  /** Returns whether the item is on the agenda of a meeting on the given day. */
  public boolean on(LocalDate day) {
    return months.isEmpty() || months.contains(day.getMonth());
  }

  public boolean isPublic() {
    return publicity == Publicity.PUBLIC;
  }

  /**
   * Returns the name with its publicity, such as "Homicide reviews (exempt: about named people)".
   */
  public String words() {
    return switch (publicity) {
      case PUBLIC -> name + " (in public)";
      case EXEMPT -> name + " (exempt: " + because.orElse("no reason given") + ")";
      case NOT_SET -> name;
    };
  }
}
