package org.candour.web.common.help;

import static java.util.Map.entry;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.web.common.SafeHtml;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/**
 * One page of the user guide, rendered from {@code help/<topic>.md} on the classpath.
 *
 * @param index whether this is the contents page
 */
public record HelpPage(String title, SafeHtml content, boolean index) {
  static final String INDEX = "index";

  private static final Map<String, String> CLASSES =
      Map.ofEntries(
          entry("h1", "govuk-heading-xl"),
          entry("h2", "govuk-heading-l"),
          entry("h3", "govuk-heading-m"),
          entry("p", "govuk-body"),
          entry("ul", "govuk-list govuk-list--bullet"),
          entry("ol", "govuk-list govuk-list--number"),
          entry("a", "govuk-link"),
          entry("img", "cd-screenshot"),
          entry("code", "app-code"),
          entry("table", "govuk-table cd-table"),
          entry("th", "govuk-table__header"),
          entry("td", "govuk-table__cell"));
  private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
  private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
  private static final TextContentRenderer PLAIN_TEXT = TextContentRenderer.builder().build();
  private static final HtmlRenderer RENDERER =
      HtmlRenderer.builder()
          .extensions(EXTENSIONS)
          .escapeHtml(true)
          .attributeProviderFactory(context -> HelpPage::setAttributes)
          .build();

  /** Returns the page on a topic, or empty if there is none. */
  static Optional<HelpPage> of(String topic) {
    return markdown(topic).map(text -> render(text, topic.equals(INDEX)));
  }

  static HelpPage render(String markdown, boolean index) {
    String title = markdown.lines().findFirst().orElse("").replaceFirst("^# ", "");
    return new HelpPage(title, new SafeHtml(RENDERER.render(PARSER.parse(markdown))), index);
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

  /** Adds the design system's classes and the anchors, and turns links between files into URLs. */
  private static void setAttributes(Node node, String tag, Map<String, String> attributes) {
    if (CLASSES.containsKey(tag)) {
      attributes.put("class", CLASSES.get(tag));
    }
    if (node instanceof Heading heading) {
      attributes.put("id", anchor(heading));
    }
    if (tag.equals("th")) {
      attributes.put("scope", "col");
    }
    attributes.computeIfPresent(
        "href", (name, link) -> link.replaceFirst("^([a-z-]+)\\.md(#.*)?$", "/help/$1$2"));
    attributes.computeIfPresent("src", (name, link) -> link.replaceFirst("^\\.\\./", "/"));
  }

  /** Names a heading as GitHub does, so that one link works in the repository and the service. */
  private static String anchor(Heading heading) {
    return PLAIN_TEXT
        .render(heading)
        .strip()
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{L}\\p{N}_ -]", "")
        .replace(' ', '-');
  }
}
