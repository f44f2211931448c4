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
import org.candour.application.common.request.PolicyTemplate;
import org.candour.application.common.request.TemplateParameters;
import org.candour.config.error.FrameworkError;
import org.candour.domain.framework.Framework;

/**
 * The framework templates that a new partnership can start from. They are listed in {@code
 * templates/templates.txt}, each with its name and intended audience.
 */
public final class TemplateCatalogue {
  private static final String FOLDER = "/templates/";

  private TemplateCatalogue() {}

  /** A lazy holder. Templates are bundled and never change at run time. */
  private static final class BundledTemplates {
    static final List<PolicyTemplate> ALL =
        text("templates.txt").lines().map(TemplateCatalogue::template).toList();
  }

  /** Returns all templates, smallest first. */
  public static List<PolicyTemplate> all() {
    return BundledTemplates.ALL;
  }

  private static PolicyTemplate template(String line) {
    String[] fields = line.split(": ", 3);
    return new PolicyTemplate(
        fields[0], fields[1], fields[2], read(text(fields[0] + "/framework.yaml")));
  }

  /** Returns a template's text, filled in as a partnership's first version. */
  public static String firstVersionText(String template, TemplateParameters templateParameters) {
    return filled(text(template + "/framework.yaml"), templateParameters);
  }

  /** Returns a template's examples, filled in for the partnership. */
  public static String examples(String template, TemplateParameters templateParameters) {
    return filled(text(template + "/examples.yaml"), templateParameters);
  }

  /** Replaces the partnership's details, preserving comments, order and all other text. */
  private static String filled(String text, TemplateParameters templateParameters) {
    String filled = text;
    for (Map.Entry<String, String> replacement :
        Map.of(
                "partnership", templateParameters.partnership().value(),
                "name", quoted(templateParameters.name()),
                "in force from", templateParameters.from().toString(),
                "  bank holidays", templateParameters.region())
            .entrySet()) {
      filled =
          Pattern.compile("(?m)^" + replacement.getKey() + ": .*$")
              .matcher(filled)
              .replaceFirst(
                  Matcher.quoteReplacement(replacement.getKey() + ": " + replacement.getValue()));
    }
    return filled;
  }

  /** Quotes a name so that a colon or quotation mark in it is not parsed as YAML. */
  private static String quoted(String name) {
    return "\"" + name.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }

  private static Framework read(String text) {
    FrameworkReadResult reading = new FrameworkReader().read(text.getBytes(StandardCharsets.UTF_8));
    return reading
        .framework()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    reading.frameworkErrors().stream()
                        .map(FrameworkError::describe)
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
