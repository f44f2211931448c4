package org.candour.application.common.policytext;

import java.util.Optional;
import org.candour.application.common.store.policy.PolicyText;

/**
 * The bundled text that a partnership's policy derives from, which is the base for merging an
 * update.
 *
 * @param version the number of the bundled version, or of the template's edition
 * @param template the template as the partnership last took it; empty for a bundled framework
 */
public record PolicyOrigin(int version, Optional<TemplateCopy> template) {
  /** A template's id, with its text at some time. */
  public record TemplateCopy(String id, PolicyText text) {}
}
