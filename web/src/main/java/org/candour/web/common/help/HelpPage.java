package org.candour.web.common.help;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.candour.web.common.SafeHtml;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/**
 * One page of the user guide, rendered from {@code help/<topic>.md} on the classpath.
 *
 * @param index whether this is the contents page
 */
public record HelpPage(String title, SafeHtml content, boolean index) {
  static final String INDEX = "index";

  private static final Map<String, String> CLASSES =
      Map.of(
          "h1", "govuk-heading-xl",
          "h2", "govuk-heading-l",
          "h3", "govuk-heading-m",
          "p", "govuk-body",
          "ul", "govuk-list govuk-list--bullet",
          "ol", "govuk-list govuk-list--number",
          "a", "govuk-link",
          "img", "cd-screenshot");
  private static final Parser PARSER = Parser.builder().build();
  private static final HtmlRenderer RENDERER =
      HtmlRenderer.builder()
          .escapeHtml(true)
          .attributeProviderFactory(context -> HelpPage::setAttributes)
          .build();

  /** Returns the page on a topic, or empty if there is none. */
  static Optional<HelpPage> of(String topic) {
    return markdown(topic)
        .map(
            text ->
                new HelpPage(
                    text.lines().findFirst().orElse("").replaceFirst("^# ", ""),
                    new SafeHtml(RENDERER.render(PARSER.parse(text))),
                    topic.equals(INDEX)));
  }

  private static Optional<String> markdown(String topic) {
    if (!topic.matches("[a-z-]{1,40}")) {
      return Optional.empty();
    }
    try (InputStream in = HelpPage.class.getResourceAsStream("/help/" + topic + ".md")) {
      return in == null
          ? Optional.empty()
          : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Adds the design system's classes, and turns links between files into URLs. */
  private static void setAttributes(Node node, String tag, Map<String, String> attributes) {
    if (CLASSES.containsKey(tag)) {
      attributes.put("class", CLASSES.get(tag));
    }
    attributes.computeIfPresent(
        "href", (name, link) -> link.replaceFirst("^([a-z-]+)\\.md(#.*)?$", "/help/$1"));
    attributes.computeIfPresent("src", (name, link) -> link.replaceFirst("^\\.\\./", "/"));
  }
}
