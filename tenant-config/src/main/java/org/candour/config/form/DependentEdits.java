package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/** The further edits that make a form's change to a step or criterion do just what it says. */
public final class DependentEdits {
  /** An event that does not say who acted, such as "the report was sent". */
  private static final Pattern IMPERSONAL = Pattern.compile("(?!.* by ).* (was|were) .*");

  private DependentEdits() {}

  /** Returns an edited text with the edits that it calls for. */
  public static String apply(EditablePolicy before, String edited) {
    Optional<EditablePolicy> after = EditablePolicy.of(edited);
    if (after.isEmpty()) {
      return edited;
    }
    List<YamlEdit> edits = new ArrayList<>();
    PolicyPath changed = before.layout().difference(after.get().layout());
    for (PolicyPath step : before.paths()) {
      boolean touched = changed.isRoot() || changed.isWithin(step) || step.isWithin(changed);
      if (touched
          && step.isStep()
          && after.get().has(step)
          && !before.at(step).equals(after.get().at(step))) {
        keepDefaultQuestion(before, after.get(), step).ifPresent(edits::add);
        dropOutdatedEvent(before.at(step), after.get().at(step)).ifPresent(edits::add);
      }
    }
    return edits.isEmpty()
        ? CriterionEdits.apply(before, after.get())
        : CriterionEdits.apply(before, YamlEdits.apply(edited, edits));
  }

  /**
   * Writes out a return's default question, which a question of the policy's own would displace.
   */
  private static Optional<YamlEdit> keepDefaultQuestion(
      EditablePolicy before, EditablePolicy after, PolicyPath step) {
    PolicyPath asks = step.child("asks");
    List<String> questionKeys = List.of("asks", "must contain");
    if (before.at(step).only(questionKeys).equals(after.at(step).only(questionKeys))) {
      return Optional.empty();
    }
    return before
        .framework()
        .flatMap(framework -> ReturnQuestions.unwritten(before, framework, step))
        .map(
            question ->
                PolicyNode.empty().put(ReturnQuestions.DEFAULT, question).putAll(after.at(asks)))
        .map(questions -> after.layout().editToSet(asks, questions));
  }

  /** Without the event that names its former owner, deadlines are described by the step's name. */
  private static Optional<YamlEdit> dropOutdatedEvent(PolicyNode old, PolicyNode now) {
    PolicyNode event = now.get("event");
    boolean outdated =
        !old.get("who").equals(now.get("who"))
            && event.exists()
            && event.equals(old.get("event"))
            && !IMPERSONAL.matcher(event.text()).matches();
    return outdated ? Optional.of(new YamlEdit.Remove(event.path().text())) : Optional.empty();
  }
}
