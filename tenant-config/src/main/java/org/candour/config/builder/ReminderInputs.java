package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.tree.PolicyNode;

/** A step's own reminders, on its form. */
record ReminderInputs(EditablePolicy policy, PolicyNode step) {
  private static final String EARLY = "remind-before";
  private static final String LATE = "remind-after";
  private static final String TELLS = "remind-tells";
  private static final String BEFORE = "working days before";
  private static final String AFTER = "working days after";

  private List<PolicyNode> rungs(String key) {
    return step.get("reminders").items("rungs").stream().filter(rung -> rung.has(key)).toList();
  }

  void fill(FormValues values) {
    values.put(
        EARLY, String.join(", ", rungs(BEFORE).stream().map(rung -> rung.text(BEFORE)).toList()));
    values.put(
        LATE, String.join(", ", rungs(AFTER).stream().map(rung -> rung.text(AFTER)).toList()));
    rungs(AFTER).forEach(last -> values.putAll(TELLS, last.texts("tells")));
  }

  List<FormField> inputs() {
    return List.of(
        FormField.text(EARLY, "Remind how many working days before it is due? (optional)")
            .withHint("For example, 5, 2. Leave both boxes empty for your usual reminders."),
        FormField.text(LATE, "Remind how many working days after it is due? (optional)"),
        FormField.of(
            Widget.BOXES,
            TELLS,
            "Who else gets the last overdue reminder? (optional)",
            policy.lexicon().options("posts", "chairs")));
  }

  void apply(Entries entries, PolicyDocument document, PolicyNode changed) {
    if (!entries.changed(EARLY, LATE, TELLS)) {
      return;
    }
    List<PolicyNode> rungs = new ArrayList<>(entered(entries, EARLY, BEFORE));
    List<PolicyNode> late = entered(entries, LATE, AFTER);
    rungs.addAll(late);
    if (!late.isEmpty()) {
      late.get(late.size() - 1).set("tells", entries.all(TELLS));
    } else if (!entries.all(TELLS).isEmpty()) {
      entries.reject(LATE, "Enter when the overdue reminder is sent, or clear who else gets it");
    }
    if (rungs.isEmpty()) {
      changed.remove("reminders");
      return;
    }
    if (!changed.has("reminders")) {
      String sentence = "“" + entries.text(PathwayStepForm.NAME) + "” has its own reminders.";
      new SourceInputs(policy)
          .defineRule(entries, document, changed.open("reminders"), sentence, "remind");
    }
    changed.open("reminders").set("rungs", rungs);
  }

  /** A reminder whose day is unchanged keeps its other settings. */
  private List<PolicyNode> entered(Entries entries, String field, String key) {
    List<String> days =
        Stream.of(entries.text(field).split("[,\\s]+"))
            .filter(day -> !day.isEmpty())
            .distinct()
            .toList();
    if (!days.stream().allMatch(day -> day.matches("[1-9]\\d?"))) {
      entries.reject(field, "Enter whole numbers from 1 to 99, such as 5, 2");
    }
    return days.stream()
        .map(
            day ->
                rungs(key).stream()
                    .filter(rung -> rung.get(key).is(day))
                    .findFirst()
                    .map(PolicyNode::copy)
                    .orElseGet(() -> PolicyNode.empty().set(key, day)))
        .toList();
  }
}
