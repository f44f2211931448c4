package org.candour.application.publication;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.application.files.FileView;
import org.candour.document.inspect.InspectedText;
import org.candour.document.inspect.TextBlock;
import org.candour.document.inspect.TextLocation;
import org.candour.document.inspect.UncheckedKind;
import org.candour.engine.publication.ReleaseDraft;

/**
 * The result of searching a draft for the details of its case.
 *
 * @param parts the public page's own text, then each file
 * @param searchedFor the details that were looked for, as far as the user may see them
 */
public record ReleaseSearch(List<Part> parts, List<Sought> searchedFor) {
  /** The most matches that are listed for one file. All are counted. */
  private static final int MAX_LISTED = 100;

  public ReleaseSearch {
    parts = List.copyOf(parts);
  }

  /**
   * What was found in one file, or in the public page's text.
   *
   * @param total the number of matches, of which only the first may be listed
   * @param unchecked what could not be read, such as "2 pictures"
   */
  public record Part(
      String name, List<IdentifierMatch> matches, int total, List<String> unchecked) {}

  /** The details of one kind that were looked for. */
  public record Sought(IdentifierKind kind, List<String> details) {}

  /** Opens a file's content. */
  interface Reader {
    InspectedText read(FileView file);
  }

  static ReleaseSearch of(
      CaseIdentifiers identifiers,
      CaseIdentifiers visible,
      ReleaseDraft draft,
      List<FileView> files,
      Reader reader) {
    IdentifierSearch search = new IdentifierSearch(identifiers.withNames(draft.otherNames()));
    List<Part> parts = new ArrayList<>();
    parts.add(
        part(
            "Text of the public page",
            search,
            List.of(
                TextBlock.of(TextLocation.TITLE, draft.title()),
                TextBlock.of(TextLocation.SUMMARY, draft.summary()),
                TextBlock.of(TextLocation.RELEASE_DETAILS, draft.reviewer()),
                TextBlock.of(TextLocation.RELEASE_DETAILS, draft.editionNote())),
            Map.of()));
    for (FileView file : files) {
      InspectedText text = reader.read(file);
      parts.add(part(file.name(), search, text.blocks(), text.unchecked()));
    }
    return new ReleaseSearch(parts, visible.withNames(draft.otherNames()).listed());
  }

  static Part part(
      String name,
      IdentifierSearch search,
      List<TextBlock> blocks,
      Map<UncheckedKind, Integer> unchecked) {
    List<IdentifierMatch> matches =
        blocks.stream().flatMap(block -> search.in(block).stream()).distinct().toList();
    return new Part(
        name,
        matches.stream().limit(MAX_LISTED).toList(),
        matches.size(),
        unchecked.entrySet().stream()
            .map(kind -> kind.getKey().describe(kind.getValue()))
            .toList());
  }

  public int matches() {
    return parts.stream().mapToInt(Part::total).sum();
  }

  /** Returns the number of entries in the lists of what could not be read. */
  public int unchecked() {
    return parts.stream().mapToInt(part -> part.unchecked().size()).sum();
  }
}
