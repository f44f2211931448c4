package org.candour.config.form;

import java.util.Optional;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DefaultReturnQuestion;

/**
 * Shows the editor the {@link DefaultReturnQuestion}, which a return asks only while its policy
 * writes no question of its own.
 */
public final class ReturnQuestions {
  public static final String DEFAULT = DefaultReturnQuestion.FIELD.id();

  private ReturnQuestions() {}

  /**
   * Returns a copy of a form's questions, led by the default one if that is asked but not written.
   */
  public static PolicyNode of(EditablePolicy policy, Framework framework, PolicyPath form) {
    PolicyNode questions = PolicyNode.empty();
    unwritten(policy, framework, form).ifPresent(question -> questions.put(DEFAULT, question));
    return questions.putAll(policy.at(form.child("asks")).copy());
  }

  /** Returns the default question as a policy would write it, if this form relies on it. */
  static Optional<PolicyNode> unwritten(
      EditablePolicy policy, Framework framework, PolicyPath form) {
    if (!form.isStep() || policy.has(form.child("asks").child(DEFAULT))) {
      return Optional.empty();
    }
    return form.stepIn(framework).stream()
        .flatMap(step -> step.questions().stream())
        .filter(question -> question.field().equals(DefaultReturnQuestion.FIELD))
        .findFirst()
        .map(
            question ->
                PolicyNode.empty()
                    .set("name", question.field().label())
                    .set("hint", question.field().hint().orElse(""))
                    .set("takes", "text")
                    .set("for", question.onlyFor().stream().findFirst().orElse("")));
  }
}
