package org.candour.config.builder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.config.builder.Entries.RowKey;
import org.candour.config.form.OptionRestriction;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.PolicyIdGenerator;

/**
 * The options of a decision, on its step's form.
 *
 * @param steps the steps that an option can go back to
 */
record OptionInputs(Node current, List<PolicyFormOption> steps, String stepPath) {
  private static final String LIST = "option";
  private static final String CLOSES = "closes";
  private static final String REOPENS = "reopens";
  private static final String COUNTS_AS = "counts as";
  private static final List<PolicyFormOption> CATEGORIES =
      Input.optionsOf(
          "", "None",
          "statutory-review", "A statutory review",
          "learning-review", "Another type of review",
          "no-further-action", "No further action");

  void fill(FormValues values) {
    for (String id : current.keys()) {
      RowKey row = Entries.row(LIST, id);
      List<String> categories = current.get(id).texts(COUNTS_AS);
      values.put(row.field("name"), current.nameOf(id));
      values.put(row.field("effect"), effect(current.get(id)));
      values.put(
          row.field("category"), categories.size() > 1 ? Input.KEEP : String.join("", categories));
    }
  }

  private static String effect(Node option) {
    List<String> effects = new ArrayList<>();
    option.texts(REOPENS).forEach(step -> effects.add(REOPENS + "=" + step));
    if (option.text(CLOSES).equals("yes")) {
      effects.add(CLOSES);
    }
    return effects.size() > 1 ? Input.KEEP : String.join("", effects);
  }

  private List<RowKey> rows(Entries entries) {
    return entries.rows(LIST, current.keys(), current.keys().isEmpty() ? 4 : 1);
  }

  InputGroup group(Entries entries, Input escalation) {
    List<PolicyFormOption> effects =
        Input.optionsOf("", "The review continues", CLOSES, "The review ends");
    steps.forEach(
        step ->
            effects.addAll(
                Input.optionsOf(REOPENS + "=" + step.value(), "Go back to: " + step.label())));
    List<InputGroup.Row> rows = new ArrayList<>();
    for (RowKey row : rows(entries)) {
      List<Input> inputs = new ArrayList<>();
      inputs.add(Input.text(row.field("name"), "Name"));
      inputs.add(Input.select(row.field("effect"), "What happens next?", effects));
      inputs.add(Input.select(row.field("category"), "Category in reports", CATEGORIES));
      if (!row.isNew()) {
        inputs.add(Input.check(row.field("remove"), "Remove"));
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

  void apply(Entries entries, Node options) {
    List<String> names = new ArrayList<>();
    List<RowKey> rows = rows(entries);
    for (RowKey row : rows) {
      if (entries.ticked(row.field("remove"))) {
        options.remove(List.of(row.id()));
      } else if (!entries.isBlank(row, "name", "effect", "category")) {
        String name = entries.name(row.field("name"), "Enter the name of the option", names);
        names.add(name);
        if (entries.changed(row.field("name"), row.field("effect"), row.field("category"))) {
          Set<String> taken = new HashSet<>(current.keys());
          taken.addAll(options.keys());
          String id = row.isNew() ? PolicyIdGenerator.of(name, taken) : row.id();
          Node option = options.open(id).set("name", name);
          applyEffect(entries, row, option);
          if (row.isNew()) {
            inheritRestriction(option);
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

  private void inheritRestriction(Node option) {
    Map<String, Object> keys = new HashMap<>();
    option.keys().forEach(key -> keys.put(key, option.items(key).get(0)));
    OptionRestriction.inherit(
        current.keys().stream().flatMap(id -> current.items(id).stream()).toList(), keys);
    option.set("when", keys.getOrDefault("when", "")).set("rule", keys.getOrDefault("rule", ""));
  }

  private static void applyEffect(Entries entries, RowKey row, Node option) {
    if (entries.changed(row.field("effect"))) {
      String effect = entries.text(row.field("effect"));
      option.set(CLOSES, effect.equals(CLOSES) ? "yes" : "");
      option.set(
          REOPENS,
          effect.startsWith(REOPENS) ? List.of(effect.substring(REOPENS.length() + 1)) : List.of());
    }
    if (entries.changed(row.field("category"))) {
      option.set(COUNTS_AS, entries.text(row.field("category")));
    }
  }
}
