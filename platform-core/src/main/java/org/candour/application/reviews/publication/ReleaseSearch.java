package org.candour.application.reviews.publication;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.identifiers.IdentifierMatch;
import org.candour.document.read.inspect.TextBlock;
import org.candour.domain.rule.Reason;

/**
 * The result of the disclosure check on something that is to be published, for one person.
 *
 * @param parts the public page's own text, then each file
 * @param searchedFor the details of its own case that were looked for, as far as the person may see
 *     them
 * @param closed whether it also matches a case that is closed to the person, who must not be shown
 *     this
 * @param obstacles what its files hide, each with its remedy
 * @param copy how its PDF copy compares with the signed-off version, if it has one
 */
public record ReleaseSearch(
    List<Part> parts,
    List<CaseIdentifiers.Sought> searchedFor,
    boolean closed,
    List<String> obstacles,
    Optional<CopyCheck> copy) {
  static final String PAGE = "Text of the public page";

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

  /** A text or file to search. */
  record Source(
      String name, List<TextBlock> blocks, List<String> unchecked, List<String> obstacles) {
    /** Takes a file's text from those that were read before the transaction began. */
    static Source ofFile(String name, String id, Map<String, CheckedFile> read) {
      CheckedFile file = read.get(id);
      return file == null
          ? new Source(
              name,
              List.of(),
              List.of("the whole file, which has only just been added"),
              List.of("It has only just been added, and has not been checked. Try again."))
          : new Source(
              name,
              file.text().blocks(),
              file.text().unchecked().entrySet().stream()
                  .map(kind -> kind.getKey().describe(kind.getValue()))
                  .toList(),
              file.obstacles());
    }
  }

  static ReleaseSearch of(
      DisclosureCheck check,
      List<Source> sources,
      CaseIdentifiers own,
      List<CaseIdentifiers.Sought> listed) {
    List<Part> parts = new ArrayList<>();
    List<String> obstacles = new ArrayList<>();
    boolean closed = false;
    for (Source source : sources) {
      List<DisclosureCheck.Matches> results =
          check.search(
              source.blocks().stream().map(TextBlock::text).toList(), SearchScope.ofPublic(own));
      Set<IdentifierMatch> matches = new LinkedHashSet<>();
      for (int i = 0; i < results.size(); i++) {
        TextBlock block = source.blocks().get(i);
        results.get(i).shown().forEach(hit -> hit.describe(block).ifPresent(matches::add));
        closed |= !results.get(i).closed().isEmpty();
      }
      parts.add(
          new Part(
              source.name(),
              matches.stream().limit(MAX_LISTED).toList(),
              matches.size(),
              source.unchecked()));
      source
          .obstacles()
          .forEach(what -> obstacles.add("“" + source.name() + "” cannot be published. " + what));
    }
    return new ReleaseSearch(parts, listed, closed, obstacles, Optional.empty());
  }

  ReleaseSearch withCopy(Optional<CopyCheck> check) {
    return new ReleaseSearch(parts, searchedFor, closed, obstacles, check);
  }

  public int matches() {
    return parts.stream().mapToInt(Part::total).sum();
  }

  /** Returns the number of entries in the lists of what could not be read. */
  public int unchecked() {
    return parts.stream().mapToInt(part -> part.unchecked().size()).sum();
  }

  /**
   * Rolls back unless this person's reason, given for so many matches, covers all that there are
   * now.
   */
  void requireCoveredBy(int confirmed) {
    if (closed || matches() > confirmed) {
      throw RollbackException.refused(
          Reason.integrity("draft", "This needs a further check before it can be published.")
              .withRemedy(
                  "Ask a member of the business unit who has no conflict of interest to check it and send it for confirmation again."));
    }
  }

  /** Rolls back if a file hides something. No reason or confirmation overrides that. */
  void requireNothingHidden() {
    RollbackException.refuseIfAny(
        obstacles.stream().map(what -> Reason.integrity("files", what)).toList());
  }

  Optional<Reason> unlessLookedAt(boolean looked) {
    return unchecked() > 0 && !looked
        ? Optional.of(
            Reason.input(
                "looked", "Confirm that you have looked at everything that could not be searched."))
        : Optional.empty();
  }
}
