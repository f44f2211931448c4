package org.candour.config.builder;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.candour.config.builder.Entries.RowKey;
import org.candour.config.form.FormField;
import org.candour.config.form.OptionRestriction;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.PolicyIdGenerator;
import org.candour.config.form.SectionNames;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.criteria.StatutoryReview;

/**
 * The options of a decision, on its step's form.
 *
 * @param steps the steps that an option can go back to
 */
record OptionInputs(PolicyNode current, List<PolicyFormOption> steps, PolicyPath stepPath) {
  private static final String LIST = "option";
  private static final String CLOSES = "closes";
  private static final String REOPENS = "reopens";
  private static final String COUNTS_AS = "counts as";
  private static final String LEADS_TO = "leads to";

  /** Separates what an option counts as from the review that it leads to, in one choice. */
  private static final String SEPARATOR = "=";

  private static final List<PolicyFormOption> CATEGORIES =
      PolicyFormOption.listOf(
          "",
          "It does not decide whether to hold a review",
          statutory(StatutoryReview.CHILD),
          "A statutory review of a child’s case",
          statutory(StatutoryReview.ADULT),
          "A statutory review of an adult’s case",
          statutory(StatutoryReview.DOMESTIC_ABUSE),
          "A statutory review of a domestic abuse death",
          statutory(StatutoryReview.OTHER),
          "Another statutory review",
          "learning-review",
          "A review that is not statutory",
          "other-action",
          "Other action, but no review",
          "no-further-action",
          "No further action");

  private static String statutory(StatutoryReview kind) {
    return "statutory-review" + SEPARATOR + kind.keyword();
  }

  void fill(FormValues values) {
    for (String id : current.keys()) {
      RowKey row = Entries.row(LIST, id);
      List<String> categories = current.get(id).texts(COUNTS_AS);
      values.put(row.field("name"), SectionNames.nameOf(current, id));
      values.put(row.field("effect"), effect(current.get(id)));
      values.put(
          row.field("category"),
          categories.size() > 1
              ? FormField.KEEP
              : String.join("", categories)
                  + current.get(id).findText(LEADS_TO).map(SEPARATOR::concat).orElse(""));
    }
  }

  private static String effect(PolicyNode option) {
    List<String> effects = new ArrayList<>();
    option.texts(REOPENS).forEach(step -> effects.add(REOPENS + "=" + step));
    if (option.text(CLOSES).equals("yes")) {
      effects.add(CLOSES);
    }
    return effects.size() > 1 ? FormField.KEEP : String.join("", effects);
  }

  private List<RowKey> rows(Entries entries) {
    return entries.rows(LIST, current.keys(), current.keys().isEmpty() ? 4 : 1);
  }

  InputGroup group(Entries entries, FormField escalation) {
    List<PolicyFormOption> effects =
        PolicyFormOption.listOf("", "The review continues", CLOSES, "The review ends");
    steps.forEach(
        step ->
            effects.addAll(
                PolicyFormOption.listOf(
                    REOPENS + "=" + step.value(), "Go back to: " + step.label())));
    List<InputGroup.Row> rows = new ArrayList<>();
    for (RowKey row : rows(entries)) {
      List<FormField> inputs = new ArrayList<>();
      inputs.add(FormField.text(row.field("name"), "Name"));
      inputs.add(FormField.select(row.field("effect"), "What happens next?", effects));
      inputs.add(
          FormField.select(row.field("category"), "What kind of outcome is this?", CATEGORIES));
      if (!row.isNew()) {
        inputs.add(FormField.check(row.field("remove"), "Remove"));
      }
      rows.add(
          new InputGroup.Row(
              "Option " + (rows.size() + 1),
              inputs,
              "",
              row.isNew() ? "" : stepPath + ".options." + row.id()));
    }
    return new InputGroup(
        "options",
        "Options",
        "After saving, select + under an option to add the steps that follow it.",
        rows,
        "Add more options",
        List.of(escalation));
  }

  void apply(Entries entries, PolicyNode options) {
    List<String> names = new ArrayList<>();
    List<RowKey> rows = rows(entries);
    for (RowKey row : rows) {
      if (entries.ticked(row.field("remove"))) {
        options.remove(row.id());
      } else if (!entries.isBlank(row, "name", "effect", "category")) {
        String name = entries.name(row.field("name"), "Enter the name of the option", names);
        names.add(name);
        if (entries.changed(row.field("name"), row.field("effect"), row.field("category"))) {
          Set<String> taken = new HashSet<>(current.keys());
          taken.addAll(options.keys());
          String id = row.isNew() ? PolicyIdGenerator.of(name, taken) : row.id();
          PolicyNode option = options.open(id).set("name", name);
          applyEffect(entries, row, option);
          if (row.isNew()) {
            OptionRestriction.inherit(current, option);
            requireKind(entries, row, option);
          }
          if (option.keys().size() == 1) {
            options.set(id, name);
          }
        }
      }
    }
    if (names.isEmpty() || (names.size() == 1 && current.keys().size() != 1)) {
      entries.reject(
          rows.get(names.size()).field("name"), "Enter at least 2 options for the decision");
    }
  }

  /** One option without a kind would take the whole decision out of the figures. */
  private void requireKind(Entries entries, RowKey row, PolicyNode option) {
    if (current.hasKeys()
        && !option.has(COUNTS_AS)
        && current.children().stream().allMatch(other -> other.has(COUNTS_AS))) {
      entries.reject(
          row.field("category"), "Select the kind of outcome, so that the figures can count it");
    }
  }

  private static void applyEffect(Entries entries, RowKey row, PolicyNode option) {
    if (entries.changed(row.field("effect"))) {
      String effect = entries.text(row.field("effect"));
      option.set(CLOSES, effect.equals(CLOSES) ? "yes" : "");
      option.set(
          REOPENS,
          effect.startsWith(REOPENS) ? List.of(effect.substring(REOPENS.length() + 1)) : List.of());
    }
    if (entries.changed(row.field("category"))) {
      String[] kind = entries.text(row.field("category")).split(SEPARATOR, 2);
      option.set(COUNTS_AS, kind[0]).set(LEADS_TO, kind.length > 1 ? kind[1] : "");
    }
  }
}
