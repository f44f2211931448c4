package org.candour.casework.actions;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.casework.store.actions.ActionFilter;
import org.candour.criteria.Value;
import org.candour.engine.actions.ActionStanding.State;

/**
 * Search criteria for actions across all cases.
 *
 * @param agency the responsible agency; empty matches any
 * @param type the type of the originating review; empty matches any
 * @param which the progress filter
 * @param text text that the action must contain; empty matches all
 */
public record ActionsWanted(String agency, String type, Which which, String text) {
  /** A filter on the progress of actions. */
  public enum Which {
    OPEN("Open"),
    OVERDUE("Overdue"),
    WAITING("Waiting to be accepted"),
    CLOSED("Closed"),
    ALL("All");

    private final String words;

    Which(String words) {
      this.words = words;
    }

    public String words() {
      return words;
    }

    /** Returns the value used in URLs. */
    public String code() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Parses a code, defaulting to {@code OPEN}. */
    public static Which of(String code) {
      return Arrays.stream(values())
          .filter(one -> one.code().equals(code))
          .findFirst()
          .orElse(OPEN);
    }
  }

  /** Returns criteria that match all open actions. */
  public static ActionsWanted open() {
    return new ActionsWanted("", "", Which.OPEN, "");
  }

  /**
   * Widens the open filter to all actions, because a board reviewing what has changed also needs
   * the completed ones.
   */
  public ActionsWanted forABoard() {
    return which == Which.OPEN ? new ActionsWanted(agency, type, Which.ALL, text) : this;
  }

  ActionFilter filter(LocalDate today) {
    ActionFilter all =
        new ActionFilter(
            said(agency), said(type), ActionFilter.all().states(), Optional.empty(), false);
    return switch (which) {
      case OPEN -> all.in(state -> state.isOpen() || state.waits());
      case OVERDUE -> all.in(State::isOpen).before(today);
      case WAITING -> all.in(State::waits);
      case CLOSED -> all.in(state -> !state.isOpen() && !state.waits());
      case ALL -> all;
    };
  }

  private static Optional<String> said(String text) {
    return Optional.of(text).filter(its -> !its.isBlank());
  }

  /**
   * Returns whether the search text occurs in the action's reference, owner, description, reports
   * or recommendation.
   */
  boolean isIn(ActionView view) {
    String wanted = text.strip().toLowerCase(Locale.UK);
    return wanted.isEmpty()
        || Stream.of(
                Stream.of(view.reference(), view.owner(), view.action().what().words()),
                view.recommendation().stream(),
                view.action().said().stream()
                    .flatMap(said -> said.text().stream())
                    .map(Value::words))
            .flatMap(Function.identity())
            .anyMatch(said -> said.toLowerCase(Locale.UK).contains(wanted));
  }
}
