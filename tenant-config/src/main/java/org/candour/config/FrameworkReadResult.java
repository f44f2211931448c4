package org.candour.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleSuite;
import org.candour.domain.framework.Framework;

/**
 * The result of reading a framework: either the framework with its examples, or all its validation
 * errors.
 *
 * @param warnings findings that do not stop it from loading, which are reported only for a document
 *     that parses
 */
public record FrameworkReadResult(
    Optional<Framework> framework,
    ExampleSuite examples,
    List<FrameworkError> frameworkErrors,
    List<FrameworkError> warnings) {
  public FrameworkReadResult {
    frameworkErrors = List.copyOf(frameworkErrors);
    warnings = List.copyOf(warnings);
  }

  /** Returns everything that stops this text from being sent for approval. */
  public List<FrameworkError> draftErrors() {
    return Stream.concat(frameworkErrors.stream(), warnings.stream())
        .filter(FrameworkError::stopsSending)
        .toList();
  }

  /** Returns the warnings that do not stop this text from being sent for approval. */
  public List<FrameworkError> draftWarnings() {
    return warnings.stream().filter(warning -> !warning.stopsSending()).toList();
  }

  /** Returns the framework of a text that is expected to be valid, or throws with its errors. */
  public Framework orThrow() {
    if (framework.isEmpty()) {
      throw new IllegalArgumentException(
          frameworkErrors.stream().map(FrameworkError::describe).collect(Collectors.joining("\n")));
    }
    return framework.get();
  }
}
