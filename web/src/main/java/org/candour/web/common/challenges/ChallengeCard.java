package org.candour.web.common.challenges;

import java.util.Map;
import org.candour.domain.body.Actor;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.challenges.Challenge;

/** View model of a challenge, with its answer or the field for one. */
public record ChallengeCard(
    Challenge challenge, boolean canAnswer, boolean canDecideAgain, Map<String, String> names) {
  public long sequence() {
    return challenge.sequence();
  }

  public boolean isOpen() {
    return challenge.isOpen();
  }

  public String from() {
    if (challenge.isFromPanel()) {
      return "the national Panel, recorded by " + describe(challenge.author());
    }
    boolean reported =
        !challenge.isNote() && challenge.entry().entry().metadata().basis() == EntryBasis.REPORT;
    return (reported ? "the scrutineer, recorded by " : "") + describe(challenge.author());
  }

  public boolean isDisagreement() {
    return challenge.isDisagreement();
  }

  /** Returns what the answer to a disagreement was; empty for any other challenge. */
  public String verdict() {
    return challenge.answerLabel().orElse("");
  }

  public String raisedOn() {
    return LondonTime.format(challenge.entry().happened().day());
  }

  /** Returns the name of its subject; empty for the whole case. */
  public String about() {
    return challenge.target().map(Challenge.Target::name).orElse("");
  }

  /** Returns the id of the report section that it is about; empty if it names none. */
  public String section() {
    return challenge.target().flatMap(Challenge.Target::section).orElse("");
  }

  public String text() {
    return challenge.text().isEmpty() ? "No reasons are on record." : challenge.text();
  }

  /** Returns its answer; empty if it has none. */
  public String answer() {
    return challenge
        .answerText()
        .map(text -> text.isEmpty() ? "This text has been erased." : text)
        .orElse("");
  }

  public String answeredBy() {
    return challenge.answer().map(entry -> describe(entry.entry().metadata().by())).orElse("");
  }

  public String field() {
    return ChallengeAnswerForm.FIELD + sequence();
  }

  private String describe(Actor actor) {
    return PersonNames.nameOf(names, actor.person(), "A former user") + ", " + actor.capacity();
  }
}
