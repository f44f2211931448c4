package org.candour.application.common.request;

import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.command.Command;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Store;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.candour.proof.ByteString;

/**
 * The context in which a command executes: the request and the command's options.
 *
 * @param fileTexts for checking a file that it attaches, and for finding copies of what it erases
 */
public record CommandContext(RequestContext request, CommandOptions options, FileTexts fileTexts) {
  /** The answer that holds the reason given with a command. */
  public static final String WHY = "why";

  public CommandContext(RequestContext request, CommandOptions options) {
    this(request, options, FileTexts.NONE);
  }

  public Caller caller() {
    return request.caller();
  }

  public PartnershipData data() {
    return request.data();
  }

  public Store.Tx tx() {
    return request.tx();
  }

  public Instant now() {
    return request.now();
  }

  public PartnershipId partnership() {
    return request.partnership();
  }

  public PersonId person() {
    return request.person();
  }

  public LocalDate today() {
    return request.today();
  }

  /** Returns who is in the business unit, and who scrutinises, now. */
  public Authority authority() {
    return request.authority();
  }

  public <R> R repository(Class<R> type) {
    return request.repository(type);
  }

  /** Loads a case as it is now, without checking access. */
  public LoadedCase load(CaseRow row) {
    return request.load(row);
  }

  public LoadedCase load(String caseId) {
    return request.load(caseId);
  }

  /** Returns the context without the date or reason, which belong only with the main entry. */
  public CommandContext forFollowUp() {
    return new CommandContext(request, options.forFollowUp());
  }

  /** Returns a context that sees the people and organisations this command has added so far. */
  public CommandContext reloaded() {
    PartnershipData data = data().reloaded(now());
    Caller caller = Caller.of(caller().user(), data, now()).orElseThrow();
    return new CommandContext(new RequestContext(caller, data, tx(), now()), options);
  }

  public EventTime happened() {
    return options.happened().orElse(new AtInstant(now()));
  }

  public Proposal proposal(List<JournalEvent> events) {
    Actor actor = new Actor(person(), caller().capacities().stream().findFirst().orElse("no role"));
    return new Proposal(
        withReasons(events),
        happened(),
        now(),
        actor,
        options.basis(),
        options.why(),
        options.importsPlan());
  }

  /** A person's details have no place for a reason, which stays on the entry that they follow. */
  private List<JournalEvent> withReasons(List<JournalEvent> events) {
    boolean onlyFamily = events.stream().allMatch(FamilyEvent.class::isInstance);
    return events.stream()
        .map(event -> event instanceof FamilyEvent && !onlyFamily ? event : withReason(event))
        .toList();
  }

  /**
   * Adds the reason as an answer, so that like other free text it is stored outside the journal.
   */
  private JournalEvent withReason(JournalEvent event) {
    if (options.why().isEmpty() || event instanceof ReviewEvent.FactsRecorded) {
      return event;
    }
    Map<String, Value> answers = new HashMap<>(event.answers());
    answers.put(WHY, new Value.Text(options.why().get()));
    return event.withAnswers(answers);
  }

  /** Refuses a person with no name in the partnership, because the journal stores only ids. */
  public void requireKnownPerson(PersonId person) {
    if (!data().names().containsKey(person.value())) {
      throw RollbackException.refused(
          Reason.integrity("person", "No person in this partnership has that ID.")
              .withRemedy("Check the ID, or ask the business unit to add them first."));
    }
  }

  public static List<JournalEntry> requireAccepted(Ruling ruling) {
    if (ruling instanceof Ruling.Refused refused) {
      throw RollbackException.refused(refused.reasons());
    }
    return ((Ruling.Admitted) ruling).entries();
  }

  public JournalWriter writer() {
    return new JournalWriter(partnership(), tx(), now());
  }

  /**
   * Returns whether the command uses optimistic locking and the journal has changed since the user
   * read it.
   */
  public boolean isStale(Command command, ByteString head) {
    return command.requiresVersionCheck()
        && options.seen().isPresent()
        && !options.seen().get().equals(JournalWriter.tag(head).hex());
  }

  /** Loads a case. Rolls back if the caller has no access or has not made its declarations. */
  public RequestContext.OpenedCase openCase(String reference) {
    return requireDeclarations(
        request.open(reference).orElseThrow(() -> RollbackException.notFound("case")));
  }

  public static RequestContext.OpenedCase requireDeclarations(RequestContext.OpenedCase opened) {
    if (!opened.undeclared().isEmpty()) {
      throw RollbackException.refused(opened.blockingReasons());
    }
    return opened;
  }
}
