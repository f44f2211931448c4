package org.candour.operating.sandbox;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.meetings.ComingRound;
import org.candour.casework.people.FirstPeople;
import org.candour.casework.policy.DraftView;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Clocks;
import org.candour.casework.request.Lists;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.store.PersonRow;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredCalendar;
import org.candour.casework.store.StoredFramework;
import org.candour.casework.store.opening.GoesBy;
import org.candour.casework.store.opening.SandboxId;
import org.candour.casework.store.opening.SandboxRow;
import org.candour.criteria.Value;
import org.candour.framework.Framework;
import org.candour.operating.Founding;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Creates sandboxes, advances their clocks and tracks which demo user each user acts as. Any user
 * with a role in a partnership may enter its sandbox, where they have only the identity of that
 * demo user.
 */
@ApplicationScoped
public class Sandboxing {
  /** The offset back from a deadline, which falls at midnight, to the morning of its last day. */
  private static final Duration LAST_MORNING = Duration.ofHours(15);

  private final Store store;
  private final PolicyTexts texts;
  private final Casework casework;
  private final FirstPeople first;
  private final ComingRound round;
  private final InstantSource clock;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected Sandboxing() {
    this.store = null;
    this.texts = null;
    this.casework = null;
    this.first = null;
    this.round = null;
    this.clock = null;
  }

  @Inject
  public Sandboxing(
      Store store,
      PolicyTexts texts,
      Casework casework,
      FirstPeople first,
      ComingRound round,
      InstantSource clock) {
    this.store = store;
    this.texts = texts;
    this.casework = casework;
    this.first = first;
    this.round = round;
    this.clock = clock;
  }

  /** Returns the partnership's open sandbox, if any. */
  public Optional<SandboxRow> of(PartnershipId p) {
    return store.untilDone(tx -> tx.sandboxes().newest(p)).filter(its -> !its.closed());
  }

  /**
   * Creates a sandbox from the version in force. The caller must run the partnership. Any earlier
   * sandbox is left unchanged but is no longer linked from the pages.
   */
  public Outcome<PartnershipId> begin(Caller caller) {
    int version = caller.framework().version();
    return begin(
        caller,
        () ->
            casework.partnerships().frameworks(caller.who()).stream()
                .filter(one -> one.version() == version)
                .findFirst()
                .map(one -> new Tried(GoesBy.version(version), one.text().utf8())));
  }

  /**
   * Creates a sandbox from the last saved text of a draft, which must have no validation errors.
   */
  public Outcome<PartnershipId> begin(Caller caller, String draft) {
    return begin(caller, () -> casework.drafts().draft(caller.who(), draft).map(Tried::of));
  }

  /** The policy text to try and its origin. */
  private record Tried(GoesBy goesBy, String text) {
    static Tried of(DraftView its) {
      return new Tried(
          new GoesBy(
              its.draft().basedOn(),
              its.draft().id(),
              its.draft().revision(),
              Optional.of(its.newest().at())),
          its.policy().text());
    }
  }

  private Outcome<PartnershipId> begin(Caller caller, Supplier<Optional<Tried>> wanted) {
    PartnershipId p = caller.who().partnership();
    if (!caller.runs() || SandboxId.is(p)) {
      return new Outcome.NotFound<>("sandbox");
    }
    if (caller.closed()) {
      return new Outcome.Refused<>(List.of(Caller.CLOSED));
    }
    Optional<Tried> tried = wanted.get();
    if (tried.isEmpty()) {
      return new Outcome.NotFound<>("draft");
    }
    List<Reason> defects =
        tried.get().goesBy().isDraft() ? texts.defects(p, tried.get().text()) : List.of();
    if (!defects.isEmpty()) {
      return new Outcome.Refused<>(defects);
    }
    PartnershipId sandbox = store.untilDone(tx -> opened(tx, p, tried.get()));
    Framework framework =
        texts.framework(store.untilDone(tx -> tx.partnerships().frameworks(sandbox)).get(0).text());
    PersonId runner = people(sandbox, framework);
    store.untilDone(
        tx -> {
          tx.sandboxes().play(sandbox, caller.who().person(), runner);
          return sandbox;
        });
    round.derive(sandbox);
    return new Outcome.Done<>(sandbox);
  }

  private PartnershipId opened(Store.Tx tx, PartnershipId p, Tried tried) {
    int number = tx.sandboxes().newest(p).map(SandboxRow::number).orElse(0) + 1;
    PartnershipId sandbox = SandboxId.of(p, number);
    Instant now = Clocks.now(clock);
    Octets text = texts.ofSandbox(tried.text(), sandbox, Civil.dayOf(now));
    List<StoredCalendar> calendars = tx.partnerships().calendars(p);
    Founding.open(
        tx, sandbox, texts.framework(text), text, calendars.get(calendars.size() - 1).body(), now);
    tx.sandboxes().begin(sandbox, p, number, tried.goesBy());
    return sandbox;
  }

  /**
   * Closes every sandbox of a partnership and erases their personal data. False if none was open.
   */
  public boolean close(Caller caller) {
    PartnershipId p = caller.who().partnership();
    if (!caller.runs() || !store.untilDone(tx -> tx.sandboxes().close(p))) {
      return false;
    }
    int newest = store.untilDone(tx -> tx.sandboxes().newest(p)).map(SandboxRow::number).orElse(0);
    for (int number = 1; number <= newest; number++) {
      casework.erasureCleanup().run(SandboxId.of(p, number));
    }
    return true;
  }

  /**
   * Appoints the demo users, starting with the administrator who appoints the rest. Appointments
   * that a rule refuses are skipped.
   *
   * @return the administrator
   */
  private PersonId people(PartnershipId sandbox, Framework framework) {
    List<InventedCast.Role> cast = new InventedCast(framework).all();
    LocalDate from = framework.inForceFrom();
    InventedCast.Role runner = cast.get(0);
    first.appoint(
        sandbox, List.of(new FirstPeople.First(runner.name(), appoint(runner, from, Map.of()))));
    Who by = new Who(sandbox, runner.person());
    Map<String, Value> nothing =
        framework.appointmentAsks().keySet().stream()
            .collect(Collectors.toMap(ask -> ask, ask -> new Value.YesNo(false)));
    for (InventedCast.Role role : cast.subList(1, cast.size())) {
      casework.people().on(by, new Command.NamePerson(role.person(), role.name()), Terms.now());
      casework.people().on(by, appoint(role, from, nothing), Terms.now());
    }
    return runner.person();
  }

  private static Command.Appoint appoint(
      InventedCast.Role role, LocalDate from, Map<String, Value> declared) {
    return new Command.Appoint(
        role.person(), role.agency(), role.holds(), from, Optional.empty(), declared);
  }

  /** Returns the user's view of the sandbox, or empty if they may not enter it. */
  public Optional<SandboxState> enter(PartnershipId sandbox, PersonId person) {
    if (!SandboxId.is(sandbox)) {
      return Optional.empty();
    }
    return store
        .untilDone(tx -> tx.sandboxes().find(sandbox))
        .filter(its -> !its.closed())
        .filter(its -> casework.partnerships().standing(new Who(its.whose(), person)).isPresent())
        .map(its -> store.untilDone(tx -> state(tx, its, person)));
  }

  private SandboxState state(Store.Tx tx, SandboxRow its, PersonId person) {
    PartnershipId sandbox = its.sandbox();
    List<PersonRow> people =
        tx.appointments().people(sandbox).stream()
            .sorted(Comparator.comparing(PersonRow::name))
            .toList();
    return new SandboxState(
        sandbox,
        its.whose(),
        its.goesBy(),
        Clocks.now(clock, sandbox, tx),
        tx.sandboxes().part(sandbox, person),
        people);
  }

  /** Switches the user to one of the sandbox's demo users. */
  public boolean play(PartnershipId sandbox, PersonId person, PersonId plays) {
    return enter(sandbox, person)
        .filter(its -> its.people().stream().anyMatch(one -> one.person().equals(plays)))
        .map(
            its ->
                store.untilDone(
                    tx -> {
                      tx.sandboxes().play(sandbox, person, plays);
                      return true;
                    }))
        .orElse(false);
  }

  public void forward(PartnershipId sandbox, int days) {
    forward(sandbox, Duration.ofDays(days));
  }

  /**
   * Advances the clock to the next deadline of the current demo user, or of the administrator if
   * none is chosen.
   */
  public void toTheNextDue(SandboxState state) {
    toTheNextDue(state.sandbox(), state.plays().orElseGet(() -> runner(state.sandbox())));
  }

  private PersonId runner(PartnershipId sandbox) {
    StoredFramework first = store.untilDone(tx -> tx.partnerships().frameworks(sandbox)).get(0);
    return new InventedCast(texts.framework(first.text())).all().get(0).person();
  }

  /**
   * Advances the clock to the morning of the next deadline, or just past the deadline if that
   * morning has been reached. Advances one day if nothing is due.
   */
  public void toTheNextDue(PartnershipId sandbox, PersonId plays) {
    Instant now = store.untilDone(tx -> Clocks.now(clock, sandbox, tx));
    Duration by =
        casework.lists().work(new Who(sandbox, plays), false, 1).due().rows().stream()
            .map(Lists.WorkRow::dueBefore)
            .filter(due -> due.isAfter(now))
            .findFirst()
            .map(due -> until(due, now))
            .orElse(Duration.ofDays(1));
    forward(sandbox, by);
  }

  private static Duration until(Instant due, Instant now) {
    Instant morning = due.minus(LAST_MORNING);
    return Duration.between(now, morning.isAfter(now) ? morning : due.plusSeconds(1));
  }

  private void forward(PartnershipId sandbox, Duration by) {
    store.untilDone(tx -> tx.sandboxes().forward(sandbox, by));
    round.derive(sandbox);
  }
}
