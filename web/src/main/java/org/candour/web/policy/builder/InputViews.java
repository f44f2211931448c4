package org.candour.web.policy.builder;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.config.builder.Input;
import org.candour.config.form.PolicyFormOption;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.policy.parts.OpenDraft;
import org.candour.web.policy.parts.PolicyFieldView;
import org.candour.web.policy.parts.PolicyFieldView.BranchView;
import org.candour.web.policy.parts.PolicyFieldView.GroupView;
import org.candour.web.policy.parts.PolicyFieldView.PickView;

/** Maps a builder's controls to the field views that the policy forms share. */
record InputViews(OpenDraft draft, FormData formData, List<FieldError> errors) {
  /** A longer list of checkboxes shows only those that are ticked, with the rest folded away. */
  private static final int MANY = 6;

  List<PolicyFieldView> all(List<Input> inputs) {
    return inputs.stream()
        .filter(input -> input.widget() != Input.Widget.BOXES || !options(input).isEmpty())
        .map(this::view)
        .toList();
  }

  private PolicyFieldView view(Input input) {
    List<PolicyFormOption> options = options(input);
    boolean folds = input.widget() == Input.Widget.BOXES && options.size() > MANY;
    List<PolicyFormOption> shown =
        options.stream().filter(option -> !folds || isPicked(input, option.value())).toList();
    List<PolicyFormOption> folded =
        options.stream().filter(option -> folds && !isPicked(input, option.value())).toList();
    List<BranchView> branches = new ArrayList<>();
    for (Input.Choice choice : input.choices()) {
      branches.add(
          new BranchView(
              pick(input, branches.size(), choice.value(), choice.label()), all(choice.inputs())));
    }
    String unit = formData.text(input.name() + ".unit");
    return new PolicyFieldView(
        input.name(),
        PolicyFieldView.id(input.name()),
        input.widget().name().toLowerCase(Locale.ROOT),
        input.label(),
        input.hint(),
        false,
        formData.text(input.name()),
        unit,
        Question.Parts.of(input.name(), formData),
        groups(input, shown, 0),
        groups(input, folded, shown.size()),
        branches,
        FieldError.messageFor(PolicyFieldView.id(input.name()), errors));
  }

  /** Returns the options, preceded by any current value that is not among them. */
  private List<PolicyFormOption> options(Input input) {
    if (input.widget() != Input.Widget.SELECT && input.widget() != Input.Widget.BOXES) {
      return input.options();
    }
    Stream<PolicyFormOption> unlisted =
        formData.all(input.name()).stream()
            .filter(
                value ->
                    !value.isBlank()
                        && input.options().stream()
                            .noneMatch(option -> option.value().equals(value)))
            .distinct()
            .map(
                value ->
                    new PolicyFormOption(
                        value,
                        value.equals(Input.KEEP) ? "Keep the current setting" : describe(value),
                        ""));
    return Stream.concat(unlisted, input.options().stream()).toList();
  }

  private String describe(String value) {
    return draft
        .read()
        .text()
        .map(policy -> policy.lexicon().withDisplayNames(value))
        .orElse(value)
        .replace('-', ' ');
  }

  private boolean isPicked(Input input, String value) {
    return value.isEmpty()
        ? formData.text(input.name()).isEmpty()
        : formData.all(input.name()).contains(value);
  }

  private PickView pick(Input input, int index, String value, String label) {
    return new PickView(
        PolicyFieldView.id(input.name()) + (index == 0 ? "" : "-" + (index + 1)),
        value,
        label,
        isPicked(input, value));
  }

  private List<GroupView> groups(Input input, List<PolicyFormOption> options, int offset) {
    Map<String, List<PickView>> groups = new LinkedHashMap<>(Map.of("", new ArrayList<>()));
    for (int i = 0; i < options.size(); i++) {
      PolicyFormOption option = options.get(i);
      groups
          .computeIfAbsent(option.group(), name -> new ArrayList<>())
          .add(pick(input, offset + i, option.value(), option.label()));
    }
    groups.values().removeIf(List::isEmpty);
    boolean named = input.options().stream().map(PolicyFormOption::group).distinct().count() > 1;
    return groups.entrySet().stream()
        .map(group -> new GroupView(named ? group.getKey() : "", group.getValue()))
        .toList();
  }
}
