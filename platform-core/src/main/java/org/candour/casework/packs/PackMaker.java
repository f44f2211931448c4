package org.candour.casework.packs;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.casework.command.Who;
import org.candour.casework.files.KeptFiles;
import org.candour.casework.files.Vault;
import org.candour.casework.request.Policies;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.Store;
import org.candour.casework.store.packs.PackCopyRow;
import org.candour.casework.store.packs.PackCopyRow.State;
import org.candour.casework.store.packs.PackFailure;
import org.candour.casework.store.packs.PackRow;
import org.candour.printing.Booklet;
import org.candour.printing.Booklet.Body;
import org.candour.printing.Booklet.Printed;
import org.candour.printing.Printer;
import org.candour.tenancy.PartnershipId;

/**
 * Builds the PDFs of packs in the background. Partnerships take turns, one PDF each, and a lease
 * keeps each partnership to one worker on any node.
 */
@ApplicationScoped
public class PackMaker {
  private static final Logger LOG = Logger.getLogger(PackMaker.class.getName());
  private static final String LEASE = "packs ";

  /** The lease is renewed with each progress report. Another worker takes over when it expires. */
  private static final Duration LONGEST = Duration.ofMinutes(3);

  private static final Duration TOLD_EVERY = Duration.ofMillis(500);

  private final Store store;
  private final QueryRunner queries;
  private final KeptFiles files;
  private final PackErrands errands;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected PackMaker() {
    this.store = null;
    this.queries = null;
    this.files = null;
    this.errands = null;
  }

  @Inject
  public PackMaker(
      Store store, Policies policies, InstantSource clock, Vault vault, PackErrands errands) {
    this.store = store;
    this.queries = new QueryRunner(store, policies, clock);
    this.files = new KeptFiles(store, vault);
    this.errands = errands;
  }

  /** Lazy holder, so that the fonts are loaded only when the first pack is generated. */
  private static final class Press {
    static final Printer PRINTER = new Printer();
  }

  /**
   * Builds waiting PDFs until none is left that this worker can take.
   *
   * @param worker a name that no other worker on any node has
   * @param everywhere whether to look in all partnerships, for requests made on other nodes
   */
  public void turn(String worker, boolean everywhere) {
    if (everywhere) {
      store.untilDone(tx -> tx.partnerships().all()).forEach(row -> errands.begin(row.id()));
    }
    List<PartnershipId> busy = new ArrayList<>();
    try {
      for (Optional<PartnershipId> next = errands.next(); next.isPresent(); next = errands.next()) {
        PartnershipId p = next.get();
        if (firstWaiting(p).isEmpty()) {
          continue;
        }
        if (!lease(p, worker, LONGEST)) {
          busy.add(p);
          continue;
        }
        try {
          firstWaiting(p).ifPresent(pack -> buildOldestRequest(p, pack, worker));
        } finally {
          lease(p, worker, Duration.ZERO);
        }
        errands.begin(p); // at the back of the queue, in case it has more
      }
    } finally {
      busy.forEach(errands::begin);
    }
  }

  private Optional<PackRow> firstWaiting(PartnershipId p) {
    return store.untilDone(tx -> tx.packs().waiting(p, 1)).stream().findFirst();
  }

  private boolean lease(PartnershipId p, String worker, Duration length) {
    return store.untilDone(tx -> tx.leases().tryLease(LEASE + p.value(), worker, length));
  }

  private void buildOldestRequest(PartnershipId p, PackRow pack, String worker) {
    store.untilDone(tx -> tx.packs().copies(p, pack.id())).stream()
        .filter(copy -> copy.state() == State.WAITS)
        .min(Comparator.comparing(PackCopyRow::asked))
        .ifPresent(copy -> one(p, pack, copy, worker));
  }

  /** The request always ends as made or failed. A failed one is retried only if asked for again. */
  private void one(PartnershipId p, PackRow pack, PackCopyRow asked, String worker) {
    PackCopyRow ended = asked.failed(PackFailure.INTERNAL);
    try {
      ended = made(p, pack, asked, worker);
    } catch (IOException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
      // the message may quote the pack, so it is not logged
      LOG.log(Level.WARNING, "a pack could not be made: {0}", e.getClass().getName());
      if (e instanceof IOException) {
        ended =
            asked.failed(e instanceof Printer.NoRoom ? PackFailure.NO_ROOM : PackFailure.STORAGE);
      }
    } finally {
      PackCopyRow now = ended;
      boolean kept = store.untilDone(tx -> tx.packs().end(p, asked, now));
      if (!kept) {
        now.file().ifPresent(file -> files.remove(p, file));
      }
    }
  }

  /** Generates what the requester may read today, with blank pages in place of the rest. */
  private PackCopyRow made(PartnershipId p, PackRow pack, PackCopyRow asked, String worker)
      throws IOException {
    Optional<Found> found =
        queries
            .read(new Who(p, asked.person()), request -> found(request, pack))
            .flatMap(its -> its);
    if (found.isEmpty()) {
      return asked.failed(PackFailure.NO_ACCESS);
    }
    Assembled all = found.get().all();
    Optional<Laid> before = pack.laid().map(Laid::read);
    List<PackedPart> parts = before.isPresent() ? List.of() : fresh(p, pack, all);
    if (PackLimits.excess(parts).isPresent()) { // an earlier release accepted the request
      return asked.failed(PackFailure.TOO_LARGE);
    }
    Booklet booklet =
        booklet(
            found.get().cover(),
            before.map(Laid::front).orElse(0),
            before.map(laid -> again(p, laid, all)).orElseGet(() -> first(p, parts)));
    Consumer<Printer.Progress> progress = reporter(p, asked, booklet.parts().size(), worker);
    progress.accept(new Printer.Progress(0, 0));
    List<Printed> printed = new ArrayList<>();
    String file =
        files.keep(
            p, queries.now(), out -> printed.add(Press.PRINTER.print(booklet, out, progress)));
    Laid laid = before.orElseGet(() -> Laid.of(parts, printed.get(0)));
    if (before.isEmpty() && !store.untilDone(tx -> tx.packs().lay(p, pack.id(), laid.written()))) {
      // another node fixed the page numbers first, and this file has to agree with them
      files.remove(p, file);
      PackRow laidOut =
          store
              .untilDone(tx -> tx.packs().of(p, pack.subject(), pack.about()))
              .get(pack.number() - 1);
      return made(p, laidOut, asked, worker);
    }
    return asked.made(all.readers(laid), booklet.parts().size(), file);
  }

  private record Found(Assembled all, Cover cover) {}

  private static Optional<Found> found(Request request, PackRow pack) {
    String reference =
        request
            .tx()
            .cases()
            .byId(request.partnership(), pack.subject())
            .map(CaseRow::reference)
            .orElse("");
    return Assembled.of(request, PackOf.of(pack, reference), pack.made())
        .map(all -> new Found(all, Cover.of(all, pack, PackViews.by(request, pack))));
  }

  private List<PackedPart> fresh(PartnershipId p, PackRow pack, Assembled all) {
    return PackDesk.fresh(
        all, store.untilDone(tx -> tx.packs().of(p, pack.subject(), pack.about())));
  }

  private static Booklet booklet(Cover cover, int front, List<Booklet.Part> parts) {
    return new Booklet(cover.title(), cover.says(), cover.marking(), cover.number(), front, parts);
  }

  private List<Booklet.Part> first(PartnershipId p, List<PackedPart> parts) {
    return parts.stream().map(part -> part(p, part, 0)).toList();
  }

  /** Lays the parts out on their existing pages. A file that is not printed has no pages. */
  private List<Booklet.Part> again(PartnershipId p, Laid laid, Assembled all) {
    Map<String, PackedPart> theirs = all.byKey();
    return laid.slots().stream()
        .filter(slot -> slot.place().pages() > 0 || theirs.containsKey(slot.key()))
        .map(
            slot ->
                Optional.ofNullable(theirs.get(slot.key()))
                    .map(part -> again(p, part, slot.place()))
                    .orElseGet(() -> kept(slot.place().pages())))
        .toList();
  }

  /** A file that was left out stays out, even if a smaller copy would have room for it. */
  private Booklet.Part again(PartnershipId p, PackedPart part, Booklet.Place place) {
    return place
        .unfit()
        .map(
            why ->
                new Booklet.Part(
                    part.group(), part.title(), part.from(), new Body.Unprinted(why), 0))
        .orElseGet(() -> part(p, part, place.pages()));
  }

  private Booklet.Part part(PartnershipId p, PackedPart part, int pages) {
    Body body =
        part.file()
            .<Body>map(
                file ->
                    new Body.Attached(
                        file.file().type(),
                        file.file().length(),
                        out -> files.writeTo(p, file.id(), out)))
            .orElseGet(() -> new Body.Written(part.passages()));
    return new Booklet.Part(part.group(), part.title(), part.from(), body, pages);
  }

  private static Booklet.Part kept(int pages) {
    return new Booklet.Part(
        "",
        "Not in this copy",
        "",
        new Body.Missing(
            "This part is not for those who may read this copy, or was erased. Its pages are left"
                + " empty, so that all others keep their number."),
        pages);
  }

  /** Stores the progress and renews the lease, at most twice a second. */
  private Consumer<Printer.Progress> reporter(
      PartnershipId p, PackCopyRow asked, int parts, String worker) {
    long[] due = {System.nanoTime()};
    return progress -> {
      if (System.nanoTime() - due[0] >= 0) {
        due[0] = System.nanoTime() + TOLD_EVERY.toNanos();
        int percent = Math.max(1, progress.percent()); // 0 means that it has not started
        store.untilDone(
            tx -> {
              tx.packs().further(p, asked, progress.parts(), parts, percent);
              return tx.leases().tryLease(LEASE + p.value(), worker, LONGEST);
            });
      }
    };
  }
}
