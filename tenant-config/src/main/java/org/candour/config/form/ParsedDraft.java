package org.candour.config.form;

import java.util.List;
import java.util.Optional;
import org.candour.config.FrameworkReadResult;
import org.candour.config.FrameworkReader;
import org.candour.config.UploadContext;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleSuite;
import org.candour.config.prose.InvalidSectionMask;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.yaml.TextCache;
import org.candour.domain.framework.Framework;

/**
 * The result of parsing a draft. A draft with errors can still be rendered as sentences, provided
 * that its YAML parses.
 *
 * @param written its text
 * @param framework the resulting framework; empty while there are errors
 * @param examples the examples embedded in the text
 */
public record ParsedDraft(
    LazyDraftText written,
    Optional<Framework> framework,
    ExampleSuite examples,
    List<FrameworkError> frameworkErrors,
    List<FrameworkError> warnings) {
  /** The approximate size of a policy's sentences for each character of its text. */
  private static final int SENTENCE_BYTES = 8;

  private record Sentences(Optional<PlainPolicy> policy, long estimatedBytes)
      implements TextCache.Value {}

  public ParsedDraft {
    frameworkErrors = List.copyOf(frameworkErrors);
    warnings = List.copyOf(warnings);
  }

  public static ParsedDraft of(String yaml, UploadContext upload) {
    FrameworkReadResult read = new FrameworkReader().read(yaml, upload);
    return new ParsedDraft(
        new LazyDraftText(yaml),
        read.framework(),
        read.examples(),
        read.frameworkErrors(),
        read.warnings());
  }

  /** Returns everything in the text that stops it from being sent for approval. */
  public List<FrameworkError> draftErrors() {
    return result().draftErrors();
  }

  /** Returns the warnings that do not stop it from being sent. */
  public List<FrameworkError> draftWarnings() {
    return result().draftWarnings();
  }

  private FrameworkReadResult result() {
    return new FrameworkReadResult(framework, examples, frameworkErrors, warnings);
  }

  /** Returns the editable policy; empty if the YAML is invalid and can only be fixed as text. */
  public Optional<EditablePolicy> text() {
    return written.parts();
  }

  /** Returns the framework or, while there are errors, as much of it as can be read. */
  public Optional<Framework> lenientFramework() {
    return framework.or(
        () ->
            text()
                .flatMap(
                    policy ->
                        new FrameworkReader().readUnvalidated(policy.yaml(), new ErrorCollector()))
                .map(FrameworkReader.UnvalidatedFramework::framework));
  }

  /** Returns the draft as sentences; empty if it cannot be rendered. */
  public Optional<PlainPolicy> policy() {
    return policy(written.yaml());
  }

  /** Renders a text as sentences, for callers that need nothing else. */
  public static Optional<PlainPolicy> policy(String yaml) {
    long bytes = (long) SENTENCE_BYTES * yaml.length();
    return TextCache.SHARED
        .get(Sentences.class, yaml, () -> new Sentences(render(yaml), bytes))
        .policy();
  }

  private static Optional<PlainPolicy> render(String yaml) {
    // Sentences need only the structure, and the semantic checks take longer than they do.
    ErrorCollector syntax = new ErrorCollector();
    Optional<FrameworkReader.UnvalidatedFramework> written =
        new FrameworkReader().readUnvalidated(yaml, syntax);
    if (written.isPresent() && syntax.hasNoErrors() && written.get().frameworkErrors().isEmpty()) {
      return toPlainPolicy(written.get().framework());
    }
    FrameworkReadResult read = new FrameworkReader().read(yaml);
    return read.framework().isPresent()
        ? read.framework().flatMap(ParsedDraft::toPlainPolicy)
        : written.flatMap(
            unvalidated ->
                toPlainPolicy(unvalidated.framework())
                    .map(policy -> InvalidSectionMask.of(policy, unvalidated.frameworkErrors())));
  }

  /** A badly malformed framework cannot be rendered, so only its errors are shown. */
  static Optional<PlainPolicy> toPlainPolicy(Framework framework) {
    try {
      return Optional.of(PlainPolicy.of(framework));
    } catch (RuntimeException unrenderable) {
      return Optional.empty();
    }
  }
}
