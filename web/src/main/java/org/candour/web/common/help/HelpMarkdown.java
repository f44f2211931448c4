package org.candour.web.common.help;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableHead;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/** The parsed source of one page of the user guide. Its first line is its title. */
record HelpMarkdown(Node document) {
  static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
  private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

  /** Reads {@code help/<topic>.md} from the classpath, or returns empty if there is none. */
  static Optional<HelpMarkdown> of(String topic) {
    if (!topic.matches("[a-z-]{1,40}")) {
      return Optional.empty();
    }
    try (InputStream in = HelpMarkdown.class.getResourceAsStream("/help/" + topic + ".md")) {
      return in == null
          ? Optional.empty()
          : Optional.of(parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static HelpMarkdown parse(String markdown) {
    return new HelpMarkdown(PARSER.parse(markdown));
  }

  /** Returns a section for each heading, beginning with the title's. */
  List<HelpSection> sections() {
    String title = plainText(document.getFirstChild());
    List<HelpSection> sections = new ArrayList<>();
    for (Node block : children(document).toList()) {
      if (block instanceof Heading heading) {
        List<String> passages =
            from(heading.getNext())
                .takeWhile(next -> !(next instanceof Heading))
                .flatMap(HelpMarkdown::passages)
                .filter(passage -> !passage.isBlank())
                .toList();
        sections.add(
            new HelpSection(
                title, plainText(heading), anchor(heading), heading.getLevel(), passages));
      }
    }
    return sections;
  }

  /** Returns the other topics that the page links to, in order. */
  List<String> linkedTopics() {
    return links(document)
        .map(Link::getDestination)
        .filter(destination -> destination.contains(".md"))
        .map(destination -> destination.substring(0, destination.indexOf(".md")))
        .distinct()
        .toList();
  }

  /** Names a heading as GitHub does, so that one link works in the repository and the service. */
  static String anchor(Heading heading) {
    return plainText(heading)
        .strip()
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{L}\\p{N}_ -]", "")
        .replace(' ', '-');
  }

  private static Stream<Link> links(Node node) {
    return node instanceof Link link
        ? Stream.of(link)
        : children(node).flatMap(HelpMarkdown::links);
  }

  private static Stream<String> passages(Node block) {
    if (block instanceof Paragraph) {
      return Stream.of(plainText(block));
    }
    if (block instanceof TableRow) {
      return Stream.of(
          children(block).map(HelpMarkdown::plainText).collect(Collectors.joining(" – ")));
    }
    return block instanceof TableHead
        ? Stream.empty()
        : children(block).flatMap(HelpMarkdown::passages);
  }

  private static String plainText(Node node) {
    if (node instanceof Text text) {
      return text.getLiteral();
    }
    if (node instanceof Code code) {
      return code.getLiteral();
    }
    if (node instanceof SoftLineBreak) {
      return " ";
    }
    return node instanceof Image
        ? ""
        : children(node).map(HelpMarkdown::plainText).collect(Collectors.joining());
  }

  private static Stream<Node> children(Node parent) {
    return from(parent.getFirstChild());
  }

  private static Stream<Node> from(Node first) {
    return Stream.iterate(first, node -> node != null, Node::getNext);
  }
}
