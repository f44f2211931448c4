package org.candour.document.write.pdf;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.document.write.pdf.Booklet.Body;
import org.candour.document.write.pdf.Booklet.Part;
import org.candour.document.write.pdf.Booklet.Place;

/**
 * Parts of a booklet that follow each other below one title, and are laid out together. Each keeps
 * the height that it had in the first copy, so that withholding one does not move the others.
 *
 * @param texts the passages of each part
 */
record PartRun(List<Part> parts, List<List<Passage>> texts) {

  /** The most that is laid out together: about 600 rows of a chronology. */
  static final long MAX_COST = 800_000;

  private static final double UNITS_PER_PIXEL = 20;

  /** The padding of {@code .runs}, in pixels. */
  private static final int PADDING = 2;

  static PartRun of(List<Part> parts) {
    return new PartRun(parts, parts.stream().map(PartRun::text).toList());
  }

  static List<Passage> text(Part part) {
    if (part.body() instanceof Body.Missing missing) {
      return List.of(new Passage.Note(missing.why()));
    }
    return part.body() instanceof Body.Written written ? written.passages() : List.of();
  }

  /** Returns the part whose title and header they all have. */
  Part titled() {
    return parts.stream()
        .filter(part -> !(part.body() instanceof Body.Missing))
        .findFirst()
        .orElse(parts.get(0));
  }

  /** Returns the pages that are kept for them; 0 means as many as needed. */
  int pages() {
    return parts.get(parts.size() - 1).pages();
  }

  String html(BookletHtmlBuilder markup) {
    StringBuilder out = new StringBuilder();
    for (int index = 0; index < parts.size(); index++) {
      out.append("<div class=\"runs\" id=\"").append(id(index)).append('"');
      if (parts.get(index).height() > 0) {
        double pixels = parts.get(index).height() / UNITS_PER_PIXEL - PADDING;
        out.append(String.format(Locale.ROOT, " style=\"min-height: %.3fpx\"", pixels));
      }
      out.append('>').append(index == 0 ? BookletHtmlBuilder.opening(titled()) : "");
      out.append(markup.warning(texts.get(index), "this part"));
      out.append(PassageHtml.of(blocks(index), Map.of(), true, 2)).append("</div>");
    }
    return out.toString();
  }

  /**
   * Returns where each part fell.
   *
   * @param before the number of pages before the segment
   * @param pages the pages that they take, with any blank ones after them
   */
  List<Place> places(Segment segment, int before, int pages) {
    List<Place> places = new ArrayList<>();
    for (int index = 0; index < parts.size(); index++) {
      List<ReportBlock> blocks = blocks(index);
      boolean last = index + 1 == parts.size();
      int first =
          index == 0 ? 0 : segment.firstPageOf(blocks.isEmpty() ? id(index) : blocks.get(0).id());
      int end = last ? pages - 1 : Math.max(first, segment.lastPageOfContent(id(index)));
      List<Integer> marks =
          anchors(texts.get(index), blocks).stream()
              .map(anchor -> before + 1 + (anchor.isEmpty() ? first : segment.firstPageOf(anchor)))
              .toList();
      places.add(
          new Place(before + 1 + first, end - first + 1, marks, Optional.empty())
              .withHeight(last ? 0 : segment.topOf(id(index + 1)) - segment.topOf(id(index))));
    }
    return places;
  }

  /** Returns the id of each place that has a page number, which is empty for a blank passage. */
  private static List<String> anchors(List<Passage> passages, List<ReportBlock> blocks) {
    List<String> anchors = new ArrayList<>();
    int next = 0;
    for (Passage passage : passages) {
      if (!ReportBlock.hasContent(passage, false)) {
        anchors.addAll(Collections.nCopies(passage.anchorCount(), ""));
        continue;
      }
      ReportBlock block = blocks.get(next++);
      for (int row = 0; row < passage.anchorCount(); row++) {
        anchors.add(passage instanceof Passage.Table ? block.rowId(row) : block.id());
      }
    }
    return anchors;
  }

  private List<ReportBlock> blocks(int index) {
    return ReportBlock.of(texts.get(index)).stream().map(block -> block.within(id(index))).toList();
  }

  private static String id(int index) {
    return "p" + index;
  }
}
