package org.candour.config.repair;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.List;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.edit.ReleaseMetadata;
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
  private static final int MAX_PASSING = 10_000;

  /**
   * The policies whose examples all pass. A run takes seconds, and the same examples are checked at
   * editing, submission and approval.
   */
  private static final Cache<ByteString, Boolean> PASSING =
      Caffeine.newBuilder().maximumSize(MAX_PASSING).executor(Runnable::run).build();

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
    ByteString key = cacheKey(held, policy);
    if (PASSING.getIfPresent(key) != null) {
      return none();
    }
    DraftExampleRunner runner = DraftExampleRunner.of(held, own, policy.examples());
    ExampleProblems problems = new ExampleProblems(runner.frameworkErrors(), runner.failing());
    if (problems.equals(none())) {
      PASSING.put(key, true);
    }
    return problems;
  }

  /**
   * Hashes what the results depend on: the effective date, the text without its release metadata,
   * and the examples.
   */
  private static ByteString cacheKey(Framework held, PolicyText policy) {
    return ByteString.utf8(
            String.join(
                "\0",
                held.inForceFrom().toString(),
                ReleaseMetadata.strip(policy.text()),
                policy.examples()))
        .sha256();
  }
}
