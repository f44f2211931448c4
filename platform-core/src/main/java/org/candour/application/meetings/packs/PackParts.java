package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.rule.Plural;
import org.candour.engine.protections.RestrictedWords;
import org.candour.proof.ByteString;

/**
 * The parts of one pack in their order, as one user may read them.
 *
 * @param keys every part's key
 * @param visible those that the user may read, by key
 */
record PackParts(PackContent content, List<String> keys, Map<String, PackedPart> visible) {

  /** Arranges papers for a new layout. Each review's start with its summary. */
  static PackParts arranged(
      PackContent content, List<PackedPart> papers, Predicate<PackedPart> takesPassedOn) {
    List<PackedPart> parts = new ArrayList<>();
    for (PackReview review : content.reviews()) {
      if (papers.stream().anyMatch(paper -> paper.item().equals(review.item()))) {
        review.summaryPart().ifPresent(parts::add);
      }
    }
    List<String> items = new ArrayList<>();
    content.meeting().ifPresent(meeting -> meeting.items().forEach(item -> items.add(item.key())));
    content.passedOn().stream()
        .filter(part -> items.contains(part.item()) && takesPassedOn.test(part))
        .forEach(parts::add);
    parts.addAll(papers);
    parts.sort(
        Comparator.comparingInt(
            part ->
                part.kind() == PackedPart.Kind.AGENDA
                    ? -1
                    : Math.floorMod(items.indexOf(part.item()), items.size() + 1)));
    return new PackParts(
        content, parts.stream().map(PackedPart::key).toList(), byKey(parts.stream()));
  }

  /** Arranges the papers of an older layout afresh. Those that the user may not read come last. */
  static PackParts rearranged(PackContent content, PackLayout old) {
    Set<String> kept =
        old.slots().stream()
            .map(PackLayout.Slot::key)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    PackParts seen =
        arranged(
            content,
            content.parts().stream().filter(part -> kept.contains(part.key())).toList(),
            part -> kept.contains(PackContent.AGENDA));
    return new PackParts(
        content,
        Stream.concat(seen.keys.stream(), kept.stream()).distinct().toList(),
        seen.visible);
  }

  /**
   * Keeps the papers of an older layout in the order of their pages, each item's after its summary.
   */
  static PackParts inOldOrder(PackContent content, PackLayout old) {
    PackParts all = rearranged(content, old);
    Set<String> keys = new LinkedHashSet<>();
    for (PackLayout.Slot slot : old.slots()) {
      Optional<String> item =
          Optional.ofNullable(all.visible.get(slot.key())).map(PackedPart::item);
      all.visible.values().stream()
          .filter(part -> PackedPart.isDerived(part.key()) && item.equals(Optional.of(part.item())))
          .forEach(part -> keys.add(part.key()));
      keys.add(slot.key());
    }
    keys.addAll(all.keys);
    return new PackParts(content, List.copyOf(keys), all.visible);
  }

  /** Returns the parts of a stored layout. */
  static PackParts of(PackContent content, PackLayout layout) {
    List<String> keys = layout.slots().stream().map(PackLayout.Slot::key).toList();
    Set<String> wanted = Set.copyOf(keys);
    Map<String, PackedPart> visible =
        byKey(
            Stream.concat(content.parts().stream(), content.passedOn().stream())
                .filter(part -> wanted.contains(part.key())));
    for (PackReview review : content.reviews()) {
      if (review.parts().stream().anyMatch(part -> wanted.contains(part.key()))) {
        review.summaryPart().ifPresent(summary -> visible.put(summary.key(), summary));
      }
    }
    return new PackParts(content, keys, visible);
  }

  private static Map<String, PackedPart> byKey(Stream<PackedPart> parts) {
    Map<String, PackedPart> byKey = new LinkedHashMap<>();
    parts.forEach(part -> byKey.putIfAbsent(part.key(), part));
    return byKey;
  }

  /** Returns the part at a position, or empty if the user may not read it. */
  Optional<PackedPart> at(int index) {
    return Optional.ofNullable(visible.get(keys.get(index)));
  }

  /** Returns a part's text. A summary gives the pages of other parts. */
  List<Passage> passages(PackedPart part, List<Place> places) {
    if (part.kind() != PackedPart.Kind.SUMMARY) {
      return part.passages();
    }
    Map<String, Integer> pages = new HashMap<>();
    for (int i = 0; i < places.size(); i++) {
      if (places.get(i).pages() > 0) {
        pages.put(keys.get(i), places.get(i).first());
      }
    }
    return content.reviews().stream()
        .filter(review -> review.item().equals(part.item()))
        .flatMap(review -> review.summary().stream())
        .flatMap(summary -> summary.passages(pages).stream())
        .toList();
  }

  /** Returns a part's text for the web page, which refers to no printed page. */
  List<Passage> onScreen(PackedPart part) {
    return part.online().passages().isEmpty()
        ? passages(part, List.of())
        : part.online().passages();
  }

  /** Returns the other parts that hold a return's events and files, if the user may read them. */
  List<PackView.Enclosure> enclosures(PackedPart sent) {
    List<PackView.Enclosure> found = new ArrayList<>();
    for (int index = 0; sent.online().entry().isPresent() && index < keys.size(); index++) {
      PackedPart other = visible.get(keys.get(index));
      if (other != null && other.caseId().equals(sent.caseId())) {
        int count = other.online().holds().getOrDefault(sent.online().entry().getAsLong(), 0);
        if (count > 0) {
          found.add(new PackView.Enclosure(index, describe(other, count)));
        }
      }
    }
    return found;
  }

  private static String describe(PackedPart part, int count) {
    if (part.file().isPresent()) {
      return part.title();
    }
    return part.kind() == PackedPart.Kind.CHRONOLOGY
        ? Plural.count(count, "event") + " in the merged chronology"
        : Plural.count(count, "entry", "entries") + " in “" + part.title() + "”";
  }

  /** Returns the hidden addresses of a file's case or, for a meeting's own file, of every case. */
  RestrictedWords withheldFrom(PackedPart file) {
    return RestrictedWords.union(
        content.reviews().stream()
            .filter(review -> file.caseId().isEmpty() || review.item().equals(file.item()))
            .map(PackReview::addressesWithheldFromFiles));
  }

  /** Returns a key that is shared by exactly those users who may read the same content. */
  String audienceKey(PackLayout layout) {
    List<Place> places = layout.places();
    StringBuilder text = new StringBuilder(content.meeting().map(PackMeeting::toString).orElse(""));
    for (int i = 0; i < keys.size(); i++) {
      text.append('\n').append(keys.get(i));
      text.append(at(i).map(part -> "=" + part.variant()).orElse("-"));
      text.append(content.replaces().getOrDefault(keys.get(i), ""));
      at(i)
          .filter(part -> part.file().isPresent())
          .ifPresent(file -> text.append(sorted(withheldFrom(file))));
      at(i)
          .filter(part -> part.kind() == PackedPart.Kind.SUMMARY)
          .ifPresent(summary -> text.append(summary.from()).append(passages(summary, places)));
    }
    return ByteString.utf8(layout.number() + text.toString()).sha256().hex();
  }

  private static String sorted(RestrictedWords words) {
    return Stream.concat(words.places().stream(), words.localities().stream())
        .sorted()
        .collect(Collectors.joining("|"));
  }

  /** Whether the part at a position shares its heading, and its page, with the one after. */
  static boolean runsInto(PackedPart part, PackedPart next) {
    return part.item().equals(next.item())
        && !section(part).isEmpty()
        && section(part).equals(section(next));
  }

  private static String section(PackedPart part) {
    return switch (part.kind()) {
      case RETURN -> "Returns";
      case RECORD -> "Other records";
      case COMMENT -> "Comments not accepted or not answered";

      case GENOGRAM, CHRONOLOGY -> "Family and chronology";
      case AGENDA, SUMMARY, REFERRAL, PAPER, FILE -> "";
    };
  }

  /** Returns the title of the page that a part starts or shares. */
  String pageTitle(PackedPart part) {
    if (part.kind() == PackedPart.Kind.GENOGRAM && count(part, PackedPart.Kind.CHRONOLOGY) == 0) {
      return "Family";
    }
    if (part.kind() == PackedPart.Kind.CHRONOLOGY && count(part, PackedPart.Kind.GENOGRAM) == 0) {
      return "Chronology";
    }
    if (part.kind() == PackedPart.Kind.REFERRAL && part.title().startsWith("Referral from ")) {
      return "Referral";
    }
    return section(part).isEmpty() ? part.title() : section(part);
  }

  /** Returns the line below that title. */
  String pageSubtitle(PackedPart part) {
    boolean ofFamily =
        part.kind() == PackedPart.Kind.GENOGRAM || part.kind() == PackedPart.Kind.CHRONOLOGY;
    if (ofFamily && count(part, PackedPart.Kind.CHRONOLOGY) > 0) {
      return "The events are those that agencies listed in their returns. They may have had other contacts.";
    }
    return section(part).isEmpty() ? part.from() : "";
  }

  private long count(PackedPart beside, PackedPart.Kind kind) {
    return visible.values().stream()
        .filter(part -> part.kind() == kind && part.item().equals(beside.item()))
        .count();
  }

  /** Returns the head of a part's pages, such as "Panel, 21 January 2027 · Item 2: case AL-1". */
  String header(Optional<PackedPart> part) {
    if (content.meeting().isEmpty()) {
      return content.reviews().get(0).reviewName() + " " + content.reviews().get(0).reference();
    }
    PackMeeting meeting = content.meeting().get();
    return meeting.group()
        + ", "
        + meeting.day()
        + meeting.items().stream()
            .filter(item -> part.map(PackedPart::item).equals(Optional.of(item.key())))
            .findFirst()
            .map(
                item ->
                    " · Item " + item.number() + (item.name().isEmpty() ? "" : ": " + item.name()))
            .orElse("");
  }
}
