package org.candour.application.policy;

import java.util.function.Supplier;
import org.candour.application.common.store.policy.PolicyText;

/**
 * A bundled template adapted to a partnership. Its name, region and date are filled in, so that a
 * comparison shows only real policy differences.
 *
 * @param message one sentence on whom the template is for
 * @param begun whether the partnership's policy was created from it
 * @param text prepares the text, which a list of templates does not need
 */
public record TemplateView(
    String id, String name, String message, boolean begun, Supplier<PolicyText> text) {
  public PolicyText policy() {
    return text.get();
  }
}
