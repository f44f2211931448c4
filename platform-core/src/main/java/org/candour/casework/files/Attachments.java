package org.candour.casework.files;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.casework.cases.CaseService;
import org.candour.casework.cases.CaseView;
import org.candour.casework.cases.CaseViews;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.meetings.MeetingFiles;
import org.candour.casework.meetings.MeetingService;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.Policies;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.store.Ids;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.Store;
import org.candour.casework.store.files.FileRow;
import org.candour.casework.store.files.PieceStore;
import org.candour.journal.AttachedFile;
import org.candour.journal.Entry;
import org.candour.tenancy.PartnershipId;

/**
 * Attaches, lists, opens and erases the files of a case, step or meeting. A file is visible to the
 * users who may see the answer it belongs to.
 */
@ApplicationScoped
public class Attachments {
  private final Store store;
  private final Vault vault;
  private final CommandRunner runner;
  private final QueryRunner queries;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected Attachments() {
    this.store = null;
    this.vault = null;
    this.runner = null;
    this.queries = null;
  }

  @Inject
  public Attachments(Store store, Policies policies, InstantSource clock, Vault vault) {
    this.store = store;
    this.vault = vault;
    this.runner = new CommandRunner(store, policies, clock);
    this.queries = new QueryRunner(store, policies, clock);
  }

  /**
   * Attaches a file from a stream. Permission is checked before reading it and again once it has
   * been received.
   *
   * @throws IOException if the upload is interrupted, in which case nothing is stored
   */
  public Outcome<FileView> attach(Who who, Where where, SentFile sent, Terms terms)
      throws IOException {
    Attaching attaching = new Attaching(runner, queries, who, where, terms);
    if (!attaching.may(sent.replaces())) {
      return Outcomes.as(attaching.refused(sent.replaces()), none -> Optional.empty());
    }
    if (sent.length() > vault.largest()) { // rejected without reading any of it
      Unfit unfit = Unfit.tooLarge(FileName.of(sent.name()), vault.largest());
      return new Outcome.Refused<>(List.of(unfit.reason()));
    }
    Intake.Taken taken;
    try {
      taken =
          new Intake(who.partnership(), store, vault)
              .take(sent.name(), sent.content(), queries.now());
    } catch (Unfit unfit) {
      return new Outcome.Refused<>(List.of(unfit.reason()));
    }
    try {
      return Outcomes.as(
          attaching.attach(taken, sent.replaces()), place -> at(who, where, place, taken.hash()));
    } finally {
      removeUnlessAttached(who, taken.id());
    }
  }

  /**
   * Deletes the upload if no entry refers to it, because the request was a duplicate, was refused
   * or failed.
   */
  private void removeUnlessAttached(Who who, String id) {
    store
        .untilDone(tx -> tx.files().find(who.partnership(), id))
        .filter(row -> row.place().isEmpty())
        .ifPresent(new FileRemoval(who.partnership(), store, vault)::remove);
  }

  /** Finds the file that was just attached, or attached earlier under the same idempotency key. */
  private Optional<FileView> at(Who who, Where where, Optional<Long> place, String hash) {
    return list(who, where)
        .flatMap(
            all ->
                place.isPresent()
                    ? all.at(place.get())
                    : all.files().stream().filter(file -> file.hash().equals(hash)).findFirst());
  }

  /**
   * Lists the files of a case or meeting that the user may see, and logs the access. Empty if they
   * have no access.
   */
  public Optional<FilesView> list(Who who, Where where) {
    return where instanceof Where.AtMeeting meeting
        ? queries.find(who, ReadKind.MEETING, request -> atMeeting(request, meeting))
        : queries.ofCase(
            who,
            ReadKind.CASE,
            where.subject(),
            (request, opened) -> Optional.of(inCase(request, opened)));
  }

  private FilesView inCase(Request request, Request.Opened opened) {
    CaseView view = new CaseViews(request).ofCase(opened, Optional.empty());
    return new FilesView(
        request.caller(),
        Optional.of(view),
        Optional.empty(),
        files(request, opened.row().id(), view.history()),
        vault.largest());
  }

  private Optional<FilesView> atMeeting(Request request, Where.AtMeeting it) {
    MeetingFiles files = new MeetingFiles(request);
    return files
        .open(it.body(), it.meeting())
        .map(
            view -> {
              view.cases()
                  .keySet()
                  .forEach(id -> request.readings().opened(request.caller(), ReadKind.MEETING, id));
              return new FilesView(
                  request.caller(),
                  Optional.empty(),
                  Optional.of(view),
                  files(request, Ids.ofBody(it.body()), files.entries(it.body(), it.meeting())),
                  vault.largest());
            });
  }

  /**
   * Returns the files attached by the given entries.
   *
   * @param journal the entries, filtered to what the user may see
   */
  public static List<FileView> files(Request request, String subject, List<Entry> journal) {
    Map<String, FileRow> rows =
        request.tx().files().of(request.partnership(), subject).stream()
            .collect(Collectors.toMap(FileRow::id, Function.identity()));
    Map<String, String> names = request.data().names();
    return FileView.in(journal, rows, person -> names.getOrDefault(person, person));
  }

  /**
   * Opens a file, which may be an earlier version, and logs the access. Empty if there is no such
   * file that the caller may open.
   */
  public Optional<OpenedFile> open(Who who, Where where, String id) {
    return list(who, where)
        .flatMap(all -> all.find(id))
        .filter(file -> file.state() == FileView.State.OPENS)
        .flatMap(file -> opened(who, where, file));
  }

  private Optional<OpenedFile> opened(Who who, Where where, FileView file) {
    Optional<FileRow> row = store.untilDone(tx -> tx.files().find(who.partnership(), file.id()));
    if (where instanceof Where.InCase) {
      queries.ofCase(
          who,
          ReadKind.FILE,
          where.subject(),
          (request, opened) -> Optional.of(file.place()),
          (request, its, place) -> request.readings().file(request.caller(), place, its.id()));
    }
    return row.flatMap(its -> its.key().map(key -> opened(who, file, its)));
  }

  private OpenedFile opened(Who who, FileView file, FileRow row) {
    try {
      PartnershipId p = who.partnership();
      FileSeal seal = FileSeal.of(row.id(), row.key().orElseThrow(), vault.keys().of(p));
      return new OpenedFile(file, new SealedFile(p, row, seal, pieces(row)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(
          "a file cannot be opened with the key that candour.files.key names", e);
    }
  }

  private PieceStore pieces(FileRow row) {
    return row.outside()
        ? vault
            .outside()
            .orElseThrow(
                () -> new IllegalStateException("the store that holds this file is not set"))
        : new PiecesInDatabase(store);
  }

  /**
   * Irreversibly erases a file with its name and hash. The journal still shows that a file was
   * attached.
   *
   * @param place the sequence number of the entry that attached it
   */
  public Outcome<FilesView> erase(Who who, Where where, long place, String reason, Terms terms) {
    Command.Erase erase =
        new Command.Erase(List.of(new Command.Erase.Answer(place, AttachedFile.NAME)), reason);
    Outcome<?> outcome =
        where instanceof Where.AtMeeting it
            ? new MeetingService(runner, queries).on(who, it.body(), it.meeting(), erase, terms)
            : new CaseService(runner, queries).on(who, where.subject(), erase, terms);
    return Outcomes.as(outcome, done -> list(who, where));
  }
}
