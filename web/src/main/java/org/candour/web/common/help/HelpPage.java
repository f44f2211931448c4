package org.candour.web.common.help;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.web.common.Link;
import org.candour.web.common.SafeHtml;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.renderer.html.HtmlRenderer;

/**
 * One page of the user guide, as HTML.
 *
 * @param anchor the id of its title
 * @param contents links to its main headings, or none if the page is short
 * @param content everything below the title
 * @param index whether this is the list of guides
 */
public record HelpPage(
    String title, String anchor, List<Link> contents, SafeHtml content, boolean index) {
  static final String INDEX = "index";

  /** A page with more characters of text than this runs well beyond the first screen. */
  private static final int LONG_PAGE = 2_000;

  private static final Map<String, String> CLASSES =
      Map.ofEntries(
          entry("h2", "govuk-heading-m"),
          entry("h3", "govuk-heading-s"),
          entry("p", "govuk-body"),
          entry("ul", "govuk-list govuk-list--bullet"),
          entry("ol", "govuk-list govuk-list--number"),
          entry("a", "govuk-link"),
          entry("img", "cd-screenshot"),
          entry("code", "cd-code"),
          entry("table", "govuk-table cd-table"),
          entry("th", "govuk-table__header"),
          entry("td", "govuk-table__cell"));

  /** Returns the page on a topic, or empty if there is none. */
  static Optional<HelpPage> of(String topic) {
    return HelpMarkdown.of(topic).map(markdown -> render(markdown, topic.equals(INDEX)));
  }

  static HelpPage render(HelpMarkdown markdown, boolean index) {
    List<HelpSection> sections = markdown.sections();
    HtmlRenderer renderer =
        HtmlRenderer.builder()
            .extensions(HelpMarkdown.EXTENSIONS)
            .escapeHtml(true)
            .attributeProviderFactory(context -> HelpPage::setAttributes)
            .build();
    StringBuilder html = new StringBuilder();
    Node title = markdown.document().getFirstChild();
    for (Node block = title.getNext(); block != null; block = block.getNext()) {
      renderer.render(block, html);
    }
    HelpSection first = sections.get(0);
    return new HelpPage(
        first.title(),
        first.anchor(),
        index ? List.of() : contents(sections),
        new SafeHtml(html.toString()),
        index);
  }

  private static List<Link> contents(List<HelpSection> sections) {
    if (sections.stream().mapToInt(section -> section.text().length()).sum() <= LONG_PAGE) {
      return List.of();
    }
    return sections.stream()
        .filter(section -> section.level() == 2)
        .map(section -> section.link(""))
        .toList();
  }

  /** Adds the design system's classes and the anchors, and turns links between files into URLs. */
  private static void setAttributes(Node node, String tag, Map<String, String> attributes) {
    if (CLASSES.containsKey(tag)) {
      attributes.put("class", CLASSES.get(tag));
    }
    if (node instanceof Heading heading) {
      attributes.put("id", HelpMarkdown.anchor(heading));
    }
    if (tag.equals("th")) {
      attributes.put("scope", "col");
    }
    attributes.computeIfPresent(
        "href", (name, link) -> link.replaceFirst("^([a-z-]+)\\.md(#.*)?$", "/help/$1$2"));
    attributes.computeIfPresent("src", (name, link) -> link.replaceFirst("^\\.\\./", "/"));
  }
}
