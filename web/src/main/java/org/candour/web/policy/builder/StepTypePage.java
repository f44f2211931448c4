package org.candour.web.policy.builder;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.builder.StepPlace;
import org.candour.config.pathway.StepType;
import org.candour.web.common.form.FormData;

/**
 * View model of the page that asks for a new step's type.
 *
 * @param place the fields that say where the step goes
 */
public record StepTypePage(
    String caption,
    String action,
    String cancel,
    List<FormData.HiddenField> place,
    List<Choice> choices) {

  /**
   * A type of step.
   *
   * @param whyNot why it cannot work here; empty if it can
   */
  public record Choice(String value, String group, String label, String hint, String whyNot) {}

  static StepTypePage of(StepPlace place, String action, String cancel, FormData query) {
    return new StepTypePage(
        place.caption(),
        action,
        cancel,
        carried(query, StepPlace.FOLLOWS, StepPlace.PRECEDES),
        Stream.of(StepType.values())
            .map(
                type ->
                    new Choice(
                        type.name(),
                        type.group(),
                        type.label(),
                        type.hint(),
                        place.whyNot(type).orElse("")))
            .toList());
  }

  static List<FormData.HiddenField> carried(FormData data, String... names) {
    return Stream.of(names)
        .flatMap(
            name -> data.all(name).stream().map(value -> new FormData.HiddenField(name, value)))
        .toList();
  }
}
