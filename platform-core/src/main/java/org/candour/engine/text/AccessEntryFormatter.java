package org.candour.engine.text;

import java.util.Objects;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AccessEvent.AccessDecisionApproved;
import org.candour.domain.journal.AccessEvent.AccessGranted;
import org.candour.domain.journal.AccessEvent.AccessRefused;
import org.candour.domain.journal.AccessEvent.AccessRequested;
import org.candour.domain.journal.AccessEvent.AccessRevoked;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.journal.AccessEvent.DeclarationsMade;
import org.candour.domain.journal.AccessEvent.RepresentativeAdded;
import org.candour.domain.journal.AccessEvent.RepresentativeRemoved;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.InvitedPerson;

/** Describes entries about access to a case. */
record AccessEntryFormatter(CaseNames names) {
  EntryText text(AccessEvent event) {
    if (event instanceof RepresentativeAdded takesPart) {
      return EntryText.of(
          (takesPart.contact() ? "Contact for " : "Representative of ")
              + FrameworkNames.agency(names.framework(), takesPart.agency())
              + ": "
              + (InvitedPerson.isProvisional(takesPart.person())
                  ? "a person who has been invited"
                  : names.person(takesPart.person())));
    }
    if (event instanceof AccessEvent.InviteeJoined joined) {
      return EntryText.of(
          "Invited contact for "
              + FrameworkNames.agency(names.framework(), joined.agency())
              + " joined: "
              + names.person(joined.person()));
    }
    if (event instanceof RepresentativeRemoved takesPartNoLonger) {
      return EntryText.of(
          "No longer represents "
              + FrameworkNames.agency(names.framework(), takesPartNoLonger.agency())
              + ": "
              + names.person(takesPartNoLonger.person()));
    }
    if (event instanceof ConflictDeclared conflictDeclared) {
      return EntryText.of(
          "Conflict of interest declared: " + names.person(conflictDeclared.person()),
          "They can no longer see this case.");
    }
    if (event instanceof ConflictEnded conflictEnded) {
      return EntryText.of("Conflict of interest ended: " + names.person(conflictEnded.person()));
    }
    if (event instanceof DeclarationsMade declarationsMade) {
      return EntryText.of(
          "Declaration made: " + names.person(declarationsMade.person()),
          declared(declarationsMade));
    }
    if (event instanceof AccessRequested accessAsked) {
      return EntryText.of("Access requested for " + names.person(accessAsked.person()));
    }
    if (event instanceof AccessGranted accessGiven) {
      return EntryText.of(
          names.person(accessGiven.person()) + " was granted access to the case",
          "Access ends after " + LondonTime.format(accessGiven.until()) + ".");
    }
    if (event instanceof AccessRefused accessRefused) {
      return EntryText.of("Access request refused: " + names.person(accessRefused.person()));
    }
    if (event instanceof AccessDecisionApproved answerAgreed) {
      return EntryText.of(
          "Agreed: " + agreed(answerAgreed) + EntryText.untilSuffix(answerAgreed.until()),
          "Individual agreement by one member.");
    }
    if (event instanceof AccessRevoked accessEnded) {
      return EntryText.of("Access ended: " + names.person(accessEnded.person()));
    }
    return EntryText.GENERIC;
  }

  private String agreed(AccessDecisionApproved answerAgreed) {
    return switch (answerAgreed.act()) {
      case GIVE -> names.person(answerAgreed.person()) + " can see the case";
      case REFUSE ->
          "the access request from " + names.person(answerAgreed.person()) + " is refused";
      case END -> names.person(answerAgreed.person()) + " can no longer see the case";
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
