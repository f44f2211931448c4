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

/** What may be erased in the journal of a partnership: names, declarations and reasons. */
record PeopleErasure(PeopleHistory history, Caller caller) {

  /** The form, if there is such an entry with something that this person may erase. */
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

  /** What they hold now: it goes on without a name until it is ended. */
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

  /** What was recorded of their name and of how to reach them before or since is theirs too. */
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

  /** Whose name or telephone it holds; whoever was invited is who they came in as. */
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
