package org.candour.application.request;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.candour.application.command.AgendaCommand;
import org.candour.application.command.Command;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.Outcome;
import org.candour.application.command.TenantUser;
import org.candour.application.journal.JournalFormat;
import org.candour.application.store.CaseRow;
import org.candour.application.store.ReadKind;
import org.candour.application.store.RefusalRow;
import org.candour.application.store.Store;
import org.candour.application.store.StoredReply;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * Executes commands. Each runs in one transaction, is retried after a write conflict, runs at most
 * once per idempotency key and has any refusal recorded.
 */
public final class CommandRunner {
  private static final int STATUS_OK = 200;

  /** The not-found targets that mean the caller has no access to a case or its partnership. */
  private static final Set<String> ACCESS_DENIED_TARGETS = Set.of("case", "partnership");

  private final Store store;
  private final ReferenceDataCache policies;
  private final InstantSource clock;
  private final RefusalChainWriter refusals;

  public CommandRunner(Store store, ReferenceDataCache policies, InstantSource clock) {
    this.store = store;
    this.policies = policies;
    this.clock = clock;
    this.refusals = new RefusalChainWriter(store, clock);
  }

  /**
   * The body of a command, run in the given transaction. Returns the result and a key by which to
   * find it again.
   */
  @FunctionalInterface
  public interface Work<T> {
    Written<T> in(CommandContext change);
  }

  /** A command's result, with the key by which it can be loaded again. */
  public record Written<T>(T now, String where) {}

  /** Reloads the result of an earlier request that used the same idempotency key. */
  @FunctionalInterface
  public interface Replay<T> {
    Outcome<T> show(String where);
  }

  public <T> Outcome<T> write(
      TenantUser who,
      Command command,
      CommandOptions terms,
      Optional<String> subject,
      Work<T> work,
      Replay<T> replay) {
    try {
      return executeOnce(who, command, terms, subject, work, replay);
    } catch (RollbackException undone) {
      Outcome<T> outcome = undone.outcome();
      recordRefusal(who, command, undone.about(), outcome);
      logDeniedWrite(who, caseConcerned(command, subject), outcome);
      return outcome;
    }
  }

  /** Work that the service performs itself, without a signed-in user. */
  @FunctionalInterface
  public interface SystemWork<T> {
    T in(PartnershipData data, Store.Tx tx, Instant now);
  }

  public <T> T found(PartnershipId partnership, SystemWork<T> work) {
    return store.inTransactionWithRetry(
        tx -> {
          Instant now = Clocks.now(clock, partnership, tx);
          return work.in(new PartnershipData(partnership, tx, policies, now), tx, now);
        });
  }

  /**
   * Executes a command for a user who has no role in the partnership yet. A refusal is recorded as
   * usual.
   */
  public <T> Outcome<T> runForNewUser(TenantUser who, Command command, SystemWork<T> work) {
    try {
      return new Outcome.Done<>(found(who.partnership(), work));
    } catch (RollbackException undone) {
      Outcome<T> outcome = undone.outcome();
      recordRefusal(who, command, undone.about(), outcome);
      return outcome;
    }
  }

  private <T> Outcome<T> executeOnce(
      TenantUser who,
      Command command,
      CommandOptions terms,
      Optional<String> subject,
      Work<T> work,
      Replay<T> replay) {
    Store.Work<Supplier<Outcome<T>>> attempt =
        tx -> {
          Optional<StoredReply> before = terms.key().flatMap(key -> reply(who, command, key, tx));
          if (before.isPresent()) {
            return () -> repeated(before.get(), hash(command, terms, subject), replay);
          }
          Outcome<T> done = execute(who, command, terms, subject, work, tx);
          return () -> done;
        };
    // with a key, retrying an uncertain commit is safe: the stored reply is found
    return (terms.key().isPresent()
            ? store.inIdempotentTransaction(attempt)
            : store.inTransactionWithRetry(attempt))
        .get();
  }

  private static <T> Outcome<T> repeated(StoredReply before, ByteString hash, Replay<T> replay) {
    return before.requestHash().equals(hash)
        ? replay.show(before.body().utf8())
        : new Outcome.KeyReused<>();
  }

  private static Optional<StoredReply> reply(
      TenantUser who, Command command, String key, Store.Tx tx) {
    return tx.requests().reply(who.partnership(), who.person(), command.operation(), key);
  }

  private <T> Outcome<T> execute(
      TenantUser who,
      Command command,
      CommandOptions terms,
      Optional<String> subject,
      Work<T> work,
      Store.Tx tx) {
    Instant now = Clocks.now(clock, who.partnership(), tx);
    PartnershipData data = new PartnershipData(who.partnership(), tx, policies, now);
    Caller caller =
        Caller.of(who, data, now)
            .orElseThrow(() -> new RollbackException(new Outcome.NotFound<T>("partnership")));
    if (data.closed() && !ClosedPartnershipPolicy.allows(command, who.partnership(), data)) {
      throw new RollbackException(new Outcome.Refused<T>(List.of(Caller.CLOSED)));
    }
    Written<T> written = execute(new RequestContext(caller, data, tx, now), terms, subject, work);
    terms
        .key()
        .ifPresent(
            key ->
                storeReply(
                    who, command, key, tx, hash(command, terms, subject), written.where(), now));
    return new Outcome.Done<>(written.now());
  }

  private static <T> Written<T> execute(
      RequestContext request, CommandOptions terms, Optional<String> subject, Work<T> work) {
    try {
      return work.in(new CommandContext(request, terms));
    } catch (RollbackException undone) {
      throw isRefusal(undone.outcome())
          ? undone.about(subject.flatMap(asked -> resolveSubject(request, asked)))
          : undone;
    }
  }

  private static boolean isRefusal(Outcome<?> outcome) {
    return outcome instanceof Outcome.Refused<?> || outcome instanceof Outcome.Changed<?>;
  }

  /**
   * Resolves the requested subject, which is arbitrary user input, so that only an existing case or
   * meeting is recorded. An inaccessible case gives not found rather than a refusal, so it never
   * gets here.
   */
  private static Optional<String> resolveSubject(RequestContext request, String asked) {
    int slash = asked.indexOf('/');
    return slash < 0
        ? request.data().caseOf(asked).map(CaseRow::id)
        : request
            .tx()
            .meetings()
            .find(request.partnership(), asked.substring(0, slash), asked.substring(slash + 1))
            .map(meetingRow -> meetingRow.body() + "/" + meetingRow.meeting());
  }

  private static void storeReply(
      TenantUser who,
      Command command,
      String key,
      Store.Tx tx,
      ByteString hash,
      String where,
      Instant now) {
    StoredReply reply = new StoredReply(hash, STATUS_OK, ByteString.utf8(where), now);
    tx.requests().saveReply(who.partnership(), who.person(), command.operation(), key, reply);
  }

  /** Hashes what identifies a request: the command, its options and its subject. */
  private static ByteString hash(Command command, CommandOptions terms, Optional<String> subject) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes(subject.orElse("").getBytes(StandardCharsets.UTF_8));
    all.write(0);
    all.writeBytes(JournalFormat.request(command, terms));
    return ByteString.of(all.toByteArray()).sha256();
  }

  /**
   * Records a refusal in its own transaction, since the command was rolled back. It stores rule
   * ids, never values.
   */
  private void recordRefusal(
      TenantUser who, Command command, Optional<String> about, Outcome<?> outcome) {
    if (isRefusal(outcome) && !isClosed(outcome)) {
      List<String> rules =
          outcome instanceof Outcome.Refused<?> refused
              ? refused.reasons().stream().flatMap(r -> rule(r).stream()).distinct().toList()
              : List.of();
      refusals.add(
          who.partnership(),
          new RefusalRow(
              who.person(),
              Clocks.now(clock),
              command.operation(),
              about,
              rules,
              outcome instanceof Outcome.Changed<?>));
    }
  }

  /** The audit trail of a closed partnership must not grow, even through refusals. */
  private static boolean isClosed(Outcome<?> outcome) {
    return outcome instanceof Outcome.Refused<?> refused
        && refused.reasons().contains(Caller.CLOSED);
  }

  /**
   * Returns the case that a command targets. For listing an agenda item, this is the case being
   * listed.
   */
  private static Optional<String> caseConcerned(Command command, Optional<String> subject) {
    return command instanceof AgendaCommand.ListItem listItem
        ? Optional.of(listItem.reference())
        : subject;
  }

  /** Logs an attempt to write to a case that the user cannot access. */
  private void logDeniedWrite(TenantUser who, Optional<String> subject, Outcome<?> outcome) {
    if (outcome instanceof Outcome.NotFound<?> missing
        && ACCESS_DENIED_TARGETS.contains(missing.what())) {
      subject.ifPresent(
          reference ->
              store.inTransactionWithRetry(
                  tx -> {
                    Instant now = Clocks.now(clock, who.partnership(), tx);
                    PartnershipData data =
                        new PartnershipData(who.partnership(), tx, policies, now);
                    Optional<CaseRow> row = data.caseOf(reference);
                    row.ifPresent(caseRow -> logDenied(who, caseRow.id(), data, tx, now));
                    return row;
                  }));
    }
  }

  private static void logDenied(
      TenantUser who, String caseId, PartnershipData data, Store.Tx tx, Instant now) {
    AccessLog readings = new AccessLog(who.partnership(), tx, now);
    Optional<Caller> caller = Caller.of(who, data, now);
    if (caller.isPresent()) {
      readings.logRefused(caller.get(), ReadKind.ENTRY, caseId);
    } else {
      readings.logRefused(who, ReadKind.ENTRY, Optional.of(caseId));
    }
  }

  private static Optional<String> rule(Reason reason) {
    return reason.rule().map(r -> r.id().value());
  }
}
