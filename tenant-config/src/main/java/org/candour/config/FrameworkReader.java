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
  public FrameworkReadResult read(byte[] yaml, UploadContext posted) {
    return read(yaml, posted, new ErrorCollector());
  }

  FrameworkReadResult read(byte[] yaml, UploadContext posted, ErrorCollector defects) {
    return NormalisedDocument.of(yaml, defects)
        .map(clean -> readWithExamples(clean.tree(), posted, defects))
        .orElseGet(() -> failure(defects));
  }

  /** Reads a document that is already parsed to a tree. */
  public FrameworkReadResult read(YamlTree tree) {
    return readWithExamples(tree, UploadContext.unknown(), new ErrorCollector());
  }

  /** A framework checked for structure only, without semantic validation. */
  public record UnvalidatedFramework(Framework framework, List<FrameworkError> defects) {}

  /** Reads a tree without semantic validation, as is needed for deliberately mutated frameworks. */
  public UnvalidatedFramework readUnvalidated(YamlTree tree) {
    ErrorCollector defects = new ErrorCollector();
    FrameworkRootParser part =
        new FrameworkRootParser(
            new FrameworkParseContext(tree.root(), defects), UploadContext.unknown());
    return new UnvalidatedFramework(
        YamlSection.read(tree.root(), defects, part::framework), defects.all());
  }

  /** Reads a separate document of examples for a framework. */
  public FrameworkReadResult examples(Framework framework, byte[] yaml) {
    ErrorCollector defects = new ErrorCollector();
    Optional<YamlTree> tree = NormalisedDocument.of(yaml, defects).map(NormalisedDocument::tree);
    ExampleSuite examples =
        tree.map(t -> examples(framework, t, defects)).orElse(ExampleSuite.none());
    return defects.hasNoErrors() ? success(framework, examples, defects) : failure(defects);
  }

  private static ExampleSuite examples(Framework framework, YamlTree tree, ErrorCollector defects) {
    YamlSection.read(
        tree.root(),
        defects,
        root -> {
          root.required("examples");
          root.optionalText("partnership")
              .filter(id -> !id.text().equals(framework.partnership().value()))
              .ifPresent(
                  id ->
                      defects.add(
                          id.place(),
                          Kind.OTHER_PARTNERSHIP,
                          id.text(),
                          framework.partnership().value()));
          return root.text("partnership");
        });
    return ExampleSuite.read(framework, tree.root(), defects);
  }

  private static FrameworkReadResult readWithExamples(
      YamlTree tree, UploadContext posted, ErrorCollector defects) {
    Framework framework = read(tree, posted, defects);
    ExampleSuite examples =
        defects.hasNoErrors()
            ? ExampleSuite.read(framework, tree.root(), defects)
            : ExampleSuite.none();
    return defects.hasNoErrors() ? success(framework, examples, defects) : failure(defects);
  }

  private static FrameworkReadResult success(
      Framework framework, ExampleSuite examples, ErrorCollector defects) {
    return new FrameworkReadResult(
        Optional.of(framework), examples, defects.all(), defects.warnings());
  }

  private static FrameworkReadResult failure(ErrorCollector defects) {
    return new FrameworkReadResult(
        Optional.empty(), ExampleSuite.none(), defects.all(), defects.warnings());
  }

  private static Framework read(YamlTree tree, UploadContext posted, ErrorCollector defects) {
    FrameworkRootParser part =
        new FrameworkRootParser(new FrameworkParseContext(tree.root(), defects), posted);
    Framework framework = YamlSection.read(tree.root(), defects, part::framework);
    if (defects.hasNoErrors()) {
      SemanticChecks.all(framework).forEach(found -> add(found, tree, defects));
    }
    return framework;
  }

  private static void add(SemanticChecks.Violation found, YamlTree tree, ErrorCollector defects) {
    defects.add(
        tree.place(found.paths().toArray(String[]::new)),
        found.kind(),
        found.arguments().toArray(String[]::new));
  }
}
