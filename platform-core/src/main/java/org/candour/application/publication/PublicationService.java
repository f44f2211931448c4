package org.candour.application.publication;

import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.candour.application.business.BusinessService;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.CaseView;
import org.candour.application.cdi.SingletonBean;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.Outcome;
import org.candour.application.command.PublicationCommand;
import org.candour.application.command.TenantUser;
import org.candour.application.files.FileStorageConfig;
import org.candour.application.files.FileView;
import org.candour.application.files.StoredFileService;
import org.candour.application.request.CommandContext;
import org.candour.application.request.CommandRunner;
import org.candour.application.request.QueryRunner;
import org.candour.application.request.ReferenceDataCache;
import org.candour.application.request.RequestContext;
import org.candour.application.request.RollbackException;
import org.candour.application.store.ReadKind;
import org.candour.application.store.Store;
import org.candour.application.store.publication.ReleaseRepository;
import org.candour.application.store.publication.ReleaseRow;
import org.candour.document.inspect.InspectedText;
import org.candour.document.upload.UploadReader;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewStepKey;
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

  /** A view, with the details of the case that its searches look for. */
  private record Loaded(PublicationView view, CaseIdentifiers identifiers) {}

  @Inject
  public PublicationService(
      Store store, ReferenceDataCache cache, InstantSource clock, FileStorageConfig storage) {
    this.runner = new CommandRunner(store, cache, clock);
    this.queries = new QueryRunner(store, cache, clock);
    this.files = new StoredFileService(store, storage);
  }

  /** Returns a case's releases with their searches. Empty if the user has none to see. */
  public Optional<PublicationView> view(TenantUser user, String reference) {
    return load(user, reference).map(loaded -> searched(user, loaded));
  }

  /** Returns a case's releases without reading any file. */
  public Optional<PublicationView> viewWithoutSearch(TenantUser user, String reference) {
    return load(user, reference).map(Loaded::view);
  }

  private Optional<Loaded> load(TenantUser user, String reference) {
    return queries.ofCase(user, ReadKind.CASE, reference, PublicationService::load);
  }

  private static Optional<Loaded> load(RequestContext request, RequestContext.OpenedCase opened) {
    PublicationViewBuilder builder = new PublicationViewBuilder(request, opened);
    return builder.build().map(view -> new Loaded(view, builder.identifiers()));
  }

  private PublicationView searched(TenantUser user, Loaded loaded) {
    return loaded
        .view()
        .withReleases(
            loaded.view().releases().stream()
                .map(release -> searched(user, release, loaded))
                .toList());
  }

  private ReleaseView searched(TenantUser user, ReleaseView release, Loaded loaded) {
    CaseView view = loaded.view().caseView();
    boolean checks =
        release
            .status()
            .submitted()
            .filter(sent -> sent.checker().equals(user.person()))
            .isPresent();
    return release
        .status()
        .draft()
        .filter(draft -> (release.canManage() || checks) && release.problems().isEmpty())
        .map(
            draft ->
                release.withSearch(
                    ReleaseSearch.of(
                        loaded.identifiers(),
                        CaseIdentifiers.of(
                            view.reference(), view.history(), view.framework().agencies()),
                        draft,
                        release.draftFiles().stream().map(ReleaseView.OfferedFile::file).toList(),
                        file -> read(user.partnership(), file))))
        .orElse(release);
  }

  /**
   * Searches what publishing a meeting would show for the details of the cases that its body has
   * dealt with. Empty for anyone outside the business unit, and if the body does not meet in
   * public.
   */
  public Optional<ReleaseSearch> searchMeeting(TenantUser user, String body, String meeting) {
    return new BusinessService(runner, queries)
        .preview(user, body, meeting)
        .flatMap(
            preview ->
                new MeetingSearch(queries, user, body)
                    .of(
                        preview.release(),
                        paper ->
                            read(
                                user.partnership(),
                                paper.id(),
                                paper.mediaType(),
                                paper.length())));
  }

  private InspectedText read(PartnershipId partnership, FileView file) {
    return read(partnership, file.id(), file.file().type(), file.file().length());
  }

  private InspectedText read(PartnershipId partnership, String id, String type, long length) {
    return new UploadReader(partnership.value())
        .storedText(files.content(partnership, id, length), type);
  }

  /** Executes a command. Its result has no search, so a withdrawal never waits for one. */
  public Outcome<PublicationView> execute(
      TenantUser user, String reference, PublicationCommand command, CommandOptions options) {
    Optional<Loaded> checked = Optional.empty();
    if (command instanceof PublicationCommand.SubmitRelease
        || command instanceof PublicationCommand.ConfirmRelease
        || command instanceof PublicationCommand.PublishRelease) {
      checked =
          load(user, reference)
              .map(loaded -> new Loaded(searched(user, loaded), loaded.identifiers()));
    }
    Optional<Loaded> before = checked;
    List<ReleaseRow.PublicFile> copies = copyFiles(user, command, before);
    // A copy that no release lists is removed with the uploads that were never attached.
    return runner.write(
        user,
        command,
        options,
        Optional.of(reference),
        context -> write(context, reference, command, before, copies),
        where ->
            viewWithoutSearch(user, where)
                .<Outcome<PublicationView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("publication")));
  }

  private List<ReleaseRow.PublicFile> copyFiles(
      TenantUser user, PublicationCommand command, Optional<Loaded> checked) {
    if (!(command instanceof PublicationCommand.PublishRelease publish) || !publish.hosted()) {
      return List.of();
    }
    return checked
        .flatMap(loaded -> loaded.view().release(command.review(), command.step()))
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

  private static CommandRunner.Written<PublicationView> write(
      CommandContext context,
      String reference,
      PublicationCommand command,
      Optional<Loaded> checked,
      List<ReleaseRow.PublicFile> copies) {
    CaseCommandHandler cases = new CaseCommandHandler(context);
    RequestContext.OpenedCase opened = cases.find(reference);
    Loaded now = load(context.request(), opened).orElseThrow(PublicationService::notFound);
    ReleaseView release =
        now.view()
            .release(command.review(), command.step())
            .orElseThrow(PublicationService::notFound);
    if (checked.isPresent()) {
      release = withEarlierSearch(release, now, checked.get());
    }
    List<JournalEntry> journal =
        cases
            .append(
                opened.row(),
                opened.journal(),
                new ReleaseEventMapper(now.view(), release, context).eventsFor(command))
            .entries();
    ReleaseRepository releases = context.tx().repository(ReleaseRepository.class);
    if (command instanceof PublicationCommand.PublishRelease) {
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
    return new CommandRunner.Written<>(
        new PublicationViewBuilder(context.request(), cases.find(reference))
            .build()
            .orElseThrow(PublicationService::notFound),
        opened.row().reference());
  }

  /** The search and the copies count only if nothing that they depend on has changed since. */
  private static ReleaseView withEarlierSearch(ReleaseView release, Loaded now, Loaded checked) {
    ReviewStepKey key = release.status().key();
    return checked
        .view()
        .release(key.review(), key.step())
        .filter(
            earlier ->
                earlier.status().equals(release.status())
                    && checked.identifiers().equals(now.identifiers()))
        .map(earlier -> earlier.search().map(release::withSearch).orElse(release))
        .orElseThrow(
            () ->
                ReleaseEventMapper.refusal(
                    List.of(
                        Reason.integrity("draft", "The case changed while it was being checked.")
                            .withRemedy("Try again."))));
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
    return new RollbackException(new Outcome.NotFound<>("publication"));
  }
}
