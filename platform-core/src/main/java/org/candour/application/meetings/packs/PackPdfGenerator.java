package org.candour.application.meetings.packs;

import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.StoredFileService;
import org.candour.application.cases.papers.LetterheadService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.PendingWorkRepository;
import org.candour.application.common.store.Store;
import org.candour.application.meetings.packs.PackCopyRow.State;
import org.candour.document.worker.WorkerUnavailableException;
import org.candour.document.write.convert.OfficeConverter;
import org.candour.document.write.pdf.Booklet;
import org.candour.document.write.pdf.Booklet.Printed;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.PdfPrinter;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * Builds the PDFs of packs in the background. Partnerships take turns, one PDF each, and a lease
 * keeps each partnership to one worker on any node.
 */
@SingletonBean
public class PackPdfGenerator {
  private static final Logger LOG = Logger.getLogger(PackPdfGenerator.class.getName());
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
        Optional<PackLease> taken =
            PackLease.take(store, partnership, worker, PackLease.Timing.USUAL);
        if (taken.isEmpty()) {
          busy.add(partnership);
          continue;
        }
        try (PackLease lease = taken.get()) {
          firstWaiting(partnership).ifPresent(pack -> buildOldestRequest(partnership, pack, lease));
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

  private void buildOldestRequest(PartnershipId partnership, PackRow pack, PackLease lease) {
    store
        .inTransactionWithRetry(
            tx -> tx.repository(PackRepository.class).copies(partnership, pack.id()))
        .stream()
        .filter(copy -> copy.state() == State.WAITS)
        .min(Comparator.comparing(PackCopyRow::asked))
        .ifPresent(copy -> generateCopy(partnership, reload(partnership, pack), copy, lease));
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
      PartnershipId partnership, PackRow pack, PackCopyRow asked, PackLease lease) {
    PackCopyRow ended = asked.failed(PackFailure.INTERNAL);
    try {
      ended = generate(partnership, pack, asked, lease);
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
      PartnershipId partnership, PackRow pack, PackCopyRow asked, PackLease lease)
      throws IOException {
    Optional<Found> found = find(partnership, asked.person(), pack);
    if (found.isEmpty()) {
      return asked.failed(PackFailure.NO_ACCESS);
    }
    Optional<PackLayout> before = pack.layout().map(PackLayout::read);
    if (before.isPresent() && !before.get().isCurrent()) {
      repage(
          partnership,
          pack,
          before.get(),
          found.get(),
          reporter(partnership, asked, before.get().slots().size(), lease));
      return generate(partnership, reload(partnership, pack), asked, lease);
    }
    PackContent content = found.get().content();
    PackParts papers =
        before
            .map(layout -> PackParts.of(content, layout))
            .orElseGet(() -> newPapers(partnership, pack, content));
    if (before.isEmpty()
        && PackLimits.excess(
                papers.visible().values().stream()
                    .filter(part -> !PackedPart.isDerived(part.key()))
                    .toList())
            .isPresent()) {
      return asked.failed(PackFailure.TOO_LARGE); // an earlier release accepted the request
    }
    PackBooklet builder = booklet(partnership, pack, found.get(), papers);
    Booklet booklet = before.map(builder::on).orElseGet(() -> builder.onNewPages(Optional.empty()));
    Consumer<PdfPrinter.Progress> progress =
        reporter(partnership, asked, booklet.parts().size(), lease);
    progress.accept(new PdfPrinter.Progress(0, 0));
    List<Printed> printed = new ArrayList<>();
    String file =
        files.save(
            partnership,
            queries.now(),
            out -> printed.add(PrinterHolder.PRINTER.print(booklet, converter, out, progress)));
    PackLayout layout =
        before.orElseGet(
            () -> PackLayout.of(papers.keys(), printed.get(0), content.meanings(), false));
    if (before.isEmpty() && !saveLayout(partnership, pack, layout)) {
      // another node fixed the page numbers first, or the pack has been restarted
      files.remove(partnership, file);
      return generate(partnership, reload(partnership, pack), asked, lease);
    }
    return asked.made(
        PackParts.of(content, layout).audienceKey(layout), booklet.parts().size(), file);
  }

  /**
   * Gives a pack from an earlier release its new pages. They are measured for its creator, as the
   * old ones were, unless the requester can now read more of it.
   */
  private void repage(
      PartnershipId partnership,
      PackRow pack,
      PackLayout old,
      Found requester,
      Consumer<PdfPrinter.Progress> progress)
      throws IOException {
    Function<Found, PackParts> papers = found -> PackParts.rearranged(found.content(), old);
    Found reader =
        find(partnership, pack.person(), pack)
            .filter(
                creator ->
                    papers.apply(creator).visible().size()
                        >= papers.apply(requester).visible().size())
            .orElse(requester);
    PackParts arranged = papers.apply(reader);
    Printed printed =
        PrinterHolder.PRINTER.print(
            booklet(partnership, pack, reader, arranged).onNewPages(Optional.of(old)),
            converter,
            OutputStream.nullOutputStream(),
            progress);
    saveLayout(
        partnership,
        pack,
        PackLayout.of(arranged.keys(), printed, reader.content().meanings(), true));
  }

  private boolean saveLayout(PartnershipId partnership, PackRow pack, PackLayout layout) {
    return store.inTransactionWithRetry(
        tx ->
            tx.repository(PackRepository.class).saveLayout(partnership, pack, layout.serialise()));
  }

  private PackBooklet booklet(
      PartnershipId partnership, PackRow pack, Found found, PackParts papers) {
    return new PackBooklet(
        papers,
        pack,
        found.creator(),
        found.letterhead(),
        file -> files.content(partnership, file.id(), file.file().length()));
  }

  private record Found(PackContent content, String creator, Letterhead letterhead) {}

  private Optional<Found> find(PartnershipId partnership, PersonId person, PackRow pack) {
    return queries.find(new TenantUser(partnership, person), request -> found(request, pack));
  }

  private static Optional<Found> found(RequestContext request, PackRow pack) {
    String reference = request.caseById(pack.subject()).map(CaseRow::reference).orElse("");
    PackTarget target = PackTarget.of(pack, reference);
    return PackContent.of(request, target, pack)
        .map(new PaperVersions(request, target, pack)::namingReplaced)
        .map(
            content -> {
              content.load();
              return new Found(
                  content,
                  PackViewBuilder.creatorName(request, pack),
                  LetterheadService.printed(request));
            });
  }

  private PackParts newPapers(PartnershipId partnership, PackRow pack, PackContent content) {
    List<PackRow> packs =
        store.inTransactionWithRetry(
            tx ->
                tx.repository(PackRepository.class).of(partnership, pack.subject(), pack.about()));
    Set<String> passedOn =
        packs.stream()
            .flatMap(row -> row.layout().stream())
            .map(PackLayout::read)
            .flatMap(layout -> layout.slots().stream())
            .map(PackLayout.Slot::key)
            .collect(Collectors.toSet());
    return PackParts.arranged(
        content,
        PackPreparer.newParts(content, packs).stream()
            .filter(part -> !content.wasListedLater(part))
            .toList(),
        part -> !passedOn.contains(part.key()));
  }

  /** Stores the progress, at most twice a second. */
  private Consumer<PdfPrinter.Progress> reporter(
      PartnershipId partnership, PackCopyRow asked, int parts, PackLease lease) {
    long[] due = {System.nanoTime()};
    return progress -> {
      lease.progressed();
      if (System.nanoTime() - due[0] >= 0) {
        due[0] = System.nanoTime() + PROGRESS_INTERVAL.toNanos();
        int percent = Math.max(1, progress.percent()); // 0 means that it has not started
        store.inTransactionWithRetry(
            tx -> {
              tx.repository(PackRepository.class)
                  .saveProgress(partnership, asked, progress.parts(), parts, percent);
              return true;
            });
      }
    };
  }
}
