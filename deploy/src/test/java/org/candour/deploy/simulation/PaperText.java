package org.candour.deploy.simulation;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.meetings.packs.PackCover;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;

/** Writes a document as plain text, for a person to review. */
final class PaperText {
  private PaperText() {}

  static String of(GeneratedPaper paper) {
    String heading = ("# " + paper.title() + "\n" + paper.styleOrPlain().subtitle()).strip();
    return lines(
        Stream.concat(paper.addressBlock().stream(), Stream.of(heading, of(paper.passages()))));
  }

  static String of(PackCover cover) {
    return lines(Stream.of("# " + cover.title(), of(cover.passages())));
  }

  static String of(List<Passage> passages) {
    return lines(passages.stream().map(PaperText::of));
  }

  private static String of(Passage passage) {
    if (passage instanceof Passage.Words words) {
      return words.text();
    }
    if (passage instanceof Passage.Note note) {
      return note.text();
    }
    if (passage instanceof Passage.Chapter chapter) {
      return "## " + chapter.text();
    }
    if (passage instanceof Passage.Heading heading) {
      return "### " + heading.text();
    }
    if (passage instanceof Passage.RunIn paragraph) {
      return paragraph.bold() + paragraph.rest();
    }
    if (passage instanceof Passage.Answer answer) {
      return answer.question().replaceAll(":$", "") + ": " + answer.text();
    }
    if (passage instanceof Passage.Points points) {
      return lines(points.texts().stream().map("- "::concat));
    }
    if (passage instanceof Passage.Picture picture) {
      return "[" + picture.drawing().description() + "]";
    }
    if (passage instanceof Passage.Table table) {
      return lines(
          Stream.concat(Stream.of(table.heads()), table.rows().stream())
              .map(row -> String.join(" | ", row)));
    }
    return lines(PlainPassages.texts(passage));
  }

  private static String lines(Stream<String> lines) {
    return lines.map(String::strip).collect(Collectors.joining("\n"));
  }
}
