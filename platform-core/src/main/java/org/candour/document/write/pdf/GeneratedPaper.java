package org.candour.document.write.pdf;

import java.util.List;
import java.util.Optional;

/**
 * A paper that the service generates, such as minutes or a letter.
 *
 * @param title its heading
 * @param marking the protective marking, shown on every page
 * @param fileName the name of a download, without the extension
 * @param addressBlock the paragraphs between the letterhead and the heading of a letter
 */
public record GeneratedPaper(
    String title,
    String marking,
    List<Passage> passages,
    String fileName,
    Optional<Letterhead> letterhead,
    List<String> addressBlock,
    Optional<ReportStyle> style) {

  /** The most that is laid out in one piece: about 2,000 table rows. */
  private static final long MAX_REPORT_COST = 2_500_000;

  public GeneratedPaper {
    passages = List.copyOf(passages);
    addressBlock = List.copyOf(addressBlock);
  }

  /** Creates a paper without a letterhead, whose file is named after its heading. */
  public GeneratedPaper(String title, String marking, List<Passage> passages) {
    this(title, marking, passages, title, Optional.empty(), List.of());
  }

  /** Creates a paper in the plain style. */
  public GeneratedPaper(
      String title,
      String marking,
      List<Passage> passages,
      String fileName,
      Optional<Letterhead> letterhead,
      List<String> addressBlock) {
    this(title, marking, passages, fileName, letterhead, addressBlock, Optional.empty());
  }

  public GeneratedPaper styled(ReportStyle report) {
    return new GeneratedPaper(
        title, marking, passages, fileName, letterhead, addressBlock, Optional.of(report));
  }

  /** Whether it is laid out as a letter, whose heading is a subject line. */
  boolean isLetter() {
    return !addressBlock.isEmpty();
  }

  /** Whether it is set in its style. One too long to lay out in memory is streamed plainly. */
  boolean isReport() {
    return style.isPresent() && PrintSize.of(passages).cost() <= MAX_REPORT_COST;
  }
}
