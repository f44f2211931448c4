package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.criteria.Value;
import org.candour.engine.involved.AccessManager;
import org.candour.engine.involved.AccessRecord;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.Judgement;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AccessAsked;
import org.candour.journal.Happening.AccessEnded;
import org.candour.journal.Happening.AccessGiven;
import org.candour.journal.Happening.AccessRefused;
import org.candour.journal.Happening.AnswerAgreed;
import org.candour.journal.Happening.ConflictDeclared;
import org.candour.journal.Happening.ConflictEnded;
import org.candour.journal.Happening.DeclarationsMade;
import org.candour.journal.Happening.TakesPart;
import org.candour.journal.Happening.TakesPartNoLonger;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.At;
import org.candour.time.Civil;

/**
 * Validates events about access to a case: conflicts of interest, declarations, access requests and
 * participation.
 */
record AccessJudge(CaseContext context, CaseFile caseFile, Judgement judgement) {
  /** The longest grant of access, in days, if the framework sets no limit. */
  private static final int MOST_DAYS = 366;

  private static final Set<Class<? extends Happening>> HEARD =
      Set.of(
          ConflictDeclared.class,
          ConflictEnded.class,
          DeclarationsMade.class,
          AccessAsked.class,
          AccessGiven.class,
          AccessRefused.class,
          AnswerAgreed.class,
          AccessEnded.class,
          TakesPart.class,
          TakesPartNoLonger.class);

  /** Returns whether this validator handles the event. */
  static boolean hears(Happening what) {
    return HEARD.contains(what.getClass());
  }

  /** Validates the event if it is about access, and returns whether it was. */
  boolean heard(Happening what) {
    if (what instanceof ConflictDeclared it) {
      declared(it.person());
    } else if (what instanceof ConflictEnded it) {
      ended(it.person());
    } else if (what instanceof DeclarationsMade it) {
      declarations(it);
    } else if (what instanceof AccessAsked it) {
      asked(it);
    } else if (what instanceof AccessGiven it) {
      given(it);
    } else if (what instanceof AccessRefused it) {
      waits(it.person());
      by(new AnswerAgreed(it.person(), AnswerAgreed.Reply.REFUSE, Optional.empty(), Map.of()));
    } else if (what instanceof AccessEnded it) {
      mayOpen(it.person());
      by(new AnswerAgreed(it.person(), AnswerAgreed.Reply.END, Optional.empty(), Map.of()));
    } else if (what instanceof AnswerAgreed it) {
      new AnswerTogether(it, context, caseFile, judgement).agrees(keeper());
      possible(it);
    } else if (what instanceof TakesPart it) {
      parts().takes(it);
    } else if (what instanceof TakesPartNoLonger it) {
      parts().ends(it);
    } else {
      return false;
    }
    if (context.authority().held().heldBy(context.proposal().by().person(), today()).isEmpty()) {
      judgement.against(
          Reason.authority("You hold no post or seat in this partnership.")
              .toMend("Ask the business unit to record your appointment."));
    }
    return true;
  }

  private PartJudge parts() {
    return new PartJudge(context, caseFile, judgement);
  }

  private AccessRecord record() {
    return AccessRecord.of(caseFile.journal());
  }

  private LocalDate today() {
    return Civil.dayOf(context.proposal().now());
  }

  private AccessManager keeper() {
    return new AccessManager(
        context.framework(),
        context.authority(),
        context.assessment(),
        context.proposal().by().person());
  }

  private boolean self(PersonId person) {
    return context.proposal().by().person().equals(person);
  }

  // --- conflicts of interest ---

  private void declared(PersonId person) {
    if (record().excluded().containsKey(person)) {
      judgement.against(
          Reason.integrity("person", "That conflict of interest has been declared already."));
    }
    if (!self(person) && !keeper().declares()) {
      judgement.against(
          Reason.authority(
                  "A conflict of interest is declared by the person themself, or by the business"
                      + " unit or a chair about them.")
              .toMend("Ask the business unit to record it."));
    }
    Set<PersonId> runners = context.authority().runners();
    Set<PersonId> excluded = record().excluded().keySet();
    if (runners.contains(person)
        && runners.stream().allMatch(one -> one.equals(person) || excluded.contains(one))) {
      judgement.against(
          Reason.integrity(
                  "person",
                  "Nobody else of the business unit could open this case then, so it would be lost"
                      + " to the partnership.")
              .toMend("Appoint somebody else to the business unit first."));
    }
  }

  private void ended(PersonId person) {
    if (!record().excluded().containsKey(person)) {
      judgement.against(
          Reason.integrity("person", "That person has no conflict of interest in this case."));
    }
    if (self(person) || !keeper().declares()) {
      judgement.against(
          Reason.authority(
                  "That a conflict of interest has ended is recorded by the business unit or a"
                      + " chair, and not by the person who has it.")
              .toMend("Ask the business unit to record it."));
    }
  }

  // --- declarations required before papers are shown ---

  private void declarations(DeclarationsMade it) {
    Set<String> known = context.framework().access().declarations().keySet();
    if (it.declarations().isEmpty()) {
      judgement.against(Reason.input("declarations", "Say what is declared."));
    }
    it.declarations().stream()
        .filter(id -> !known.contains(id))
        .forEach(
            id -> judgement.against(CaseJudges.unknown(id, "declarations", known, "declaration")));
    if (!self(it.person()) && !context.runs()) {
      judgement.against(
          Reason.authority("Everybody declares that for themself.")
              .toMend("If they signed it on paper, the business unit can record it."));
    }
  }

  // --- access requests ---

  private void asked(AccessAsked it) {
    if (!self(it.person())) {
      judgement.against(Reason.authority("Everybody asks for themself."));
    }
    if (record().waiting().containsKey(it.person())) {
      judgement.against(Reason.integrity("person", "That request waits for an answer already."));
    }
    if (blank(it.answers())) {
      judgement.against(Reason.input(AccessRecord.REASON, "Give the reason why you ask."));
    }
  }

  private static boolean blank(Map<String, Value> answers) {
    Value value = answers.get(AccessRecord.REASON);
    return value == null || (value.open() instanceof Value.Text text && text.text().isBlank());
  }

  private void given(AccessGiven it) {
    possible(it);
    by(new AnswerAgreed(it.person(), AnswerAgreed.Reply.GIVE, Optional.of(it.until()), Map.of()));
  }

  private void possible(AnswerAgreed it) {
    if (it.act() == AnswerAgreed.Reply.END) {
      mayOpen(it.person());
    } else if (it.said().orElse(null) instanceof AccessGiven given) {
      possible(given);
    } else {
      waits(it.person());
      if (it.said().isEmpty()) {
        judgement.against(Reason.input("until", "Give the last day on which they may open it."));
      }
    }
  }

  private void possible(AccessGiven it) {
    waits(it.person());
    if (record().excluded().containsKey(it.person())) {
      judgement.against(
          Reason.integrity("person", "That person has a conflict of interest in this case.")
              .toMend("Refuse the request, or record first that the conflict has ended."));
    }
    if (it.until().isBefore(today())) {
      judgement.against(Reason.input("until", "The last day has passed."));
    }
    LocalDate last = last();
    if (it.until().isAfter(last)) {
      Reason tooLong =
          Reason.input("until", "The last day cannot be later than " + Civil.words(last) + ".");
      judgement.against(
          context.framework().access().rule().map(tooLong::restingOn).orElse(tooLong));
    }
  }

  private LocalDate last() {
    return context
        .framework()
        .access()
        .atMost()
        .map(most -> most.from(new At(context.proposal().now()), caseFile.calendar()).day())
        .orElseGet(() -> today().plusDays(MOST_DAYS));
  }

  /** A decision requires a pending request. */
  private void waits(PersonId person) {
    if (!record().waiting().containsKey(person)) {
      judgement.against(
          Reason.integrity("person", "That person has no request that waits for an answer.")
              .toMend("They have to ask first, and say why."));
    }
  }

  /** A user cannot decide their own request, or decide alone on behalf of a body. */
  private void by(AnswerAgreed answer) {
    PersonId person = answer.person();
    if (!self(person) && keeper().answers()) {
      keeper()
          .together()
          .ifPresent(
              body -> new AnswerTogether(answer, context, caseFile, judgement).hasSaid(body));
    } else {
      Reason reason =
          Reason.authority(
                  self(person)
                      ? "Nobody answers their own request."
                      : "Requests are answered by the business unit"
                          + context.framework().access().answeredBy().stream()
                              .map(owner -> " or " + owner.said())
                              .reduce("", String::concat)
                          + ".")
              .toMend("Ask them to answer it.");
      judgement.against(context.framework().access().rule().map(reason::restingOn).orElse(reason));
    }
  }

  private void mayOpen(PersonId person) {
    if (!record().mayOnRequest(person, today())) {
      judgement.against(
          Reason.integrity("person", "That person may not open the case on request."));
    }
  }
}
