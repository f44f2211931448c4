package org.candour.casework.packs;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Who;
import org.candour.casework.files.KeptFiles;
import org.candour.casework.files.Vault;
import org.candour.casework.request.Policies;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.store.Ids;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.Store;
import org.candour.casework.store.notes.OwnNoteRow;
import org.candour.casework.store.packs.PackCopyRow;
import org.candour.casework.store.packs.PackRow;
import org.candour.proof.Octets;
import org.candour.rule.Reason;

/**
 * Creates, displays and downloads the packs of meetings and reviews, and stores readers' private
 * notes on them.
 */
@ApplicationScoped
public class PackDesk {
  /** The maximum length of a note, in characters. */
  public static final int LONGEST_NOTE = 10_000;

  private final QueryRunner queries;
  private final KeptFiles files;
  private final PackErrands errands;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected PackDesk() {
    this.queries = null;
    this.files = null;
    this.errands = null;
  }

  @Inject
  public PackDesk(
      Store store, Policies policies, InstantSource clock, Vault vault, PackErrands errands) {
    this.queries = new QueryRunner(store, policies, clock);
    this.files = new KeptFiles(store, vault);
    this.errands = errands;
  }

  /** Lists the packs of a meeting or review. Empty if the caller has no access. */
  public Optional<PacksView> list(Who who, PackOf of) {
    return find(who, of, (request, all) -> Optional.of(list(request, of, all)));
  }

  private static PacksView list(Request request, PackOf of, Assembled all) {
    List<PackRow> rows = rows(request, of, all);
    boolean makes = makes(request);
    all.inCase()
        .ifPresent(its -> request.readings().opened(request.caller(), ReadKind.CASE, its.id()));
    return new PacksView(
        request.caller(),
        of,
        all.inCase(),
        all.atMeeting(),
        all.title(),
        rows.stream().map(row -> line(request, row)).toList(),
        makes ? fresh(all, rows).size() : 0,
        makes);
  }

  private static PacksView.Line line(Request request, PackRow row) {
    Optional<Laid> laid = row.laid().map(Laid::read);
    return new PacksView.Line(
        row.number(),
        row.made(),
        PackViews.by(request, row),
        laid.map(Laid::pages).orElse(0),
        laid.map(its -> its.slots().size()).orElse(0));
  }

  private static boolean makes(Request request) {
    return request.caller().runs() && !request.caller().closed();
  }

  private static List<PackRow> rows(Request request, PackOf of, Assembled all) {
    return request.tx().packs().of(request.partnership(), all.subject(), of.about());
  }

  /** Returns the parts that are not yet in any of the given packs. */
  static List<PackedPart> fresh(Assembled all, List<PackRow> packs) {
    Set<String> known = new HashSet<>();
    packs.stream()
        .flatMap(row -> row.laid().stream())
        .forEach(laid -> Laid.read(laid).slots().forEach(slot -> known.add(slot.key())));
    return all.parts().stream().filter(part -> !known.contains(part.key())).toList();
  }

  /**
   * Starts a full pack, or a supplement with what has been added since the last one. It is
   * generated in the background.
   */
  public Outcome<PacksView> make(Who who, PackOf of) {
    Optional<Outcome<PacksView>> outcome = find(who, of, (request, all) -> made(request, of, all));
    errands.begin(who.partnership());
    return outcome.orElseGet(() -> new Outcome.NotFound<>("pack"));
  }

  private static Optional<Outcome<PacksView>> made(Request request, PackOf of, Assembled all) {
    List<PackRow> before = rows(request, of, all);
    if (!makes(request)) {
      return refused(
          "The business unit puts packs together.", "Ask it to make one, or to add what is new.");
    }
    Optional<PackRow> unfinished = before.stream().filter(row -> row.laid().isEmpty()).findFirst();
    Optional<String> excess = PackLimits.excess(fresh(all, before));
    if (unfinished.isEmpty() && excess.isPresent()) {
      return refused(
          "The pack is too large to create. " + excess.get(),
          of instanceof PackOf.OfMeeting
              ? "Create a pack for each review instead, or move a case to another meeting."
              : "Read the returns in the case, or ask the agencies to send shorter ones.");
    }
    if (unfinished.isPresent()) { // retry the unfinished pack
      ask(request, unfinished.get(), "");
    } else if (fresh(all, before).isEmpty()) {
      return refused(
          "Nothing has come since the last pack was made.", "Wait until something is answered.");
    } else {
      PackRow row =
          new PackRow(
              Ids.next(request.now()),
              all.subject(),
              of.about(),
              before.size() + 1,
              request.person(),
              request.now(),
              Optional.empty());
      request.tx().packs().begin(request.partnership(), row);
      ask(request, row, "");
    }
    return Optional.of(new Outcome.Done<>(list(request, of, all)));
  }

  private static Optional<Outcome<PacksView>> refused(String says, String remedy) {
    return Optional.of(
        new Outcome.Refused<>(List.of(Reason.integrity("pack", says).toMend(remedy))));
  }

  private static void ask(Request request, PackRow row, String readers) {
    request
        .tx()
        .packs()
        .ask(
            request.partnership(),
            PackCopyRow.asked(row.id(), readers, request.person(), request.now()));
  }

  /** Returns a pack as the user may read it, and logs the access in each of its cases. */
  public Optional<PackView> view(Who who, PackOf of, int number) {
    return found(who, of, number, PackViews::recorded);
  }

  /**
   * Requests the PDF of what the user may read, unless it already exists. This also counts as an
   * access.
   */
  public Optional<PackView> ask(Who who, PackOf of, int number) {
    Optional<PackView> asked =
        found(
            who,
            of,
            number,
            views -> {
              ask(views.request(), views.row(), views.readers());
              return views.recorded();
            });
    errands.begin(who.partnership());
    return asked;
  }

  /** A pack's PDF that the user may read. */
  public record OpenedPack(PackView view, Writing content) {}

  /** Writes a file's content. */
  @FunctionalInterface
  public interface Writing {
    /**
     * Writes the whole file.
     *
     * @throws IOException if it fails its integrity check; the partial output is then not a valid
     *     file
     */
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * Opens the PDF of what the user may read, and logs the access. Empty until it has been
   * generated.
   */
  public Optional<OpenedPack> open(Who who, PackOf of, int number) {
    return found(
            who,
            of,
            number,
            views -> views.file().map(file -> new OpenedPack(views.recorded(), write(who, file))))
        .flatMap(opened -> opened);
  }

  private Writing write(Who who, String file) {
    return out -> files.writeTo(who.partnership(), file, out);
  }

  /**
   * Saves the user's private note on a part. An empty note deletes the existing one.
   *
   * @return empty if the user may not see the part
   */
  public Optional<PackView> note(Who who, PackOf of, int number, String key, String text) {
    return found(who, of, number, views -> noted(views, key, text)).flatMap(noted -> noted);
  }

  private static Optional<PackView> noted(PackViews views, String key, String text) {
    Request request = views.request();
    return views.all().parts().stream()
        .filter(part -> part.key().equals(key) && !part.caseId().isEmpty())
        .filter(part -> !request.caller().closed())
        .findFirst()
        .map(
            part -> {
              request
                  .tx()
                  .ownNotes()
                  .put(
                      request.partnership(),
                      new OwnNoteRow(
                          part.caseId(),
                          request.person(),
                          PackViews.noteOn(part),
                          request.now(),
                          Octets.utf8(text.strip())));
              return views.recorded();
            });
  }

  /** A query on an existing pack. */
  @FunctionalInterface
  private interface OfPack<T> {
    T in(PackViews views);
  }

  private <T> Optional<T> found(Who who, PackOf of, int number, OfPack<T> wanted) {
    return in(
        who,
        of,
        request ->
            Assembled.subject(request, of)
                .map(its -> request.tx().packs().of(request.partnership(), its, of.about()))
                .filter(rows -> number > 0 && number <= rows.size())
                .flatMap(rows -> views(request, of, rows, number))
                .map(wanted::in));
  }

  private static Optional<PackViews> views(
      Request request, PackOf of, List<PackRow> rows, int number) {
    PackRow row = rows.get(number - 1);
    return Assembled.of(request, of, row.made())
        .filter(all -> all.inCase().isPresent() || !all.parts().isEmpty())
        .map(all -> new PackViews(request, of, all, row, rows.size()));
  }

  /** A query on all the content that the user may read. */
  @FunctionalInterface
  private interface OfAll<T> {
    Optional<T> in(Request request, Assembled all);
  }

  private <T> Optional<T> find(Who who, PackOf of, OfAll<T> wanted) {
    return in(
        who,
        of,
        request ->
            Assembled.of(request, of, request.now()).flatMap(all -> wanted.in(request, all)));
  }

  /**
   * Runs a query without logging access, because the query itself logs it for each case it shows.
   */
  private <T> Optional<T> in(Who who, PackOf of, Function<Request, Optional<T>> wanted) {
    return of instanceof PackOf.OfReview it
        ? queries.ofCase(
            who,
            ReadKind.PAPER,
            it.reference(),
            (request, opened) -> wanted.apply(request),
            (request, row, shown) -> {})
        : queries.find(who, ReadKind.MEETING, wanted);
  }
}
