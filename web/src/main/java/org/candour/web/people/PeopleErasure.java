package org.candour.web.people;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.casework.record.PeopleHistory;
import org.candour.casework.request.Caller;
import org.candour.criteria.Value;
import org.candour.journal.Entry;
import org.candour.journal.Happening.AccountConfirmationRequested;
import org.candour.journal.Happening.HowToReach;
import org.candour.journal.Happening.PersonNamed;
import org.candour.rule.Sentence;
import org.candour.tenancy.PersonId;
import org.candour.web.cases.Erasable;
import org.candour.web.erasure.ErasureForm;
import org.candour.web.erasure.ErasureForm.Answer;
import org.candour.web.form.Submitted;
import org.candour.wording.PeopleEntryWords;

/** Determines what can be erased from a partnership's journal: names, declarations and reasons. */
record PeopleErasure(PeopleHistory history, Caller caller) {

  /**
   * Returns the form, or empty if the entry does not exist or has nothing that the caller may
   * erase.
   */
  Optional<ErasureForm> form(long place, Submitted said) {
    return history.entries().stream()
        .filter(e -> e.place() == place)
        .filter(e -> Erasable.by(caller, e))
        .map(e -> new ErasureForm(ground(e), all(e), said))
        .findFirst();
  }

  private ErasureForm.Ground ground(Entry entry) {
    return new ErasureForm.Ground(
        "People of the partnership",
        entry.place(),
        history.words().title(entry),
        "Entry " + entry.place() + ", " + entry.stamp().happened().words(),
        holds(entry)
            + "What somebody holds or held stays. Whoever has no name any more is shown as “Name"
            + " erased” wherever they are named. What the sign-in calls them stays, since the"
            + " record knows them by it.",
        "If an entry is only wrong, withdraw it, or record the name anew.",
        PeopleAddress.erase(caller, entry.place()),
        PeopleAddress.people(caller) + "/history",
        history.people().tag());
  }

  /**
   * Describes the person's current appointments, which continue without a name until they are
   * ended.
   */
  private String holds(Entry entry) {
    if (!(entry.what() instanceof PersonNamed named)) {
      return "";
    }
    Spans spans = new Spans(history.people());
    List<String> now =
        spans.of(history.people().roster().who(named.person())).stream()
            .filter(held -> spans.of(held.appointment()) == Spans.Time.NOW)
            .map(spans::what)
            .toList();
    return now.isEmpty()
        ? ""
        : "They hold this today: " + Sentence.and(now) + ". Erasing the name ends none of it. ";
  }

  /**
   * Returns the entry's erasable answers, plus the same person's names and contact details in other
   * entries.
   */
  private List<Answer> all(Entry entry) {
    List<Answer> all = new ArrayList<>(answers(entry));
    about(entry)
        .ifPresent(
            person ->
                history.entries().stream()
                    .filter(e -> e.place() != entry.place())
                    .filter(e -> about(e).equals(Optional.of(person)))
                    .flatMap(e -> answers(e).stream())
                    .forEach(all::add));
    return all;
  }

  /**
   * Returns the person whose name or telephone number the entry holds, resolving an invitee to the
   * account that accepted.
   */
  private Optional<PersonId> about(Entry entry) {
    if (entry.what() instanceof AccountConfirmationRequested request) {
      return Optional.of(request.person());
    }
    Optional<PersonId> person =
        entry.what() instanceof PersonNamed named
            ? Optional.of(named.person())
            : entry.what() instanceof HowToReach reach
                ? Optional.of(reach.person())
                : Optional.empty();
    return person.map(history.people().roster()::who);
  }

  private List<Answer> answers(Entry of) {
    PeopleEntryWords words = history.words();
    return of.what().answers().entrySet().stream()
        .filter(answer -> Erasable.is(answer.getValue()))
        .map(answer -> answer(of, answer.getKey(), answer.getValue(), words))
        .toList();
  }

  private static Answer answer(Entry of, String field, Value value, PeopleEntryWords words) {
    return new Answer(of.place(), field, words.label(field), words.words(field, value));
  }
}
