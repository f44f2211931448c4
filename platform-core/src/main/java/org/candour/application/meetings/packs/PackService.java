package org.candour.application.meetings.packs;

import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.StoredFileService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PackCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.notes.NoteRepository;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.rule.Reason;
import org.candour.engine.protections.RestrictedContent;
import org.candour.proof.ByteString;

/**
 * Creates, displays and downloads the packs of meetings and reviews, and stores readers' private
 * notes on them.
 */
@SingletonBean
public class PackService {
  /** The maximum length of a note, in characters. */
  public static final int MAX_NOTE_LENGTH = 10_000;

  /** How long a download waits for its PDF. Proxies commonly give up after a minute. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(50);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final CommandRunner runner;
  private final QueryRunner queries;
  private final StoredFileService files;
  private final PackWorkTrigger trigger;

  @Inject
  public PackService(
      Store store,
      ReferenceDataCache cache,
      InstantSource clock,
      FileStorageConfig storage,
      PackWorkTrigger trigger) {
    this.runner = new CommandRunner(store, cache, clock);
    this.queries = new QueryRunner(store, cache, clock);
    this.files = new StoredFileService(store, storage);
    this.trigger = trigger;
  }

  /** Lists the packs of a meeting or review. Empty if the caller has no access. */
  public Optional<PackListView> list(TenantUser user, PackTarget target) {
    return withContent(
        user, target, (request, content) -> Optional.of(list(request, target, content)));
  }

  private static PackListView list(RequestContext request, PackTarget target, PackContent content) {
    List<PackRow> rows = PackPreparer.of(request, target, content).packs();
    boolean canCreate = canCreate(request.caller());
    content.inCase().ifPresent(caseView -> request.logAccess(ReadKind.CASE, caseView.id()));
    return new PackListView(
        request.caller(),
        target,
        content.inCase(),
        content.atMeeting(),
        content.title(),
        rows.stream().map(row -> line(request, row)).toList(),
        canCreate ? PackPreparer.newParts(content, rows).size() : 0,
        canCreate,
        request.caller().canReviewProtections() ? protectedCases(request, content) : List.of());
  }

  private static List<String> protectedCases(RequestContext request, PackContent content) {
    Stream<String> onAgenda =
        content.atMeeting().stream()
            .flatMap(meeting -> meeting.cases().values().stream())
            .filter(MeetingView.CaseLabel::opens)
            .map(MeetingView.CaseLabel::reference);
    return Stream.concat(content.inCase().map(CaseView::reference).stream(), onAgenda)
        .distinct()
        .sorted()
        .filter(reference -> request.open(reference).filter(PackService::withholdsText).isPresent())
        .toList();
  }

  private static boolean withholdsText(RequestContext.OpenedCase opened) {
    return !RestrictedContent.in(opened.caseFile().journal()).isEmpty();
  }

  private static PackListView.Line line(RequestContext request, PackRow row) {
    Optional<PackLayout> laid = row.layout().map(PackLayout::read);
    return new PackListView.Line(
        row.number(),
        row.made(),
        PackViewBuilder.creatorName(request, row),
        laid.map(PackLayout::pages).orElse(0),
        (int) row.keys().count(),
        row.sent());
  }

  /** Whether the user may create packs and add late papers. */
  public static boolean canCreate(Caller caller) {
    return caller.canManageMeetings() && !caller.closed();
  }

  /**
   * Starts the pack in the background. One that has not been sent is rebuilt; after that, what has
   * been added since becomes late papers.
   */
  public Outcome<PackListView> make(TenantUser user, PackTarget target) {
    Optional<Outcome<PackListView>> outcome =
        withContent(user, target, (request, content) -> startPack(request, target, content));
    trigger.trigger(user.partnership());
    return outcome.orElseGet(() -> new Outcome.NotFound<>("pack"));
  }

  private static Optional<Outcome<PackListView>> startPack(
      RequestContext request, PackTarget target, PackContent content) {
    if (!canCreate(request.caller())) {
      return refused(
          "Only the business unit can create a pack.",
          "Ask them to create it or to add late papers.");
    }
    PackPreparer preparer = PackPreparer.of(request, target, content);
    if (preparer.isUpToDate()) {
      return refused(
          "There are no new papers since the last pack was created.",
          "Try again when a return or file has been added.");
    }
    Optional<Reason> obstacle = preparer.obstacle();
    if (obstacle.isPresent()) {
      return Optional.of(new Outcome.Refused<>(List.of(obstacle.get())));
    }
    preparer.update();
    return Optional.of(new Outcome.Done<>(list(request, target, content)));
  }

  private static Optional<Outcome<PackListView>> refused(String message, String remedy) {
    return Optional.of(
        new Outcome.Refused<>(List.of(Reason.integrity("pack", message).withRemedy(remedy))));
  }

  private static void requestPdf(RequestContext request, PackRow row, String readers) {
    request
        .repository(PackRepository.class)
        .requestCopy(
            request.partnership(),
            PackCopyRow.asked(row.id(), readers, request.person(), request.now()));
  }

  /** Returns how far a meeting's papers have got. The caller has already opened the meeting. */
  public PackStatus status(TenantUser user, PackTarget.OfMeeting target) {
    return queries.read(user, request -> status(request, target)).orElse(PackStatus.NONE);
  }

  private static PackStatus status(RequestContext request, PackTarget.OfMeeting target) {
    PackStatus status =
        PackStatus.of(
            request
                .repository(PackRepository.class)
                .of(request.partnership(), Ids.ofBody(target.body()), target.about()));
    return status.sent().isPresent() && !new LatePapers(request).waiting(target::equals).isEmpty()
        ? status.withLateWaiting()
        : status;
  }

  /** Returns what sending a meeting's pack would do. Empty for users outside the business unit. */
  public Optional<PackDispatch> dispatch(TenantUser user, PackTarget.OfMeeting target) {
    return query(user, target, request -> sender(request, target).map(PackSender::preview));
  }

  /**
   * Brings a meeting's pack up to date, sends it to the members, and returns the state afterwards.
   */
  public Outcome<PackDispatch> send(
      TenantUser user,
      PackTarget.OfMeeting target,
      PackCommand.SendPack command,
      CommandOptions options) {
    Outcome<PackDispatch> outcome =
        runner.onMeeting(
            user,
            target.body(),
            target.meeting(),
            command,
            options,
            context -> send(context, target, command),
            () -> dispatch(user, target));
    trigger.trigger(user.partnership());
    return outcome;
  }

  private static PackDispatch send(
      CommandContext context, PackTarget.OfMeeting target, PackCommand.SendPack command) {
    sender(context.request(), target)
        .orElseThrow(() -> RollbackException.notFound("pack"))
        .send(context, command.answers());
    return sender(context.request(), target).orElseThrow().preview();
  }

  private static Optional<PackSender> sender(RequestContext request, PackTarget.OfMeeting target) {
    return request.caller().inBusinessUnit()
        ? PackContent.of(request, target, request.now())
            .map(
                content ->
                    new PackSender(request, target, PackPreparer.of(request, target, content)))
        : Optional.empty();
  }

  /** Returns a pack as the user may read it, and logs the access in each of its cases. */
  public Optional<PackView> view(TenantUser user, PackTarget target, int number) {
    return withPack(user, target, number, PackViewBuilder::viewAndLog);
  }

  /**
   * Requests the PDF of what the user may read, unless it already exists. This also counts as an
   * access.
   */
  public Optional<PackView> requestPdf(TenantUser user, PackTarget target, int number) {
    Optional<PackView> asked =
        withPack(
            user,
            target,
            number,
            views -> {
              requestPdf(views.request(), views.row(), views.audienceKey());
              return views.viewAndLog();
            });
    trigger.trigger(user.partnership());
    return asked;
  }

  /** A pack's PDF that the user may read. */
  public record OpenedPack(PackView view, ContentWriter content) {}

  /** Writes a file's content. */
  @FunctionalInterface
  public interface ContentWriter {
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
   * generated. The PDFs of an earlier release cannot be matched to their readers, so such a pack's
   * is generated again while the caller waits.
   */
  public Optional<OpenedPack> open(TenantUser user, PackTarget target, int number) {
    Optional<OpenedPack> opened = openGenerated(user, target, number);
    if (opened.isPresent()
        || !withPack(user, target, number, PackViewBuilder::hadOlderPdf).orElse(false)) {
      return opened;
    }
    requestPdf(user, target, number);
    awaitGeneration(user, target, number);
    return openGenerated(user, target, number);
  }

  private void awaitGeneration(TenantUser user, PackTarget target, int number) {
    long end = System.nanoTime() + LONGEST_WAIT.toNanos();
    try {
      while (System.nanoTime() - end < 0
          && withPack(user, target, number, PackViewBuilder::isGenerating).orElse(false)) {
        Thread.sleep(POLL_INTERVAL.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Optional<OpenedPack> openGenerated(TenantUser user, PackTarget target, int number) {

    return withPack(
            user,
            target,
            number,
            views ->
                views.file().map(file -> new OpenedPack(views.viewAndLog(), write(user, file))))
        .flatMap(opened -> opened);
  }

  private ContentWriter write(TenantUser user, String file) {
    return out -> files.writeTo(user.partnership(), file, out);
  }

  /**
   * Saves the user's private note on a part. An empty note deletes the existing one.
   *
   * @return empty if the user may not see the part
   */
  public Optional<PackView> note(
      TenantUser user, PackTarget target, int number, String key, String text) {
    return withPack(user, target, number, views -> saveNote(views, key, text))
        .flatMap(view -> view);
  }

  private static Optional<PackView> saveNote(PackViewBuilder views, String key, String text) {
    RequestContext request = views.request();
    Optional<PackedPart> found =
        views.readableParts().stream()
            .filter(part -> part.key().equals(key) && !part.caseId().isEmpty())
            .findFirst();
    if (found.isEmpty() || request.caller().closed()) {
      return Optional.empty();
    }
    OwnNoteRow note =
        new OwnNoteRow(
            found.get().caseId(),
            request.person(),
            PackViewBuilder.noteKey(found.get()),
            request.now(),
            ByteString.utf8(text.strip()));
    request.repository(NoteRepository.class).put(request.partnership(), note);
    return Optional.of(views.viewAndLog());
  }

  /** A query on an existing pack. */
  @FunctionalInterface
  private interface PackQuery<T> {
    T in(PackViewBuilder views);
  }

  private <T> Optional<T> withPack(
      TenantUser user, PackTarget target, int number, PackQuery<T> wanted) {
    return query(
        user,
        target,
        request ->
            PackContent.subject(request, target)
                .map(
                    subject ->
                        request
                            .repository(PackRepository.class)
                            .of(request.partnership(), subject, target.about()))
                .filter(rows -> number > 0 && number <= rows.size())
                .flatMap(rows -> views(request, target, rows, number))
                .map(wanted::in));
  }

  private static Optional<PackViewBuilder> views(
      RequestContext request, PackTarget target, List<PackRow> rows, int number) {
    PackRow row = rows.get(number - 1);
    return PackContent.of(request, target, row)
        .filter(content -> content.inCase().isPresent() || !content.parts().isEmpty())
        .map(new PaperVersions(request, target, row)::namingReplaced)
        .map(content -> new PackViewBuilder(request, target, content, row, rows.size()));
  }

  /** A query on all the content that the user may read. */
  @FunctionalInterface
  private interface ContentQuery<T> {
    Optional<T> in(RequestContext request, PackContent content);
  }

  private <T> Optional<T> withContent(TenantUser user, PackTarget target, ContentQuery<T> wanted) {
    return query(
        user,
        target,
        request ->
            PackContent.of(request, target, request.now())
                .flatMap(content -> wanted.in(request, content)));
  }

  /**
   * Runs a query without logging access, because the query itself logs it for each case it shows.
   */
  private <T> Optional<T> query(
      TenantUser user, PackTarget target, Function<RequestContext, Optional<T>> wanted) {
    return target instanceof PackTarget.OfReview ofReview
        ? queries.ofCase(
            user,
            ReadKind.PAPER,
            ofReview.reference(),
            (request, opened) -> wanted.apply(request),
            (request, row, shown) -> {})
        : queries.find(user, ReadKind.MEETING, wanted);
  }
}
