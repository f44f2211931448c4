package org.candour.application.cases.returns;

import jakarta.inject.Inject;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.cases.files.HeldFiles;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnUploadCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.document.read.upload.UploadReader;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.UploadedReturn;

/**
 * Takes a return as a file, from its agency or the business unit. Uploading only reads the file:
 * nothing joins the case until it is saved.
 */
@SingletonBean
public class ReturnUploadService {
  static final Reason EXPIRED =
      Reason.input("upload", "The uploaded file is no longer available. It is kept for one day.")
          .withRemedy("Upload it again.");

  private final Store store;
  private final FileStorageConfig storage;
  private final CommandRunner runner;
  private final QueryRunner queries;

  @Inject
  public ReturnUploadService(
      Store store, ReferenceDataCache cache, InstantSource clock, FileStorageConfig storage) {
    this.store = store;
    this.storage = storage;
    this.runner = new CommandRunner(store, cache, clock);
    this.queries = new QueryRunner(store, cache, clock);
  }

  /** Opens a request for a user who may upload its return. The other methods take this view. */
  public Optional<ReturnView> view(TenantUser user, ReturnLocator at) {
    return queries.ofCase(
        user,
        at.reference(),
        (request, opened) -> new ReturnViewBuilder(request, opened).forUpload(at));
  }

  /** Holds a file and reads it. A file that is refused is not kept. */
  public Outcome<ReturnUpload> upload(ReturnView view, IncomingFile sent) throws IOException {
    Optional<Reason> refusal =
        view.inCase().caller().closed()
            ? Optional.of(Caller.CLOSED)
            : UploadedReturn.checkAwaited(view.agencyReturn());
    if (refusal.isPresent()) {
      return new Outcome.Refused<>(List.of(refusal.get()));
    }
    return then(
        files(view).hold(sent, queries.now()),
        file -> {
          Outcome<ReturnUpload> read = read(view, file);
          if (!(read instanceof Outcome.Done<ReturnUpload>)) {
            files(view).discard(file);
          }
          return read;
        });
  }

  /** Reads a held file again. */
  public Outcome<ReturnUpload> reopen(ReturnView view, String token) {
    return files(view)
        .find(token)
        .map(file -> read(view, file))
        .orElseGet(
            () ->
                new Outcome.Refused<>(
                    List.of(UploadedReturn.checkAwaited(view.agencyReturn()).orElse(EXPIRED))));
  }

  /** Returns a held file for its uploader to download. */
  public Optional<HeldFile> original(ReturnView view, String token) {
    return files(view).find(token).filter(HeldFile::opens);
  }

  /** Attaches the file and sends the return, or passes it to a manager, in one transaction. */
  public Outcome<ReturnLocator> save(
      ReturnView view, ReturnUploadCommand.UploadReturn command, CommandOptions options) {
    HeldFiles files = files(view);
    ReturnLocator at = view.locator();
    Optional<HeldFile> file = files.find(command.upload());
    Optional<String> sharedText =
        file.filter(held -> view.inCase().assessment().matter().isPresent()).map(files::storedText);
    Outcome<ReturnLocator> outcome =
        runner.onCase(
            files.user(),
            at.reference(),
            command,
            options,
            (context, opened) -> {
              ReturnView current =
                  new ReturnViewBuilder(context.request(), opened)
                      .forUpload(at)
                      .orElseThrow(() -> RollbackException.notFound("return"));
              new ReturnUploadHandler(
                      new CommandContext(context.request(), options, (request, id) -> sharedText),
                      current,
                      command)
                  .save(file);
              return at;
            },
            () -> Optional.of(at));
    if (outcome instanceof Outcome.Done<ReturnLocator>) {
      file.ifPresent(files::index);
    }
    return outcome;
  }

  private Outcome<ReturnUpload> read(ReturnView view, HeldFile file) {
    WordFormReader reader =
        new WordFormReader(
            WordForm.of(view),
            new UploadReader(view.inCase().caller().user().partnership().value()),
            LondonTime.dayOf(view.inCase().assessment().about()));
    return then(
        reader.read(file.content(), file.stored().type()),
        reading -> new Outcome.Done<>(new ReturnUpload(view, file, reading)));
  }

  private HeldFiles files(ReturnView view) {
    ReturnLocator at = view.locator();
    return new HeldFiles(
        store,
        storage,
        view.inCase().caller().user(),
        String.join("/", "return", view.inCase().id(), at.review(), at.step(), at.agency()));
  }

  private static <A, B> Outcome<B> then(Outcome<A> first, Function<A, Outcome<B>> next) {
    if (first instanceof Outcome.Done<A> done) {
      return next.apply(done.result());
    }
    return first instanceof Outcome.Refused<A> refused
        ? new Outcome.Refused<>(refused.reasons())
        : new Outcome.NotFound<>("file");
  }
}
