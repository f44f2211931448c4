package org.candour.api.packs;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.files.FileView;
import org.candour.casework.packs.PackView;
import org.candour.casework.store.packs.PackCopyRow;
import org.candour.casework.store.packs.PackFailure;
import org.candour.printing.Booklet.Unfit;
import org.candour.printing.Passage;

/**
 * A pack as visible to the caller.
 *
 * @param pages the page count; 0 while the pack is being built
 * @param pdf the progress of PDF generation; absent until it is requested
 */
public record PackBody(
    int number,
    String title,
    String marking,
    Instant made,
    int pages,
    Optional<PackFileBody> pdf,
    List<PackPartBody> parts)
    implements JsonBody {

  /** The progress of PDF generation. */
  public record PackFileBody(
      PackCopyRow.State state, int done, int parts, int percent, Optional<String> failure)
      implements JsonBody {}

  /**
   * A part of a pack. Only the page numbers are given for a part that the caller may not see.
   *
   * @param firstPage 0 if the part is not in the PDF
   * @param source its origin and date
   * @param reference the case reference; absent for a part about the meeting itself
   * @param file the ID of an attached file
   * @param notPrinted why that file is not included in the PDF
   * @param note the caller's private note on it
   */
  public record PackPartBody(
      int firstPage,
      int pages,
      boolean shown,
      Optional<String> title,
      Optional<String> source,
      Optional<String> reference,
      Optional<String> file,
      Optional<String> notPrinted,
      Optional<String> note,
      List<PassageBody> passages)
      implements JsonBody {}

  /**
   * A paragraph, a question and answer, or a table.
   *
   * @param onPages the page of each row, or of the whole passage
   */
  public record PassageBody(
      Optional<String> question,
      Optional<String> text,
      List<String> heads,
      List<List<String>> rows,
      List<Integer> onPages)
      implements JsonBody {}

  static PackBody of(PackView view) {
    return new PackBody(
        view.number(),
        view.cover().title(),
        view.cover().marking(),
        view.made(),
        view.pages(),
        view.file()
            .map(
                file ->
                    new PackFileBody(
                        file.state(),
                        file.done(),
                        file.parts(),
                        file.percent(),
                        file.failure().map(PackFailure::message))),
        view.parts().stream().map(PackBody::part).toList());
  }

  private static PackPartBody part(PackView.Part part) {
    return new PackPartBody(
        part.place().first(),
        part.place().pages(),
        part.shown(),
        said(part.title()),
        said(part.from()),
        said(part.caseReference()),
        part.file().map(FileView::id),
        part.shown() ? part.place().unfit().map(Unfit::words) : Optional.empty(),
        said(part.note()),
        passages(part));
  }

  private static Optional<String> said(String text) {
    return Optional.of(text).filter(its -> !its.isEmpty());
  }

  private static List<PassageBody> passages(PackView.Part part) {
    List<PassageBody> all = new ArrayList<>();
    int at = 0;
    for (Passage passage : part.passages()) {
      List<Integer> marks = part.place().marks();
      int to = Math.min(marks.size(), at + passage.marks());
      all.add(of(passage, marks.subList(Math.min(at, to), to)));
      at += passage.marks();
    }
    return all;
  }

  /** Converts a passage for use outside a pack, without page numbers. */
  public static PassageBody passage(Passage passage) {
    return of(passage, List.of());
  }

  private static PassageBody of(Passage passage, List<Integer> pages) {
    if (passage instanceof Passage.Answer its) {
      return new PassageBody(
          Optional.of(its.question()), Optional.of(its.text()), List.of(), List.of(), pages);
    }
    if (passage instanceof Passage.Heading its) {
      return new PassageBody(
          Optional.of(its.text()), Optional.empty(), List.of(), List.of(), pages);
    }
    return passage instanceof Passage.Table its
        ? new PassageBody(Optional.empty(), Optional.empty(), its.heads(), its.rows(), pages)
        : new PassageBody(
            Optional.empty(),
            Optional.of(
                passage instanceof Passage.Points its
                    ? String.join("\n", its.texts())
                    : ((Passage.Words) passage).text()),
            List.of(),
            List.of(),
            pages);
  }
}
