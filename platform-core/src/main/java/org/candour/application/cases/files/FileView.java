package org.candour.application.cases.files;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.document.read.text.HiddenKind;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A file as shown to a user who may open it.
 *
 * @param sequence the sequence number of the entry that attached it
 * @param of the step it belongs to; empty for the case or meeting as a whole
 * @param name the file name; empty once erased
 * @param hash the SHA-256 in hex; empty once erased
 * @param by the name of the user who attached it, or words for a public referrer
 * @param unreadable whether the service could not read its text; it can still be downloaded
 * @param hidden what it hides, and whether the user gets the original
 * @param earlier the previous versions, newest first
 * @param origin what brought it; empty if it was attached by itself
 */
public record FileView(
    long sequence,
    AttachedFile file,
    Optional<ReviewStepKey> of,
    Optional<String> agency,
    String name,
    String hash,
    String by,
    Instant attached,
    State state,
    boolean unreadable,
    FileConcealment hidden,
    List<FileView> earlier,
    Optional<FileOrigin> origin) {

  private static final String RESTRICTED = "RESTRICTED - ";

  /** Whether the file can be opened. */
  public enum State {
    OPENS,
    /** Awaiting a virus scan. */
    BEING_CHECKED,
    /** A virus scan after the upload found harmful content. */
    HARMFUL,
    ERASED
  }

  public String id() {
    return file.id();
  }

  public FileView named(String other) {
    return new FileView(
        sequence,
        file,
        of,
        agency,
        other,
        hash,
        by,
        attached,
        state,
        unreadable,
        hidden,
        earlier,
        origin);
  }

  /**
   * Returns the file as someone outside the partnership gets it: without anything that it hides.
   */
  public FileView forOutsider() {
    FileConcealment covered = new FileConcealment(hidden.kinds(), false, false);
    return new FileView(
        sequence,
        file,
        of,
        agency,
        name,
        hash,
        by,
        attached,
        state,
        unreadable,
        covered,
        earlier,
        origin);
  }

  private FileView withOrigins(Map<Long, FileOrigin> origins) {
    return new FileView(
        sequence,
        file,
        of,
        agency,
        name,
        hash,
        by,
        attached,
        state,
        unreadable,
        hidden,
        earlier.stream().map(version -> version.withOrigins(origins)).toList(),
        Optional.ofNullable(origins.get(sequence)));
  }

  /** Says who sent it and when, or else who attached it, without a full stop. */
  public String provenance() {
    return origin
        .map(from -> "Sent by " + from.sender() + " on " + LondonTime.format(from.day()))
        .orElseGet(() -> "Attached by " + by + ", " + LondonTime.format(attached));
  }

  FileView asUnreadable() {
    return new FileView(
        sequence, file, of, agency, name, hash, by, attached, state, true, hidden, earlier, origin);
  }

  FileView hiding(Set<HiddenKind> kinds) {
    return new FileView(
        sequence,
        file,
        of,
        agency,
        name,
        hash,
        by,
        attached,
        state,
        unreadable,
        hidden.with(kinds),
        earlier,
        origin);
  }

  /** Marks whichever of this and its earlier versions are drafts. */
  public FileView withDrafts(Predicate<FileView> isDraft) {
    return new FileView(
        sequence,
        file,
        of,
        agency,
        name,
        hash,
        by,
        attached,
        state,
        unreadable,
        isDraft.test(this) ? hidden.inDraft() : hidden,
        earlier.stream().map(version -> version.withDrafts(isDraft)).toList(),
        origin);
  }

  /** Returns the version that was the newest at an instant, or empty if there was none yet. */
  public Optional<FileView> versionAt(Instant at) {
    List<FileView> versions =
        Stream.concat(Stream.of(this), earlier.stream())
            .dropWhile(version -> version.attached().isAfter(at))
            .toList();
    return versions.stream()
        .findFirst()
        .map(version -> version.after(versions.subList(1, versions.size())));
  }

  private FileView after(List<FileView> versions) {
    return new FileView(
        sequence,
        file,
        of,
        agency,
        name,
        hash,
        by,
        attached,
        state,
        unreadable,
        hidden,
        versions,
        origin);
  }

  /** Returns the formatted size. */
  public String size() {
    return FileSize.format(file.length());
  }

  /**
   * Returns the files attached by the given entries that are still valid, newest first, each with
   * its previous versions. Withheld files are omitted entirely.
   *
   * @param rows the storage rows, by file id
   */
  private static List<FileView> in(
      List<JournalEntry> journal,
      Map<String, FileRow> rows,
      RequestContext request,
      boolean ofLog) {
    Map<Long, KnownEntry> validEntries =
        Journal.of(journal).known().stream()
            .filter(FileView::isReadableFile)
            .filter(known -> (known.event() instanceof LogEvent) == ofLog)
            .collect(Collectors.toMap(KnownEntry::sequence, known -> known));
    Set<Long> restricted = RestrictedContent.in(journal).sequences();
    Map<Long, FileOrigin> origins =
        validEntries.isEmpty() || ofLog ? Map.of() : FileOrigin.in(Journal.of(journal), request);
    return current(validEntries.values().stream()).stream()
        .sorted((a, b) -> Long.compare(b.sequence(), a.sequence()))
        .map(known -> of(known, rows, request, earlier(known, validEntries, rows, request)))
        .map(file -> file.withOrigins(origins))
        .map(file -> restricted.contains(file.sequence()) ? file.markedRestricted() : file)
        .toList();
  }

  /**
   * Returns those of these entries that attach the latest version of a file that is not withheld.
   */
  public static List<KnownEntry> current(Stream<KnownEntry> entries) {
    List<KnownEntry> files = entries.filter(FileView::isReadableFile).toList();
    Set<Long> replaced = new HashSet<>();
    files.forEach(known -> file(known).replaces().ifPresent(replaced::add));
    return files.stream().filter(known -> !replaced.contains(known.sequence())).toList();
  }

  private static boolean isReadableFile(KnownEntry known) {
    return known.isActive()
        && known.event().attachedFile().isPresent()
        && known.event().answers().containsKey(AttachedFile.NAME);
  }

  /** The mark is in the name, so that it appears in every list, pack and download. */
  private FileView markedRestricted() {
    return new FileView(
        sequence,
        file,
        of,
        agency,
        name.isEmpty() ? name : RESTRICTED + name,
        hash,
        by,
        attached,
        state,
        unreadable,
        hidden,
        earlier.stream().map(FileView::markedRestricted).toList(),
        origin);
  }

  private static AttachedFile file(KnownEntry known) {
    return known.event().attachedFile().orElseThrow();
  }

  private static List<FileView> earlier(
      KnownEntry newest,
      Map<Long, KnownEntry> validEntries,
      Map<String, FileRow> rows,
      RequestContext request) {
    List<FileView> earlier = new ArrayList<>();
    Optional<KnownEntry> before = before(newest, validEntries);
    while (before.isPresent()) {
      earlier.add(of(before.get(), rows, request, List.of()));
      before = before(before.get(), validEntries);
    }
    return earlier;
  }

  /**
   * Returns the previous version. Only earlier entries count, so following the chain terminates.
   */
  private static Optional<KnownEntry> before(KnownEntry known, Map<Long, KnownEntry> validEntries) {
    return file(known)
        .replaces()
        .filter(sequence -> sequence < known.sequence())
        .flatMap(sequence -> Optional.ofNullable(validEntries.get(sequence)));
  }

  private static FileView of(
      KnownEntry known, Map<String, FileRow> rows, RequestContext request, List<FileView> earlier) {
    PersonId sender = known.entry().metadata().by().person();
    boolean fromReferrer = known.event().answers().containsKey(AttachedFile.FROM_REFERRER);
    Optional<FileRow> row = Optional.ofNullable(rows.get(file(known).id()));
    Optional<FileAttached> inCase =
        known.event() instanceof FileAttached fileAttached
            ? Optional.of(fileAttached)
            : Optional.empty();
    return new FileView(
        known.sequence(),
        file(known),
        inCase.flatMap(FileAttached::of),
        inCase.flatMap(FileAttached::agency),
        known.event().textOf(AttachedFile.NAME),
        known.event().textOf(AttachedFile.HASH),
        fromReferrer ? FileOrigin.REFERRER : PersonNames.nameOf(request.data().names(), sender),
        known.entry().metadata().recorded(),
        state(row),
        row.filter(FileRow::unreadable).isPresent(),
        FileConcealment.of(
            row,
            request.caller().inBusinessUnit()
                || (!fromReferrer && sender.equals(request.person()))),
        earlier,
        Optional.empty());
  }

  static State state(Optional<FileRow> row) {
    if (row.flatMap(FileRow::key).isEmpty()) {
      return State.ERASED;
    }
    return switch (row.get().scan()) {
      case NONE, CLEAN -> State.OPENS;
      case WAITS -> State.BEING_CHECKED;
      case HARMFUL -> State.HARMFUL;
    };
  }

  /**
   * Returns the files attached by the given entries, apart from those of a case's log.
   *
   * @param journal the entries, filtered to what the user may see
   */
  public static List<FileView> attachedBy(
      RequestContext request, String subject, List<JournalEntry> journal) {
    return in(journal, rows(request, subject), request, false);
  }

  /**
   * Returns the hashes of a case's general files and their earlier versions, apart from those that
   * were withdrawn or erased.
   */
  public static Set<String> generalHashes(List<JournalEntry> journal) {
    return Journal.of(journal)
        .active(FileAttached.class)
        .filter(file -> file.of().isEmpty())
        .map(file -> file.textOf(AttachedFile.HASH))
        .filter(hash -> !hash.isEmpty())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the saved emails of a case's log, and their attachments. */
  public static List<FileView> inLog(
      RequestContext request, String caseId, List<JournalEntry> journal) {
    return journal.stream().anyMatch(entry -> entry.event() instanceof LogEvent.LogFileAttached)
        ? in(journal, rows(request, caseId), request, true)
        : List.of();
  }

  private static Map<String, FileRow> rows(RequestContext request, String subject) {
    return request.repository(FileRepository.class).of(request.partnership(), subject).stream()
        .collect(Collectors.toMap(FileRow::id, Function.identity()));
  }
}
