package org.candour.config.form;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.rule.Sentence;

/**
 * The sentence that the editor proposes for a criterion.
 *
 * @param root the policy that names the criterion's facts
 */
public record CriterionWording(PolicyNode root) {
  /** Returns the sentence; empty if the criterion has no list of conditions. */
  public String of(PolicyNode criterion) {
    PolicyNode group = unwrap(criterion);
    return ConditionForm.combinerOf(group)
        .map(
            how ->
                "“"
                    + criterion.text("name")
                    + "” is met if "
                    + how
                    + " these apply: "
                    + Sentence.withFullStop(list(group.items(how))))
        .orElse("");
  }

  /** Returns whether a section's wording is the proposed sentence, and not someone's own. */
  boolean isProposed(PolicyNode section) {
    return section.has("says") && section.text("says").equals(of(section));
  }

  /** All or any of one group is just that group. */
  private static PolicyNode unwrap(PolicyNode group) {
    List<PolicyNode> items =
        ConditionForm.combinerOf(group)
            .filter(how -> !how.equals("none of"))
            .map(group::items)
            .orElse(List.of());
    return items.size() == 1 && ConditionForm.combinerOf(items.get(0)).isPresent()
        ? unwrap(items.get(0))
        : group;
  }

  private String list(List<PolicyNode> conditions) {
    return conditions.stream().map(this::describe).collect(Collectors.joining("; "));
  }

  private String describe(PolicyNode condition) {
    PolicyNode group = unwrap(condition);
    Optional<String> how = ConditionForm.combinerOf(group);
    if (how.isPresent()) {
      return how.get() + " these (" + list(group.items(how.get())) + ")";
    }
    String fact = SectionNames.nameOf(root.get("facts"), condition.text("fact"));
    if (condition.keys().equals(List.of("fact"))) {
      return fact;
    }
    if (condition.has("words")) {
      return condition.text("words");
    }
    return ConditionForm.answerLabel(root, condition)
        .orElseGet(() -> condition.isText() ? condition.text() : settings(condition));
  }

  private String settings(PolicyNode condition) {
    return condition.children().stream()
        .map(
            setting ->
                (setting.key().equals("fact") ? "" : setting.key() + " ")
                    + (setting.isText()
                        ? SectionNames.nameOf(root.get("facts"), setting.text())
                        : list(setting.isList() ? setting.items() : setting.children())))
        .collect(Collectors.joining(" "));
  }
}
