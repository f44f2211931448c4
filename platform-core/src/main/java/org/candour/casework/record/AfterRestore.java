package org.candour.casework.record;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.candour.casework.mail.WhyNotSent;
import org.candour.casework.request.Clocks;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.Policies;
import org.candour.casework.store.Store;
import org.candour.casework.store.opening.Restores.Restore;
import org.candour.journal.Happening.DatabaseRestored;
import org.candour.proof.Head;
import org.candour.proof.HeadsFolder;
import org.candour.proof.Outside;
import org.candour.tenancy.PartnershipId;

/**
 * Recovery that runs at the first startup after a database restore, before any request is served.
 *
 * <p>It records the restore in each partnership's journal, repeats the erasures made since the
 * backup and signs the result. If interrupted, it resumes at the next startup.
 */
@ApplicationScoped
public class AfterRestore {
  private final Store store;
  private final SignedHeads heads;
  private final HeadsFolder folder;
  private final InstantSource clock;
  private final CommandRunner runner;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected AfterRestore() {
    this.store = null;
    this.heads = null;
    this.folder = null;
    this.clock = null;
    this.runner = null;
  }

  @Inject
  public AfterRestore(
      Store store, SignedHeads heads, HeadsFolder folder, Policies policies, InstantSource clock) {
    this.store = store.unhurried();
    this.heads = heads;
    this.folder = folder;
    this.clock = clock;
    this.runner = new CommandRunner(this.store, policies, clock);
  }

  /** Returns whether recovery is still pending. */
  public boolean waits() {
    return waiting().isPresent();
  }

  private Optional<Restore> waiting() {
    return store.untilSure(tx -> tx.restores().waiting());
  }

  /**
   * Runs recovery if the database was restored, and returns whether it was.
   *
   * @throws IllegalStateException if the database reports a restore but the signed heads folder
   *     does not; this stops an attacker with only database access from truncating the audit trail
   */
  public boolean settle() {
    Optional<Restore> restore = waiting();
    try {
      if (restore.isPresent()) {
        settle(restore.get());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return restore.isPresent();
  }

  private void settle(Restore restore) throws IOException {
    if (!folder.justRestored().equals(Optional.of(restore.id()))) {
      throw new IllegalStateException(
          "The database says that it was restored from a backup, and the folder of signed heads"
              + " does not. Start the service first where it was restored, with the folder that was"
              + " named then.");
    }
    for (PartnershipId p : heads.partnerships()) {
      settle(p, restore);
    }
    store.untilDone(
        tx -> {
          // invalidate the sessions restored from the backup
          tx.sessions().forget(Clocks.now(clock));
          tx.restores().settled(Clocks.now(clock));
          return true;
        });
    folder.started(restore.id());
  }

  private void settle(PartnershipId p, Restore restore) throws IOException {
    long kept = heads.kept(p);
    DatabaseRestored restored = new DatabaseRestored(restore.id(), restore.backup(), kept, 0, "");
    List<DatabaseRestored> lost =
        heads.lostAfter(p, kept).stream().map(one -> lost(restore, one)).toList();
    Map<String, Set<String>> erased = new TreeMap<>();
    for (String line : folder.erased(p.value())) {
      String[] value = line.split(" ", 2);
      erased.computeIfAbsent(value[0], subject -> new TreeSet<>()).add(value[value.length - 1]);
    }
    runner.found(
        p,
        (data, tx, now) -> {
          new OwnEntries(p, tx, data, now).say(restored, lost);
          tx.outbox().hold(p, WhyNotSent.RESTORED.code(), now);
          tx.changes().beginAnew(p, restore.id());
          return true;
        });
    erased.forEach(
        (subject, values) ->
            runner.found(
                p,
                (data, tx, now) -> new OwnEntries(p, tx, data, now).eraseAgain(subject, values)));
    heads.goOn(p, kept);
  }

  private static DatabaseRestored lost(Restore restore, Outside.Lost one) {
    Head newest = one.newest().head();
    return new DatabaseRestored(
        restore.id(), restore.backup(), one.kept(), newest.counter(), newest.hash().hex());
  }
}
