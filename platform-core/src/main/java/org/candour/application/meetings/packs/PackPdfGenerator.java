package org.candour.application.meetings.packs;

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
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.StoredFileService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.PendingWorkRepository;
import org.candour.application.common.store.Store;
import org.candour.application.meetings.packs.PackCopyRow.State;
import org.candour.document.worker.WorkerUnavailableException;
import org.candour.document.write.convert.OfficeConverter;
import org.candour.document.write.pdf.Booklet;
import org.candour.document.write.pdf.Booklet.Body;
import org.candour.document.write.pdf.Booklet.Printed;
import org.candour.document.write.pdf.PdfPrinter;
import org.candour.document.write.pdf.Remark;
import org.candour.document.write.pdf.SharedPages;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Builds the PDFs of packs in the background. Partnerships take turns, one PDF each, and a lease
 * keeps each partnership to one worker on any node.
 */
@SingletonBean
public class PackPdfGenerator {
  private static final Logger LOG = Logger.getLogger(PackPdfGenerator.class.getName());
  private static final String LEASE = "packs ";

  /** The lease is renewed with each progress report. Another worker takes over when it expires. */
  private static final Duration LEASE_DURATION = Duration.ofMinutes(3);

  private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(500);

  private final Store store;
  private final QueryRunner queries;
  private final StoredFileService files;
  private final PackWorkTrigger trigger;
  private final Optional<OfficeConverter> converter;

  @Inject
  public PackPdfGenerator(
      Store store,
      ReferenceDataCache cache,
      InstantSource clock,
      FileStorageConfig storage,
      PackWorkTrigger trigger) {
    this.store = store;
    this.queries = new QueryRunner(store, cache, clock);
    this.files = new StoredFileService(store, storage);
    this.trigger = trigger;
    this.converter = storage.converter();
  }

  /** Lazy holder, so that the fonts are loaded only when the first pack is generated. */
  private static final class PrinterHolder {
    static final PdfPrinter PRINTER = new PdfPrinter();
  }

  /**
   * Builds waiting PDFs until none is left that this worker can take.
   *
   * @param worker a name that no other worker on any node has
   * @param everywhere whether to look in all partnerships, for requests made on other nodes
   */
  public void run(String worker, boolean everywhere) {
    if (everywhere) {
      store
          .inTransactionWithRetry(
              tx ->
                  tx.repository(PendingWorkRepository.class)
                      .partnershipsWith(PendingWorkRepository.Work.PACKS))
          .forEach(trigger::trigger);
    }
    List<PartnershipId> busy = new ArrayList<>();
    try {
      for (Optional<PartnershipId> next = trigger.next(); next.isPresent(); next = trigger.next()) {
        PartnershipId partnership = next.get();
        if (firstWaiting(partnership).isEmpty()) {
          continue;
        }
        if (!lease(partnership, worker, LEASE_DURATION)) {
          busy.add(partnership);
          continue;
        }
        try {
          firstWaiting(partnership)
              .ifPresent(pack -> buildOldestRequest(partnership, pack, worker));
        } finally {
          lease(partnership, worker, Duration.ZERO);
        }
        trigger.trigger(partnership); // at the back of the queue, in case it has more
      }
    } finally {
      busy.forEach(trigger::trigger);
    }
  }

  private Optional<PackRow> firstWaiting(PartnershipId partnership) {
    return store
        .inTransactionWithRetry(tx -> tx.repository(PackRepository.class).waiting(partnership, 1))
        .stream()
        .findFirst();
  }

  private boolean lease(PartnershipId partnership, String worker, Duration length) {
    return store.inTransactionWithRetry(
        tx ->
            tx.repository(LeaseRepository.class)
                .tryLease(LEASE + partnership.value(), worker, length));
  }

  private void buildOldestRequest(PartnershipId partnership, PackRow pack, String worker) {
    store
        .inTransactionWithRetry(
            tx -> tx.repository(PackRepository.class).copies(partnership, pack.id()))
        .stream()
        .filter(copy -> copy.state() == State.WAITS)
        .min(Comparator.comparing(PackCopyRow::asked))
        .ifPresent(copy -> generateCopy(partnership, reload(partnership, pack), copy, worker));
  }

  /** An unsent pack can be restarted at any time. */
  private PackRow reload(PartnershipId partnership, PackRow pack) {
    return store
        .inTransactionWithRetry(
            tx -> tx.repository(PackRepository.class).of(partnership, pack.subject(), pack.about()))
        .get(pack.number() - 1);
  }

  /** The request always ends as made or failed. A failed one is retried only if asked for again. */
  private void generateCopy(
      PartnershipId partnership, PackRow pack, PackCopyRow asked, String worker) {
    PackCopyRow ended = asked.failed(PackFailure.INTERNAL);
    try {
      ended = generate(partnership, pack, asked, worker);
    } catch (IOException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
      // the message may quote the pack, so it is not logged
      LOG.log(Level.WARNING, "Pack generation failed: {0}", e.getClass().getName());
      if (e instanceof IOException && !(e instanceof WorkerUnavailableException)) {
        ended =
            asked.failed(
                e instanceof PdfPrinter.PageOverflowException
                    ? PackFailure.NO_ROOM
                    : PackFailure.STORAGE);
      }
    } finally {
      PackCopyRow now = ended;
      boolean kept =
          store.inTransactionWithRetry(
              tx -> tx.repository(PackRepository.class).end(partnership, asked, now));
      if (!kept) {
        now.file().ifPresent(file -> files.remove(partnership, file));
      }
    }
  }

  /** Generates what the requester may read today, with blank pages in place of the rest. */
  private PackCopyRow generate(
      PartnershipId partnership, PackRow pack, PackCopyRow asked, String worker)
      throws IOException {
    Optional<Found> found =
        queries.find(new TenantUser(partnership, asked.person()), request -> found(request, pack));
    if (found.isEmpty()) {
      return asked.failed(PackFailure.NO_ACCESS);
    }
    PackContent content = found.get().content();
    Optional<PackLayout> before = pack.layout().map(PackLayout::read);
    List<PackedPart> parts = before.isPresent() ? List.of() : newParts(partnership, pack, content);
    if (PackLimits.excess(parts).isPresent()) { // an earlier release accepted the request
      return asked.failed(PackFailure.TOO_LARGE);
    }
    Function<List<Booklet.Place>, PackCover> cover =
        places ->
            PackCover.of(
                content,
                pack,
                found.get().creator(),
                before.or(() -> Optional.of(PackLayout.of(parts, new Printed(0, places)))));
    PackCover heading = PackCover.of(content, pack, found.get().creator(), before);
    Booklet booklet =
        new Booklet(
            heading.title(),
            heading.passages(),
            heading.marking(),
            heading.number(),
            before.map(PackLayout::frontPages).orElse(0),
            before
                .map(layout -> withExistingLayout(partnership, layout, content))
                .orElseGet(() -> withNewLayout(partnership, parts)),
            cover.andThen(PackCover::frontSheet));
    Consumer<PdfPrinter.Progress> progress =
        reporter(partnership, asked, booklet.parts().size(), worker);
    progress.accept(new PdfPrinter.Progress(0, 0));
    List<Printed> printed = new ArrayList<>();
    String file =
        files.save(
            partnership,
            queries.now(),
            out -> printed.add(PrinterHolder.PRINTER.print(booklet, converter, out, progress)));
    PackLayout layout = before.orElseGet(() -> PackLayout.of(parts, printed.get(0)));
    if (before.isEmpty()
        && !store.inTransactionWithRetry(
            tx ->
                tx.repository(PackRepository.class)
                    .saveLayout(partnership, pack, layout.serialise()))) {
      // another node fixed the page numbers first, or the pack has been restarted
      files.remove(partnership, file);
      return generate(partnership, reload(partnership, pack), asked, worker);
    }
    return asked.made(content.audienceKey(layout), booklet.parts().size(), file);
  }

  private record Found(PackContent content, String creator) {}

  private static Optional<Found> found(RequestContext request, PackRow pack) {
    String reference = request.caseById(pack.subject()).map(CaseRow::reference).orElse("");
    return PackContent.of(request, PackTarget.of(pack, reference), pack.made())
        .map(
            content -> {
              content.frontSheet().load();
              return new Found(content, PackViewBuilder.creatorName(request, pack));
            });
  }

  private List<PackedPart> newParts(PartnershipId partnership, PackRow pack, PackContent content) {
    return PackPreparer.newParts(
        content,
        store.inTransactionWithRetry(
            tx ->
                tx.repository(PackRepository.class).of(partnership, pack.subject(), pack.about())));
  }

  private List<Booklet.Part> withNewLayout(PartnershipId partnership, List<PackedPart> parts) {
    return SharedPages.in(
        parts.stream()
            .map(
                part ->
                    part.use() == PackedPart.Use.LINKED
                        ? unprinted(part, Booklet.UnprintableReason.TRANSCRIBED)
                        : part(partnership, part, 0, true))
            .toList());
  }

  /** Lays the parts out on their existing pages. A file that is not printed has no pages. */
  private List<Booklet.Part> withExistingLayout(
      PartnershipId partnership, PackLayout layout, PackContent content) {
    Map<String, PackedPart> visibleParts = content.byKey();
    return layout.slots().stream()
        .filter(slot -> slot.place().pages() > 0 || visibleParts.containsKey(slot.key()))
        .map(
            slot ->
                Optional.ofNullable(visibleParts.get(slot.key()))
                    .map(part -> withExistingLayout(partnership, part, slot.place()))
                    .orElseGet(() -> withheldPart(slot.place().pages()))
                    .runningOn(layout.runsOn(slot)))
        .toList();
  }

  /** A file that was left out stays out, even if a smaller copy would have room for it. */
  private Booklet.Part withExistingLayout(
      PartnershipId partnership, PackedPart part, Booklet.Place place) {
    return place
        .unfit()
        .map(why -> unprinted(part, why))
        .orElseGet(
            () ->
                part(
                    partnership,
                    part,
                    place.pages(),
                    !place.remarks().contains(Remark.SIMPLIFIED)));
  }

  private Booklet.Part part(
      PartnershipId partnership, PackedPart part, int pages, boolean convert) {
    Body body =
        part.file()
            .<Body>map(
                file ->
                    new Body.Attached(
                        file.file().type(),
                        files.content(partnership, file.id(), file.file().length()),
                        convert))
            .orElseGet(() -> new Body.Written(part.passages()));
    return new Booklet.Part(part.group(), part.title(), part.from(), body, pages);
  }

  private static Booklet.Part unprinted(PackedPart part, Booklet.UnprintableReason why) {
    return new Booklet.Part(part.group(), part.title(), part.from(), new Body.Unprinted(why), 0);
  }

  private static Booklet.Part withheldPart(int pages) {
    return new Booklet.Part(
        "",
        "Not in this copy",
        "",
        new Body.Missing(
            "You do not have access to this paper, or it has been erased. Its pages are blank so that the page numbers match other copies."),
        pages);
  }

  /** Stores the progress and renews the lease, at most twice a second. */
  private Consumer<PdfPrinter.Progress> reporter(
      PartnershipId partnership, PackCopyRow asked, int parts, String worker) {
    long[] due = {System.nanoTime()};
    return progress -> {
      if (System.nanoTime() - due[0] >= 0) {
        due[0] = System.nanoTime() + PROGRESS_INTERVAL.toNanos();
        int percent = Math.max(1, progress.percent()); // 0 means that it has not started
        store.inTransactionWithRetry(
            tx -> {
              tx.repository(PackRepository.class)
                  .saveProgress(partnership, asked, progress.parts(), parts, percent);
              return tx.repository(LeaseRepository.class)
                  .tryLease(LEASE + partnership.value(), worker, LEASE_DURATION);
            });
      }
    };
  }
}
