package org.candour.engine.text;

import java.util.Objects;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AccessEvent.AccessAsked;
import org.candour.domain.journal.AccessEvent.AccessEnded;
import org.candour.domain.journal.AccessEvent.AccessGiven;
import org.candour.domain.journal.AccessEvent.AccessRefused;
import org.candour.domain.journal.AccessEvent.AnswerAgreed;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.journal.AccessEvent.DeclarationsMade;
import org.candour.domain.journal.AccessEvent.TakesPart;
import org.candour.domain.journal.AccessEvent.TakesPartNoLonger;
import org.candour.domain.time.LondonTime;

/** Describes entries about access to a case. */
record AccessEntryFormatter(CaseNames names) {
  EntryText text(AccessEvent event) {
    if (event instanceof TakesPart takesPart) {
      return EntryText.of(
          (takesPart.contact() ? "Contact of " : "Answers for ")
              + FrameworkNames.agency(names.framework(), takesPart.agency())
              + ": "
              + names.person(takesPart.person()));
    }
    if (event instanceof TakesPartNoLonger takesPartNoLonger) {
      return EntryText.of(
          "No longer answers for "
              + FrameworkNames.agency(names.framework(), takesPartNoLonger.agency())
              + ": "
              + names.person(takesPartNoLonger.person()));
    }
    if (event instanceof ConflictDeclared conflictDeclared) {
      return EntryText.of(
          "Conflict of interest declared: " + names.person(conflictDeclared.person()),
          "The case is closed to them.");
    }
    if (event instanceof ConflictEnded conflictEnded) {
      return EntryText.of("Conflict of interest ended: " + names.person(conflictEnded.person()));
    }
    if (event instanceof DeclarationsMade declarationsMade) {
      return EntryText.of(
          "Declared: " + names.person(declarationsMade.person()), declared(declarationsMade));
    }
    if (event instanceof AccessAsked accessAsked) {
      return EntryText.of(names.person(accessAsked.person()) + " asked to open the case");
    }
    if (event instanceof AccessGiven accessGiven) {
      return EntryText.of(
          names.person(accessGiven.person()) + " may open the case",
          "Up to and with " + LondonTime.format(accessGiven.until()) + ".");
    }
    if (event instanceof AccessRefused accessRefused) {
      return EntryText.of("Request refused: " + names.person(accessRefused.person()));
    }
    if (event instanceof AnswerAgreed answerAgreed) {
      return EntryText.of(
          "Agreed: " + agreed(answerAgreed) + EntryText.untilSuffix(answerAgreed.until()),
          "One member, for their part.");
    }
    if (event instanceof AccessEnded accessEnded) {
      return EntryText.of("May no longer open the case: " + names.person(accessEnded.person()));
    }
    return EntryText.GENERIC;
  }

  private String agreed(AnswerAgreed answerAgreed) {
    return switch (answerAgreed.act()) {
      case GIVE -> names.person(answerAgreed.person()) + " may open the case";
      case REFUSE -> "the request of " + names.person(answerAgreed.person()) + " is refused";
      case END -> names.person(answerAgreed.person()) + " may no longer open the case";
    };
  }

  /** Quotes the declarations from the framework, skipping any that it no longer has. */
  private String[] declared(DeclarationsMade declarationsMade) {
    return declarationsMade.declarations().stream()
        .sorted()
        .map(id -> names.framework().access().declarations().get(id))
        .filter(Objects::nonNull)
        .map(declaration -> "“" + declaration.name() + "”")
        .toArray(String[]::new);
  }
}
