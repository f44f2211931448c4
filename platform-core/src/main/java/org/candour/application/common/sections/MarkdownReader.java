package org.candour.application.common.sections;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Heading;
import org.commonmark.node.ListBlock;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.SourceSpan;
import org.commonmark.node.Text;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/** Reads Markdown's paragraphs, headings, lists and tables. All its other syntax stays text. */
final class MarkdownReader {

  private static final int DEEPEST = 12;

  /** Short rows are padded, so without a limit a short text could make millions of cells. */
  private static final int MOST_CELLS = 50_000;

  private static final Parser WITHOUT_TABLES = blocks().build();
  private static final Parser PARSER =
      blocks().extensions(List.of(TablesExtension.create())).build();

  private static final Pattern ESCAPE = Pattern.compile("\\\\(\\p{Punct})");
  private static final Pattern BAR = Pattern.compile("\\\\.|\\|");

  /** What the parser cannot be told to keep: link definitions and the signs that end a heading. */
  private static final Pattern CONSUMED = Pattern.compile("(?m)\\\\.|\\[|#(?= *$)");

  /** The place to escape an underline, or a list's marker that has nothing after it. */
  private static final Pattern BARE_MARK =
      Pattern.compile("(?m)^ *+(?:(?=(?:-++|=++|[*+]) *$)|\\d++(?=[.)] *$))");

  private final String source;

  private MarkdownReader(String source) {
    this.source = source;
  }

  private static Parser.Builder blocks() {
    return Parser.builder()
        .enabledBlockTypes(Set.of(Heading.class, ListBlock.class))
        .includeSourceSpans(IncludeSourceSpans.BLOCKS)
        .maxOpenBlockParsers(DEEPEST)
        .inlineParserFactory(
            context -> (lines, block) -> block.appendChild(new Text(lines.getContent())));
  }

  static List<Passage> read(String markdown) {
    String source =
        CONSUMED
            .matcher(BARE_MARK.matcher(markdown.replace('\t', ' ')).replaceAll("$0\\\\"))
            .replaceAll(found -> found.group().length() == 1 ? "\\\\$0" : "$0");
    var bars =
        source
            .lines()
            .mapToLong(line -> line.chars().filter(c -> c == '|').count())
            .filter(count -> count > 0)
            .summaryStatistics();
    Parser parser = bars.getCount() * bars.getMax() > MOST_CELLS ? WITHOUT_TABLES : PARSER;
    return new MarkdownReader(source).within(parser.parse(source));
  }

  private List<Passage> within(Node parent) {
    List<Passage> passages = new ArrayList<>();
    for (Node block : children(parent).toList()) {
      if (block instanceof ListBlock) {
        children(block).forEach(item -> addItem(item, passages));
      } else if (block instanceof TableBlock) {
        passages.add(table(block));
      } else if (block.getFirstChild() instanceof Text text) {
        String words = unescape(text.getLiteral());
        passages.add(
            block instanceof Heading ? new Passage.Subheading(words) : new Passage.Words(words));
      }
    }
    return passages;
  }

  /** An item holds words and then a list. Anything else in it follows it, in the order typed. */
  private void addItem(Node item, List<Passage> passages) {
    List<Passage> inside = within(item);
    List<String> lines = new ArrayList<>();
    while (!inside.isEmpty() && inside.get(0) instanceof Passage.Words words) {
      lines.add(words.text());
      inside.remove(0);
    }
    List<Passage.Items.Item> nested = List.of();
    if (!inside.isEmpty() && inside.get(0) instanceof Passage.Items list) {
      nested = list.items();
      inside.remove(0);
    }
    List<Passage.Items.Item> items = new ArrayList<>();
    if (item.getPrevious() != null
        && passages.get(passages.size() - 1) instanceof Passage.Items open) {
      items.addAll(open.items());
      passages.remove(passages.size() - 1);
    }
    String number = item.getParent() instanceof OrderedList ? firstLine(item).split(" ", 2)[0] : "";
    items.add(new Passage.Items.Item(number, String.join("\n", lines), nested));
    passages.add(new Passage.Items(items));
    passages.addAll(inside);
  }

  private Passage table(Node block) {
    List<List<String>> rows =
        children(block).flatMap(MarkdownReader::children).map(this::cells).toList();
    int width = rows.stream().mapToInt(List::size).max().orElseThrow();
    rows.forEach(row -> row.addAll(Collections.nCopies(width - row.size(), "")));
    return new Passage.Table("", rows.get(0), rows.subList(1, rows.size()));
  }

  /** Splits the row as it was typed, because the parser drops cells beyond the last heading. */
  private List<String> cells(Node row) {
    String line = firstLine(row);
    List<String> cells = new ArrayList<>();
    int from = line.startsWith("|") ? 1 : 0;
    for (MatchResult bar : BAR.matcher(line).results().toList()) {
      if (bar.start() > 0 && bar.group().equals("|")) {
        cells.add(unescape(line.substring(from, bar.start())));
        from = bar.end();
      }
    }
    if (from < line.length()) {
      cells.add(unescape(line.substring(from)));
    }
    return cells;
  }

  private String firstLine(Node block) {
    SourceSpan span = block.getSourceSpans().get(0);
    return source.substring(span.getInputIndex(), span.getInputIndex() + span.getLength()).strip();
  }

  private static String unescape(String text) {
    return ESCAPE.matcher(text.strip()).replaceAll("$1");
  }

  private static Stream<Node> children(Node parent) {
    return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext);
  }
}
