package org.candour.config;

import java.util.List;
import java.util.Optional;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.example.ExampleSuite;
import org.candour.config.lint.SemanticChecks;
import org.candour.config.parser.FrameworkParseContext;
import org.candour.config.yaml.YamlSection;
import org.candour.config.yaml.YamlTree;
import org.candour.domain.framework.Framework;

/**
 * Parses and validates a framework written in YAML 1.2. It returns the framework, or all validation
 * errors with their lines and columns. For any input it uses bounded time and memory and never
 * throws.
 */
public final class FrameworkReader {

  public FrameworkReadResult read(byte[] yaml) {
    return read(yaml, UploadContext.unknown());
  }

  /** Reads a document, checking it against the given partnership and date. */
  public FrameworkReadResult read(byte[] yaml, UploadContext upload) {
    return read(yaml, upload, new ErrorCollector());
  }

  FrameworkReadResult read(byte[] yaml, UploadContext upload, ErrorCollector errors) {
    return NormalisedDocument.of(yaml, errors)
        .map(clean -> readWithExamples(clean.tree(), upload, errors))
        .orElseGet(() -> failure(errors));
  }

  /** Reads a document that is already parsed to a tree. */
  public FrameworkReadResult read(YamlTree tree) {
    return readWithExamples(tree, UploadContext.unknown(), new ErrorCollector());
  }

  /** A framework checked for structure only, without semantic validation. */
  public record UnvalidatedFramework(Framework framework, List<FrameworkError> frameworkErrors) {}

  /** Reads a tree without semantic validation, as is needed for deliberately mutated frameworks. */
  public UnvalidatedFramework readUnvalidated(YamlTree tree) {
    ErrorCollector errors = new ErrorCollector();
    FrameworkRootParser part =
        new FrameworkRootParser(
            new FrameworkParseContext(tree.root(), errors), UploadContext.unknown());
    return new UnvalidatedFramework(
        YamlSection.read(tree.root(), errors, part::framework), errors.all());
  }

  /** Reads a separate document of examples for a framework. */
  public FrameworkReadResult examples(Framework framework, byte[] yaml) {
    ErrorCollector errors = new ErrorCollector();
    Optional<YamlTree> tree = NormalisedDocument.of(yaml, errors).map(NormalisedDocument::tree);
    ExampleSuite examples =
        tree.map(t -> examples(framework, t, errors)).orElse(ExampleSuite.none());
    return errors.hasNoErrors() ? success(framework, examples, errors) : failure(errors);
  }

  private static ExampleSuite examples(Framework framework, YamlTree tree, ErrorCollector errors) {
    YamlSection.read(
        tree.root(),
        errors,
        root -> {
          root.required("examples");
          root.optionalText("partnership")
              .filter(id -> !id.text().equals(framework.partnership().value()))
              .ifPresent(
                  id ->
                      errors.add(
                          id.place(),
                          Kind.OTHER_PARTNERSHIP,
                          id.text(),
                          framework.partnership().value()));
          return root.text("partnership");
        });
    return ExampleSuite.read(framework, tree.root(), errors);
  }

  private static FrameworkReadResult readWithExamples(
      YamlTree tree, UploadContext upload, ErrorCollector errors) {
    Framework framework = read(tree, upload, errors);
    ExampleSuite examples =
        errors.hasNoErrors()
            ? ExampleSuite.read(framework, tree.root(), errors)
            : ExampleSuite.none();
    return errors.hasNoErrors() ? success(framework, examples, errors) : failure(errors);
  }

  private static FrameworkReadResult success(
      Framework framework, ExampleSuite examples, ErrorCollector errors) {
    return new FrameworkReadResult(
        Optional.of(framework), examples, errors.all(), errors.warnings());
  }

  private static FrameworkReadResult failure(ErrorCollector errors) {
    return new FrameworkReadResult(
        Optional.empty(), ExampleSuite.none(), errors.all(), errors.warnings());
  }

  private static Framework read(YamlTree tree, UploadContext upload, ErrorCollector errors) {
    FrameworkRootParser part =
        new FrameworkRootParser(new FrameworkParseContext(tree.root(), errors), upload);
    Framework framework = YamlSection.read(tree.root(), errors, part::framework);
    if (errors.hasNoErrors()) {
      SemanticChecks.all(framework).forEach(found -> add(found, tree, errors));
    }
    return framework;
  }

  private static void add(SemanticChecks.Violation found, YamlTree tree, ErrorCollector errors) {
    errors.add(
        tree.place(found.paths().toArray(String[]::new)),
        found.kind(),
        found.arguments().toArray(String[]::new));
  }
}
