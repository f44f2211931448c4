package org.candour.config;

import java.util.List;
import java.util.Optional;
import org.candour.config.check.Checks;
import org.candour.config.defect.Defect;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.example.Examples;
import org.candour.config.part.PartContext;
import org.candour.config.tree.Section;
import org.candour.config.tree.Tree;
import org.candour.framework.Framework;

/**
 * Parses and validates a framework written in YAML 1.2. It returns the framework, or all validation
 * errors with their lines and columns. For any input it uses bounded time and memory and never
 * throws.
 */
public final class FrameworkReader {

  public ReadFramework read(byte[] yaml) {
    return read(yaml, Posted.unknown());
  }

  /** Reads a document, checking it against the given partnership and date. */
  public ReadFramework read(byte[] yaml, Posted posted) {
    return read(yaml, posted, new Defects());
  }

  ReadFramework read(byte[] yaml, Posted posted, Defects defects) {
    return CleanText.of(yaml, defects)
        .map(clean -> reading(clean.tree(), posted, defects))
        .orElseGet(() -> none(defects));
  }

  /** Reads a document that is already parsed to a tree. */
  public ReadFramework read(Tree tree) {
    return reading(tree, Posted.unknown(), new Defects());
  }

  /** A framework checked for structure only, without semantic validation. */
  public record Bare(Framework framework, List<Defect> defects) {}

  /** Reads a tree without semantic validation, as is needed for deliberately mutated frameworks. */
  public Bare bare(Tree tree) {
    Defects defects = new Defects();
    FrameworkPart part = new FrameworkPart(new PartContext(tree.root(), defects), Posted.unknown());
    return new Bare(Section.read(tree.root(), defects, part::framework), defects.all());
  }

  /** Reads a separate document of examples for a framework. */
  public ReadFramework examples(Framework framework, byte[] yaml) {
    Defects defects = new Defects();
    Optional<Tree> tree = CleanText.of(yaml, defects).map(CleanText::tree);
    Examples examples = tree.map(t -> examples(framework, t, defects)).orElse(Examples.none());
    return defects.none() ? whole(framework, examples, defects) : none(defects);
  }

  private static Examples examples(Framework framework, Tree tree, Defects defects) {
    Section.read(
        tree.root(),
        defects,
        root -> {
          root.needed("examples");
          root.maybe("partnership")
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
    return Examples.read(framework, tree.root(), defects);
  }

  private static ReadFramework reading(Tree tree, Posted posted, Defects defects) {
    Framework framework = read(tree, posted, defects);
    Examples examples =
        defects.none() ? Examples.read(framework, tree.root(), defects) : Examples.none();
    return defects.none() ? whole(framework, examples, defects) : none(defects);
  }

  private static ReadFramework whole(Framework framework, Examples examples, Defects defects) {
    return new ReadFramework(Optional.of(framework), examples, defects.all(), defects.warnings());
  }

  private static ReadFramework none(Defects defects) {
    return new ReadFramework(Optional.empty(), Examples.none(), defects.all(), defects.warnings());
  }

  private static Framework read(Tree tree, Posted posted, Defects defects) {
    FrameworkPart part = new FrameworkPart(new PartContext(tree.root(), defects), posted);
    Framework framework = Section.read(tree.root(), defects, part::framework);
    if (defects.none()) {
      Checks.all(framework).forEach(found -> add(found, tree, defects));
    }
    return framework;
  }

  private static void add(Checks.Found found, Tree tree, Defects defects) {
    defects.add(
        tree.place(found.paths().toArray(String[]::new)),
        found.kind(),
        found.arguments().toArray(String[]::new));
  }
}
