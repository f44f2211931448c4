package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.config.form.PolicyFormOption;

/**
 * A control on a builder form.
 *
 * @param choices the radio buttons of a {@link Widget#CHOICE}, each of which reveals more controls
 */
public record Input(
    String name,
    Widget widget,
    String label,
    String hint,
    List<PolicyFormOption> options,
    List<Choice> choices) {

  /** The value of a ticked {@link Widget#CHECK}. */
  public static final String YES = "yes";

  /** The option for a setting that the form cannot represent, and so leaves unchanged. */
  public static final String KEEP = "keep";

  /** The type of control. */
  public enum Widget {
    TEXT,
    LINES,
    SELECT,
    RADIOS,
    BOXES,
    /** A single checkbox. */
    CHECK,
    /** A number with a unit of time. */
    AMOUNT,
    CHOICE
  }

  /** A radio button and the controls that it reveals. */
  public record Choice(String value, String label, List<Input> inputs) {}

  static Input of(Widget widget, String name, String label) {
    return of(widget, name, label, List.of());
  }

  static Input of(Widget widget, String name, String label, List<PolicyFormOption> options) {
    return new Input(name, widget, label, "", options, List.of());
  }

  static Input text(String name, String label) {
    return of(Widget.TEXT, name, label);
  }

  static Input check(String name, String label) {
    return of(Widget.CHECK, name, label);
  }

  static Input select(String name, String label, List<PolicyFormOption> options) {
    return of(Widget.SELECT, name, label, options);
  }

  static Input oneOf(String name, String label, List<Choice> choices) {
    return new Input(name, Widget.CHOICE, label, "", List.of(), choices);
  }

  static Choice choice(String value, String label, Input... inputs) {
    return new Choice(value, label, List.of(inputs));
  }

  /** Creates options from alternating values and labels. */
  static List<PolicyFormOption> optionsOf(String... valuesAndLabels) {
    List<PolicyFormOption> options = new ArrayList<>();
    for (int i = 0; i < valuesAndLabels.length; i += 2) {
      options.add(new PolicyFormOption(valuesAndLabels[i], valuesAndLabels[i + 1], ""));
    }
    return options;
  }

  static List<PolicyFormOption> withFirst(
      String value, String label, List<PolicyFormOption> others) {
    return Stream.concat(optionsOf(value, label).stream(), others.stream()).toList();
  }

  Input withHint(String text) {
    return new Input(name, widget, label, text, options, choices);
  }
}
