package org.candour.config.repair;

import java.util.List;
import org.candour.application.store.policy.PolicyText;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleResult;
import org.candour.config.example.ExampleSuite;
import org.candour.domain.framework.Framework;
import org.candour.proof.ByteString;

/**
 * The problems in a draft's examples, which block its submission. Both the checks page and the
 * refusal use this, so they always agree.
 *
 * @param defects the validation errors in the examples
 * @param failing the examples that fail
 */
public record ExampleProblems(List<FrameworkError> defects, List<ExampleResult> failing) {
  public ExampleProblems {
    defects = List.copyOf(defects);
    failing = List.copyOf(failing);
  }

  /** Returns no problems, as when the policy itself has errors and no example can be run. */
  public static ExampleProblems none() {
    return new ExampleProblems(List.of(), List.of());
  }

  /**
   * Runs all the examples, unless they are cached as passing.
   *
   * @param held the parsed framework, with its provisional effective date
   * @param own the examples embedded in its text
   */
  public static ExampleProblems of(Framework held, ExampleSuite own, PolicyText policy) {
    ByteString key = PassingExamplesCache.key(held, policy);
    if (PassingExamplesCache.contains(key)) {
      return none();
    }
    DraftExampleRunner played = DraftExampleRunner.of(held, own, policy.examples());
    ExampleProblems faults = new ExampleProblems(played.defects(), played.failing());
    if (faults.equals(none())) {
      PassingExamplesCache.add(key);
    }
    return faults;
  }
}
