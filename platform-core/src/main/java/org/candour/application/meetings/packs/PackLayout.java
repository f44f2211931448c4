package org.candour.application.meetings.packs;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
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
 * @param number 1 for a pack that release 1.2.0 or an earlier one laid out
 * @param meanings the version of the policy whose meanings its sentences use
 * @param repaged whether it replaced a layout with an earlier number
 * @param namesReplaced whether its contents say which papers it replaces, as older packs' do not
 */
record PackLayout(
    int pages, List<Slot> slots, int number, int meanings, boolean repaged, boolean namesReplaced) {

  /** Raise this whenever the same papers would fall on other pages. */
  static final int CURRENT = 2;

  /**
   * Starts the last line, whose numbers are the layout's own and then each part's height. It has
   * the form of a part with no pages.
   */
  private static final String DETAILS = "layout 0 0 - ";

  /** A note on that line. */
  private static final String NAMES_REPLACED = "names-replaced";

  private static final int FIRST_HEIGHT = 3;

  /** The position of the remarks in a line, which the earliest packs lack. */
  private static final int REMARKS = 5;

  /** Any further fields are notes. */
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

  boolean isCurrent() {
    return number >= CURRENT;
  }

  List<Place> places() {
    return slots.stream().map(Slot::place).toList();
  }

  static PackLayout of(List<String> keys, Printed printed, int meanings, boolean repaged) {
    return new PackLayout(
        printed.pages(),
        IntStream.range(0, keys.size())
            .mapToObj(i -> new Slot(keys.get(i), printed.places().get(i)))
            .toList(),
        CURRENT,
        meanings,
        repaged,
        !repaged);
  }

  /** Serialises the layout, one line per part. */
  ByteString serialise() {
    List<String> lines = new ArrayList<>(List.of(Integer.toString(pages)));
    slots.forEach(slot -> lines.add(line(slot)));
    lines.add(
        Stream.concat(
                Stream.of(number, meanings, repaged ? 1 : 0), places().stream().map(Place::height))
            .map(String::valueOf)
            .collect(
                Collectors.joining(",", DETAILS, namesReplaced ? "  " + NAMES_REPLACED : " ")));
    return ByteString.utf8(String.join("\n", lines));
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
    List<String> lines = written.utf8().lines().toList();
    int pages = Integer.parseInt(lines.get(0));
    List<Slot> slots = lines.stream().skip(1).map(PackLayout::slot).toList();
    if (!lines.get(lines.size() - 1).startsWith(DETAILS)) {
      return new PackLayout(pages, slots, 1, 0, false, false);
    }
    Place last = slots.get(slots.size() - 1).place();
    List<Integer> details = last.marks();
    return new PackLayout(
        pages,
        IntStream.range(0, slots.size() - 1)
            .mapToObj(
                i ->
                    new Slot(
                        slots.get(i).key(),
                        slots.get(i).place().withHeight(details.get(FIRST_HEIGHT + i))))
            .toList(),
        details.get(0),
        details.get(1),
        details.get(2) == 1,
        last.notes().contains(NAMES_REPLACED));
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

  /** A transcribed file is stored with no pages and no reason. */
  private static Optional<UnprintableReason> reason(String stored, int pages) {
    if (!stored.equals("-")) {
      return Optional.of(UnprintableReason.valueOf(stored));
    }
    return pages == 0 ? Optional.of(UnprintableReason.TRANSCRIBED) : Optional.empty();
  }
}
