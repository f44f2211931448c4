package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.cases.files.FileView;
import org.candour.document.worker.FileContent;
import org.candour.document.write.pdf.Booklet;
import org.candour.document.write.pdf.Booklet.Body;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.Booklet.UnprintableReason;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Remark;
import org.candour.engine.protections.RestrictedWords;

/**
 * Turns a pack's parts into a booklet, on new pages or on those that are stored.
 *
 * @param files gives the content of an attached file
 */
record PackBooklet(
    PackParts papers,
    PackRow pack,
    String creator,
    Letterhead letterhead,
    Function<FileView, FileContent> files) {

  private static final String WITHHELD =
      "You do not have access to this paper, or it has been erased. It is left blank so that the page numbers match other copies.";

  /**
   * Returns a booklet whose parts take the pages that they need.
   *
   * @param old the layout that this replaces, which gives the room for any part that is withheld
   */
  Booklet onNewPages(Optional<PackLayout> old) {
    Set<String> joined = itemsWithOneSection(index -> old.isEmpty());
    Map<String, Place> before = new HashMap<>();
    old.ifPresent(layout -> layout.slots().forEach(slot -> before.put(slot.key(), slot.place())));
    List<Booklet.Part> parts = new ArrayList<>();
    for (int i = 0; i < papers.keys().size(); i++) {
      Optional<Place> place = Optional.ofNullable(before.get(papers.keys().get(i)));
      Optional<PackedPart> part = papers.at(i);
      if (part.isEmpty()) {
        parts.add(withheld(place.map(Place::pages).orElse(0)));
      } else if (!isPrinted(part.get()) || place.flatMap(Place::unfit).isPresent()) {
        parts.add(unprinted(place.flatMap(Place::unfit).orElse(UnprintableReason.TRANSCRIBED)));
      } else {
        boolean runsOn =
            nextPrinted(i)
                .filter(
                    next ->
                        PackParts.runsInto(part.get(), next)
                            || (old.isEmpty() && recordsFollowReturns(part.get(), next)))
                .isPresent();
        parts.add(printed(part.get(), 0, true, joined).runningOn(runsOn));
      }
    }
    return booklet(parts, 0, old.isPresent());
  }

  /** A file that was left out stays out, even if a smaller copy would have room for it. */
  Booklet on(PackLayout layout) {
    List<Booklet.Part> parts = new ArrayList<>();
    Set<String> joined =
        itemsWithOneSection(index -> layout.slots().get(index).place().height() > 0);
    int runStart = 0;
    for (int i = 0; i < layout.slots().size(); i++) {
      Place place = layout.slots().get(i).place();
      if (place.pages() == 0) {
        parts.add(unprinted(place.unfit().orElseThrow()));
        continue;
      }
      runStart = runStart == 0 ? place.first() : runStart;
      int pages = place.first() + place.pages() - runStart;
      parts.add(
          papers
              .at(i)
              .map(
                  part ->
                      printed(part, pages, !place.remarks().contains(Remark.SIMPLIFIED), joined))
              .orElseGet(() -> withheld(pages))
              .withHeight(place.height()));
      runStart = place.height() > 0 ? runStart : 0;
    }
    return booklet(parts, layout.frontPages(), layout.repaged());
  }

  /** Returns the part that is printed after a position, unless the user may not read it. */
  private Optional<PackedPart> nextPrinted(int index) {
    return IntStream.range(index + 1, papers.keys().size())
        .mapToObj(papers::at)
        .filter(next -> next.map(PackBooklet::isPrinted).orElse(true))
        .findFirst()
        .flatMap(next -> next);
  }

  /** Other records are often one line, which should not take a page of its own. */
  private static boolean recordsFollowReturns(PackedPart part, PackedPart next) {
    return part.item().equals(next.item())
        && part.kind() == PackedPart.Kind.RETURN
        && next.kind() == PackedPart.Kind.RECORD;
  }

  /** Returns the items whose returns and other records share their pages, and so their title. */
  private Set<String> itemsWithOneSection(IntPredicate runsOn) {
    return IntStream.range(0, papers.keys().size())
        .filter(runsOn)
        .boxed()
        .flatMap(
            index ->
                papers
                    .at(index)
                    .filter(PackBooklet::isPrinted)
                    .filter(
                        part ->
                            nextPrinted(index)
                                .filter(next -> recordsFollowReturns(part, next))
                                .isPresent())
                    .stream())
        .map(PackedPart::item)
        .collect(Collectors.toSet());
  }

  private static boolean isPrinted(PackedPart part) {
    return part.use() != PackedPart.Use.LINKED && part.use() != PackedPart.Use.MENTIONED;
  }

  private Booklet booklet(List<Booklet.Part> parts, int coverPages, boolean repaged) {
    PackCover titles = PackCover.of(papers.content(), pack);
    Booklet.Cover cover =
        new Booklet.Cover(
            Optional.of(letterhead),
            titles.heading(),
            titles.subtitle(),
            places -> PackCover.of(papers, places, pack, creator, repaged).passages(),
            coverPages);
    return new Booklet(titles.title(), titles.marking(), titles.number(), cover, parts);
  }

  private Booklet.Part printed(PackedPart part, int pages, boolean convert, Set<String> joined) {
    Body body =
        part.file()
            .<Body>map(
                file ->
                    new Body.Attached(file.file().type(), files.apply(file), convert, mask(part)))
            .orElseGet(
                () ->
                    part.kind() == PackedPart.Kind.SUMMARY
                        ? new Body.Referring(places -> papers.passages(part, places))
                        : new Body.Written(part.passages()));
    return new Booklet.Part(
        papers.header(Optional.of(part)),
        part.kind() == PackedPart.Kind.RETURN && joined.contains(part.item())
            ? "Returns and other records"
            : papers.pageTitle(part),
        papers.pageSubtitle(part),
        body,
        pages);
  }

  private Optional<UnaryOperator<String>> mask(PackedPart file) {
    RestrictedWords withheld = papers.withheldFrom(file);
    return withheld.isEmpty() ? Optional.empty() : Optional.of(withheld::withholdFrom);
  }

  private static Booklet.Part unprinted(UnprintableReason why) {
    return new Booklet.Part("", "", "", new Body.Unprinted(why), 0);
  }

  private Booklet.Part withheld(int pages) {
    return pages == 0
        ? unprinted(UnprintableReason.TRANSCRIBED)
        : new Booklet.Part(
            papers.header(Optional.empty()),
            "Not in this copy",
            "",
            new Body.Missing(WITHHELD),
            pages);
  }
}
