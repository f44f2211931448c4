package org.candour.application.meetings.packs;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.Booklet.Printed;
import org.candour.document.write.pdf.Booklet.UnprintableReason;
import org.candour.document.write.pdf.Remark;
import org.candour.proof.ByteString;

/**
 * The permanent layout of a pack: its parts and their pages. It refers to entries but holds none of
 * their content.
 *
 * @param pages the total number of pages
 * @param hasFrontSheet false for a pack that was created when packs had only a cover
 */
record PackLayout(int pages, List<Slot> slots, boolean hasFrontSheet) {
  /** The position of the remarks in a line. Only packs with a front sheet have that field. */
  private static final int REMARKS = 5;

  /** Any further fields are notes, which earlier releases ignore. */
  private static final int NOTES = 6;

  PackLayout {
    slots = List.copyOf(slots);
  }

  /** A part's key and its position. */
  record Slot(String key, Place place) {}

  /** Returns the number of pages before the first part. */
  int frontPages() {
    return slots.stream()
            .mapToInt(slot -> slot.place().first())
            .filter(first -> first > 0)
            .min()
            .orElse(pages + 1)
        - 1;
  }

  /** Whether the next part starts on this one's page. */
  boolean runsOn(Slot slot) {
    int next = slots.indexOf(slot) + 1;
    return slot.place().pages() > 0
        && next < slots.size()
        && slots.get(next).place().first() == slot.place().first();
  }

  static PackLayout of(List<PackedPart> parts, Printed printed) {
    return new PackLayout(
        printed.pages(),
        IntStream.range(0, parts.size())
            .mapToObj(i -> new Slot(parts.get(i).key(), printed.places().get(i)))
            .toList(),
        true);
  }

  /** Serialises the layout, one line per part. */
  ByteString serialise() {
    return ByteString.utf8(
        Stream.concat(Stream.of(Integer.toString(pages)), slots.stream().map(PackLayout::line))
            .collect(Collectors.joining("\n")));
  }

  private static String line(Slot slot) {
    Place place = slot.place();
    return String.join(
            " ",
            slot.key(),
            Integer.toString(place.first()),
            Integer.toString(place.pages()),
            place
                .unfit()
                .filter(why -> why != UnprintableReason.TRANSCRIBED)
                .map(UnprintableReason::name)
                .orElse("-"),
            place.marks().stream().map(String::valueOf).collect(Collectors.joining(",")),
            place.remarks().stream().sorted().map(Remark::name).collect(Collectors.joining(",")))
        + place.notes().stream()
            .map(note -> " " + URLEncoder.encode(note, StandardCharsets.UTF_8))
            .collect(Collectors.joining());
  }

  static PackLayout read(ByteString written) {
    String[] lines = written.utf8().split("\n", -1);
    return new PackLayout(
        Integer.parseInt(lines[0]),
        Arrays.stream(lines).skip(1).map(PackLayout::slot).toList(),
        lines.length > 1 && lines[1].split(" ", -1).length > REMARKS);
  }

  private static Slot slot(String line) {
    String[] of = line.split(" ", -1);
    return new Slot(
        of[0],
        new Place(
            Integer.parseInt(of[1]),
            Integer.parseInt(of[2]),
            of[4].isEmpty()
                ? List.of()
                : Arrays.stream(of[4].split(",", -1)).map(Integer::valueOf).toList(),
            reason(of[3], Integer.parseInt(of[2])),
            of.length <= REMARKS || of[REMARKS].isEmpty()
                ? Set.of()
                : Arrays.stream(of[REMARKS].split(",", -1))
                    .map(Remark::valueOf)
                    .collect(Collectors.toSet()),
            Arrays.stream(of)
                .skip(NOTES)
                .map(note -> URLDecoder.decode(note, StandardCharsets.UTF_8))
                .toList()));
  }

  /** A transcribed file is stored with no pages and no reason, which release 1.0.0 can read. */
  private static Optional<UnprintableReason> reason(String stored, int pages) {
    if (!stored.equals("-")) {
      return Optional.of(UnprintableReason.valueOf(stored));
    }
    return pages == 0 ? Optional.of(UnprintableReason.TRANSCRIBED) : Optional.empty();
  }
}
