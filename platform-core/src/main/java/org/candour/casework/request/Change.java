package org.candour.casework.request;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.body.Actor;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.journal.JournalWriter;
import org.candour.casework.store.Store;
import org.candour.criteria.Value;
import org.candour.engine.ruling.Proposal;
import org.candour.engine.ruling.Ruling;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.At;
import org.candour.time.When;

/** The context in which a command executes: the request and the command's options. */
public record Change(Request request, Terms terms) {
  /** The id of the answer that stores the reason for overriding a rule. */
  private static final String WHY = "why";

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

  public When happened() {
    return terms.happened().orElse(new At(now()));
  }

  public Proposal proposal(List<Happening> what) {
    Actor actor = new Actor(person(), caller().capacities().stream().findFirst().orElse("no post"));
    return new Proposal(
        what.stream().map(this::withReason).toList(),
        happened(),
        now(),
        actor,
        terms.basis(),
        terms.why());
  }

  /**
   * Adds the reason as an answer, so that like other free text it is stored outside the journal.
   */
  private Happening withReason(Happening what) {
    if (terms.why().isEmpty() || what instanceof Happening.FactsRecorded) {
      return what;
    }
    Map<String, Value> answers = new HashMap<>(what.answers());
    answers.put(WHY, new Value.Text(terms.why().get()));
    return what.answering(answers);
  }

  /** Refuses a person with no name in the partnership, because the journal stores only ids. */
  public void known(PersonId person) {
    if (!data().names().containsKey(person.value())) {
      throw new Undone(
          new Outcome.Refused<>(
              List.of(
                  Reason.integrity("person", "This partnership knows nobody by that id.")
                      .toMend("Check the id, or have them added to the partnership first."))));
    }
  }

  public static List<Entry> admitted(Ruling ruling) {
    if (ruling instanceof Ruling.Refused refused) {
      throw new Undone(new Outcome.Refused<>(refused.reasons()));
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
  public boolean stale(Command command, Octets head) {
    return command.restsOnView()
        && terms.seen().isPresent()
        && !terms.seen().get().equals(JournalWriter.tag(head).hex());
  }
}
