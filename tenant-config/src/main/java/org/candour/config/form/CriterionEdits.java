package org.candour.config.form;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdits;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.pathway.Step;
import org.candour.engine.progress.ReviewOutcome;

/** Keeps a criterion's proposed wording, questions and flagged outcomes in step with it. */
final class CriterionEdits {
  /** The sections that hold criteria, and those that {@link CriterionWording} draws on. */
  private static final List<String> READ = List.of("reviews", "facts");

  private CriterionEdits() {}

  /** Returns an edited text with the edits that its changes to criteria call for. */
  static String apply(EditablePolicy before, String edited) {
    return EditablePolicy.of(edited).map(after -> apply(before, after)).orElse(edited);
  }

  static String apply(EditablePolicy before, EditablePolicy after) {
    PolicyPath changed = before.layout().difference(after.layout());
    if (!changed.isRoot() && READ.stream().noneMatch(changed::isWithin)) {
      return after.yaml();
    }
    PolicyNode root = after.root().copy();
    for (PolicyNode review : root.get("reviews").children()) {
      PolicyNode oldReview = before.root().get("reviews").get(review.key());
      for (PolicyNode criterion : review.get("tests").children()) {
        PolicyNode old = oldReview.get("tests").get(criterion.key());
        String wording = new CriterionWording(root).of(criterion);
        if (new CriterionWording(before.root()).isProposed(old)
            && criterion.get("says").equals(old.get("says"))
            && !wording.isEmpty()) {
          criterion.set("says", wording);
        }
        if (!criterion.equals(old)) {
          new LocalCriteria(review).follow(old, criterion, decisions(before, review));
        }
      }
    }
    return root.equals(after.root())
        ? after.yaml()
        : YamlEdits.apply(after.yaml(), YamlEdits.between(after.root(), root));
  }

  private static List<PolicyNode> decisions(EditablePolicy policy, PolicyNode review) {
    Stream<Step.Decision> main =
        policy.framework().flatMap(framework -> framework.pathway(review.key())).stream()
            .flatMap(type -> ReviewOutcome.mainDecisions(type).stream());
    return main.map(step -> review.get("steps").get(step.id())).toList();
  }
}
