package org.candour.api.meetings.packs;

import static org.candour.api.common.json.JsonResponse.nonEmpty;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.files.FileView;
import org.candour.application.meetings.packs.PackCopyRow;
import org.candour.application.meetings.packs.PackFailure;
import org.candour.application.meetings.packs.PackView;
import org.candour.document.write.pdf.Booklet.UnprintableReason;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;

/**
 * A pack as visible to the caller.
 *
 * @param pages the page count; 0 while the pack is being built
 * @param pdf the progress of PDF generation; absent until it is requested
 */
public record PackResponse(
    int number,
    String title,
    String marking,
    Instant made,
    int pages,
    Optional<PackFileResponse> pdf,
    List<FrontSectionResponse> frontSheet,
    List<PackPartResponse> parts,
    Optional<String> takenOff)
    implements JsonResponse {

  /** The labelled lines of page 1 or of a summary. */
  public record FrontSectionResponse(Optional<String> heading, List<FrontLineResponse> lines)
      implements JsonResponse {}

  /** One labelled line of page 1 or of a summary. */
  public record FrontLineResponse(String label, String text, boolean warning)
      implements JsonResponse {}

  /** The progress of PDF generation. */
  public record PackFileResponse(
      PackCopyRow.State state, int done, int parts, int percent, Optional<String> failure)
      implements JsonResponse {}

  /**
   * A part of a pack. Only the page numbers are given for a part that the caller may not see.
   *
   * @param firstPage 0 if the part is not in the PDF
   * @param source its origin and date
   * @param reference the case reference; absent for a part about the meeting itself
   * @param file the ID of an attached file
   * @param notPrinted why that file is not included in the PDF
   * @param remarks how the printed pages differ from that file
   * @param note the caller's private note on it
   */
  public record PackPartResponse(
      int firstPage,
      int pages,
      boolean shown,
      Optional<String> title,
      Optional<String> source,
      Optional<String> reference,
      Optional<String> file,
      Optional<String> notPrinted,
      Optional<String> remarks,
      Optional<String> replaces,
      Optional<String> replacedBy,
      Optional<String> note,
      List<PassageResponse> passages)
      implements JsonResponse {}

  /**
   * A paragraph, a question and answer, or a table. A picture is given as its description.
   *
   * @param onPages the page of each row, or of the whole passage
   */
  public record PassageResponse(
      Optional<String> question,
      Optional<String> text,
      List<String> heads,
      List<List<String>> rows,
      List<Integer> onPages)
      implements JsonResponse {}

  /** Converts a pack. Each case's summary is among the parts, as well as on the front sheet. */
  static PackResponse of(PackView view) {
    return new PackResponse(
        view.number(),
        view.cover().title(),
        view.cover().marking(),
        view.made(),
        view.pages(),
        view.file()
            .map(
                file ->
                    new PackFileResponse(
                        file.state(),
                        file.done(),
                        file.parts(),
                        file.percent(),
                        file.failure().map(PackFailure::message))),
        frontSheet(view),
        view.parts().stream().map(part -> part(part, view.changes())).toList(),
        nonEmpty(String.join("\n", view.changes().takenOff())));
  }

  private static List<FrontSectionResponse> frontSheet(PackView view) {
    return Stream.concat(
            Stream.of(section(view.cover().heading(), view.cover().passages())),
            view.parts().stream()
                .filter(PackView.Part::isSummary)
                .map(part -> section(part.from(), part.passages())))
        .filter(section -> !section.lines().isEmpty())
        .toList();
  }

  static FrontSectionResponse section(String heading, List<Passage> passages) {
    List<FrontLineResponse> lines = new ArrayList<>();
    for (int index = 0; index < passages.size(); index++) {
      if (passages.get(index) instanceof Passage.Verdict verdict) {
        lines.add(summary(verdict, passages.subList(index + 1, passages.size())));
      } else {
        lines(passages.get(index)).forEach(lines::add);
      }
    }
    return new FrontSectionResponse(nonEmpty(heading), lines);
  }

  /** With several subjects, what happened to each follows in sentences or a table. */
  private static FrontLineResponse summary(Passage.Verdict verdict, List<Passage> following) {
    Stream<String> each =
        following.stream()
            .takeWhile(
                passage -> passage instanceof Passage.Words || passage instanceof Passage.Table)
            .flatMap(
                passage ->
                    passage instanceof Passage.Table table
                        ? table.rows().stream().map(row -> String.join(", ", row))
                        : PlainPassages.texts(passage));
    String text =
        Stream.concat(Stream.of((verdict.text() + " " + verdict.detail()).strip()), each)
            .collect(Collectors.joining("\n"));
    return new FrontLineResponse("Summary", text, false);
  }

  private static Stream<FrontLineResponse> lines(Passage passage) {
    if (passage instanceof Passage.Panel panel) {
      return panel.passages().stream().flatMap(PackResponse::lines);
    }
    if (passage instanceof Passage.Verdict verdict) {
      return Stream.of(summary(verdict, List.of()));
    }
    if (!(passage instanceof Passage.Labelled labelled)) {
      return Stream.empty();
    }
    return labelled.rows().stream()
        .map(
            row ->
                new FrontLineResponse(
                    row.label(),
                    row.passages().stream()
                            .flatMap(PlainPassages::texts)
                            .collect(Collectors.joining("\n"))
                        + (row.note().isEmpty() ? "" : " (" + row.note() + ")"),
                    row.passages().stream().anyMatch(Passage.Urgent.class::isInstance)));
  }

  private static PackPartResponse part(PackView.Part part, PackView.Changes changes) {
    return new PackPartResponse(
        part.place().first(),
        part.place().pages(),
        part.shown(),
        nonEmpty(part.title()),
        nonEmpty(part.from()),
        nonEmpty(part.caseReference()),
        part.file().map(FileView::id),
        part.shown() ? part.place().unfit().map(UnprintableReason::displayText) : Optional.empty(),
        nonEmpty(part.place().remarksAndNotes()),
        Optional.ofNullable(changes.replaces().get(part.key())),
        Optional.ofNullable(changes.replacedBy().get(part.key())),
        nonEmpty(part.note()),
        passages(part));
  }

  private static List<PassageResponse> passages(PackView.Part part) {
    List<PassageResponse> all = new ArrayList<>();
    int at = 0;
    for (Passage passage : part.passages()) {
      List<Integer> marks = part.place().marks();
      int to = Math.min(marks.size(), at + passage.anchorCount());
      List<Integer> pages = marks.subList(Math.min(at, to), to);
      for (Passage plain : PlainPassages.of(List.of(passage))) {
        // Each row of a table within a labelled answer takes the page on which that starts.
        all.add(
            of(
                plain,
                plain.equals(passage) || pages.isEmpty()
                    ? pages
                    : Collections.nCopies(plain.anchorCount(), pages.get(0))));
      }
      at += passage.anchorCount();
    }
    return all;
  }

  /** Converts a passage for use outside a pack, without page numbers. */
  public static PassageResponse passage(Passage passage) {
    return of(passage, List.of());
  }

  private static PassageResponse of(Passage passage, List<Integer> pages) {
    if (passage instanceof Passage.Answer answer) {
      return new PassageResponse(
          Optional.of(answer.question()), Optional.of(answer.text()), List.of(), List.of(), pages);
    }
    if (passage instanceof Passage.Heading heading) {
      return new PassageResponse(
          Optional.of(heading.text()), Optional.empty(), List.of(), List.of(), pages);
    }
    if (passage instanceof Passage.Table table) {
      return new PassageResponse(
          Optional.empty(), Optional.empty(), table.heads(), table.rows(), pages);
    }
    if (passage instanceof Passage.Picture picture) {
      return new PassageResponse(
          Optional.empty(),
          Optional.of(picture.drawing().description()),
          List.of(),
          List.of(),
          pages);
    }
    String text = String.join("\n", PlainPassages.texts(passage).toList());
    return new PassageResponse(Optional.empty(), Optional.of(text), List.of(), List.of(), pages);
  }
}
