package org.candour.application.cases.referral;

import static org.candour.application.cases.referral.PublicReferralService.attempt;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.cases.files.StoredFileService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.PendingWorkRepository;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.referral.ReferralDraftRepository;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.ReferralLimitNotifier;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Keeps the answers and files of a referral until it is sent. A draft is found by its id together
 * with its owner. Anyone else's, or an expired one, is not found.
 *
 * <p>A visitor can still read and save a draft while the public form is off or full.
 */
@SingletonBean
public class ReferralDraftService {
  private static final int PURGE_BATCH = 50;

  private final CaseService cases;
  private final QueryRunner queries;
  private final PublicReferralService publicForm;
  private final FileStorageConfig storage;

  @Inject
  public ReferralDraftService(
      CaseService cases, PublicReferralService publicForm, FileStorageConfig storage) {
    this.cases = cases;
    this.queries = cases.queries();
    this.publicForm = publicForm;
    this.storage = storage;
  }

  /** Returns the size limit for each file, in bytes. */
  public long largestFile(DraftOwner owner) {
    return fileStore(owner.partnership()).largest();
  }

  /** Finds a draft or its receipt. Reading a draft counts as using it. */
  public Optional<ReferralDraft> find(DraftOwner owner, String id) {
    return run(owner, drafts -> drafts.use(id)) instanceof Outcome.Done<ReferralDraft> done
        ? Optional.of(done.result())
        : Optional.empty();
  }

  /** Returns the owner's unsent drafts, last used first. */
  public List<ReferralDraft> unsent(DraftOwner owner) {
    return run(owner, OwnDrafts::unsent) instanceof Outcome.Done<List<ReferralDraft>> done
        ? done.result()
        : List.of();
  }

  /**
   * Changes the fields under a lock, so that two tabs can save different sections. The first save
   * starts the draft, under an id of the caller's choice.
   *
   * @param change is given a copy of the stored fields, and may be called again
   */
  public Outcome<ReferralDraft> save(
      DraftOwner owner, String id, String type, UnaryOperator<Map<String, List<String>>> change) {
    return attempt(
        () ->
            inTransaction(
                owner,
                (tx, drafts) -> {
                  if (!drafts.has(id)) {
                    requireFormOn(owner, tx);
                    drafts.start(id, type);
                  }
                  return drafts.change(id, change);
                }));
  }

  /** Checks, scans and holds each file as it arrives. One that fails costs none of the others. */
  public Outcome<ReferralDraft> upload(
      DraftOwner owner, String id, ReferralFileStore.Uploads uploads) {
    return attempt(
        () -> {
          inTransaction(
              owner,
              (tx, drafts) -> {
                requireFormOn(owner, tx);
                return drafts.useUnsent(id);
              });
          fileStore(owner.partnership())
              .receiveEach(
                  uploads,
                  queries.now(),
                  file -> inTransaction(owner, (tx, drafts) -> drafts.hold(id, file)));
          return inTransaction(owner, (tx, drafts) -> drafts.use(id));
        });
  }

  public Outcome<ReferralDraft> removeFile(DraftOwner owner, String id, String fileId) {
    return run(owner, drafts -> drafts.remove(id, file -> file.stored().id().equals(fileId)));
  }

  /** Deletes a draft with its files, or a receipt. */
  public void discard(DraftOwner owner, String id) {
    run(owner, drafts -> drafts.discard(id));
  }

  /** Sends a visitor's referral with the held files. A repeat returns the same reference. */
  public Outcome<ReferralReceipt> send(
      DraftOwner.Visitor owner, String id, ReferralCommand.Refer referral) {
    return attempt(
        () ->
            inTransaction(
                owner,
                (tx, drafts) ->
                    drafts.send(
                        id,
                        files -> {
                          ReferralIntake intake = publicForm.intake(owner.partnership(), tx);
                          return intake.save(intake.requireValid(referral), files);
                        })));
  }

  /**
   * Opens a case with the held files. The draft makes a repeat safe, so no idempotency key is used.
   */
  public Outcome<ReferralReceipt> send(
      DraftOwner.Member owner,
      String id,
      ReferralCommand.Refer referral,
      List<CaseLinkCommand.LinkCase> links,
      CommandOptions options) {
    return send(
        owner,
        id,
        referral,
        options,
        (context, files) -> {
          String reference = cases.create(context, referral, links).key();
          ReferralFileStore.attach(context, reference, files);
          return reference;
        });
  }

  /** Adds the referral to a case with the held files. The receipt has that case's reference. */
  public Outcome<ReferralReceipt> addToCase(
      DraftOwner.Member owner,
      String id,
      ReferralCommand.ReferIntoCase command,
      CommandOptions options) {
    return send(
        owner,
        id,
        command,
        options,
        (context, files) -> new TypedReferral(context, command).add(files));
  }

  private Outcome<ReferralReceipt> send(
      DraftOwner.Member owner,
      String id,
      ReferralCommand command,
      CommandOptions options,
      BiFunction<CommandContext, List<ReferralFile>, String> toCase) {
    return cases
        .runner()
        .write(
            owner.user(),
            command,
            options.withKey(Optional.empty()),
            Optional.empty(),
            context -> {
              ReferralReceipt receipt =
                  new OwnDrafts(owner, room(owner.partnership(), context.tx(), new ArrayList<>()))
                      .send(
                          id,
                          files ->
                              ReferralReceipt.of(
                                  toCase.apply(context, files), context.now(), false, files));
              return new CommandRunner.Written<>(receipt, receipt.reference());
            },
            reference -> Optional.empty());
  }

  public List<PartnershipId> partnershipsWithExpired() {
    return queries.inTransactionWithRetry(
        tx -> tx.repository(PendingWorkRepository.class).withExpiredReferralDrafts(queries.now()));
  }

  /** Deletes expired drafts with their files, and expired receipts. */
  public void purgeExpired(PartnershipId partnership) {
    int deleted;
    do {
      deleted =
          withRoom(
              partnership,
              (tx, room) -> {
                List<String> expired = room.drafts().expired(partnership, room.now(), PURGE_BATCH);
                expired.forEach(room::delete);
                return expired.size();
              });
    } while (deleted == PURGE_BATCH);
  }

  private void requireFormOn(DraftOwner owner, Store.Tx tx) {
    if (owner instanceof DraftOwner.Visitor) {
      publicForm.intake(owner.partnership(), tx);
    }
  }

  private <T> Outcome<T> run(DraftOwner owner, Function<OwnDrafts, T> work) {
    return attempt(() -> inTransaction(owner, (tx, drafts) -> work.apply(drafts)));
  }

  private <T> T inTransaction(DraftOwner owner, BiFunction<Store.Tx, OwnDrafts, T> work) {
    if (owner instanceof DraftOwner.Member member) {
      Caller caller =
          queries
              .resolveCaller(member.user())
              .orElseThrow(() -> RollbackException.notFound("partnership"));
      if (caller.closed()) {
        throw RollbackException.refused(Caller.CLOSED);
      }
    }
    return withRoom(owner.partnership(), (tx, room) -> work.apply(tx, new OwnDrafts(owner, room)));
  }

  /** Runs a transaction, and then frees the storage of the files that it erased. */
  private <T> T withRoom(PartnershipId partnership, BiFunction<Store.Tx, DraftRoom, T> work) {
    List<String> erased = new ArrayList<>();
    T result =
        queries.inTransactionWithRetry(
            tx -> {
              erased.clear();
              return work.apply(tx, room(partnership, tx, erased));
            });
    erased.forEach(
        file -> new StoredFileService(queries.store(), storage).remove(partnership, file));
    return result;
  }

  private DraftRoom room(PartnershipId partnership, Store.Tx tx, List<String> erased) {
    Instant now = queries.now();
    LongConsumer warn =
        used ->
            new ReferralLimitNotifier(
                    new MailEnqueuer(
                        partnership,
                        tx,
                        new PartnershipData(partnership, tx, queries.cache(), now),
                        now))
                .check(ReferralLimitNotifier.Limit.DRAFTS, used, DraftRoom.ALLOWANCE);
    return new DraftRoom(
        partnership, tx.repository(ReferralDraftRepository.class), now, erased, warn);
  }

  private ReferralFileStore fileStore(PartnershipId partnership) {
    return new ReferralFileStore(partnership, queries.store(), storage);
  }
}
