package org.candour.config;

import java.util.List;
import java.util.Optional;
import org.candour.config.defect.Defect;
import org.candour.config.example.Examples;
import org.candour.framework.Framework;

/**
 * The result of reading a framework: either the framework with its examples, or all its validation
 * errors.
 *
 * @param warnings non-blocking findings, which are reported only for a document that parses
 */
public record ReadFramework(
    Optional<Framework> framework, Examples examples, List<Defect> defects, List<Defect> warnings) {
  public ReadFramework {
    defects = List.copyOf(defects);
    warnings = List.copyOf(warnings);
  }
}
