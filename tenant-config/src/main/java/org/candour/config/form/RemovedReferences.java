package org.candour.config.form;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.candour.config.edit.YamlEdits;
import org.candour.config.tree.PolicyNode;

/** Removes the mentions of a question or step that mean nothing once it has gone. */
public final class RemovedReferences {
  private static final String LABELS = "labels";
  private static final String UNLESS_DONE = "unless done";

  private RemovedReferences() {}

  /** Returns an edited text without the mentions of whatever the edit removed. */
  public static String apply(EditablePolicy before, String edited) {
    return EditablePolicy.of(edited).map(after -> apply(before.root(), after)).orElse(edited);
  }

  private static String apply(PolicyNode before, EditablePolicy after) {
    PolicyNode root = after.root().copy();
    boolean changed = false;
    for (PolicyNode review : root.get("reviews").children()) {
      PolicyNode old = before.get("reviews").get(review.key());
      if (!old.equals(review) || !before.get("facts").keys().equals(root.get("facts").keys())) {
        Set<String> questions = questions(before, old);
        questions.removeAll(questions(root, review));
        Set<String> steps = new HashSet<>(old.get("steps").keys());
        review.get("steps").keys().forEach(steps::remove);
        changed |= dropLabels(review.get("report"), questions);
        changed |= dropUnlessDone(review, steps);
      }
    }
    return changed
        ? YamlEdits.apply(after.yaml(), YamlEdits.between(after.root(), root))
        : after.yaml();
  }

  /** Returns the ids of the case details, and of a review's own questions. */
  private static Set<String> questions(PolicyNode root, PolicyNode review) {
    Set<String> ids = new HashSet<>(root.get("facts").keys());
    review.descendants().forEach(node -> ids.addAll(node.get("asks").keys()));
    return ids;
  }

  private static boolean dropLabels(PolicyNode report, Set<String> removed) {
    if (report.get(LABELS).keys().stream().noneMatch(removed::contains)) {
      return false;
    }
    if (!report.get(LABELS).remove(removed).hasKeys()) {
      report.remove(LABELS);
    }
    return true;
  }

  private static boolean dropUnlessDone(PolicyNode review, Set<String> removed) {
    List<PolicyNode> outcomes =
        review
            .descendants()
            .filter(node -> node.texts(UNLESS_DONE).stream().anyMatch(removed::contains))
            .toList();
    for (PolicyNode outcome : outcomes) {
      List<String> kept =
          outcome.texts(UNLESS_DONE).stream().filter(step -> !removed.contains(step)).toList();
      if (kept.isEmpty()) {
        outcome.remove(UNLESS_DONE);
      } else {
        outcome.set(UNLESS_DONE, kept);
      }
    }
    return !outcomes.isEmpty();
  }
}
