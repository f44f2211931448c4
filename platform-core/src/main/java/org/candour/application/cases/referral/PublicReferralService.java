package org.candour.application.cases.referral;

import jakarta.inject.Inject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Takes referrals from people who are not signed in. It reads no case, so nothing that it returns
 * can reveal one.
 */
@SingletonBean
public class PublicReferralService {
  /** The field of a refusal that no change to the answers would put right. */
  public static final String SENDING = "send";

  private final Store store;
  private final ReferenceDataCache cache;
  private final InstantSource clock;
  private final FileStorageConfig storage;

  @Inject
  public PublicReferralService(
      Store store, ReferenceDataCache cache, InstantSource clock, FileStorageConfig storage) {
    this.store = store;
    this.cache = cache;
    this.clock = clock;
    this.storage = storage;
  }

  /** Empty if the form is off or there is no such partnership. */
  public Optional<OpenReferralForm> form(String partnership) {
    return attempt(() -> withIntake(partnership, this::describe))
            instanceof Outcome.Done<OpenReferralForm> done
        ? Optional.of(done.result())
        : Optional.empty();
  }

  private OpenReferralForm describe(ReferralIntake intake) {
    return new OpenReferralForm(
        intake.framework(),
        intake.types(),
        intake.letterhead().telephone(),
        intake.otherWay(),
        intake.isFull(),
        new ReferralFileStore(intake.partnership(), store, storage).largest());
  }

  /** Validates a referral and stores nothing. */
  public Outcome<ReferralCommand.Refer> check(String partnership, ReferralCommand.Refer referral) {
    return attempt(() -> withIntake(partnership, intake -> intake.requireValid(referral)));
  }

  /**
   * Stores a referral with all its files, or nothing. It is validated before any file is read, and
   * again afterwards.
   */
  public Outcome<ReferralReceipt> send(
      String partnership, ReferralCommand.Refer referral, ReferralFileStore.Uploads uploads) {
    return attempt(
        () -> {
          withIntake(partnership, intake -> intake.requireValid(referral));
          return receive(partnership, referral, uploads);
        });
  }

  private ReferralReceipt receive(
      String partnership, ReferralCommand.Refer referral, ReferralFileStore.Uploads uploads) {
    ReferralFileStore fileStore = new ReferralFileStore(id(partnership), store, storage);
    List<ReferralFile> files = fileStore.receive(uploads, Clocks.now(clock));
    try {
      ReferralReceipt receipt =
          withIntake(partnership, intake -> intake.save(intake.requireValid(referral), files));
      if (receipt.repeat()) {
        fileStore.remove(files);
      }
      return receipt;
    } catch (RollbackException refused) {
      fileStore.remove(files);
      throw refused;
    }
  }

  private <T> T withIntake(String name, Function<ReferralIntake, T> work) {
    PartnershipId partnership = id(name);
    return store.inTransactionWithRetry(tx -> work.apply(intake(partnership, tx)));
  }

  /** Rolls back unless the form is on. */
  ReferralIntake intake(PartnershipId partnership, Store.Tx tx) {
    Instant now = Clocks.now(clock);
    PartnershipData data =
        tx.partnerships()
            .find(partnership)
            .map(found -> new PartnershipData(partnership, tx, cache, now))
            .filter(known -> OpenReferralForm.isOn(partnership, known))
            .orElseThrow(PublicReferralService::notOpen);
    return new ReferralIntake(partnership, tx, data, now);
  }

  private static PartnershipId id(String name) {
    try {
      return new PartnershipId(name);
    } catch (IllegalArgumentException malformed) {
      throw notOpen();
    }
  }

  private static RollbackException notOpen() {
    return RollbackException.refused(
        Reason.integrity(SENDING, "This form is not taking referrals.")
            .withRemedy("Contact the partnership to make your referral another way."));
  }

  static <T> Outcome<T> attempt(Supplier<T> work) {
    try {
      return new Outcome.Done<>(work.get());
    } catch (RollbackException refused) {
      return refused.outcome();
    }
  }
}
