package org.candour.domain.body;

import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.rule.Rule;

/**
 * An item that a framework puts on a body's agenda.
 *
 * @param months the months in which the item is on the agenda; empty means every meeting
 * @param publicity whether the item is taken in public
 * @param because the reason for exemption, if the item is exempt
 * @param lists the steps that put a case on the next agenda under this name. With any, the item
 *     appears only for those cases
 */
public record AgendaItem(
    String id,
    String name,
    Rule rule,
    Set<Month> months,
    Publicity publicity,
    Optional<String> because,
    List<Listing> lists,
    Optional<Shows> shows) {
  /** The actions that are taken under an item. Each member sees those that they may read. */
  public enum Shows {
    OPEN_ACTIONS,
    OVERDUE_ACTIONS;

    /** Returns its name in the framework language. */
    public String keyword() {
      return this == OPEN_ACTIONS ? "open actions" : "overdue actions";
    }
  }

  /**
   * A step whose completion lists its case.
   *
   * @param outcome the answer or option that it must come to; empty for any
   */
  public record Listing(String review, String step, Optional<String> outcome) {}

  /** Whether an item is taken in public. */
  public enum Publicity {
    PUBLIC,
    EXEMPT,
    /** Not specified by the framework. The item is hidden from the public. */
    NOT_SET
  }

  public AgendaItem {
    months = Set.copyOf(months);
    lists = List.copyOf(lists);
  }

  /** Returns whether the item is on the agenda of a meeting on the given day. */
  public boolean on(LocalDate day) {
    return lists.isEmpty() && (months.isEmpty() || months.contains(day.getMonth()));
  }

  public boolean isPublic() {
    return publicity == Publicity.PUBLIC;
  }

  /**
   * Returns the name with its publicity, such as "Homicide reviews (exempt: about named people)".
   */
  public String displayText() {
    String listed =
        name
            + shows.map(list -> ", listing the " + list.keyword() + " and their owners").orElse("");
    return switch (publicity) {
      case PUBLIC -> listed + " (in public)";
      case EXEMPT -> listed + " (exempt: " + because.orElse("no reason given") + ")";
      case NOT_SET -> listed;
    };
  }
}
