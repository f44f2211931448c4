package org.candour.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.request.FirstVersion;
import org.candour.casework.request.PolicyTemplate;
import org.candour.config.defect.Defect;
import org.candour.framework.Framework;

/**
 * The framework templates that a new partnership can start from. They are listed in {@code
 * templates/templates.txt}, each with its name and intended audience.
 */
public final class TemplateCatalogue {
  private static final String FOLDER = "/templates/";

  private TemplateCatalogue() {}

  /** A lazy holder. Templates are bundled and never change at run time. */
  private static final class Shipped {
    static final List<PolicyTemplate> ALL =
        text("templates.txt").lines().map(TemplateCatalogue::template).toList();
  }

  /** Returns all templates, smallest first. */
  public static List<PolicyTemplate> all() {
    return Shipped.ALL;
  }

  private static PolicyTemplate template(String line) {
    String[] its = line.split(": ", 3);
    return new PolicyTemplate(its[0], its[1], its[2], read(text(its[0] + "/framework.yaml")));
  }

  /** Returns a template's text, filled in as a partnership's first version. */
  public static String begun(String template, FirstVersion its) {
    return filled(text(template + "/framework.yaml"), its);
  }

  /** Returns a template's examples, filled in for the partnership. */
  public static String examples(String template, FirstVersion its) {
    return filled(text(template + "/examples.yaml"), its);
  }

  /** Replaces the partnership's details, preserving comments, order and all other text. */
  private static String filled(String text, FirstVersion its) {
    String filled = text;
    for (Map.Entry<String, String> one :
        Map.of(
                "partnership", its.partnership().value(),
                "name", quoted(its.name()),
                "in force from", its.from().toString(),
                "  bank holidays", its.region())
            .entrySet()) {
      filled =
          Pattern.compile("(?m)^" + one.getKey() + ": .*$")
              .matcher(filled)
              .replaceFirst(Matcher.quoteReplacement(one.getKey() + ": " + one.getValue()));
    }
    return filled;
  }

  /** Quotes a name so that a colon or quotation mark in it is not parsed as YAML. */
  private static String quoted(String name) {
    return "\"" + name.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }

  private static Framework read(String text) {
    ReadFramework reading = new FrameworkReader().read(text.getBytes(StandardCharsets.UTF_8));
    return reading
        .framework()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    reading.defects().stream()
                        .map(Defect::words)
                        .collect(Collectors.joining("\n"))));
  }

  private static String text(String name) {
    if (!Stream.of(name.split("/", -1)).allMatch(part -> part.matches("[a-z][a-z.-]*"))) {
      throw new IllegalArgumentException("There is no template with a file " + name);
    }
    try (InputStream in = TemplateCatalogue.class.getResourceAsStream(FOLDER + name)) {
      if (in == null) {
        throw new IllegalArgumentException("There is no template with a file " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
