package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.form.PolicyFormOption;
import org.candour.web.common.form.FormData;
import org.candour.web.policy.parts.PolicyFieldView.BranchView;
import org.candour.web.policy.parts.PolicyFieldView.GroupView;
import org.candour.web.policy.parts.PolicyFieldView.PickView;

/** Lays out the fields of a policy form, given the input so far. */
public record PolicyFieldViews(Style style, OpenDraft draft, FormData data) {

  /** The two kinds of form, which fold away long lists at different lengths. */
  public enum Style {
    SECTION(8, 3),
    BUILDER(6, Integer.MAX_VALUE);

    private final int maxCheckboxes;
    private final int maxBranches;

    Style(int maxCheckboxes, int maxBranches) {
      this.maxCheckboxes = maxCheckboxes;
      this.maxBranches = maxBranches;
    }
  }

  /** Leaves out an optional group of checkboxes that has none. */
  public List<PolicyFieldView> of(List<FormField> fields) {
    return fields.stream()
        .filter(
            field ->
                field.widget() != Widget.BOXES || field.required() || !options(field).isEmpty())
        .map(this::view)
        .toList();
  }

  private PolicyFieldView view(FormField field) {
    List<PolicyFormOption> options = options(field);
    boolean foldsOptions = field.widget() == Widget.BOXES && options.size() > style.maxCheckboxes;
    List<PolicyFormOption> shown = new ArrayList<>();
    List<PolicyFormOption> folded = new ArrayList<>();
    for (PolicyFormOption option : options) {
      if (foldsOptions && !isPicked(field, option.value())) {
        folded.add(option);
      } else {
        shown.add(option);
      }
    }

    List<BranchView> branches = branches(field);
    boolean foldsBranches =
        branches.size() > style.maxBranches
            && branches.stream().anyMatch(branch -> branch.pick().picked());
    Predicate<BranchView> isFolded = branch -> foldsBranches && !branch.pick().picked();
    return new PolicyFieldView(
        field,
        groups(field, shown, 0),
        groups(field, folded, shown.size()),
        branches.stream().filter(isFolded.negate()).toList(),
        branches.stream().filter(isFolded).toList());
  }

  private List<BranchView> branches(FormField field) {
    List<BranchView> views = new ArrayList<>();
    for (FormField.Branch branch : field.branches()) {
      views.add(
          new BranchView(
              pick(field, views.size(), branch.key(), branch.label()), of(branch.fields())));
    }
    return views;
  }

  /** Returns the options, preceded by any current value that is not among them. */
  private List<PolicyFormOption> options(FormField field) {
    List<PolicyFormOption> options = new ArrayList<>();
    List<String> unlisted =
        data.all(field.name()).stream()
            .filter(value -> !value.isBlank() && !field.offers(value))
            .distinct()
            .toList();
    if (field.isGenerated() && !field.options().isEmpty()) {
      unlisted.forEach(
          value ->
              options.add(0, new PolicyFormOption(value, describe(value, FormField.AS_IT_IS), "")));
    } else if (style == Style.BUILDER
        && (field.widget() == Widget.SELECT || field.widget() == Widget.BOXES)) {
      unlisted.forEach(
          value ->
              options.add(
                  new PolicyFormOption(
                      value, describe(value, FormField.KEEP).replace('-', ' '), "")));
    }
    options.addAll(field.options());
    return options;
  }

  private String describe(String value, String placeholder) {
    if (value.equals(placeholder)) {
      return "Keep the current setting";
    }
    return draft
        .read()
        .text()
        .map(policy -> policy.lexicon().withDisplayNames(value))
        .orElse(value);
  }

  private List<GroupView> groups(FormField field, List<PolicyFormOption> options, int offset) {
    Map<String, List<PickView>> groups = new LinkedHashMap<>();
    if (style == Style.BUILDER) {
      groups.put("", new ArrayList<>()); // Ungrouped options come first.
    }
    for (int i = 0; i < options.size(); i++) {
      PolicyFormOption option = options.get(i);
      groups
          .computeIfAbsent(option.group(), name -> new ArrayList<>())
          .add(pick(field, offset + i, option.value(), option.label()));
    }
    groups.values().removeIf(List::isEmpty);
    List<PolicyFormOption> toDistinguish = style == Style.BUILDER ? field.options() : options;
    boolean named = toDistinguish.stream().map(PolicyFormOption::group).distinct().count() > 1;
    return groups.entrySet().stream()
        .map(group -> new GroupView(named ? group.getKey() : "", group.getValue()))
        .toList();
  }

  private PickView pick(FormField field, int index, String value, String label) {
    String id = PolicyFieldView.id(field.name()) + (index == 0 ? "" : "-" + (index + 1));
    return new PickView(id, value, label, isPicked(field, value));
  }

  private boolean isPicked(FormField field, String value) {
    return value.isEmpty()
        ? data.text(field.name()).isEmpty()
        : data.all(field.name()).contains(value);
  }

  /** Returns options as the control macros take them: labels by value. */
  static Map<String, String> labels(List<PolicyFormOption> options) {
    Map<String, String> labels = new LinkedHashMap<>();
    options.forEach(option -> labels.putIfAbsent(option.value(), option.label()));
    return labels;
  }
}
