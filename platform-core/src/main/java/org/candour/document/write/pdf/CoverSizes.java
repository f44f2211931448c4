package org.candour.document.write.pdf;

import java.util.stream.Stream;

/** The type sizes of a cover, in points. Long texts are set smaller, so that it stays one page. */
public record CoverSizes(int name, int title, int strapline, int foot) {
  private static final int FOOT_LINE = 75;

  static CoverSizes of(GeneratedPaper paper, ReportStyle style, ReportStyle.Cover cover) {
    int name = paper.letterhead().map(head -> head.organisation().length()).orElse(0);
    int title = Math.max(paper.title().length(), style.subtitle().length());
    int lines =
        Stream.concat(cover.partners().stream(), cover.notes().stream())
            .flatMap(String::lines)
            .mapToInt(line -> 1 + line.length() / FOOT_LINE)
            .sum();
    return new CoverSizes(
        name > 80 ? 14 : 20,
        titleSize(title),
        cover.strapline().length() > 130 ? 13 : 19,
        Math.max(6, Math.min(12, 115 / Math.max(1, lines))));
  }

  private static int titleSize(int length) {
    if (length <= 16) {
      return 48;
    }
    if (length <= 30) {
      return 40;
    }
    return length <= 48 ? 32 : 20;
  }
}
