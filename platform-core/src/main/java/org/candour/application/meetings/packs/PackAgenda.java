package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.Booklet.UnprintableReason;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Remark;
import org.candour.document.write.pdf.TableLayout;
import org.candour.document.write.pdf.TableLayout.Cell;
import org.candour.document.write.pdf.TableLayout.Column;
import org.candour.domain.rule.Sentence;

/**
 * The agenda with each item's papers and their pages, which serves as a pack's contents.
 *
 * @param onScreen whether it is for the web page, which links each title and gives no pages
 */
record PackAgenda(PackParts papers, List<Place> places, boolean onScreen) {
  PackAgenda(PackParts papers, List<Place> places) {
    this(papers, places, false);
  }

  /** One line of the contents, for a part and any that run on from it. */
  private record Entry(String title, String note, int part) {}

  /** Returns the table. The pack of a review has no items, so it lists only the papers. */
  Passage.Table table() {
    Optional<PackMeeting> meeting = papers.content().meeting();
    List<TableLayout.Row> rows = new ArrayList<>();
    if (meeting.isEmpty()) {
      entries(part -> true)
          .forEach(entry -> rows.add(TableLayout.Row.of(title(entry), page(entry))));
      return table("Contents", List.of(Column.left("Paper", 90), Column.right("Page", 10)), rows);
    }
    Set<String> listed = new HashSet<>();
    for (PackMeeting.Item item : meeting.get().items()) {
      rows.add(item(item.number(), item.title(), item.note()));
      if (listed.add(item.key())) {
        entries(part -> part.item().equals(item.key())).forEach(entry -> rows.add(paper(entry)));
      }
    }
    List<Entry> others = entries(part -> !listed.contains(part.item()));
    if (!others.isEmpty()) {
      rows.add(item("", "Other papers", ""));
      others.forEach(entry -> rows.add(paper(entry)));
    }
    return table(
        "Agenda",
        List.of(
            Column.left("Item", 8),
            Column.left("Subject and papers", 82),
            Column.right("Page", 10)),
        rows);
  }

  /** The last column has the page numbers. */
  private Passage.Table table(String name, List<Column> columns, List<TableLayout.Row> rows) {
    int shown = onScreen ? columns.size() - 1 : columns.size();
    return Passage.Table.of(
        name,
        columns.subList(0, shown),
        rows.stream()
            .map(row -> new TableLayout.Row(row.kind(), row.cells().subList(0, shown)))
            .toList());
  }

  private static TableLayout.Row item(String number, String title, String note) {
    return TableLayout.Row.of(Cell.bold(number), Cell.bold(title).withNote(note), Cell.of(""))
        .openingGroup();
  }

  private TableLayout.Row paper(Entry entry) {
    return TableLayout.Row.of(Cell.of(""), title(entry), page(entry));
  }

  private Cell title(Entry entry) {
    Cell title = Cell.of(entry.title()).withNote(entry.note());
    return onScreen ? title.linkedTo(entry.part()) : title;
  }

  private Cell page(Entry entry) {
    Place place = places.get(entry.part());
    return place.pages() == 0
        ? Cell.of("")
        : Cell.of(Integer.toString(place.first())).linkedTo(entry.part());
  }

  private List<Entry> entries(Predicate<PackedPart> wanted) {
    List<Integer> listed =
        IntStream.range(0, places.size())
            .filter(
                i ->
                    papers
                        .at(i)
                        .filter(wanted)
                        .filter(part -> places.get(i).pages() > 0 || part.file().isPresent())
                        .isPresent())
            .boxed()
            .toList();
    long returns =
        listed.stream()
            .map(this::part)
            .filter(part -> part.kind() == PackedPart.Kind.RETURN && !ReplyParts.includes(part))
            .map(PackedPart::title)
            .distinct()
            .count();
    // An original whose answers are printed is mentioned with the returns, if there are any.
    List<Integer> originals =
        listed.stream()
            .filter(
                i ->
                    returns > 0
                        && places.get(i).unfit().equals(Optional.of(UnprintableReason.TRANSCRIBED)))
            .toList();
    List<Entry> entries = new ArrayList<>();
    for (int index : listed) {
      PackedPart part = part(index);
      boolean continues =
          !entries.isEmpty()
              && PackParts.runsInto(part(entries.get(entries.size() - 1).part()), part);
      if (continues || originals.contains(index)) {
        continue;
      }
      entries.add(
          switch (part.kind()) {
            case RETURN ->
                new Entry(
                    returns <= 1 ? part.title() : "Returns from " + returns + " agencies",
                    originals.stream().map(this::original).collect(Collectors.joining("\n")),
                    index);
            case FILE ->
                new Entry(
                    "Attachment: " + part.title(),
                    (onScreen
                            ? part.fromOnScreen() + ". " + replaces(index)
                            : replaces(index) + " " + difference(places.get(index)))
                        .strip(),
                    index);
            case RECORD, GENOGRAM, CHRONOLOGY, COMMENT ->
                new Entry(papers.pageTitle(part), "", index);
            case AGENDA, SUMMARY, REFERRAL, PAPER -> new Entry(part.title(), "", index);
          });
    }
    return entries;
  }

  private PackedPart part(int index) {
    return papers.at(index).orElseThrow();
  }

  private String original(int index) {
    PackedPart part = part(index);
    String agency =
        part.from().startsWith("From ")
            ? ", "
                + Sentence.uncapitalise(part.from().substring(0, part.from().lastIndexOf(',') + 1))
            : "";
    return part.title()
        + agency
        + " is not printed. "
        + UnprintableReason.TRANSCRIBED.displayText()
        + (" " + replaces(index)).stripTrailing();
  }

  private String replaces(int index) {
    return papers.content().replaces().getOrDefault(part(index).key(), "");
  }

  /** Is only printed. On the web page, a file's own section says how the PDF differs from it. */
  private static String difference(Place place) {
    return place
        .unfit()
        .map(why -> "Not printed. " + why.displayText() + " Open it from the pack online.")
        .orElseGet(() -> Remark.displayText(place.remarks()));
  }
}
