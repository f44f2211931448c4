package org.candour.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.edit.BatchEditor;
import org.candour.config.edit.ExampleRemoval;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlLayout;
import org.candour.domain.framework.Framework;

/** The bundled policies and templates, as the texts that a draft starts from. */
public final class PolicyFixtures {
  private static final Set<String> UNUSED_REVIEWS =
      Set.of(
          "section-11-audit",
          "multi-agency-audit",
          "learning-from-elsewhere",
          "multi-agency-course",
          "partnership-bulletin",
          "scrutiny-work-diary",
          "board-action-log");

  /** The opening of a fictional framework, before its organisations and reviews. */
  public static final String HEADER =
      """
      partnership: northshire
      name: Northshire
      version: 1
      in force from: 2026-01-01
      changes: First version.
      documents: { Handbook: Northshire Handbook }
      calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
      """;

  private PolicyFixtures() {}

  public static FrameworkReadResult read(String yaml) {
    return new FrameworkReader().read(yaml.getBytes(StandardCharsets.UTF_8));
  }

  /** Reads a framework that must be valid. */
  public static Framework parse(String yaml) {
    return read(yaml).orThrow();
  }

  /** A lazy holder, because most tests do not need it. */
  private static final class Small {
    static final PolicyText TEXT = withoutUnusedReviews(template("children"));
  }

  /** Returns the children's template without most of its registers, so it is quicker to edit. */
  public static PolicyText small() {
    return Small.TEXT;
  }

  private static PolicyText withoutUnusedReviews(PolicyText policy) {
    List<YamlEdit> removals =
        UNUSED_REVIEWS.stream()
            .sorted()
            .<YamlEdit>map(review -> new YamlEdit.Remove("reviews." + review))
            .toList();
    return new PolicyText(
        BatchEditor.apply(YamlLayout.of(policy.text()).orElseThrow(), removals),
        ExampleRemoval.withoutReviews(policy.examples(), UNUSED_REVIEWS));
  }

  public static PolicyText bundled(String partnership) {
    return in("/frameworks/" + partnership);
  }

  public static PolicyText template(String id) {
    return TemplateCatalogue.current(id);
  }

  private static PolicyText in(String folder) {
    return new PolicyText(
        resource(folder + "/framework.yaml"), resource(folder + "/examples.yaml"));
  }

  public static String resource(String resource) {
    try (InputStream in =
        Objects.requireNonNull(PolicyFixtures.class.getResourceAsStream(resource))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
