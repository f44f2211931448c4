package org.candour.config.form;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.candour.config.FrameworkReader;
import org.candour.config.Posted;
import org.candour.config.ReadFramework;
import org.candour.config.defect.Defect;
import org.candour.config.defect.Defects;
import org.candour.config.example.Examples;
import org.candour.config.plain.PlainPolicy;
import org.candour.config.plain.Unsaid;
import org.candour.config.tree.Yaml;
import org.candour.framework.Framework;

/**
 * The result of parsing a draft. A draft with errors can still be rendered as sentences, provided
 * that its YAML parses.
 *
 * @param written its text
 * @param framework the resulting framework; empty while there are errors
 * @param examples the examples embedded in the text
 */
public record ReadDraft(
    WrittenText written,
    Optional<Framework> framework,
    Examples examples,
    Optional<PlainPolicy> policy,
    List<Defect> defects,
    List<Defect> warnings) {
  public ReadDraft {
    defects = List.copyOf(defects);
    warnings = List.copyOf(warnings);
  }

  public static ReadDraft of(String yaml, Posted posted) {
    byte[] bytes = yaml.getBytes(StandardCharsets.UTF_8);
    ReadFramework read = new FrameworkReader().read(bytes, posted);
    return new ReadDraft(
        new WrittenText(yaml),
        read.framework(),
        read.examples(),
        said(read, bytes),
        read.defects(),
        read.warnings());
  }

  /** Returns the editable policy; empty if the YAML is invalid and can only be fixed as text. */
  public Optional<Manuscript> text() {
    return written.parts();
  }

  /** Renders a text as sentences, for callers that need nothing else. */
  public static Optional<PlainPolicy> policy(String yaml, Posted posted) {
    byte[] bytes = yaml.getBytes(StandardCharsets.UTF_8);
    return said(new FrameworkReader().read(bytes, posted), bytes);
  }

  private static Optional<PlainPolicy> said(ReadFramework read, byte[] yaml) {
    return read.framework().isPresent()
        ? read.framework().flatMap(ReadDraft::said)
        : Yaml.tree(yaml, new Defects())
            .map(tree -> new FrameworkReader().bare(tree))
            .flatMap(
                bare -> said(bare.framework()).map(policy -> Unsaid.of(policy, bare.defects())));
  }

  /** A badly malformed framework cannot be rendered, so only its errors are shown. */
  private static Optional<PlainPolicy> said(Framework framework) {
    try {
      return Optional.of(PlainPolicy.of(framework));
    } catch (RuntimeException nothingToSay) {
      return Optional.empty();
    }
  }
}
