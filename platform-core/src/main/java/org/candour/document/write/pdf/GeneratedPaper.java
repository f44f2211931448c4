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

  /** Returns its style, or that of a letter, whose pages show only the marking and their number. */
  public ReportStyle styleOrPlain() {
    return style.orElseGet(() -> new ReportStyle("", "", Optional.empty()));
  }

  /** Returns what heads every page: that it is a draft, if it is, and the marking. */
  public String pageMarking() {
    String draft = styleOrPlain().draft();
    return draft.isEmpty() ? marking : draft + " · " + marking;
  }

  /** Returns the letterhead that opens the title block. */
  public Optional<Letterhead> sender() {
    return letterhead.filter(head -> !styleOrPlain().isBriefing());
  }

  /** Returns the running header of the first page, which does not repeat its title block. */
  public String firstHeader() {
    return styleOrPlain().isBriefing() ? styleOrPlain().header() : "";
  }

  /** Whether it is laid out as a letter, whose heading is a subject line. */
  public boolean isLetter() {
    return !addressBlock.isEmpty();
  }

  /**
   * Whether it is laid out in one piece. A form or a listing, which has neither a style nor a
   * sender, is streamed plainly, and so is a paper that is too long to lay out in memory.
   */
  boolean isReport() {
    return (style.isPresent() || letterhead.isPresent())
        && PrintSize.of(passages).cost() <= MAX_REPORT_COST;
  }
}
