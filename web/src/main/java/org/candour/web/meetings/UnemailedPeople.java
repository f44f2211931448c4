package org.candour.web.meetings;

import java.util.List;
import org.candour.application.messaging.mail.PersonToTell;
import org.candour.domain.rule.Sentence;

/** Words whom the user must tell of an act, because Candour cannot email them. */
public final class UnemailedPeople {
  private UnemailedPeople() {}

  /** Returns the warning, or an empty string if everyone will be emailed. */
  public static String warning(List<PersonToTell> people, boolean emailEnabled) {
    List<String> names =
        people.stream()
            .filter(person -> !emailEnabled || !person.hasEmail())
            .map(PersonToTell::name)
            .toList();
    if (names.isEmpty()) {
      return "";
    }
    return emailEnabled
        ? "We have no email address for " + Sentence.or(names) + ". You need to tell them yourself."
        : "Email is not set up here. You need to tell " + Sentence.and(names) + " yourself.";
  }
}
