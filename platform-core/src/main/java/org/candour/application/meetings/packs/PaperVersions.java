package org.candour.application.meetings.packs;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.application.common.request.RequestContext;

/**
 * Finds the versions of a pack's files that are in its earlier or later packs. Each is named as the
 * user would read it in that pack, and not at all if it is withheld there.
 */
record PaperVersions(RequestContext request, PackTarget target, PackRow pack) {

  /** A file in another pack, with its name and page in words. */
  private record Packed(PackedPart part, String where) {}

  /** Returns the content with what its files replace, unless an earlier release laid it out. */
  PackContent namingReplaced(PackContent content) {
    if (pack.number() == 1
        || !pack.layout().map(PackLayout::read).map(PackLayout::namesReplaced).orElse(true)) {
      return content;
    }
    List<PackedPart> revised =
        files(content).stream()
            .filter(part -> !part.file().orElseThrow().earlier().isEmpty())
            .toList();
    Map<String, String> sentences = new HashMap<>();
    for (Packed earlier : filesBeside(revised, row -> row.number() < pack.number())) {
      revised.stream()
          .filter(part -> replaces(part, earlier.part()))
          .forEach(part -> sentences.put(part.key(), "It replaces " + earlier.where() + "."));
    }
    return content.replacing(sentences);
  }

  /** Returns a sentence for each file that a later pack replaces, by its key. */
  Map<String, String> replacedBy(PackContent content) {
    List<PackedPart> files = files(content);
    Map<String, String> sentences = new HashMap<>();
    for (Packed later : filesBeside(files, row -> row.number() > pack.number())) {
      String sentence = "This paper has been replaced by " + later.where() + ".";
      files.stream()
          .filter(part -> replaces(later.part(), part))
          .forEach(part -> sentences.put(part.key(), sentence));
    }
    return sentences;
  }

  private List<PackedPart> files(PackContent content) {
    List<String> keys = pack.keys().toList();
    return content.parts().stream()
        .filter(part -> part.file().isPresent())
        .filter(part -> pack.layout().isEmpty() || keys.contains(part.key()))
        .toList();
  }

  private static boolean replaces(PackedPart newer, PackedPart older) {
    String id = older.file().orElseThrow().id();
    return newer.caseId().equals(older.caseId())
        && newer.file().orElseThrow().earlier().stream().anyMatch(file -> file.id().equals(id));
  }

  /**
   * Returns the files of some other packs, earliest pack first. Reading a pack is slow, so one is
   * skipped unless it has a file from the same case or meeting as one of these.
   */
  private List<Packed> filesBeside(List<PackedPart> files, Predicate<PackRow> wanted) {
    if (files.isEmpty()) {
      return List.of();
    }
    List<String> folders =
        files.stream()
            .map(part -> part.key().substring(0, part.key().lastIndexOf('/') + 1))
            .toList();
    return request
        .repository(PackRepository.class)
        .of(request.partnership(), pack.subject(), pack.about())
        .stream()
        .filter(wanted)
        .filter(row -> row.keys().anyMatch(key -> folders.stream().anyMatch(key::startsWith)))
        .flatMap(row -> filesIn(row).stream())
        .toList();
  }

  private List<Packed> filesIn(PackRow row) {
    List<PackedPart> parts =
        PackContent.of(request, target, row).map(PackContent::parts).orElse(List.of());
    return PackLayout.read(row.layout().orElseThrow()).slots().stream()
        .flatMap(slot -> packed(row, slot, parts).stream())
        .toList();
  }

  private static Optional<Packed> packed(
      PackRow row, PackLayout.Slot slot, List<PackedPart> parts) {
    String page =
        slot.place().pages() == 0 ? ", in " : ", on page " + slot.place().first() + " of ";
    String name = row.number() == 1 ? "the first pack" : PackCover.name(row.number());
    return parts.stream()
        .filter(part -> part.file().isPresent() && part.key().equals(slot.key()))
        .findFirst()
        .map(part -> new Packed(part, part.title() + page + name));
  }
}
