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
 * A pack as whoever asks may read it.
 *
 * @param pages how many it has; 0 while it is being made
 * @param pdf how far its file is; absent until somebody asks for it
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

  /** How far the file is. */
  public record PackFileBody(
      PackCopyRow.State state, int done, int parts, int percent, Optional<String> failure)
      implements JsonBody {}

  /**
   * One part. Of one that is not for whoever asks, nothing is told but its pages.
   *
   * @param firstPage 0 where it is not in the file
   * @param source whose it is, and of when
   * @param reference of the case; absent for a part of the meeting itself
   * @param file an attached file, by its id
   * @param notPrinted why that file is not in the PDF
   * @param note what whoever asks noted on it for themself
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
   * A paragraph, a question with its answer, or rows in columns.
   *
   * @param onPages the page of each row, or of the whole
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

  /** One that stands on a page of its own. */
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
