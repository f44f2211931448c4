package org.candour.application.reviews.actions;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.store.actions.ActionFilter;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.engine.assessment.ActionStatus.State;

/**
 * Search criteria for actions across all cases.
 *
 * @param agency the responsible agency; empty matches any
 * @param type the type of the originating review; empty matches any
 * @param which the progress filter
 * @param text text that the action must contain; empty matches all
 */
public record ActionSearchCriteria(String agency, String type, ProgressFilter which, String text) {
  /** A filter on the progress of actions. */
  public enum ProgressFilter {
    OPEN("Open"),
    OVERDUE("Overdue"),
    WAITING("Awaiting sign-off"),
    CLOSED("Closed"),
    ALL("All");

    private final String text;

    ProgressFilter(String text) {
      this.text = text;
    }

    public String label() {
      return text;
    }

    /** Returns the value used in URLs. */
    public String code() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Parses a code, defaulting to {@code OPEN}. */
    public static ProgressFilter of(String code) {
      return Arrays.stream(values())
          .filter(progressFilter -> progressFilter.code().equals(code))
          .findFirst()
          .orElse(OPEN);
    }
  }

  /** Returns criteria that match all open actions. */
  public static ActionSearchCriteria open() {
    return new ActionSearchCriteria("", "", ProgressFilter.OPEN, "");
  }

  /**
   * Widens the open filter to all actions, because a board reviewing what has changed also needs
   * the completed ones.
   */
  public ActionSearchCriteria forABoard() {
    return which == ProgressFilter.OPEN
        ? new ActionSearchCriteria(agency, type, ProgressFilter.ALL, text)
        : this;
  }

  ActionFilter filter(LocalDate today) {
    ActionFilter all =
        new ActionFilter(
            nonBlank(agency), nonBlank(type), ActionFilter.all().states(), Optional.empty(), false);
    return switch (which) {
      case OPEN -> all.in(state -> state.isOpen() || state.waits());
      case OVERDUE -> all.in(State::isOpen).before(today);
      case WAITING -> all.in(State::waits);
      case CLOSED -> all.in(state -> !state.isOpen() && !state.waits());
      case ALL -> all;
    };
  }

  private static Optional<String> nonBlank(String text) {
    return Optional.of(text).filter(value -> !value.isBlank());
  }

  /**
   * Returns whether the search text occurs in the action's reference, owner, description, reports
   * or recommendation. Accents, punctuation and spacing need not match.
   */
  boolean matchesText(ActionView view) {
    String wanted = TextInput.strip(TextInput.singleLine(text)).toLowerCase(Locale.UK);
    List<String> terms = SearchNormaliser.terms(wanted);
    return wanted.isEmpty()
        || Stream.of(
                Stream.of(
                    view.reference(), view.owner(), view.action().description().displayText()),
                view.recommendation().stream(),
                view.action().updates().stream()
                    .flatMap(update -> update.text().stream())
                    .map(Value::displayText))
            .flatMap(Function.identity())
            .anyMatch(
                field ->
                    field.toLowerCase(Locale.UK).contains(wanted)
                        || (!terms.isEmpty()
                            && SearchNormaliser.matchesConsecutively(field, terms)));
  }
}
