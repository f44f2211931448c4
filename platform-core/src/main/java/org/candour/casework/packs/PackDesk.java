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
 * Packs of meetings and reviews: to make, to read and to take away, and notes of one's own on what
 * is in them.
 */
@ApplicationScoped
public class PackDesk {
  /** The longest note, in characters. */
  public static final int LONGEST_NOTE = 10_000;

  private final QueryRunner queries;
  private final KeptFiles files;
  private final PackErrands errands;

  /** For the container's proxy only. */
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

  /** Those there are of a meeting or a review; empty when it does not open. */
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

  /** What is in none of these packs yet. */
  static List<PackedPart> fresh(Assembled all, List<PackRow> packs) {
    Set<String> known = new HashSet<>();
    packs.stream()
        .flatMap(row -> row.laid().stream())
        .forEach(laid -> Laid.read(laid).slots().forEach(slot -> known.add(slot.key())));
    return all.parts().stream().filter(part -> !known.contains(part.key())).toList();
  }

  /**
   * Begins a pack of all there is, or a supplement with what has come since the last one. It is
   * made behind the pages.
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
    if (unfinished.isPresent()) { // one that failed is made after all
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

  /** One of them, as somebody may read it. That they opened it is recorded in each case. */
  public Optional<PackView> view(Who who, PackOf of, int number) {
    return found(who, of, number, PackViews::recorded);
  }

  /** Asks for the PDF of what they may read, if there is none yet. The answer is a reading too. */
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

  /** A PDF that somebody may read. */
  public record OpenedPack(PackView view, Writing content) {}

  /** Writes a file. */
  @FunctionalInterface
  public interface Writing {
    /**
     * Writes all of it.
     *
     * @throws IOException when it is not as it was kept: what was written before is then no file
     */
    void writeTo(OutputStream out) throws IOException;
  }

  /** The PDF of what they may read; empty until it is made. That they opened it is recorded. */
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
   * Keeps what somebody notes on a part for themself; an empty note takes away the one before.
   *
   * @return empty when the part is not for them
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

  /** What is wanted of a pack that is there. */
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

  /** What is wanted of all that somebody may read. */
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

  /** What is shown says itself in which cases that is to be recorded. */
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
