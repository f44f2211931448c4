package org.candour.application.meetings.packs;

import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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
import org.candour.domain.rule.Reason;
import org.candour.proof.ByteString;

/**
 * Creates, displays and downloads the packs of meetings and reviews, and stores readers' private
 * notes on them.
 */
@SingletonBean
public class PackService {
  /** The maximum length of a note, in characters. */
  public static final int MAX_NOTE_LENGTH = 10_000;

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
    List<PackRow> rows = rows(request, target, content);
    boolean canCreate = canCreate(request.caller());
    content
        .inCase()
        .ifPresent(
            caseView ->
                request.accessLog().logAccess(request.caller(), ReadKind.CASE, caseView.id()));
    return new PackListView(
        request.caller(),
        target,
        content.inCase(),
        content.atMeeting(),
        content.title(),
        rows.stream().map(row -> line(request, row)).toList(),
        canCreate ? newParts(content, rows).size() : 0,
        canCreate);
  }

  private static PackListView.Line line(RequestContext request, PackRow row) {
    Optional<PackLayout> laid = row.layout().map(PackLayout::read);
    return new PackListView.Line(
        row.number(),
        row.made(),
        PackViewBuilder.creatorName(request, row),
        laid.map(PackLayout::pages).orElse(0),
        laid.map(packLayout -> packLayout.slots().size()).orElse(0),
        row.sent());
  }

  /** Whether the user may create packs and add late papers. */
  public static boolean canCreate(Caller caller) {
    return caller.canManageMeetings() && !caller.closed();
  }

  private static List<PackRow> rows(
      RequestContext request, PackTarget target, PackContent content) {
    return request
        .tx()
        .repository(PackRepository.class)
        .of(request.partnership(), content.subject(), target.about());
  }

  /** Returns the parts that are not yet in any of the given packs. */
  static List<PackedPart> newParts(PackContent content, List<PackRow> packs) {
    Set<String> known = new HashSet<>();
    packs.stream()
        .flatMap(row -> row.layout().stream())
        .forEach(layout -> PackLayout.read(layout).slots().forEach(slot -> known.add(slot.key())));
    return content.parts().stream().filter(part -> !known.contains(part.key())).toList();
  }

  /**
   * Starts a full pack, or a supplement with what has been added since the last one. It is
   * generated in the background.
   */
  public Outcome<PackListView> make(TenantUser user, PackTarget target) {
    Optional<Outcome<PackListView>> outcome =
        withContent(user, target, (request, content) -> startPack(request, target, content));
    trigger.trigger(user.partnership());
    return outcome.orElseGet(() -> new Outcome.NotFound<>("pack"));
  }

  private static Optional<Outcome<PackListView>> startPack(
      RequestContext request, PackTarget target, PackContent content) {
    List<PackRow> before = rows(request, target, content);
    if (!canCreate(request.caller())) {
      return refused(
          "Only the business unit can create a pack.",
          "Ask them to create it or to add late papers.");
    }
    Optional<PackRow> unfinished =
        before.stream().filter(row -> row.layout().isEmpty()).findFirst();
    Optional<String> excess = PackLimits.excess(newParts(content, before));
    if (unfinished.isEmpty() && excess.isPresent()) {
      return refused(
          "The pack is too large to create. " + excess.get(),
          target instanceof PackTarget.OfMeeting
              ? "Create a pack for each review instead, or move a case to another meeting."
              : "Read the returns in the case, or ask the agencies to send shorter ones.");
    }
    if (unfinished.isPresent()) { // retry the unfinished pack
      requestPdf(request, unfinished.get(), "");
    } else if (newParts(content, before).isEmpty()) {
      return refused(
          "There are no new papers since the last pack was created.",
          "Try again when a return or file has been added.");
    } else {
      PackRow row =
          new PackRow(
              Ids.next(request.now()),
              content.subject(),
              target.about(),
              before.size() + 1,
              request.person(),
              request.now(),
              Optional.empty());
      request.tx().repository(PackRepository.class).begin(request.partnership(), row);
      requestPdf(request, row, "");
    }
    return Optional.of(new Outcome.Done<>(list(request, target, content)));
  }

  private static Optional<Outcome<PackListView>> refused(String message, String remedy) {
    return Optional.of(
        new Outcome.Refused<>(List.of(Reason.integrity("pack", message).withRemedy(remedy))));
  }

  private static void requestPdf(RequestContext request, PackRow row, String readers) {
    request
        .tx()
        .repository(PackRepository.class)
        .requestCopy(
            request.partnership(),
            PackCopyRow.asked(row.id(), readers, request.person(), request.now()));
  }

  /** Returns how far a meeting's papers have got. The caller has already opened the meeting. */
  public PackStatus status(TenantUser user, PackTarget.OfMeeting target) {
    return queries
        .read(
            user,
            request ->
                PackStatus.of(
                    request
                        .tx()
                        .repository(PackRepository.class)
                        .of(request.partnership(), Ids.ofBody(target.body()), target.about())))
        .orElse(PackStatus.NONE);
  }

  /** Returns what sending a meeting's pack would do. Empty for users outside the business unit. */
  public Optional<PackDispatch> dispatch(TenantUser user, PackTarget.OfMeeting target) {
    return query(user, target, request -> sender(request, target).map(PackSender::preview));
  }

  /** Sends a meeting's finished packs to its members, and returns the state afterwards. */
  public Outcome<PackDispatch> send(
      TenantUser user,
      PackTarget.OfMeeting target,
      PackCommand.SendPack command,
      CommandOptions options) {
    return runner.onMeeting(
        user,
        target.body(),
        target.meeting(),
        command,
        options,
        context -> send(context, target, command),
        () -> dispatch(user, target));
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
                content -> new PackSender(request, target, content, rows(request, target, content)))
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
   * generated.
   */
  public Optional<OpenedPack> open(TenantUser user, PackTarget target, int number) {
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
        views.all().parts().stream()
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
    request.tx().repository(NoteRepository.class).put(request.partnership(), note);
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
                            .tx()
                            .repository(PackRepository.class)
                            .of(request.partnership(), subject, target.about()))
                .filter(rows -> number > 0 && number <= rows.size())
                .flatMap(rows -> views(request, target, rows, number))
                .map(wanted::in));
  }

  private static Optional<PackViewBuilder> views(
      RequestContext request, PackTarget target, List<PackRow> rows, int number) {
    PackRow row = rows.get(number - 1);
    return PackContent.of(request, target, row.made())
        .filter(content -> content.inCase().isPresent() || !content.parts().isEmpty())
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
