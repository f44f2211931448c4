package org.candour.casework.files;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.casework.request.Clocks;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredPartnership;
import org.candour.casework.store.files.FileRow;
import org.candour.casework.store.files.FileRow.Scan;
import org.candour.casework.store.files.PieceStore;
import org.candour.tenancy.PartnershipId;

/**
 * Background file maintenance, run on one node at a time. It rescans files that have not been
 * virus-scanned and deletes orphaned ones.
 */
@ApplicationScoped
public class FileRounds {
  private static final Logger LOG = Logger.getLogger(FileRounds.class.getName());
  private static final String LEASE = "files";
  private static final int MOST = 50;

  /** An upload takes hours at most, so one older than this was abandoned. */
  private static final Duration BROKEN_OFF = Duration.ofDays(1);

  private final Store store;
  private final Vault vault;
  private final InstantSource clock;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected FileRounds() {
    this.store = null;
    this.vault = null;
    this.clock = null;
  }

  @Inject
  public FileRounds(Store store, Vault vault, InstantSource clock) {
    this.store = store;
    this.vault = vault;
    this.clock = clock;
  }

  /** Runs once over all partnerships, unless another node holds the lease. */
  public void turn(String node, Duration lease) {
    if (store.untilDone(tx -> tx.leases().tryLease(LEASE, node, lease))) {
      store.untilDone(tx -> tx.partnerships().all()).stream()
          .map(StoredPartnership::id)
          .forEach(this::turn);
    }
  }

  private void turn(PartnershipId p) {
    FileRemoval removal = new FileRemoval(p, store, vault);
    store
        .untilDone(tx -> tx.files().left(p, Clocks.now(clock).minus(BROKEN_OFF), MOST))
        .forEach(removal::remove);
    if (vault.scanner().isPresent()) {
      List<FileRow> waiting = store.untilDone(tx -> tx.files().unscanned(p, MOST));
      for (FileRow row : waiting) {
        if (!look(p, row, vault.scanner().get())) {
          return; // the scanner is unreachable, so skip the rest
        }
      }
    }
  }

  private boolean look(PartnershipId p, FileRow row, Scanner scanner) {
    PieceStore pieces =
        row.outside()
            ? vault.outside().orElseGet(() -> new PiecesInDatabase(store))
            : new PiecesInDatabase(store);
    try (Scanner.Look look = scanner.begin()) {
      FileSeal seal = FileSeal.of(row.id(), row.key().orElseThrow(), vault.keys().of(p));
      new SealedFile(p, row, seal, pieces)
          .writeTo(
              new OutputStream() {
                @Override
                public void write(int one) {
                  write(new byte[] {(byte) one}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int from, int length) {
                  look.show(bytes, length);
                }
              });
      Scanner.Answer answer = look.end();
      if (answer.answered()) {
        Scan said = answer.found().isPresent() ? Scan.HARMFUL : Scan.CLEAN;
        store.untilDone(tx -> tx.files().scanned(p, row.id(), said));
      }
      return look.reached(); // a file too large for the scanner must not block the others
    } catch (IOException | GeneralSecurityException e) {
      LOG.log(Level.WARNING, "a file could not be read for the scanner", e);
      return true;
    }
  }
}
