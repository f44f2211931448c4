package org.candour.web.common.form;

import java.util.List;
import org.candour.domain.form.Option;
import org.candour.domain.learning.Theme;
import org.candour.domain.learning.Themes;

/** View model of a group of checkboxes that share a form field name. */
public record CheckboxGroup(
    String name, String legend, String hint, List<Question.Pick> picks, String error) {
  private static final int LONG_LIST = 12;
  private static final int SHORT_LABEL = 50;

  /** Builds the group with the submitted selection and its error. */
  public static CheckboxGroup of(
      String name,
      String legend,
      String hint,
      List<Option> options,
      FormData form,
      List<FieldError> errors) {
    List<String> picked = form.all(name);
    return new CheckboxGroup(
        name,
        legend,
        hint,
        options.stream()
            .map(
                option ->
                    new Question.Pick(option.id(), option.label(), picked.contains(option.id())))
            .toList(),
        FieldError.messageFor(name, errors));
  }

  /**
   * Builds the choice of themes.
   *
   * @param kept the themes that the item already has, which are offered even if retired
   */
  public static CheckboxGroup ofThemes(
      Themes themes, List<String> kept, String hint, FormData form, List<FieldError> errors) {
    return of(
        "themes",
        "Themes",
        hint,
        themes.offered(kept).stream().map(theme -> new Option(theme.id(), label(theme))).toList(),
        form,
        errors);
  }

  /** Returns a theme's name, and whether it is a priority or retired. */
  public static String label(Theme theme) {
    return theme.name() + (theme.retired() ? " (retired)" : theme.priority() ? " (priority)" : "");
  }

  /** Whether it is a long list of short labels, which fits in columns. */
  public boolean inColumns() {
    return picks.size() > LONG_LIST
        && picks.stream().allMatch(pick -> pick.label().length() <= SHORT_LABEL);
  }
}
