package org.candour.application.common.request;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.Command;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.RetentionCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.journal.JournalFormat;
import org.candour.application.common.journal.RecoveryLog;
import org.candour.application.common.journal.UnloggedErasureException;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.RefusalRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredReply;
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
  private final ReferenceDataCache cache;
  private final InstantSource clock;
  private final FileTexts fileTexts;
  private final RefusalChainWriter refusals;

  public CommandRunner(Store store, ReferenceDataCache cache, InstantSource clock) {
    this(store, cache, clock, FileTexts.NONE);
  }

  public CommandRunner(
      Store store, ReferenceDataCache cache, InstantSource clock, FileTexts fileTexts) {
    this.fileTexts = fileTexts;
    this.store = store;
    this.cache = cache;
    this.clock = clock;
    this.refusals = new RefusalChainWriter(store, clock);
  }

  /**
   * The body of a command, run in the given transaction. Returns the result and a key by which to
   * find it again.
   */
  @FunctionalInterface
  public interface Work<T> {
    Written<T> in(CommandContext context);
  }

  /** A command's result, with the key by which it can be loaded again. */
  public record Written<T>(T result, String key) {}

  /** Reloads the result of an earlier request that used the same idempotency key. */
  @FunctionalInterface
  public interface Replay<T> {
    Optional<T> reload(String key);
  }

  /**
   * Executes a command on a case that the user has access to, and has made its declarations for.
   *
   * @param reload loads the result again for a repeated request
   */
  public <T> Outcome<T> onCase(
      TenantUser user,
      String reference,
      Command command,
      CommandOptions options,
      BiFunction<CommandContext, RequestContext.OpenedCase, T> work,
      Supplier<Optional<T>> reload) {
    Work<T> inCase =
        context -> {
          RequestContext.OpenedCase opened = context.openCase(reference);
          return new Written<>(work.apply(context, opened), opened.row().reference());
        };
    return write(user, command, options, Optional.of(reference), inCase, key -> reload.get());
  }

  /** Executes a command on a meeting. The work checks the user's access to it. */
  public <T> Outcome<T> onMeeting(
      TenantUser user,
      String body,
      String meeting,
      Command command,
      CommandOptions options,
      Function<CommandContext, T> work,
      Supplier<Optional<T>> reload) {
    return write(
        user,
        command,
        options,
        Optional.of(body + "/" + meeting),
        context -> new Written<>(work.apply(context), meeting),
        key -> reload.get());
  }

  /**
   * Executes a command that concerns no case or meeting.
   *
   * @param topic is stored with the idempotency key, so that an erasure can find it
   */
  public <T> Outcome<T> onPartnership(
      TenantUser user,
      String topic,
      Command command,
      CommandOptions options,
      Function<CommandContext, T> work,
      Supplier<Optional<T>> reload) {
    return write(
        user,
        command,
        options,
        Optional.empty(),
        context -> new Written<>(work.apply(context), topic),
        key -> reload.get());
  }

  /** The general form, for a command that creates its subject or has its own rule of access. */
  public <T> Outcome<T> write(
      TenantUser user,
      Command command,
      CommandOptions options,
      Optional<String> subject,
      Work<T> work,
      Replay<T> replay) {
    try {
      Prepared<T> prepared = new Prepared<>(command, options, work);
      return inTransaction(
          options.key().isPresent(),
          tx -> executeOnce(user, prepared, subject, replay, tx, () -> begin(user, tx)));
    } catch (RollbackException rollback) {
      Outcome<T> outcome = rollback.outcome();
      recordRefusal(user, command, rollback.about(), outcome);
      logDeniedWrite(user, caseConcerned(command, subject), outcome);
      return outcome;
    }
  }

  /** A command with its options and its body. */
  public record Prepared<T>(Command command, CommandOptions options, Work<T> work) {}

  /**
   * Executes a command that can be parsed only once its subject is loaded, in the same transaction.
   *
   * @param hasKey whether the options will have an idempotency key
   * @param prepare is called again for each attempt, and must write nothing
   */
  public <T> Outcome<T> prepareAndWrite(
      TenantUser user,
      String reference,
      boolean hasKey,
      Function<RequestContext, Prepared<T>> prepare,
      Replay<T> replay) {
    Optional<String> subject = Optional.of(reference);
    AtomicReference<Command> attempted = new AtomicReference<>();
    try {
      return inTransaction(
          hasKey,
          tx -> {
            RequestContext request = begin(user, tx);
            Prepared<T> prepared = prepare.apply(request);
            attempted.set(prepared.command());
            return executeOnce(user, prepared, subject, replay, tx, () -> request);
          });
    } catch (RollbackException rollback) {
      Outcome<T> outcome = rollback.outcome();
      Optional.ofNullable(attempted.get())
          .ifPresent(command -> recordRefusal(user, command, rollback.about(), outcome));
      logDeniedWrite(user, subject, outcome);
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
          return work.in(new PartnershipData(partnership, tx, cache, now), tx, now);
        });
  }

  /**
   * Executes a command for a user who has no role in the partnership yet. A refusal is recorded as
   * usual.
   */
  public <T> Outcome<T> runForNewUser(TenantUser user, Command command, SystemWork<T> work) {
    try {
      return new Outcome.Done<>(found(user.partnership(), work));
    } catch (RollbackException rollback) {
      Outcome<T> outcome = rollback.outcome();
      recordRefusal(user, command, rollback.about(), outcome);
      return outcome;
    }
  }

  private <T> Outcome<T> inTransaction(boolean hasKey, Store.Work<Supplier<Outcome<T>>> attempt) {
    // with a key, retrying an uncertain commit is safe: the stored reply is found
    try {
      return (hasKey
              ? store.inIdempotentTransaction(attempt)
              : store.inTransactionWithRetry(attempt))
          .get();
    } catch (UnloggedErasureException e) {
      return new Outcome.Refused<>(List.of(e.reason()));
    }
  }

  /** Returns the outcome lazily, because a replay runs in a transaction of its own. */
  private <T> Supplier<Outcome<T>> executeOnce(
      TenantUser user,
      Prepared<T> prepared,
      Optional<String> subject,
      Replay<T> replay,
      Store.Tx tx,
      Supplier<RequestContext> request) {
    Command command = prepared.command();
    CommandOptions options = prepared.options();
    Optional<StoredReply> before = options.key().flatMap(key -> reply(user, command, key, tx));
    if (before.isPresent()) {
      if (erases(command)) {
        tx.recoveryLogs()
            .ifPresent(
                folder -> new RecoveryLog(user.partnership(), folder).requireErasuresLogged(tx));
      }
      return () -> repeated(before.get(), hash(command, options, subject), replay);
    }
    Outcome<T> done = execute(user, command, options, subject, prepared.work(), request.get());
    return () -> done;
  }

  private static boolean erases(Command command) {
    return command instanceof ErasureCommand
        || command instanceof RetentionCommand.EraseRecord
        || command instanceof PublicReferralCommand.EraseReferral;
  }

  private RequestContext begin(TenantUser user, Store.Tx tx) {
    Instant now = Clocks.now(clock, user.partnership(), tx);
    return data(user.partnership(), tx, now)
        .flatMap(
            data ->
                Caller.of(user, data, now).map(caller -> new RequestContext(caller, data, tx, now)))
        .orElseThrow(() -> RollbackException.notFound("partnership"));
  }

  private Optional<PartnershipData> data(PartnershipId partnership, Store.Tx tx, Instant now) {
    return cache
        .referenceData(partnership, tx, now)
        .map(known -> new PartnershipData(partnership, tx, cache, known));
  }

  private static <T> Outcome<T> repeated(StoredReply before, ByteString hash, Replay<T> replay) {
    return before.requestHash().equals(hash)
        ? Outcome.of(replay.reload(before.body().utf8()), "record")
        : new Outcome.KeyReused<>();
  }

  private static Optional<StoredReply> reply(
      TenantUser user, Command command, String key, Store.Tx tx) {
    return tx.requests().reply(user.partnership(), user.person(), command.operation(), key);
  }

  private <T> Outcome<T> execute(
      TenantUser user,
      Command command,
      CommandOptions options,
      Optional<String> subject,
      Work<T> work,
      RequestContext request) {
    PartnershipData data = request.data();
    if (data.closed() && !ClosedPartnershipPolicy.allows(command, data)) {
      throw RollbackException.refused(Caller.CLOSED);
    }
    Written<T> written = execute(request, options, subject, work);
    options
        .key()
        .ifPresent(
            key ->
                storeReply(
                    user,
                    command,
                    key,
                    request.tx(),
                    hash(command, options, subject),
                    written.key(),
                    request.now()));
    return new Outcome.Done<>(written.result(), data.savedTexts().anyWithheld(request));
  }

  private <T> Written<T> execute(
      RequestContext request, CommandOptions options, Optional<String> subject, Work<T> work) {
    try {
      return work.in(new CommandContext(request, options, fileTexts));
    } catch (RollbackException rollback) {
      throw isRefusal(rollback.outcome())
          ? rollback.about(subject.flatMap(asked -> resolveSubject(request, asked)))
          : rollback;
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
      TenantUser user,
      Command command,
      String key,
      Store.Tx tx,
      ByteString hash,
      String where,
      Instant now) {
    StoredReply reply = new StoredReply(hash, STATUS_OK, ByteString.utf8(where), now);
    tx.requests().saveReply(user.partnership(), user.person(), command.operation(), key, reply);
  }

  /** Hashes what identifies a request: the command, its options and its subject. */
  private static ByteString hash(
      Command command, CommandOptions options, Optional<String> subject) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes(subject.orElse("").getBytes(StandardCharsets.UTF_8));
    all.write(0);
    all.writeBytes(JournalFormat.request(command, options));
    return ByteString.of(all.toByteArray()).sha256();
  }

  /**
   * Records a refusal in its own transaction, since the command was rolled back. It stores rule
   * ids, never values.
   */
  private void recordRefusal(
      TenantUser user, Command command, Optional<String> about, Outcome<?> outcome) {
    if (isRefusal(outcome) && !isClosed(outcome)) {
      List<String> rules =
          outcome instanceof Outcome.Refused<?> refused
              ? refused.reasons().stream().flatMap(r -> rule(r).stream()).distinct().toList()
              : List.of();
      refusals.add(
          user.partnership(),
          new RefusalRow(
              user.person(),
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
  private void logDeniedWrite(TenantUser user, Optional<String> subject, Outcome<?> outcome) {
    if (outcome instanceof Outcome.NotFound<?> missing
        && ACCESS_DENIED_TARGETS.contains(missing.description())) {
      subject.ifPresent(
          reference ->
              store.inTransactionWithRetry(
                  tx -> {
                    Instant now = Clocks.now(clock, user.partnership(), tx);
                    data(user.partnership(), tx, now)
                        .ifPresent(
                            data ->
                                data.caseOf(reference)
                                    .ifPresent(row -> logDenied(user, row.id(), data, tx, now)));
                    return reference;
                  }));
    }
  }

  private static void logDenied(
      TenantUser user, String caseId, PartnershipData data, Store.Tx tx, Instant now) {
    AccessLog accessLog = new AccessLog(user.partnership(), tx, now);
    Optional<Caller> caller = Caller.of(user, data, now);
    if (caller.isPresent()) {
      accessLog.logRefused(caller.get(), ReadKind.ENTRY, caseId);
    } else {
      accessLog.logRefused(user, ReadKind.ENTRY, Optional.of(caseId));
    }
  }

  private static Optional<String> rule(Reason reason) {
    return reason.rule().map(r -> r.id().value());
  }

  public FileTexts fileTexts() {
    return fileTexts;
  }
}
