package org.candour.casework.callbacks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.casework.callbacks.CallbacksView.MadeSecret;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.people.PartnershipJournal;
import org.candour.casework.request.Change;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.Policies;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Undone;
import org.candour.casework.secret.PartnershipKeys;
import org.candour.casework.store.Ids;
import org.candour.casework.store.Store;
import org.candour.casework.store.changes.CallbackRow;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.casework.store.opening.SandboxId;
import org.candour.journal.ChangeKind;
import org.candour.journal.Happening.ProgramTold;
import org.candour.rule.Nearest;
import org.candour.rule.Reason;

/** Lets the business unit manage the webhooks that are notified when a case changes. */
@ApplicationScoped
public class CallbackDesk {
  /** The kind of the initial message, which tests that the endpoint is reachable. */
  static final String FIRST = "program-told";

  /** How long the old secret remains valid after rotation. */
  private static final Duration BOTH = Duration.ofDays(1);

  private static final int MOST = 50;

  private final CommandRunner runner;
  private final QueryRunner queries;
  private final PartnershipKeys keys;
  private final OwnNetwork network;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected CallbackDesk() {
    this.runner = null;
    this.queries = null;
    this.keys = null;
    this.network = null;
  }

  @Inject
  public CallbackDesk(
      Store store,
      Policies policies,
      InstantSource clock,
      PartnershipKeys keys,
      OwnNetwork network) {
    this.runner = new CommandRunner(store, policies, clock);
    this.queries = new QueryRunner(store, policies, clock);
    this.keys = keys;
    this.network = network;
  }

  /** Returns the webhooks, or empty unless the caller is in the business unit. */
  public Optional<CallbacksView> view(Who who) {
    return queries
        .read(
            who,
            request ->
                request.caller().runs()
                    ? Optional.of(new CallbackViews(request).view())
                    : Optional.<CallbacksView>empty())
        .flatMap(view -> view);
  }

  /**
   * Returns the number of failed deliveries that need the business unit's attention. Zero for other
   * users.
   */
  public int failed(Who who) {
    return queries
        .read(who, request -> request.caller().runs() ? new CallbackViews(request).failed() : 0)
        .orElse(0);
  }

  /** Executes a webhook command. A newly generated secret appears only in this response. */
  public Outcome<CallbacksView> on(Who who, Command.OnCallbacks command, Terms terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.empty(),
        change -> {
          if (!change.caller().runs()) {
            throw refused(
                Reason.authority("Whether another program is told is up to the business unit.")
                    .toMend("Ask the business unit to do it."));
          }
          Optional<MadeSecret> made = does(change, command);
          return new CommandRunner.Written<>(
              new CallbackViews(change.request()).view().making(made), "callbacks");
        },
        where ->
            view(who)
                .<Outcome<CallbacksView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("partnership")));
  }

  private Optional<MadeSecret> does(Change change, Command.OnCallbacks command) {
    if (command instanceof Command.TellProgram it) {
      return Optional.of(told(change, it));
    }
    if (command instanceof Command.RenewCallbackSecret it) {
      return Optional.of(renewed(change, find(change, it.callback())));
    }
    if (command instanceof Command.TellProgramNoMore it) {
      CallbackRow row = find(change, it.callback());
      keep(change, row, false);
      change.tx().callbacks().put(change.partnership(), row.endedAt(change.now()));
      return Optional.empty();
    }
    String id = ((Command.TellProgramAgain) command).change();
    if (!change.tx().outbox().again(change.partnership(), id, change.now())) {
      throw refused(
          Reason.integrity("change", "This does not wait to be sent again.")
              .toMend("Look at the list: it may be on its way already."));
    }
    return Optional.empty();
  }

  private MadeSecret told(Change change, Command.TellProgram it) {
    CallbackAddress address = new CallbackAddress(it.address(), network);
    address.against().ifPresent(CallbackDesk::refuse);
    if (SandboxId.is(change.partnership())) {
      refuse(
          Reason.integrity(CallbackAddress.FIELD, "Nothing leaves a sandbox.")
              .toMend("Set it in the partnership itself."));
    }
    if (change.tx().callbacks().all(change.partnership()).size() >= MOST) {
      refuse(
          Reason.integrity(CallbackAddress.FIELD, "At most " + MOST + " programs are told.")
              .toMend("End one that is not needed any more."));
    }
    String id = Ids.next(change.now());
    CallbackSecret secret = CallbackSecret.made();
    SealedCallback sealed = new SealedCallback(keys, change.partnership(), id);
    CallbackRow row =
        new CallbackRow(
            id,
            change.person(),
            address.server(),
            kinds(it.kinds()),
            sealed.address(it.address()),
            sealed.secret(secret),
            Optional.empty(),
            change.now(),
            Optional.empty());
    keep(change, row, true);
    change.tx().callbacks().put(change.partnership(), row);
    OutboxRow first =
        OutboxRow.of(
            Ids.next(change.now()),
            change.person(),
            FIRST,
            Ids.ofPartnership(change.partnership()),
            "",
            "",
            change.now());
    change.tx().outbox().put(change.partnership(), List.of(first.toProgram(id)));
    return new MadeSecret(id, row.server(), secret);
  }

  private static Set<String> kinds(Set<String> asked) {
    Set<String> known =
        Arrays.stream(ChangeKind.values())
            .map(ChangeKind::code)
            .collect(Collectors.toCollection(TreeSet::new));
    asked.stream()
        .filter(kind -> !known.contains(kind))
        .findFirst()
        .ifPresent(
            kind ->
                refuse(
                    Reason.input("kinds", "There is no kind of change called “" + kind + "”.")
                        .toMend(
                            Nearest.question(kind, known)
                                .orElse("Known are: " + String.join(", ", known) + "."))));
    return asked.isEmpty() ? known : asked;
  }

  private MadeSecret renewed(Change change, CallbackRow row) {
    CallbackSecret secret = CallbackSecret.made();
    change
        .tx()
        .callbacks()
        .put(
            change.partnership(),
            row.renewed(
                new SealedCallback(keys, change.partnership(), row.id()).secret(secret),
                change.now().plus(BOTH)));
    return new MadeSecret(row.id(), row.server(), secret);
  }

  private static CallbackRow find(Change change, String id) {
    return change.tx().callbacks().all(change.partnership()).stream()
        .filter(its -> its.id().equals(id))
        .findFirst()
        .orElseThrow(() -> new Undone(new Outcome.NotFound<>("callback")));
  }

  /** Records the destination, and who chose it, in the partnership's journal. */
  private static void keep(Change change, CallbackRow row, boolean told) {
    PartnershipJournal own = PartnershipJournal.of(change.request());
    own.append(
        own.journal(),
        change.proposal(List.of(new ProgramTold(row.id(), row.server(), row.kinds(), told))),
        false,
        change.caller().framework());
  }

  private static void refuse(Reason reason) {
    throw refused(reason);
  }

  private static Undone refused(Reason reason) {
    return new Undone(new Outcome.Refused<>(List.of(reason)));
  }
}
