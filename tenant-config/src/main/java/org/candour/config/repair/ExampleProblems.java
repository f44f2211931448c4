package org.candour.config.repair;

import java.util.List;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleResult;
import org.candour.config.example.ExampleSuite;
import org.candour.domain.framework.Framework;
import org.candour.proof.ByteString;

/**
 * The problems in a draft's examples, which block its submission.
 *
 * @param frameworkErrors the validation errors in the examples
 * @param failing the examples that fail, or were not run
 */
public record ExampleProblems(List<FrameworkError> frameworkErrors, List<ExampleResult> failing) {
  public ExampleProblems {
    frameworkErrors = List.copyOf(frameworkErrors);
    failing = List.copyOf(failing);
  }

  private static ExampleProblems none() {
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
    DraftExampleRunner runner = DraftExampleRunner.of(held, own, policy.examples());
    ExampleProblems problems = new ExampleProblems(runner.frameworkErrors(), runner.failing());
    if (problems.equals(none())) {
      PassingExamplesCache.add(key);
    }
    return problems;
  }
}
