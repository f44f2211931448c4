package org.candour.document.write.pdf;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the blocks of a report fall in its PDF. Word recalculates a list of contents only after
 * asking the reader, so the Word file takes these numbers and starts the pages that decide them at
 * the same places.
 *
 * @param numbers the page of each block, by id
 * @param breaks the ids of the blocks and rows that start those pages
 */
record ReportPages(Map<String, Integer> numbers, Set<String> breaks) {
  static final ReportPages UNKNOWN = new ReportPages(Map.of(), Set.of());

  /** Lays a report out, if it has a list of contents that needs the result. */
  static ReportPages of(GeneratedPaper paper, BookletHtmlBuilder markup, Typeface.Fonts fonts) {
    if (!paper.passages().contains(new Passage.Contents())) {
      return UNKNOWN;
    }
    try (Segment segment = new Segment(ReportHtml.of(paper, markup, Map.of()), fonts)) {
      List<ReportBlock> blocks = ReportBlock.of(paper.passages());
      Map<String, Integer> numbers = new HashMap<>();
      Map<Integer, String> starts = pageStarts(blocks, segment);
      Set<Integer> deciding = new HashSet<>();
      for (ReportBlock block : blocks) {
        int page = segment.firstPageOf(block.id());
        numbers.put(block.id(), page + 1);
        if (!block.number().isEmpty()) {
          deciding.addAll(List.of(page - 1, page));
        }
      }
      starts.keySet().retainAll(deciding);
      return new ReportPages(numbers, Set.copyOf(starts.values()));
    }
  }

  private static Map<Integer, String> pageStarts(List<ReportBlock> blocks, Segment segment) {
    List<String> ids = blocks.stream().flatMap(ReportPages::ids).toList();
    Map<Integer, String> starts = new HashMap<>();
    for (int i = 1; i < ids.size(); i++) {
      int page = segment.firstPageOf(ids.get(i));
      if (page > segment.lastPageOfContent(ids.get(i - 1))) {
        starts.put(page, ids.get(i));
      }
    }
    return starts;
  }

  private static Stream<String> ids(ReportBlock block) {
    int rows = (int) PrintSize.of(List.of(block.passage())).rows();
    boolean tabular =
        block.passage() instanceof Passage.Table || block.passage() instanceof Passage.Bars;
    return tabular ? IntStream.range(0, rows).mapToObj(block::rowId) : Stream.of(block.id());
  }
}
