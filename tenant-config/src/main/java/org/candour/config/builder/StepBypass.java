package org.candour.config.builder;

import java.util.List;
import org.candour.config.form.EditablePolicy;
import org.candour.config.tree.PolicyPath;

/**
 * Closes the gap that removing a step would leave: the steps that wait for it wait for its own
 * prerequisites instead.
 *
 * @param policy the policy with the new order, which still has the step
 * @param relinked the names of the steps whose order changed
 */
public record StepBypass(EditablePolicy policy, List<String> relinked) {

  /** Bypasses the step at a path. Any other path leaves the policy as it is. */
  public static StepBypass of(EditablePolicy policy, String at) {
    PolicyPath path = PolicyPath.of(at);
    if (!path.isStep()) {
      return new StepBypass(policy, List.of());
    }
    PolicyDocument document = new PolicyDocument(policy);
    StepOrder order = new StepOrder(document.root().at(path.parent()));
    List<String> names =
        new StepRelinker(order.steps()).bypass(path.key()).stream().map(order::name).toList();
    return new StepBypass(EditablePolicy.of(document.text()).orElse(policy), names);
  }
}
