package org.candour.engine.protections;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.ReturnEvent;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A file that an agency has restricted, as a related case can recognise it.
 *
 * @param hashes those of the content of each of its versions, unless they have been erased
 */
public record RestrictedFile(String agency, Set<Value> hashes) {
  public RestrictedFile {
    hashes = Set.copyOf(hashes);
  }

  /** Returns a case's own, by protection. A copy from another case is not among them. */
  public static Map<ProtectionKey, RestrictedFile> in(Journal journal) {
    Map<ProtectionKey, RestrictedFile> files = new LinkedHashMap<>();
    for (ReturnEvent.ReturnRestricted restriction : RestrictedContent.latest(journal)) {
      for (long file : new TreeSet<>(restriction.files())) {
        files.put(ProtectionKey.restrictedFile(file), of(restriction, Set.of(file), journal));
      }
      Set<Long> uploads = new HashSet<>(RestrictedContent.filesOf(restriction, journal));
      uploads.removeAll(restriction.files());
      for (String question : uploads.isEmpty() ? Set.<String>of() : restriction.ownQuestions()) {
        files.put(
            ProtectionKey.restrictedAnswer(restriction, question),
            of(restriction, uploads, journal));
      }
    }
    return files;
  }

  private static RestrictedFile of(
      ReturnEvent.ReturnRestricted restriction, Set<Long> files, Journal journal) {
    Set<Long> versions = RestrictedContent.versionsOf(files, journal);
    return new RestrictedFile(
        restriction.agency(),
        journal.stream()
            .filter(entry -> versions.contains(entry.sequence()))
            .flatMap(RestrictedContent::hash)
            .collect(Collectors.toSet()));
  }

  /**
   * Returns the entries of another case that attach it. Another agency keeps a file that it sent.
   */
  public List<Long> copiesIn(Journal other) {
    return other.stream()
        .filter(
            entry ->
                entry.event() instanceof FileEvent.FileAttached file
                    && file.agency().map(agency::equals).orElse(true))
        .filter(entry -> RestrictedContent.hash(entry).anyMatch(hashes::contains))
        .map(JournalEntry::sequence)
        .toList();
  }

  /** Returns the event that withholds a file because another case restricts it. */
  public static ProtectionEvent.ProtectionsRecorded copyOf(long file) {
    var copy = new ProtectionEvent.CopiedFile(file, RestrictedContent.ELSEWHERE.place());
    return new ProtectionEvent.ProtectionsRecorded(List.of(), List.of(copy), List.of());
  }

  /** Reverses {@link #copyOf}. */
  static Optional<Long> copiedBy(ProtectionEvent.ProtectionsRecorded recorded) {
    return recorded.files().stream()
        .map(ProtectionEvent.CopiedFile::place)
        .filter(file -> recorded.equals(copyOf(file)))
        .findFirst();
  }

  /** Returns the files that a case withholds because another case restricts them. */
  public static Set<Long> copiedTo(Journal journal) {
    return journal.stream()
            .noneMatch(entry -> entry.event() instanceof ProtectionEvent.ProtectionsRecorded)
        ? Set.of()
        : journal
            .active(ProtectionEvent.ProtectionsRecorded.class)
            .flatMap(recorded -> copiedBy(recorded).stream())
            .collect(Collectors.toSet());
  }

  /** A copy is restricted as if the agency that sent it, if any, had done so itself. */
  static ReturnEvent.ReturnRestricted restrictionOfCopy(long sequence, Journal journal) {
    Optional<FileEvent.FileAttached> sent =
        journal
            .find(sequence)
            .map(KnownEntry::event)
            .filter(FileEvent.FileAttached.class::isInstance)
            .map(FileEvent.FileAttached.class::cast)
            .filter(file -> file.agency().isPresent());
    return new ReturnEvent.ReturnRestricted(
        sent.flatMap(FileEvent.FileAttached::review).orElse(""),
        sent.flatMap(FileEvent.FileAttached::step).orElse(""),
        sent.flatMap(FileEvent.FileAttached::agency).orElse(""),
        Set.of(),
        Set.of(sequence));
  }
}
