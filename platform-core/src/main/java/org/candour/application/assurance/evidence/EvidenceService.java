package org.candour.application.assurance.evidence;

import jakarta.inject.Inject;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.cases.files.AttachmentContents;
import org.candour.application.cases.files.AttachmentSearch;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.papers.LetterheadService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.FileTexts;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.document.write.pdf.PrintSize;
import org.candour.domain.learning.Themes;
import org.candour.domain.rule.Reason;

/** Checks and downloads the evidence for an inspector, with the reader's own access. */
@SingletonBean
public class EvidenceService {
  private final QueryRunner queries;
  private final AttachmentContents contents;
  private final FileTexts fileTexts;

  @Inject
  public EvidenceService(
      Store store, ReferenceDataCache cache, InstantSource clock, FileStorageConfig storage) {
    this.queries = new QueryRunner(store, cache, clock);
    this.contents = new AttachmentContents(store, storage);
    this.fileTexts = new AttachmentSearch(store, Optional.of(storage.keys()))::text;
  }

  /** What a reader chooses from. */
  public record Choices(Caller caller, LocalDate today, Themes themes) {}

  public static boolean isAllowed(Caller caller) {
    return caller.inBusinessUnit() || caller.scrutineer();
  }

  /** Empty unless the user may download evidence. */
  public Optional<Choices> choices(TenantUser user) {
    return queries
        .read(
            user,
            request ->
                new Choices(
                    request.caller(),
                    request.today(),
                    request.data().history().themes(request.today())))
        .filter(choices -> isAllowed(choices.caller()));
  }

  /** Returns what a download would hold and leave out, and logs the access to each case. */
  public Outcome<Evidence> check(TenantUser user, EvidenceSelection selection) {
    try (EvidenceProgress progress = new EvidenceProgress(queries, user)) {
      return check(user, selection, progress, 100);
    }
  }

  /** Returns how far the user's check or download has got, in per cent. Empty if they have none. */
  public Optional<Integer> progress(TenantUser user) {
    return queries.find(user, request -> EvidenceProgress.of(queries, request));
  }

  private Outcome<Evidence> check(
      TenantUser user, EvidenceSelection selection, EvidenceProgress progress, int share) {
    Outcome<Evidence> outcome =
        new EvidenceCollector(queries, fileTexts, user, selection).collect(progress, share);
    return outcome instanceof Outcome.Done<Evidence> done
        ? excess(done.result())
            .<Outcome<Evidence>>map(reason -> new Outcome.Refused<>(List.of(reason)))
            .orElse(outcome)
        : outcome;
  }

  /** The document has the limits of a pack, which bound the memory that it needs. */
  private static Optional<Reason> excess(Evidence evidence) {
    Map<String, EvidenceArchive.Entry> listed = new HashMap<>();
    for (EvidenceFile file : evidence.files()) {
      listed.put(file.id(), new EvidenceArchive.Entry(0, file.file().name(), true, ""));
    }
    return PrintSize.of(new EvidencePaper(evidence, listed).passages())
        .excess()
        .map(
            excess ->
                Reason.input("from", "The document would be too long. " + excess)
                    .withRemedy("Choose a shorter period, or a theme."));
  }

  /**
   * Checks the evidence again, logs the download in each case, and returns it ready to be written.
   *
   * @param reasons why to include files that did not pass the name check, by file id
   */
  public Outcome<EvidenceArchive> download(
      TenantUser user, EvidenceSelection selection, Map<String, FileReason> reasons) {
    try (EvidenceProgress progress = new EvidenceProgress(queries, user)) {
      return download(user, check(user, selection, progress, EvidenceProgress.CHECKED), reasons);
    }
  }

  private Outcome<EvidenceArchive> download(
      TenantUser user, Outcome<Evidence> checked, Map<String, FileReason> reasons) {
    if (checked instanceof Outcome.Done<Evidence> done && !canInclude(done.result(), reasons)) {
      return new Outcome.Refused<>(
          List.of(
              Reason.input(
                      "include",
                      "A file that you chose cannot be sent, because it is restricted or is no"
                          + " longer part of this evidence.")
                  .withRemedy("Check the list of files, and download the evidence again.")));
    }
    return checked.mapIfFound(
        evidence ->
            queries.read(
                user,
                request -> {
                  new EvidenceLog(request).downloaded(evidence, reasons);
                  return new EvidenceArchive(
                      evidence,
                      reasons,
                      LetterheadService.printed(request),
                      contents,
                      new EvidenceProgress(queries, user));
                }),
        "evidence");
  }

  private static boolean canInclude(Evidence evidence, Map<String, FileReason> reasons) {
    return evidence.files().stream()
        .filter(file -> EvidenceArchive.includes(file, reasons))
        .map(EvidenceFile::id)
        .collect(Collectors.toSet())
        .containsAll(reasons.keySet());
  }
}
