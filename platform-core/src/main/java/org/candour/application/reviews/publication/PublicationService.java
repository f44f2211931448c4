package org.candour.application.reviews.publication;

import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.StoredFileService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.publication.ReleaseRepository;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.application.meetings.MatterFollowUp;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.publication.ReleaseDraft;
import org.candour.engine.publication.ReleaseStatus;

/**
 * Commands and queries on what a case publishes. Files are searched and copied between
 * transactions, so that a large one does not hold a database connection.
 */
@SingletonBean
public class PublicationService {
  private final CommandRunner runner;
  private final QueryRunner queries;
  private final StoredFileService files;

  @Inject
  public PublicationService(
      Store store, ReferenceDataCache cache, InstantSource clock, FileStorageConfig storage) {
    this.runner = new CommandRunner(store, cache, clock);
    this.queries = new QueryRunner(store, cache, clock);
    this.files = new StoredFileService(store, storage);
  }

  /** Returns a case's releases with their searches. Empty if the user has none to see. */
  public Optional<PublicationView> view(TenantUser user, String reference) {
    Optional<PublicationView> unsearched = viewWithoutSearch(user, reference);
    if (unsearched.stream()
        .flatMap(view -> view.releases().stream())
        .noneMatch(release -> DraftSearch.isFor(user.person(), release))) {
      return unsearched;
    }
    Map<String, CheckedFile> texts = readDrafts(user, unsearched);
    return queries.ofCase(
        user,
        reference,
        (request, opened) ->
            new PublicationViewBuilder(request, opened)
                .build()
                .map(
                    view ->
                        view.withReleases(
                            view.releases().stream()
                                .map(new DraftSearch(request, opened, view, texts)::searched)
                                .toList())));
  }

  /** Returns a case's releases without reading any file. */
  public Optional<PublicationView> viewWithoutSearch(TenantUser user, String reference) {
    return queries.ofCase(
        user, reference, (request, opened) -> new PublicationViewBuilder(request, opened).build());
  }

  private Map<String, CheckedFile> readDrafts(TenantUser user, Optional<PublicationView> view) {
    Map<String, CheckedFile> read = new HashMap<>();
    for (ReleaseView release : view.map(PublicationView::releases).orElse(List.of())) {
      if (!DraftSearch.isFor(user.person(), release)) {
        continue;
      }
      for (ReleaseView.OfferedFile offered : release.draftFiles()) {
        read.computeIfAbsent(
            offered.file().id(),
            id -> CheckedFile.read(files, user.partnership(), offered.asPublic()));
      }
      release
          .copy()
          .ifPresent(
              copy ->
                  read.computeIfPresent(
                      copy.id(),
                      (id, file) -> file.comparedAs(compare(user.partnership(), release, copy))));
    }
    return read;
  }

  private CopyCheck compare(PartnershipId partnership, ReleaseView release, FileView copy) {
    return release
        .original()
        .filter(original -> original.state() == FileView.State.OPENS)
        .map(original -> CopyCheck.ofStored(files, partnership, original.file(), copy.file()))
        .orElseGet(() -> CopyCheck.notCompared("You cannot open the signed-off version."));
  }

  /** Returns the service for the public part of one meeting. */
  public MeetingPublisher ofMeeting(TenantUser user, String body, String meeting) {
    return new MeetingPublisher(runner, queries, files, user, body, meeting);
  }

  /** Executes a command. Its result has no search, so a withdrawal never waits for one. */
  public Outcome<PublicationView> execute(
      TenantUser user, String reference, PublicationCommand command, CommandOptions options) {
    boolean needsSearch =
        command instanceof PublicationCommand.SubmitRelease
            || command instanceof PublicationCommand.ConfirmRelease
            || command instanceof PublicationCommand.PublishRelease;
    Optional<PublicationView> before =
        needsSearch ? viewWithoutSearch(user, reference) : Optional.empty();
    Map<String, CheckedFile> texts = readDrafts(user, before);
    List<ReleaseRow.PublicFile> copies = copyFiles(user, command, before);
    // A copy that no release lists is removed with the uploads that were never attached.
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> write(context, opened, command, before, texts, copies),
        () -> viewWithoutSearch(user, reference));
  }

  private List<ReleaseRow.PublicFile> copyFiles(
      TenantUser user, PublicationCommand command, Optional<PublicationView> checked) {
    if (!(command instanceof PublicationCommand.PublishRelease publish) || !publish.hosted()) {
      return List.of();
    }
    return checked
        .flatMap(view -> view.release(command.review(), command.step()))
        .filter(release -> release.canManage() && release.problems().isEmpty())
        .filter(release -> release.status().stage() == ReleaseStatus.Stage.CONFIRMED)
        .stream()
        .flatMap(release -> release.draftFiles().stream())
        .map(offered -> copy(user.partnership(), offered))
        .toList();
  }

  private ReleaseRow.PublicFile copy(PartnershipId partnership, ReleaseView.OfferedFile offered) {
    AttachedFile file = offered.file().file();
    try {
      String id =
          files.save(partnership, queries.now(), out -> files.writeTo(partnership, file.id(), out));
      return new ReleaseRow.PublicFile(
          id, offered.label(), file.type(), offered.extension(), file.length());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static PublicationView write(
      CommandContext context,
      RequestContext.OpenedCase opened,
      PublicationCommand command,
      Optional<PublicationView> checked,
      Map<String, CheckedFile> texts,
      List<ReleaseRow.PublicFile> copies) {
    CaseCommandHandler cases = new CaseCommandHandler(context);

    PublicationView now =
        new PublicationViewBuilder(context.request(), opened)
            .build()
            .orElseThrow(PublicationService::notFound);
    ReleaseView release =
        now.release(command.review(), command.step()).orElseThrow(PublicationService::notFound);
    DraftSearch search = new DraftSearch(context.request(), opened, now, texts);
    if (command instanceof PublicationCommand.PublishRelease publish) {
      requireUnpublished(release.status(), publish.draft());
    }
    if (checked.isPresent()) {
      requireUnchanged(release.status(), checked.get());
      release = search.searched(release);
      if (release.search().isPresent()) {
        search.requireNothingRestricted(release);
      }
    }
    List<JournalEntry> journal =
        cases
            .append(opened, new ReleaseEventMapper(now, release, context).eventsFor(command))
            .entries();
    ReleaseRepository releases = context.repository(ReleaseRepository.class);
    if (command instanceof PublicationCommand.PublishRelease) {
      search.requireCovered(release);
      MatterFollowUp.updateDuties(context, opened.row().kind());
      ReleaseStatus status = ReleaseStatus.of(command.review(), command.step(), journal);
      if (!release.rules().toEveryAgency()) {
        releases.save(
            context.partnership(),
            row(opened.row().id(), release.rules(), status, copies, context.now()));
      }
    } else if (command instanceof PublicationCommand.WithdrawRelease
        && release.status().latest().filter(ReleaseStatus.Edition::isPublic).isPresent()) {
      release
          .published()
          .ifPresent(row -> releases.save(context.partnership(), row.asWithdrawn(context.now())));
    }
    return new PublicationViewBuilder(context.request(), context.openCase(opened.row().reference()))
        .build()
        .orElseThrow(PublicationService::notFound);
  }

  /** It comes before any other check, so that the loser of a race to publish learns the result. */
  private static void requireUnpublished(ReleaseStatus status, long draft) {
    if (status.live().filter(edition -> edition.content().number() == draft).isPresent()) {
      throw RollbackException.refused(
          Reason.integrity("draft", "This has already been published."));
    }
  }

  /** The files that were read and copied count only if the draft has not changed since. */
  private static void requireUnchanged(ReleaseStatus now, PublicationView checked) {
    if (checked
        .release(now.key().review(), now.key().step())
        .filter(earlier -> earlier.status().equals(now))
        .isEmpty()) {
      throw RollbackException.refused(
          Reason.integrity("draft", "The case changed while it was being checked.")
              .withRemedy("Try again."));
    }
  }

  private static ReleaseRow row(
      String caseId,
      PublicationRules rules,
      ReleaseStatus status,
      List<ReleaseRow.PublicFile> copies,
      Instant now) {
    ReleaseStatus.Edition edition = status.live().orElseThrow();
    ReleaseDraft content = edition.content();
    return new ReleaseRow(
        edition.event().release(),
        caseId,
        rules.kind(),
        content.title(),
        content.summary(),
        content.reviewer(),
        content.editionNote(),
        edition.address(),
        status.editions().size(),
        status.editions().get(0).day(),
        now,
        false,
        copies,
        content.themes());
  }

  private static RollbackException notFound() {
    return RollbackException.notFound("publication");
  }
}
